"""The project-wide checks of `apiglot check`, one module per subject. runner.py calls them all.

`check` plans the same files as the other commands, and compares them with those on disk. Define a new check in
i18n/checks/registry.yaml, and plant its fault in tests/commands/checking/test_every_check.py.
"""
