format: 9
