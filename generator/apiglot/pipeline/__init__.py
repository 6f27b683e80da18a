"""The logic of each command: functions that take a project and return plans, findings and reports.

`project.py` loads a project's settings, model, outline and catalogs on first use. Most other modules implement one
command, such as `importing.py` for `apiglot import` and `comparing/` for `apiglot diff`.
"""
