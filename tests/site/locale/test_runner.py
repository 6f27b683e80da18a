"""Loading the MkDocs configuration of a locale, and reading its log."""

import logging

import pytest
from apiglot.errors import ConfigError
from apiglot.site.locale.runner import capture_build, load_locale_config

from tests.support.small_sources import write


@pytest.mark.parametrize(("plugin", "is_missing"), [("absent", True), ("{search: 1}", False)])
def test_only_a_missing_plugin_gets_the_advice_to_install_it(tmp_path, plugin, is_missing):
    settings = f"site_name: Lamps\ntheme: {{name: material}}\nplugins: [apiglot, {plugin}]\n"
    write(tmp_path, {"apiglot.yml": "locales: [en]\n", "mkdocs.yml": settings, "docs/en/index.md": "# Lamps\n"})

    with pytest.raises(ConfigError, match="`plugins` is not valid") as raised:
        load_locale_config(tmp_path, "en", tmp_path / "site")

    assert is_missing == ('"Install a plugin" in the manual' in str(raised.value))


def test_a_missing_plugin_can_be_listed_in_either_file(tmp_path):
    settings = "site_name: Lamps\ntheme: {name: material}\nplugins: [apiglot, absent]\n"
    write(tmp_path, {"apiglot.yml": "locales: [en]\n", "mkdocs.yml": settings, "docs/en/index.md": "# Lamps\n"})
    write(tmp_path, {"mkdocs.en.yml": "site_name: Lights\n"})

    with pytest.raises(ConfigError, match=r"there or in mkdocs\.yml.*Install a plugin"):
        load_locale_config(tmp_path, "en", tmp_path / "site")


@pytest.mark.parametrize("page", ["a.md", "what's-new.md", "v1.2's news.markdown", "users'/a.md", "README.md's.md"])
def test_a_warning_belongs_to_the_page_that_it_names(tmp_path, page):
    with capture_build(tmp_path, "en") as log:
        logging.getLogger("mkdocs.structure.pages").warning("Doc file '%s' contains a link 'b.md', but", page)

    assert [(page, "contains a link 'b.md', but")] == [(warning.page, warning.message) for warning in log.warnings]
