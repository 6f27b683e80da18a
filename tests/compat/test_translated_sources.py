"""The translated documents and the Japanese project of 0.5.0 open whole."""

import pytest
import yaml

from tests.compat.archives import read_interface, unpack
from tests.compat.freeze import FROM_JAPANESE, UNTRANSLATED, read_page
from tests.compat.upgrading import STEPS, assert_urls_are_kept, read_text, run

pytestmark = pytest.mark.slow

FROZEN = "0.5.0"
OUTPUTS = {"documents": "translated/**/*.[jy]*", "japanese": "tea.en.yaml"}


@pytest.fixture(scope="module")
def frozen(tmp_path_factory):
    return unpack(FROZEN, tmp_path_factory.mktemp("frozen"))


@pytest.fixture(scope="module")
def upgraded(tmp_path_factory):
    folder = tmp_path_factory.mktemp("upgraded")
    for name in OUTPUTS:
        unpack(f"{FROZEN}/{name}", folder / name)
        for command in STEPS:
            run(folder / name, command)
    return folder


def read_documents(project, pattern):
    """Return the data of each document. A release may add comments."""
    paths = (path for path in project.glob(pattern) if ".apiglot-checksums" not in path.parts)
    return {path.relative_to(project): yaml.safe_load(path.read_bytes()) for path in paths}


@pytest.mark.parametrize(("name", "count"), [("documents", 6), ("japanese", 1)])
def test_translated_documents_keep_their_content(frozen, upgraded, name, count):
    before = read_documents(frozen / name, OUTPUTS[name])

    assert len(before) == count
    assert read_documents(upgraded / name, OUTPUTS[name]) == before


def test_the_sources_are_not_touched(frozen, upgraded):
    sources = [frozen / "japanese/tea.yaml", *frozen.glob("documents/api/**/*.*")]

    for source in sources:
        assert (upgraded / source.relative_to(frozen)).read_bytes() == source.read_bytes()


def test_documents_of_the_release_are_replaced_when_the_source_changes(tmp_path):
    project = unpack(f"{FROZEN}/documents", tmp_path / "project")
    for source in project.glob("api/**/*.*"):
        source.write_text(source.read_text().replace("loaves", "rolls").replace(UNTRANSLATED, "The miller."))

    run(project, "import --update")

    translated = read_text(project / "translated/de", "*.[jy]*")
    assert "loaves" not in translated
    for text in ("The miller.", "Ü Bakes bread.", "Ü A sack of flour.", "Ü The temperature in degrees."):
        assert text in translated
    run(project, "check")


def test_a_document_of_the_release_is_removed_with_its_source_and_others_stay(tmp_path):
    project = unpack(f"{FROZEN}/documents", tmp_path / "project")
    (project / "translated/de/notes.yaml").write_text("mine: true\n")
    (project / "api/crds/oven.yaml").rename(project / "api/crds/ovens.yaml")

    run(project, "import --update")

    names = {path.name for path in project.glob("translated/de/**/*.yaml")}
    assert names == {"mill.yaml", "notes.yaml", "ovens.yaml"}


def test_the_compact_site_keeps_its_urls(upgraded):
    run(upgraded / "documents", "build --strict")

    assert_urls_are_kept(read_interface("0.5.0")["other_urls"]["documents"], upgraded / "documents/site")


def test_a_japanese_source_keeps_its_urls_and_its_english(upgraded):
    site = upgraded / "japanese/site"

    run(site.parent, "build --strict")

    assert_urls_are_kept(read_interface("0.5.0")["other_urls"]["japanese"], site)
    japanese, english = (
        "".join(read_page(path).text_content() for path in site.glob(f"{locale}/**/index.html"))
        for locale in ("ja", "en")
    )
    for source, translation in FROM_JAPANESE.items():
        # The site has a title of its own.
        if translation != "Teahouse":
            assert source in japanese
            assert translation in english
