"""Translate the guides of a host, from the plugin or from the Markdown extension."""
