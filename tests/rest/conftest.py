from tests.pipeline.conftest import apiglot, new_project, project  # noqa: F401 - shared fixtures
