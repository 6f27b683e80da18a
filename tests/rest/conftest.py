from tests.commands.projects import new_project, project  # noqa: F401 - shared fixtures
