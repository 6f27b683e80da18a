"""Loading the MkDocs configuration of a locale."""

import pytest
from apiglot.errors import ConfigError
from apiglot.site.locale.runner import load_locale_config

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
