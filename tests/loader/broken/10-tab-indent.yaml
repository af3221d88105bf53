version: 1
name: broken
job:
	stages: []
