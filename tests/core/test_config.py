"""apiglot.yml: what it may say, and how it is told what it may not."""

import json
from pathlib import Path

import babel
import pytest
from apiglot.config import (
    PSEUDO_LOCALE,
    ConfigFile,
    Group,
    Ignore,
    Locale,
    compile_globs,
    find_project,
    load_config,
    parse_config,
)
from apiglot.errors import ConfigError

from tools.editor_schemas import build_schema


@pytest.mark.parametrize("text", ["", "# nothing yet\n", "{}"])
def test_an_empty_file_states_the_defaults(text: str):
    config = parse_config(text)

    assert ConfigFile() == config
    assert ("en",) == config.locale_codes
    assert ("model", "docs", "site") == (config.paths.model, config.paths.docs, config.paths.site)


def test_every_key_is_read():
    config = parse_config("""
        title: Storage
        locales: [en, no, {code: ko, name: 한국어}]
        sources: {z: b.json, kubernetes: a.json}
        texts: {drop_internal: true}
        links: {a.b.C: https://example.com/c, https://old.example.com/: https://new.example.com/}
        hide: [a.b.*]
        groups: [{name: storage.k8s.io, title: Storage, order: 1}]
        paths: {site: ../public}
        repo_url: https://example.com/repo
        edit_uri: https://example.com/edit/{path}
        limits: {size: 10}
        checks: {ignore: [{id: ui-untranslated, path: uk, reason: in the works}]}
    """)

    assert (Locale(code="en"), Locale(code="no"), Locale(code="ko", name="한국어")) == config.languages
    assert {"kubernetes": "a.json", "z": "b.json"} == config.sources
    assert config.texts.drop_internal
    assert "https://example.com/c" == config.definition_links["a.b.C"]
    assert {"https://old.example.com/": "https://new.example.com/"} == config.address_links
    assert (Group(name="storage.k8s.io", title="Storage", order=1),) == config.groups
    assert "../public" == config.paths.site
    assert 10 == config.limits.size
    assert (Ignore(id="ui-untranslated", path="uk", reason="in the works"),) == config.checks.ignore


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (
            "a: 1\ntitel: x",
            "apiglot.yml:1#/a: unknown key 'a'; remove it, or use one of checks, commit_pages, console, diff",
        ),
        ("title: x\nlocals: [en]", "apiglot.yml:2#/locals: unknown key 'locals'; did you mean locales?"),
        (
            "texts:\n  drop_intrnal: true",
            "apiglot.yml:2#/texts/drop_intrnal: unknown key 'drop_intrnal'; did you mean drop_",
        ),
        ("title: x\ntitle: y", "apiglot.yml:2: the key 'title' appears twice; remove one"),
        ("- en", "apiglot.yml:1: expected a mapping, found a list"),
        ("title: [", "not YAML"),
        ("locales: [xx, en]", "apiglot.yml:1#/locales: the first locale is the language of the source texts"),
        ("locales: []", "/locales: is empty; list the language of the source texts first"),
        (
            "locales:\n- en\n- ../x",
            "apiglot.yml:3#/locales/1: '../x' is not a language code, such as uk or pt-BR",
        ),
        ("locales: [en, ua]", "apiglot.yml:1#/locales/1: unknown language code 'ua'; did you mean uk?"),
        ("locales: [en, jp-JP]", "/locales/1: unknown language code 'jp'; did you mean ja?"),
        ("locales: [en, ukr]", "/locales/1: the code for the language 'ukr' is uk"),
        ("locales: [en, zz]", "/locales/1: unknown language code 'zz'; use a code such as uk or pt-BR"),
        ("locales: [en, uk, UK]", "/locales/2: 'UK' is not a language code"),
        ("locales: [en, pt-BR, pt-br]", "/locales/2: the locale 'pt-br' appears twice; remove one"),
        ("sources: [a.json]", "/sources: expected a mapping, found a list"),
        ("sources: {a/b: ''}", "/sources/a~1b: the path of the source is empty"),
        ("links: {a.B: c.html}", "/links/a.B: 'c.html' is not an HTTP or HTTPS URL"),
        ("repo_url: git@example.com", "/repo_url: 'git@example.com' is not an HTTP or HTTPS URL"),
        ("edit_uri: https://x", "/edit_uri: has no {path}; add this placeholder for the path of the file"),
        ("paths: {docs: ../docs}", "/paths/docs: '../docs' is outside the project; choose a folder inside it"),
        ("paths: {docs: /docs}", "/paths/docs: '/docs' is outside the project"),
        ("paths: {site: .}", "/paths/site: cannot be the project's root; choose a subfolder"),
        ("paths: {site: docs/site}", "/paths/site: overlaps with the 'docs' folder; use separate folders"),
        ("limits: {depth: 0}", "/limits/depth: must be 1 or more"),
        ("checks: {ignore: [{id: a}]}", "/checks/ignore/0: the key 'reason' is missing"),
        ("checks: {ignore: [{id: a, reason: ' '}]}", "/checks/ignore/0/reason: is empty; explain why"),
    ],
)
def test_what_does_not_fit_has_a_line_a_pointer_and_advice(text: str, message: str):
    with pytest.raises(ConfigError) as refused:
        parse_config(text)

    assert message in str(refused.value)


@pytest.mark.parametrize("code", ["uk", "pt-BR", "zh_Hant", "no", "crh", "szl", "abc", PSEUDO_LOCALE])
def test_a_code_that_a_language_has_or_may_have_is_no_fault(code: str):
    assert ("en", code) == parse_config(f"locales: [en, '{code}']").locale_codes


def test_every_code_of_two_letters_that_babel_names_is_one():
    codes = sorted(code for code in babel.Locale("en").languages if len(code) == 2 and code != "en")

    assert ("en", *codes) == parse_config(f"locales: [en, {', '.join(map(repr, codes))}]").locale_codes


def test_a_project_is_found_from_a_folder_inside_it(tmp_path: Path):
    (tmp_path / "apiglot.yml").write_text("title: Found")
    inside = tmp_path / "docs" / "en"
    inside.mkdir(parents=True)

    assert tmp_path == find_project(inside)
    assert "Found" == load_config(find_project(inside)).title


def test_where_the_project_stands_below_the_message_names_it(tmp_path: Path):
    """As at the top of a monorepo, where a hook's message is read."""
    for folder in ("operators/tea/reference", ".venv/demo"):
        (tmp_path / folder).mkdir(parents=True)
        (tmp_path / folder / "apiglot.yml").touch()

    with pytest.raises(
        ConfigError, match=r"no apiglot\.yml here, but a subfolder has one; use --project operators/tea/reference$"
    ):
        find_project(tmp_path)


def test_no_project_and_no_file_say_what_to_run(tmp_path: Path):
    with pytest.raises(ConfigError, match=r"no apiglot\.yml here or in a parent folder; run `apiglot init DIR SOURCE`"):
        find_project(tmp_path)
    with pytest.raises(ConfigError) as missing:
        load_config(tmp_path)
    with pytest.raises(ConfigError) as nowhere:
        load_config(tmp_path / "gone")

    assert (
        f"{tmp_path}: not a project, because it has no apiglot.yml; "
        f"run `apiglot init {tmp_path} SOURCE`, or correct --project" == (str(missing.value))
    )
    assert f"{tmp_path / 'gone'}: no such folder; correct --project" == str(nowhere.value)


def test_a_file_that_is_not_utf_8_is_a_config_error(tmp_path: Path):
    (tmp_path / "apiglot.yml").write_bytes(b"title: \xff")

    with pytest.raises(ConfigError, match=r"^apiglot\.yml:1: not UTF-8 .*; save the file as UTF-8"):
        load_config(tmp_path)


def test_globs_hide_definitions_and_fields():
    hides = compile_globs(("io.k8s.api.core.v1.Pod*", "*.managedFields"))

    assert hides("io.k8s.api.core.v1.PodSpec")
    assert hides("io.k8s.ObjectMeta.managedFields")
    assert not hides("io.k8s.api.core.v1.podSpec")
    assert not hides("io.k8s.api.core.v1.ObjectMeta")
    assert not compile_globs(())("anything")


def test_the_schema_takes_a_locale_as_a_code_or_a_mapping():
    found = json.loads(build_schema(ConfigFile))

    assert [{"$ref": "#/$defs/Locale"}, {"type": "string"}] == found["properties"]["locales"]["items"]["anyOf"]
    assert "Maps a name to a file" in found["properties"]["sources"]["description"]


def test_types_of_kubernetes_lead_to_its_reference_unless_the_project_links_them():
    name = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"

    by_default = parse_config("").definition_links[name]
    own = parse_config(f"links: {{{name}: https://example.com/meta}}").definition_links[name]

    assert by_default.startswith("https://kubernetes.io/docs/reference/")
    assert by_default.endswith("/#ObjectMeta")
    assert "https://example.com/meta" == own
