"""A description links to the project's own pages in the reader's language, and no output gets a dead link."""

import re
import shutil
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from urllib.parse import unquote, urljoin

import polib
import pytest
from apiglot.commands.publishing.cache.site_data import GeneratedSite
from apiglot.commands.publishing.previewing import Regeneration
from apiglot.project import Project
from mkdocs.commands.build import build
from mkdocs.config import load_config

from tests.site.assembly.preview import Watched
from tests.support.command_line import Apiglot
from tests.support.git_commands import git
from tests.support.outputs import OUTPUTS, Output
from tests.support.small_sources import rest_document, write

DISCOVERY = """\
title: Parcels
description: Read [the overview's guide](guides/paging.md#cursor) and [the terms](<terms of use.md>).
servers: [https://parcels.example]
operations:
- id: listParcels
  tag: Parcels
  method: GET
  path: /parcels
  description: See [the operation's guide](guides/paging.md).
  parameters: [limit]
  responses: [{code: 200, description: The parcels., type: '[]Parcel'}]
- {id: listEvents, tag: Events, method: GET, path: /events, parameters: [limit], responses: [{code: 204}]}
"""
FILES = {
    "model/discovery.yaml": DISCOVERY,
    "model/parameters.yaml": """\
parameters:
- {key: limit, name: limit, in: query, type: integer, description: "See [the parameter's guide](/guides/paging/)."}
- {key: fade, name: fade, in: query, type: integer, description: "See [the partial's guide](guides/paging.md). Slow."}
""",
    "model/definitions/parcel.yaml": """\
definitions:
- name: Parcel
  description: One box. See [the type's guide](../../guides/paging.md).
  fields: [{name: weight, type: integer}]
""",
    "model/light/lamp-v1.yaml": """\
group: light.example.com
version: v1
kind: Lamp
plural: lamps
scope: Namespaced
operations:
  add:
    blink:
      id: blinkLamp
      method: POST
      path: /apis/light.example.com/v1/blink
      description: See [the action's guide](guides/paging.md).
      parameters: [fade]
      responses: [{code: 204}]
definitions:
- name: Lamp
  description: A light. See [the kind's guide](guides/paging.html).
  fields:
  - {name: watts, type: integer, description: "See [the field's guide](guides/paging.md#cursor)."}
""",
    "docs/en/guides/paging.md": "# Paging\n\n## Cursor\n",
    "docs/en/terms of use.md": "# Terms\n",
    "docs/uk/guides/paging.md": "# Сторінки\n\n## Курсор\n",
    **{
        f"docs/{code}/a/b/c/deep.md": "# Deep\n\n"
        + "".join(f'`{name}`\n--8<-- "{code}/_partials/{name}.md"\n\n' for name in ("limit", "fade"))
        for code in ("en", "uk", "de")
    },
}
PARCELS = "reference/operations/parcels"
OVERVIEW = "reference/operations/about-parcels"
LABELS = {
    OVERVIEW: ["overview"],
    PARCELS: ["parameter"],
    "reference/definitions/parcel": ["type"],
    "reference/light/lamp-v1": ["kind", "field", "action", "partial"],
    "a/b/c/deep": ["parameter", "partial"],
}


@pytest.fixture(scope="module")
def written(tmp_path_factory: pytest.TempPathFactory, apiglot: Apiglot) -> Path:
    """A project whose guide is in English and Ukrainian, but not in German."""
    root = Project.create(tmp_path_factory.mktemp("links") / "api", locales=("en", "uk", "de")).root
    settings = (root / "apiglot.yml").read_text(encoding="utf-8")
    write(root, {**FILES, "apiglot.yml": settings.replace("page_fallback: true", "page_fallback: false")})
    assert apiglot("--project", root, "sync").exit_code == 0
    for code, translation in (("uk", "Див. [посібник](guides/paging.md)."), ("de", "Siehe [Hilfe](guides/paging.md).")):
        catalog = polib.pofile(str(root / f"locales/{code}/LC_MESSAGES/common.po"))
        catalog.find("See [the operation's guide](guides/paging.md).").msgstr = translation
        catalog.save()
    assert apiglot("--project", root, "sync").exit_code == 0
    return root


@pytest.fixture
def shop(written: Path, tmp_path: Path) -> Path:
    return Path(shutil.copytree(written, tmp_path / "api"))


@pytest.fixture
def small(project: Path) -> Path:
    write(project, {path: text for path, text in FILES.items() if not path.startswith("docs/") or "/en/" in path})
    return project


def list_links(html: str, url: str) -> Iterator[tuple[str, str]]:
    """Yield the label and the absolute path of each link of a page."""
    for href, label in re.findall(r'<a href="([^"]*)"[^<>]*>([^<>]*)</a>', html):
        yield label, unquote(urljoin(url, href))


def read_links(root: Path, locale: str, page: str) -> dict[str, str]:
    """Return the links of a built page, as on a site below /sub/."""
    html = (root / "site" / locale / page / "index.html").read_text(encoding="utf-8")
    return dict(list_links(html, f"/sub/{locale}/{page}/".replace("//", "/")))


def render_description(root: Path, description: str) -> str:
    write(
        root, {"model/discovery.yaml": DISCOVERY.replace("See [the operation's guide](guides/paging.md).", description)}
    )
    Project.load(root).generate(locales=["en"])
    page = (root / f"docs/en/{PARCELS}.md").read_text(encoding="utf-8")
    return next(line for line in map(str.strip, page.splitlines()) if line.startswith("See "))


def list_warnings(root: Path) -> list[tuple[str, str]]:
    findings = Project.load(root).check(only=["links"])
    unresolved = [finding for finding in findings if finding.check == "link-unresolved"]
    assert {finding.severity for finding in unresolved} <= {"warning"}
    return [(f"{finding.file}:{finding.line}", finding.advice.partition(";")[0]) for finding in unresolved]


def test_a_path_starts_at_the_folder_of_the_language(small: Path):
    paths = ("guides/paging.md", "/guides/paging/", "../../guides/paging.md", "/en/guides/paging")
    paths += ("../docs/en/guides/paging.md", "./guides/paging.html")

    shown = render_description(small, "See " + " ".join(f"[a]({path})" for path in paths))

    assert shown == "See " + " ".join(["[a](../../guides/paging.md)"] * len(paths))


def test_a_page_that_the_site_lacks_is_shown_as_text_and_reported_at_its_line(small: Path):
    settings = (small / "mkdocs.yml").read_text(encoding="utf-8").replace("  _partials/", "  _partials/\n  draft.md")
    write(small, {"docs/en/draft.md": "# Draft", "mkdocs.yml": settings})
    targets = ("gone.md", "draft.md", "Guides/Paging.md", "_partials/limit.md", "#operation/gone", "..")
    lines = "".join(f"\n    [a]({target})" for target in targets)

    shown = render_description(small, f"|\n    See `[a](code.md)` and [events](#operation/listEvents){lines}")

    assert shown.endswith(" ".join(f"a (`{target}`)" for target in targets))
    assert list_warnings(small) == [
        (f"model/discovery.yaml:{line}", f"{target} leads nowhere, so it is shown as text")
        for line, target in enumerate(targets, 11)
    ]


def test_only_its_file_name_leads_to_the_home_page(small: Path):
    urls = ("/", "/#pricing", "/en/", "../index.html")

    shown = render_description(small, "See [a](index.md) " + " ".join(f"[a]({url})" for url in urls))

    assert shown == "See [a](../../index.md) " + " ".join(f"a (`{url}`)" for url in urls)


def test_only_handwritten_text_gets_a_warning(project: Path):
    document = rest_document("/pets").replace('"get": {', '"get": {"description": "See [a](/gone/).", ', 1)
    assert "/gone/" in document
    write(project, {"api.json": document})
    Project.load(project).import_sources(project / "api.json")
    assert list_warnings(project) == []

    own = "- {id: own, tag: Own, method: GET, path: /own, description: 'My [b](/gone/).', responses: [{code: 204}]}\n"
    text = (project / "model/discovery.yaml").read_text(encoding="utf-8") + own
    write(project, {"model/discovery.yaml": text})

    assert [where for where, _ in list_warnings(project)] == [f"model/discovery.yaml:{len(text.splitlines())}"]


@pytest.mark.slow
def test_sync_warns_when_a_linked_page_is_removed(shop: Path, apiglot: Apiglot):
    (shop / "docs/en/terms of use.md").unlink()

    synced = apiglot("--project", shop, "sync")

    assert synced.exit_code == 0
    assert "warning: model/discovery.yaml:2: terms of use.md leads nowhere" in synced.stderr


def test_a_link_in_an_overlay_is_checked(imported: Path):
    write(imported, {"model/overlay/light/lantern-v1.yaml": "texts:\n  LanternSpec.oil: See [oil](oil.md).\n"})
    assert [where for where, _ in list_warnings(imported)] == ["model/overlay/light/lantern-v1.yaml:2"]

    write(imported, {"docs/en/oil.md": "# Oil\n"})
    assert list_warnings(imported) == []


@pytest.mark.slow
def test_a_translation_that_lacks_the_anchor_gets_a_warning(shop: Path):
    problem = "guides/paging.md#cursor points to an anchor that docs/uk/guides/paging.md lacks"
    assert list_warnings(shop) == [("model/discovery.yaml:2", problem), ("model/light/lamp-v1.yaml:19", problem)]

    write(shop, {"docs/uk/guides/paging.md": "# Сторінки\n\n## Курсор {#cursor}\n"})
    assert list_warnings(shop) == []


@pytest.mark.slow
def test_links_follow_the_pages_through_cached_builds(shop: Path, apiglot: Apiglot):
    def build_strictly() -> None:
        built = apiglot("--project", shop, "build", "--strict")
        assert built.exit_code == 0, built.output

    build_strictly()
    for locale, language in (("en", "en"), ("uk", "uk"), ("de", "en")):
        for page, owners in LABELS.items():
            links = read_links(shop, locale, page)
            urls = {links[f"the {owner}'s guide"].partition("#")[0] for owner in owners}
            assert urls == {f"/sub/{language}/guides/paging/"}, (locale, page)
        assert read_links(shop, locale, OVERVIEW)["the terms"] == "/sub/en/terms of use/"
    assert read_links(shop, "uk", PARCELS)["посібник"] == "/sub/uk/guides/paging/"
    assert read_links(shop, "de", PARCELS)["Hilfe"] == "/sub/en/guides/paging/"
    assert read_links(shop, "de", "reference/light/print")["the field's guide"] == "/sub/en/guides/paging/#cursor"
    copy = (shop / "site/de/a/b/c/deep/index.md").read_text(encoding="utf-8")
    assert "[the parameter's guide](../../../../../en/guides/paging/)" in copy

    (shop / "docs/de/guides").mkdir()
    (shop / "docs/uk/guides/paging.md").rename(shop / "docs/de/guides/paging.md")
    (shop / "docs/en/terms of use.md").unlink()
    build_strictly()
    assert read_links(shop, "uk", PARCELS)["посібник"] == "/sub/en/guides/paging/"
    assert read_links(shop, "de", "a/b/c/deep")["the partial's guide"] == "/sub/de/guides/paging/"
    assert "](guides/" not in (shop / "site/uk/openapi.json").read_text(encoding="utf-8")
    assert "the terms" not in read_links(shop, "en", OVERVIEW)


@pytest.mark.slow
def test_a_home_page_with_the_overview_has_its_links(shop: Path, apiglot: Apiglot):
    shutil.rmtree(shop / "model/light")
    shutil.rmtree(shop / "docs/uk/a")
    write(shop, {"docs/uk/terms of use.md": "# Умови\n"})

    built = apiglot("--project", shop, "build", "--strict", "--locale", "uk")

    assert built.exit_code == 0, built.output
    links = read_links(shop, "uk", "")
    assert (links["the overview's guide"], links["the terms"]) == (
        "/sub/uk/guides/paging/#cursor",
        "/sub/uk/terms of use/",
    )


@pytest.mark.slow
def test_the_preview_follows_a_translation_that_is_added_and_removed(shop: Path):
    project = Project(shop)
    url = f"/de/{PARCELS}/"

    with closing(Watched(GeneratedSite(project).describe_site(), Regeneration(project, ("en", "uk", "de")))) as preview:

        def wait_for(target: str) -> None:
            while dict(list_links(preview.page(url), url)).get("Hilfe") != target:
                assert preview.next_event()["error"] == ""

        write(shop, {"docs/de/guides/paging.md": "# Seiten\n"})
        wait_for("/de/guides/paging/")
        (shop / "docs/de/guides/paging.md").unlink()
        wait_for("/en/guides/paging/")


@pytest.mark.slow
@pytest.mark.ci_cases(output=[output for output in OUTPUTS if output.name in {"markdown", "source-folder"}])
@pytest.mark.parametrize(
    "output",
    [output for output in OUTPUTS if output.name not in {"site", "pages"}],
    ids=str,
)
def test_no_other_output_links_to_the_page(shop: Path, output: Output):
    output.produce(shop)

    texts = [file.read_text(encoding="utf-8") for file in output.list_files(shop, "uk")]

    assert texts
    assert [
        link for text in texts for link in re.findall(r"(?:\]\(|href=|data-page=|apiglot:/)\S*paging[./]", text)
    ] == []


@pytest.mark.slow
def test_an_embedded_reference_shows_the_link_as_text(shop: Path):
    folder = shop.parent
    host = "site_name: Host\nmarkdown_extensions: [{apiglot.guest: {project: ../api}}]\n"
    write(folder, {"host/mkdocs.yml": host, "host/docs/index.md": "::: apiglot Lamp\n"})

    build(load_config(str(folder / "host/mkdocs.yml")))

    html = (folder / "host/site/index.html").read_text(encoding="utf-8")
    assert "See the kind's guide (<code>guides/paging.html</code>)" in html
    assert "data-page" not in html


@pytest.mark.slow
def test_the_diff_takes_a_new_translation_of_the_page_for_no_edit(shop: Path, apiglot: Apiglot):
    git(shop, "init", "-q")
    git(shop, "add", "-A")
    git(shop, "commit", "-qm", "Start")
    write(shop, {"docs/de/guides/paging.md": "# Seiten\n"})
    apiglot("--project", shop, "sync")

    compared = apiglot("--project", shop, "diff", "HEAD")

    assert compared.exit_code == 0, compared.output
    assert "page-edited" not in compared.output
