"""A project's own changes to the imported model."""
