"""A message names the cause of a mistake, and nothing that only follows from it."""

import pytest

from tests.commands.checking.harbour import MODEL, create_harbour
from tests.commands.comparing.pages.lamps import configure, run, substitute, write

pytestmark = pytest.mark.slow


@pytest.fixture
def harbour(tmp_path):
    return create_harbour(tmp_path)


@pytest.mark.parametrize("name", ["io.k8s.api.core.v1.Tolerattion", "com.example.docks.v1.Arm"])
def test_sync_prints_an_undefined_type_unless_it_is_ignored(harbour, name):
    substitute(harbour, MODEL, "type: string", f"type: '[]{name}'")

    assert f"warning: {MODEL}:11: the type {name} is not defined" in run(harbour, "sync").stderr
    assert 1 == run(harbour, "check").stdout.count("is not defined")

    configure(harbour, "checks: {ignore: [{id: type-undefined, reason: It is new.}]}")
    assert "warning" not in run(harbour, "sync").stderr


@pytest.mark.parametrize("key", ["immutable: true", "stage: beta", "feature_gate: NAME"])
def test_a_key_of_badges_is_shown_in_its_place(harbour, key):
    substitute(harbour, MODEL, "type: string", f"type: string, {key}")

    assert f"`badges: {{{key}}}`" in run(harbour, "sync").stderr


def test_an_unreadable_glossary_is_not_called_missing_or_incomplete(harbour):
    write(harbour, "apiglot.yml", "locales: [en, uk, ko]\nchecks: {house_style: true}\n")
    write(harbour, "locales/ko/glossary.csv", "en,term\ngantry,갠트리\n")
    fields = "".join(f"  - {{name: arm{n}, type: string, description: The gantry winch {n}.}}\n" for n in range(2))
    substitute(harbour, MODEL, "  fields:\n", f"  fields:\n{fields}")
    run(harbour, "sync")
    assert "term-unlisted" in run(harbour, "check").stdout

    (harbour / "locales/uk/glossary.csv").write_bytes("en,term\ngantry,портал\n".encode("cp1251"))
    report = run(harbour, "check", "--verbose").stdout

    assert "catalog-broken" in report
    assert "term-unlisted" not in report
    assert "create glossary.csv" not in report


def test_a_partial_that_a_setting_removed_names_the_setting(harbour):
    write(harbour, "docs/en/paging.md", '# Paging\n\n`limit`\n--8<-- "en/_partials/limit.md"\n')
    configure(harbour, "operations: false")

    run(harbour, "sync")
    report = run(harbour, "check", "--only", "links").stdout

    assert "`operations: false`" in report
    assert "`key`" not in report


@pytest.mark.parametrize("options", [(), ("--update",)])
def test_an_optional_import_tells_no_sources_from_a_missing_one(harbour, options):
    assert run(harbour, "import", "--if-present", *options).output.startswith("no sources to import\n")

    configure(harbour, "sources: {docks: docks.yaml}")
    assert "nothing imported: docks.yaml does not exist" in run(harbour, "import", "--if-present", *options).output
