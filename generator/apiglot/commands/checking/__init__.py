"""The project-wide checks of `apiglot check`, one module per subject."""
