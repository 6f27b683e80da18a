"""The key of a locale's HTML covers all its inputs, and a verbose build says which one changed."""

import shutil

import pytest
from apiglot import Project
from apiglot.cli import main
from apiglot.site.locale.inputs import list_unknown_inputs
from apiglot.site.locale.runner import load_locale_config
from apiglot.site.locale.settings_key import describe_settings
from click.testing import CliRunner

from tests.commands.projects import translate_everything
from tests.site.projects import new_project, write_files
from tests.support.installed_commands import ROOT

pytestmark = pytest.mark.slow

PAGE = "site/en/reference/light/lamp-v1/index.html"


@pytest.fixture
def project(tmp_path):
    Project.create(tmp_path, locales=["en"]).import_sources(ROOT / "tests/specs/lamp.yaml")
    return tmp_path


def build(project, *options):
    result = CliRunner().invoke(main, ["--project", str(project), "build", *options], catch_exceptions=False)
    assert 0 == result.exit_code, result.output
    return [line for line in result.output.splitlines() if "not reused" in line]


def append_setting(project, line):
    with (project / "mkdocs.yml").open("a") as settings:
        settings.write(f"{line}\n")


def list_types(value):
    yield type(value)
    for item in value.values() if isinstance(value, dict) else value if isinstance(value, list | tuple) else ():
        yield from list_types(item)


def test_the_key_of_the_settings_has_no_object_of_another_library(tmp_path):
    new_project(tmp_path)
    keys = []

    for pattern in ("/draft.md", "/draft.md", "/other.md"):
        settings = f"not_in_nav: {pattern}\nextra_javascript: [{{path: a.js, defer: true}}]\n"
        write_files(tmp_path, {"mkdocs.en.yml": f"{settings}extra: {{home: !relative $config_dir/docs}}\n"})
        keys.append(describe_settings(load_locale_config(tmp_path, "en", tmp_path / "site")))

    assert {"builtins"} == {kind.__module__ for kind in list_types(keys[0])}
    assert keys[0] == keys[1] != keys[2]


def test_a_text_that_looks_like_an_address_does_not_prevent_reuse(project):
    append_setting(project, "copyright: Made at 0x10 Street")
    assert ["en: pages were not reused, because .apiglot/cache has no earlier build by this installation"] == build(
        project, "--verbose"
    )

    assert [] == build(project, "--verbose")


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        (lambda project: append_setting(project, "copyright: Ours"), "the MkDocs setting copyright changed"),
        (lambda project: write_files(project, {"docs/en/new.md": "# New\n"}), "the list of pages changed"),
        (lambda project: write_files(project, {"docs/en/logo.svg": "<svg/>"}), "docs/en/logo.svg changed"),
        (lambda project: write_files(project, {"docs/en/index.md": "# Renamed\n"}), "the title or front matter"),
        (lambda project: shutil.rmtree(project / "site"), "the previous site is gone"),
        (lambda project: (project / PAGE).unlink(), "were changed or removed"),
        (lambda project: append_setting(project, "hooks: [hook.py]"), "a hook can read any file"),
        (lambda project: append_setting(project, "extra: {f: !!python/name:os.getcwd }"), "setting extra has a value"),
    ],
)
def test_a_verbose_build_says_why_it_reused_nothing(project, change, reason):
    write_files(project, {"hook.py": ""})
    assert [] == build(project)
    change(project)

    (line,) = build(project, "--verbose")

    assert reason in line


def test_every_setting_that_prevents_reuse_is_named(tmp_path):
    new_project(tmp_path)
    settings = """hooks: [hook.py]
plugins: {tags: {}}
extra: {f: !!python/name:os.getcwd }
markdown_extensions:
  codehilite: {}
  pymdownx.b64: {}
  pymdownx.snippets: {url_download: true, encoding: utf-16}
  pymdownx.emoji:
    emoji_generator: !!python/name:material.extensions.emoji.to_svg
    options: {custom_icons: [icons]}
  toc: {slugify: !!python/name:posixpath.join }
"""
    write_files(tmp_path, {"mkdocs.en.yml": settings, "hook.py": ""})

    reasons = list_unknown_inputs(load_locale_config(tmp_path, "en", tmp_path / "site"))

    names = ("a hook", "plugin material/tags", "pymdownx.b64", "url_download", "encoding", "custom_icons")
    for name, reason in zip((*names, "setting extra", "option slugify of toc"), reasons, strict=True):
        assert name in reason


def test_a_verbose_build_names_a_failed_build_as_a_reason(project):
    write_files(project, {"docs/en/notes.md": "[Gone](gone.md)\n"})
    build(project)
    assert not Project.load(project).build(strict=True, site_url="https://example.org/").published

    (line,) = build(project, "--site-url", "https://example.org/", "--verbose")

    assert "the last build failed" in line


def test_a_language_that_reaches_its_coverage_appears_in_the_switcher_of_unchanged_pages(project):
    write_files(project, {"apiglot.yml": "locales: [en, {code: de, min_coverage: 50}]\n"})
    Project.load(project).update_catalogs()
    build(project)
    assert 'hreflang="de"' not in (project / PAGE).read_text(encoding="utf-8")
    translate_everything(project)

    build(project)

    assert 'hreflang="de"' in (project / PAGE).read_text(encoding="utf-8")
