parameter_groups: {place: [pier]}
