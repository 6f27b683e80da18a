"""An input whose extension has capitals is named, so that its kind or translations do not silently leave the pages."""

import pytest

from tests.i18n.projects import make_project, run
from tests.support.command_line import run_apiglot

pytestmark = pytest.mark.slow


@pytest.fixture
def project(tmp_path):
    return make_project(tmp_path, "en,uk")


def read_files(project):
    return {file: file.read_bytes() for file in project.rglob("*") if file.is_file() and ".apiglot" not in file.parts}


@pytest.mark.parametrize(
    ("path", "suffix", "advice"),
    [
        ("model/light/lamp-v1.yaml", ".YAML", ".yaml"),
        ("model/light/lamp-v1.yaml", ".Yml", ".yml"),
        ("model/overlay/light/lamp-v1.yaml", ".YAML", ".yaml"),
        ("locales/uk/LC_MESSAGES/light.po", ".PO", ".po"),
        ("locales/uk/LC_MESSAGES/light.po", ".Po", ".po"),
        ("locales/light.pot", ".POT", ".pot"),
    ],
)
def test_a_command_names_the_file_and_writes_nothing(project, path, suffix, advice):
    run(project, "sync")
    file = project / path
    file.parent.mkdir(parents=True, exist_ok=True)
    file.touch()
    where = file.rename(file.with_suffix(suffix)).relative_to(project).as_posix()
    before = read_files(project)

    for command in ("sync", "check", "build"):
        result = run_apiglot("--project", project, command, exit_code=None)

        assert result.exit_code != 0
        assert f"{where}: is not read, because its extension has capitals; change that to {advice}" in result.output
        assert "or move the file away" in result.output
    assert read_files(project) == before


def test_the_catalog_of_an_application_is_left_alone(project):
    (project / "locales/uk/LC_MESSAGES/django.PO").write_text('msgid "Log in"\nmsgstr "Увійти"\n', encoding="utf-8")

    assert "django" not in run(project, "sync") + run(project, "check")


def test_a_file_beside_the_catalog_of_its_name_stops_nothing_and_check_names_it(project):
    """Renaming it would overwrite that catalog."""
    run(project, "sync")
    file = project / "locales/uk/LC_MESSAGES/light.PO"
    if file.exists():
        pytest.skip("this file system ignores case")
    file.write_bytes(file.with_suffix(".po").read_bytes())

    run(project, "sync")

    assert "light.PO: this file is not read; move its content to" in run_apiglot("--project", project, "check").output


def test_check_names_a_glossary(project):
    run(project, "sync")
    (project / "locales/uk/glossary.csv").rename(project / "locales/uk/glossary.CSV")

    result = run_apiglot("--project", project, "check")

    assert "glossary.CSV: this file is not read; move its content to locales/uk/glossary.csv" in result.output
