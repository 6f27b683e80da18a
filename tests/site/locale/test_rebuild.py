"""A build that finds the site of the last one makes the site of a build that finds nothing, byte for byte.

It takes over the files of a locale where nothing has changed.
"""

import shutil
from collections.abc import Callable
from pathlib import Path

import msgspec
import pytest
from apiglot.i18n.review.coverage import Coverage, LocaleStats
from apiglot.site.coverage import Progress, progress_path
from apiglot.site.locale.worker import build_locale

from tests.fragments.conversion import inside
from tests.site.projects import contents, new_project, write_files

pytestmark = pytest.mark.slow

MARK = "---\ntitle: {title}\ndescription: {title}\ngenerated_by: apiglot\n---\n\n"
DRIVER = (
    "# Driver *v1*\n\nA driver.\n{{ .summary lang=en }}\n\n## Driver {{#Driver}}\n\n"
    "[`node`](#Driver-node) [`Node`](node-v1.md#Node) {{#Driver-node}}\n:   {node}\n    {{ lang=en }}\n\n"
    'Query\n{{ .label }}\n\n[`limit`](#limit) `integer` {{#limit .param}}\n--8<-- "uk/_partials/limit.md"\n\nEnd.\n'
)
PAGES = {
    "index.md": "# Home\n",
    "reference/index.md": f"{MARK.format(title='Reference')}# Reference\n",
    "reference/storage/index.md": f"{MARK.format(title='Storage')}# Storage\n",
    "reference/storage/node-v1.md": f"{MARK.format(title='Node')}# Node\n\n## Node {{#Node}}\n",
    "reference/storage/driver-v1.md": MARK.format(title="Driver") + DRIVER.format(node="Its node."),
    "_partials/limit.md": ':   ??? more "A limit."\n\n        Of it.\n',
}
SETTINGS, OWN = "mkdocs.yml", "mkdocs.uk.yml"
UI = 'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n\nmsgid "Page not found"\nmsgstr "{missing}"\n'
OTHER = "docs/en/_partials/other.md"
DRIVER_PAGE = "docs/uk/reference/storage/driver-v1.md"

Change = Callable[[Path], None]


def written(path: str, text: str) -> Change:
    return lambda project: write_files(project, {path: text})


def replaced(path: str, before: str, after: str) -> Change:
    def change(project: Path) -> None:
        text = (project / path).read_text(encoding="utf-8")
        assert before in text
        (project / path).write_text(text.replace(before, after, 1), encoding="utf-8")

    return change


def added(path: str, text: str) -> Change:
    def change(project: Path) -> None:
        before = (project / path).read_text(encoding="utf-8")
        (project / path).write_text(f"{before}{text}", encoding="utf-8")

    return change


def removed(path: str) -> Change:
    return lambda project: (project / path).unlink()


def translated(share: int) -> Change:
    total = Coverage(messages=1, translated=0, words=100, translated_words=share)
    progress = Progress(
        locale="uk",
        stats=(LocaleStats(locale="uk", total=total),),
    )
    return lambda project: write_files(project, {progress_path("uk"): msgspec.json.encode(progress).decode()})


# The last ones let a build look at more than is known here: from there on nothing but pages is taken over.
CHANGES: dict[str, Change] = {
    "nothing": lambda _: None,
    "a text of a page": replaced(DRIVER_PAGE, "Its node.", "The node of it."),
    "a partial": written("docs/uk/_partials/limit.md", ':   ??? more "A limit."\n\n        Another one.\n'),
    "a partial that links": written("docs/uk/_partials/limit.md", ":   See [it](node-v1.md#Node).\n"),
    "the title of a page": replaced("docs/uk/reference/storage/node-v1.md", "title: Node", "title: Nodes"),
    "the description of a page": replaced(DRIVER_PAGE, "description: Driver", "description: A driver"),
    "an icon in the navigation": replaced(DRIVER_PAGE, "generated_by", "icon: material/star\ngenerated_by"),
    "a page that is new": written("docs/uk/reference/storage/class-v1.md", f"{MARK.format(title='Class')}# Class\n"),
    "a page that lacks in the other locale": removed("docs/en/reference/storage/driver-v1.md"),
    "a page that has gone": removed("docs/uk/reference/storage/node-v1.md"),
    "the page of a guide": written("docs/uk/guides/start.md", "# Start\n\n[Home](../index.md)\n"),
    "the name of the site": written(OWN, "site_name: New\n"),
    "the address of the site": added(OWN, "site_url: https://example.org/uk/\n"),
    "the title of permalinks": added(OWN, "markdown_extensions: {toc: {permalink_title: To}}\n"),
    "the depth of the contents": replaced(SETTINGS, "toc_depth: 3", "toc_depth: 2"),
    "a feature of the theme": replaced(SETTINGS, "    - navigation.top\n", ""),
    "a style sheet": replaced(SETTINGS, "extra_css:\n", "extra_css:\n  - assets/own.css\n"),
    "a link in the switcher": replaced("apiglot.yml", "[en,", "[{code: en, name: in English},"),
    "a Markdown extension": replaced(SETTINGS, "  admonition: {}\n", ""),
    "a word of the theme": written("locales/uk/LC_MESSAGES/ui.po", UI.format(missing="Нема")),
    "the same word again": written("locales/uk/LC_MESSAGES/ui.po", UI.format(missing="Немає")),
    "a term of the glossary": written(
        "locales/uk/glossary.csv", "en,pos,term,stems,forbidden,unless,note\nnode,noun,вузол,вузл,,,\n"
    ),
    "a share of translation": translated(50),
    "another share of translation": translated(100),
    "a file beside the pages": written("docs/uk/reference/picture.svg", "<svg/>"),
    "the same file again": written("docs/uk/reference/picture.svg", "<svg />"),
    "a page that includes a file of another locale": lambda project: write_files(
        project, {"docs/uk/guides/start.md": '# Start\n\n--8<-- "en/_partials/other.md"\n', OTHER: "One.\n"}
    ),
    "that file": written(OTHER, "Another.\n"),
    "another folder for snippets": replaced(SETTINGS, "base_path: [docs]", "base_path: [includes]"),
    "a snippet that is still found in docs": written(OTHER, "A third.\n"),
    "a snippet with quotes in its name": lambda project: write_files(
        project, {"docs/uk/guides/start.md": '# Start\n\n--8<-- "it\'s.txt:1"\n', "includes/it's.txt": "One.\n"}
    ),
    "that snippet": written("includes/it's.txt", "Another.\n"),
    "shared UI strings": lambda project: (
        write_files(project, {"shared/uk/LC_MESSAGES/ui.PO": UI.format(missing="Нема")}),
        removed("locales/uk/LC_MESSAGES/ui.po")(project),
        added("apiglot.yml", "translations: {shared: [shared]}\n")(project),
    )[-1],
    "those strings": written("shared/uk/LC_MESSAGES/ui.PO", UI.format(missing="Зникла")),
    "a style sheet of the project's own theme": lambda project: (
        write_files(project, {"theme/assets/own.css": "p { color: red }\n"}),
        replaced(SETTINGS, "  # custom_dir: theme ", "  custom_dir: theme ")(project),
    )[-1],
    "the same style sheet again": written("theme/assets/own.css", "p { color: green }\n"),
    "a Markdown extension that reaches over a page": replaced(
        SETTINGS, "  tables: {}\n", "  tables: {}\n  footnotes: {}\n"
    ),
    "a template of the project's own theme": written("theme/partials/footer.html", "<footer>{{ page.title }}</footer>"),
    "the same template again": written(
        "theme/partials/footer.html", "{% for file in pages %}{{ file.page.content | length }} {% endfor %}"
    ),
    "a text that other pages show": replaced(DRIVER_PAGE, "The node of it.", "Its very own node."),
}


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("warm") / "project"
    new_project(folder, PAGES)
    return folder


def built(project: Path, folder: Path, published: Path | None = None) -> dict[str, bytes]:
    with inside(project):
        build_locale(project, "uk", folder, published=published)
    if published:
        shutil.rmtree(published, ignore_errors=True)
        shutil.copytree(folder, published)
    # What is written once all locales are built is no part of what a build may take over.
    return {path: data for path, data in contents(folder).items() if not path.startswith("sitemap.xml")}


@pytest.mark.parametrize("name", CHANGES)
def test_changed_input_is_seen(project: Path, tmp_path: Path, name: str):
    published = project.parent / "published"
    if not published.exists():
        built(project, tmp_path / "first", published)
    CHANGES[name](project)

    warm = built(project, tmp_path / "warm", published)

    assert built(project, tmp_path / "cold") == warm
