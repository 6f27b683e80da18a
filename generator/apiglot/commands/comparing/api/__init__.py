"""The API comparison: its report, its gate, and the history of releases."""
