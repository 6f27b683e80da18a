"""After an upgrade from 0.4.0 or later, reviewed text is still reviewed, and waiting text still waits."""

import shutil

import polib
import pytest
from apiglot.document.fields.legend import build_legend

from tests.compat.archives import RELEASES, has_file, read_interface, unpack
from tests.compat.freeze import ALTERNATIVE, FIRST_TRANSLATIONS, HERE, MACHINE_DRAFT
from tests.compat.upgrading import STEPS, assert_urls_are_kept, list_reviewed, read_entries, read_text, run
from tests.support.programs import run_program

pytestmark = pytest.mark.slow

WAITING = {
    "outdated": "Кришку можна підіймати під час випалювання.",
    "revised": "Дверцята лишаються замкненими, поки піч холоне.",
    "machine draft": MACHINE_DRAFT,
    "machine revision": "Вентилятор працює тихо.",
    "harvested": "Вентиляція відкривається вночі.",
    "harvested and edited": "Димохід відчиняється на світанку.",
}


@pytest.fixture(scope="module", params=[name for name in RELEASES if has_file(f"{name}/waiting/apiglot.yml")])
def release(request):
    return request.param


@pytest.fixture(scope="module")
def frozen(release, tmp_path_factory):
    return unpack(release, tmp_path_factory.mktemp("frozen"))


@pytest.fixture(scope="module")
def upgraded(frozen, tmp_path_factory):
    folder = tmp_path_factory.mktemp("upgraded")
    for name in ("rest", "waiting"):
        shutil.copytree(frozen / name, folder / name)
        for command in STEPS:
            run(folder / name, command)
    return folder


@pytest.mark.parametrize(("name", "pages"), [("rest", "docs/de"), ("waiting", "exports/uk")])
def test_reviewed_text_stays_reviewed_and_published(frozen, upgraded, name, pages):
    before = list_reviewed(frozen / name)
    former_pages = read_text(frozen / name / pages, "*.md")
    # The legend now explains only the badges that the API uses.
    legend = {row.meaning.msgid for row in build_legend((), is_kubernetes=False)}
    shown = [text for msgid, text in before if text.endswith(".") and text in former_pages and msgid not in legend]
    current_pages = read_text(upgraded / name / pages, "*.md")

    assert shown
    # This label was false outside Kubernetes' own API, where another has replaced it.
    assert [text for text in shown if text not in current_pages and "usually disabled by default" not in text] == []
    # Labels may be reworded or removed by a release, but the API's texts may not.
    labels = {entry.msgid for entry in polib.pofile(str(frozen / name / "locales/ui.pot"))}
    assert {msgid for msgid, _ in before - list_reviewed(upgraded / name)} <= labels


@pytest.mark.parametrize("text", WAITING.values(), ids=WAITING.keys())
def test_waiting_text_still_waits(frozen, upgraded, text):
    (before,) = [entry for entry in read_entries(frozen / "waiting") if entry.msgstr == text]
    (after,) = [entry for entry in read_entries(upgraded / "waiting") if entry.msgstr == text]

    assert (after.msgid, after.fuzzy) == (before.msgid, True)
    assert text not in read_text(upgraded / "waiting/exports", "*.md")


def test_alternatives_and_archived_text_are_kept(upgraded):
    catalogs = read_text(upgraded / "waiting/locales", "*.po")

    for text in (ALTERNATIVE, *FIRST_TRANSLATIONS.values()):
        assert text in catalogs


def test_archived_text_returns_as_reviewed_with_its_field(upgraded, tmp_path):
    project = shutil.copytree(upgraded / "waiting", tmp_path / "project")
    shutil.copy(HERE / "inputs-0.4/waiting/kiln.yaml", project)

    run(project, "import --update")

    for msgid in ("The name of the tray.", "The lid may be lifted during a firing."):
        assert (msgid, FIRST_TRANSLATIONS[msgid]) in list_reviewed(project)
    assert WAITING["revised"] not in read_text(project / "exports", "*.md")


def test_the_harvest_record_is_kept(frozen, upgraded):
    (record,) = (frozen / "waiting").rglob("harvested.txt")
    pages = [line for line in record.read_text(encoding="utf-8").splitlines() if "kiln-v1" in line]
    current = (upgraded / record.relative_to(frozen)).read_text(encoding="utf-8")

    assert pages
    assert all(line in current for line in pages)


def test_the_rest_site_keeps_its_urls(release, upgraded):
    run(upgraded / "rest", "build --strict")

    assert_urls_are_kept(read_interface(release)["other_urls"]["rest"], upgraded / "rest/site")


def test_a_site_with_only_the_plugin_keeps_its_urls(release, frozen, tmp_path):
    site = shutil.copytree(frozen / "plugin", tmp_path / "plugin")

    run_program("mkdocs", "build", "--strict", cwd=site)

    assert_urls_are_kept(read_interface(release)["other_urls"]["plugin"], site / "site")
    assert "The power." in (site / "site/index.html").read_text(encoding="utf-8")
