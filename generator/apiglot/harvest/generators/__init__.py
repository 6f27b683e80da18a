"""Read the pages of other generators, for `apiglot adopt`."""
