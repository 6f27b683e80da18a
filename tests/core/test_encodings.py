"""Every YAML and CSV file of a project may have any encoding that a model file may have."""

import pytest
from apiglot import Project

from tests.support.command_line import run_apiglot
from tests.support.small_sources import LAMP, write

FILES = {
    "apiglot.yml": "title: Лампи\r\nlocales: [en, uk]\r\nexamples: [lamp.yaml]\r\n",
    "mkdocs.uk.yml": "site_name: Світло\r\n",
    "lamp.yaml": "apiVersion: light.example.com/v1\r\nkind: Lamp\r\nmetadata: {name: bedside}\r\n",
    "locales/uk/glossary.csv": "en,term\r\nlamp,лампа\r\n",
    "locales/uk/attribution.yaml": "- credit: Ліхтарі\r\n",
    "ack.yml": "acknowledgements: []\r\n",
}


@pytest.mark.slow
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be", "utf-32"])
@pytest.mark.ci_cases(encoding=["utf-8-sig", "utf-16"])
def test_a_project_is_read_in_any_unicode_encoding(tmp_path, encoding):
    write(tmp_path, {"crd.yaml": LAMP})
    run_apiglot("init", ".", "crd.yaml", "--locales", "en,uk", cwd=tmp_path)
    for name, text in FILES.items():
        (tmp_path / name).write_bytes(text.encode(encoding))

    for command in ("import crd.yaml --update", "diff crd.yaml --ack ack.yml", "build --locale uk"):
        run_apiglot(*command.split(), cwd=tmp_path)

    project = Project.load(tmp_path)
    page = (tmp_path / "site/uk/reference/light/lamp-v1/index.html").read_text(encoding="utf-8")
    assert project.config.title == "Лампи"
    assert "лампа" in repr(project.languages.glossary("uk"))
    assert "bedside" in page
    assert "Світло" in page
