"""The list of generated files can be out of date, after a merge or a run of an older release."""

import json
import shutil

import pytest
from apiglot import Project
from apiglot.ownership import read_record

from tests.installed_commands import ROOT
from tests.small_sources import write

pytestmark = pytest.mark.slow

LAMP = (ROOT / "tests/compat/inputs/crd.yaml").read_text()
FOLDERS = {"docs/en/reference": "pages", "markdown": "export", "hugo": "export"}
OUTPUTS = [{"format": name, "folder": name} for name in ("markdown", "hugo")]


def configure(project, **settings):
    write(project, {"apiglot.yml": json.dumps({"locales": ["en"], "outputs": OUTPUTS, **settings})})


def import_kind(project, kind):
    text = LAMP.replace("Lamp", kind).replace("lamps", f"{kind.lower()}s").replace("light.", f"{kind.lower()}.")
    write(project, {"more.yaml": text})
    Project.load(project).import_sources(project / "more.yaml", name="more.yaml")


def list_findings(project):
    return {(finding.check, finding.file) for finding in Project.load(project).check(only=["pages"])}


@pytest.fixture
def project(tmp_path):
    """A project whose lists lack the kind Wheel."""
    write(tmp_path, {"lamp.yaml": LAMP})
    Project.create(tmp_path, locales=["en"]).import_sources(tmp_path / "lamp.yaml")
    configure(tmp_path)
    Project.load(tmp_path).generate()
    lists = {path: path.read_bytes() for path in tmp_path.rglob(".apiglot-*")}
    import_kind(tmp_path, "Wheel")
    Project.load(tmp_path).generate()
    for path, content in lists.items():
        path.write_bytes(content)
    return tmp_path


def test_check_reports_an_unlisted_page_and_generate_lists_it(project):
    assert {("page-unlisted", f"{folder}/wheel/wheel-v1.md") for folder in FOLDERS} <= list_findings(project)

    Project.load(project).generate()

    assert set() == list_findings(project)
    assert all("wheel/wheel-v1.md" in read_record(project / folder, writer) for folder, writer in FOLDERS.items())


@pytest.mark.parametrize(
    "remove",
    [lambda project: import_kind(project, "Lathe"), lambda project: configure(project, hide=["*.Wheel"])],
    ids=["renamed", "hidden"],
)
def test_the_unlisted_pages_of_a_removed_kind_are_removed(project, remove):
    remove(project)
    assert {("page-orphaned", f"{folder}/wheel/wheel-v1.md") for folder in FOLDERS} <= list_findings(project)

    Project.load(project).generate()

    assert [] == [folder for folder in FOLDERS if (project / folder / "wheel").exists()]
    assert set() == list_findings(project)


def test_a_copy_of_a_page_is_kept_and_reported_until_it_loses_the_marker(project):
    copy = shutil.copy(project / "docs/en/reference/light/lamp-v1.md", project / "docs/en/reference/light/lamp.md")

    Project.load(project).generate()

    assert {("page-unlisted", "docs/en/reference/light/lamp.md")} == list_findings(project)
    copy.write_text(copy.read_text().replace("generated_by: apiglot\n", ""))
    assert set() == list_findings(project)


def test_a_page_that_the_user_took_over_stays_at_the_path_of_a_removed_kind(project):
    write(project, {"docs/en/reference/wheel/wheel-v1.md": "# Wheel was removed\n"})
    import_kind(project, "Lathe")

    Project.load(project).generate()

    assert "# Wheel was removed\n" == (project / "docs/en/reference/wheel/wheel-v1.md").read_text()
    assert set() == list_findings(project)


def test_a_page_at_the_path_that_an_older_release_gave_its_tag_is_removed(project):
    document = (ROOT / "tests/compat/inputs-0.2/shop.yaml").read_text()
    write(project, {"shop.yaml": document.replace("[orders]", "[Gift cards]")})
    Project.load(project).import_sources(project / "shop.yaml")
    Project.load(project).generate()
    operations = project / "docs/en/reference/operations"
    (operations / "gift-cards.md").rename(operations / "gift~20cards.md")

    Project.load(project).generate()

    assert ["gift-cards.md"] == [path.name for path in operations.glob("gift*")]


def test_an_unlisted_schema_of_a_removed_kind_is_removed(project):
    folder = project / "schemas"
    Project.load(project).write_schemas(folder)
    record = folder / "en/.apiglot-schemas"
    record.write_text("".join(line for line in record.read_text().splitlines(keepends=True) if "wheel" not in line))
    import_kind(project, "Lathe")

    Project.load(project).write_schemas(folder)

    assert [] == list(folder.rglob("wheel*"))
