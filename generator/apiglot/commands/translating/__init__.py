"""The commands that work on catalogs: `update`, `harvest`, `translate` and `stats`."""
