"""The commands that create files for users to edit: `init` and `templates`."""
