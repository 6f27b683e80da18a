"""A project's files and state: settings, model, catalogs, samples and sources, each read on first use."""
