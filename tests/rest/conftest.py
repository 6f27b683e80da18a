from tests.commands.conftest import apiglot, new_project, project  # noqa: F401 - shared fixtures
