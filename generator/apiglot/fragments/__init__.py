"""HTML that Apiglot's own site and host sites share. Nothing here needs Material."""
