about: nothing
