"""Names, templates and stored formats of earlier releases."""
