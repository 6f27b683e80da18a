"""Every check that the docs name can fire, and nothing else does."""

import ast
import json
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from apiglot.diagnostics.registry import CHECKS
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_locale_catalogs
from apiglot.i18n.glossary.terms import parse_glossary
from apiglot.i18n.po.entries import Catalog, PoEntry

from tests.i18n.checks.examples import EXAMPLES
from tests.support.command_line import Apiglot

SINGLE = {example.check for example in EXAMPLES}
"""Checks of one message: the tests beside EXAMPLES show that each is found there."""
TESTED_ELSEWHERE = {
    "adopted-path-unknown",
    "asset-unpublished",
    "catalog-mixed",
    "catalog-wrapped",
    "cel-missing",
    "document-edited",
    "drafts-lost",
    "example-mismatch",
    "example-unchecked",
    "fallback-off",
    "flags-lost",
    "glossary-ignored",
    "key-unused",
    "link-excluded",
    "link-unresolved",
    "markup-withheld",
    "mkdocs-config-invalid",
    "model-edited",
    "model-invalid",
    "name-unknown",
    "nav-without-reference",
    "overlay-default",
    "operation-invalid",
    "overlay-conflict",
    "overlay-outdated",
    "page-anchor-lost",
    "host-file-misplaced",
    "release-wrong",
    "page-behind",
    "page-checksum-missing",
    "page-broken",
    "page-ignored",
    "page-unpublished",
    "page-partial-untranslated",
    "parameter-unused",
    "setting-outdated",
    "source-differs",
    "source-unchecked",
    "tag-unused",
    "type-undefined",
    "type-withheld",
}
"""The tests of each feature plant these faults, such as test_adopt.py, test_pull_requests.py and test_provenance.py."""
NEIGHBOURS = (
    ("List of nodes.", "Список вузлів."),
    ("list of nodes", "Перелік вузлів"),
    ("The driver supports raw block volumes.", "Драйвер працює з блоковими томами."),
    ("The driver supports no raw block volumes.", "Драйвер працює з блоковими томами."),
    ("The lantern hangs in this place.", "Один і той самий переклад тут."),
    ("How many pods may run beside it.", "Один і той самий переклад тут."),
)


def edit(path: Path, old: str, new: str) -> None:
    text = path.read_text(encoding="utf-8")
    assert old in text
    path.write_text(text.replace(old, new, 1), encoding="utf-8")


def ids(project: Path, apiglot: Apiglot) -> set[str]:
    result = apiglot("--project", project, "check", "--format", "json")
    assert result.stdout, result.stderr
    return {finding["check"] for finding in json.loads(result.stdout)["findings"]}


@pytest.fixture
def faulty(repository: Path) -> Path:
    """A project with a fault for each check of files that leaves its catalogs readable."""
    page = repository / "docs/uk/reference/light/lantern-v1.md"
    page.with_name("gone-v1.md").write_bytes(page.read_bytes())
    page.with_name("copy.md").write_bytes(page.read_bytes())
    edit(repository / "docs/uk/reference/.apiglot-pages", "./index.md", "./index.md\n./light/gone-v1.md")
    (repository / "docs/uk/_partials/pretty.md").unlink()
    edit(page, "\n\n", "\n\nA line by hand.\n\n")
    (repository / "templates").mkdir()
    (repository / "templates/nothing.md.j2").write_text("1\n", encoding="utf-8")
    edit(repository / "docs/en/index.md", "\n", "\n[Nowhere](nowhere.md)\n")
    with (repository / "docs/en/index.md").open("a", encoding="utf-8", newline="") as file:
        file.write('\nThe label "Appears in".\r\n')
    (repository / "mkdocs.fr.yml").touch()

    edit(repository / "model/light/lantern-v1.yaml", "scope: Namespaced", "scope: Namespaced\nlinks: []")
    (repository / "model/discovery.yaml").write_text("operations: []\n", encoding="utf-8")
    (repository / "model/overlay/light").mkdir(parents=True)
    overlay = "examples: {LanternSpec.oil: much}\npatch: {shortnames: null}\n"
    (repository / "model/overlay/light/lantern-v1.yaml").write_text(overlay, encoding="utf-8")

    (repository / "other.yaml").write_text("apiVersion: v1\nkind: Other\n", encoding="utf-8")
    catalogs = repository / "locales/uk/LC_MESSAGES"
    (repository / "locales/light.pot").unlink()
    shutil.copytree(catalogs, repository / "locales/uk_UA/LC_MESSAGES")
    former = (catalogs / "light.po").read_text(encoding="utf-8").replace("model/light/", "model/old/")
    (catalogs / "old.po").write_text(former, encoding="utf-8")
    edit(catalogs / "light.po", "nplurals=3", "nplurals=1")
    edit(catalogs / "common.po", 'msgid "Whether the answer', 'msgid "If the answer')
    edit(catalogs / "light.po", 'msgid "The colour of the glass."', '#, fuzzy\nmsgid "The colour of the glass."')
    with (repository / "apiglot.yml").open("a", encoding="utf-8") as file:
        file.write(
            "sources: {lanterns: lanterns.json}\n"
            "examples: [other.yaml]\n"
            "hide: [org.example.light.v1.Nothing]\n"
            "groups: [{name: nothing.example.org}]\n"
            "split: [{path: org.example.light.v1.Nothing/spec, context: field}]\n"
            "checks:\n  ignore:\n"
            "    - {id: no-check, path: '*', reason: none}\n"
            "    - {id: length-unusual, path: nowhere, reason: none}\n"
        )
    return repository


def by_neighbours() -> set[str]:
    """What is found between messages, and in the glossary, of a catalog."""
    entries = [
        PoEntry(msgid=msgid, msgstr=msgstr, lineno=lineno) for lineno, (msgid, msgstr) in enumerate(NEIGHBOURS, 1)
    ]
    entries.append(PoEntry(msgid="a {kind}", msgstr="{kind|이가}", flags=("apiglot-format",), lineno=9))
    columns = "en,pos,term,stems,forbidden,unless,reading,note\n"
    others = (("uk", parse_glossary(f"{columns}node,noun,вузол,вузол|вузл,,,,\n")),)
    context = CheckContext(
        locale="ko", house_style=True, glossary=parse_glossary(columns), others=others, fillers=("Lantern",)
    )
    return {
        found.check
        for found in check_locale_catalogs([Catalog(domain="light", locale="ko", entries=tuple(entries))], context)
    }


def test_each_check_is_found_where_its_fault_is_planted(faulty: Path, apiglot: Apiglot):
    found = SINGLE | by_neighbours() | ids(faulty, apiglot)
    edit(faulty / "locales/uk/LC_MESSAGES/old.po", "msgstr", "msgstrs")
    shutil.rmtree(faulty / "model")

    found |= ids(faulty, apiglot)

    assert set(CHECKS) == found | TESTED_ELSEWHERE


def calls(name: str, root: Path) -> Iterator[str]:
    """The modules that make a record of a name; site/ has findings of its own, which are MkDocs' warnings."""
    package = root / "generator/apiglot"
    for path in sorted(package.rglob("*.py")):
        source = path.read_text(encoding="utf-8")
        if path.is_relative_to(package / "site") or name not in source:
            continue
        for node in ast.walk(ast.parse(source)):
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id == name:
                yield path.relative_to(package).as_posix()


@pytest.mark.slow
def test_a_finding_names_a_check_that_the_registry_has(root: Path):
    assert {"diagnostics/finding.py"} == set(calls("Finding", root))
    assert [] == list(calls("Check", root))
