version: 1
name: s
scenario: ../nowhere.yaml
