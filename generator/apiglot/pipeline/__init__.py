"""What each command does, as functions that take a Project and return plans, findings and reports.

project.py is a project on disk, whose settings, model, outline and catalogs are read when first asked for. Beside it,
each module is a command or several that belong together: importing, updating, harvesting, generating (`generate`,
`schemas`), checks, comparing (`diff`), coverage (`stats`), explaining, building (`build`, `serve`), starting (`init`,
`templates`).

`generate` and `check` render every page in every run. A cache, and parsers of our own in the place of PyYAML's and
polib's, saved some seconds of all of Kubernetes 1.36, and were not worth their code.
"""
