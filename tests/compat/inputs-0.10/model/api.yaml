format: 10
