"""Add the reference to a site that Apiglot does not own. This package is also the Markdown extension `apiglot.guest`.

Independent of the site generator:

    reference.py    loads the API, and reloads it when an input changes
    renderer.py     renders an excerpt through the templates and conversion.py; links.py adapts its ids and links
    extension.py    inserts the result into a Markdown document, with embedding.py
    guides/         translates the host's guides
    stubs.py        one-line pages for a whole reference; assets.py has their styles and scripts
    split_kinds.py  keeps the former URL of a kind that has subpages

Specific to a site generator:

    plugin.py       adds the stubs and assets to a MkDocs build; navigation.py places them in the navigation
    site_config.py  reads mkdocs.yml or zensical.toml for `apiglot stubs`
    hosts.py        every use of an undocumented part of MkDocs, mkdocs-static-i18n or Zensical
"""

from markdown import Extension


def makeExtension(**options: object) -> Extension:  # noqa: N802 - the name that Python-Markdown looks for
    """Create the Markdown extension.

    Raises:
        ConfigError: An option is invalid.
    """
    # Every build imports this package to choose the plugin's mode, but only a guest needs the renderer.
    from apiglot.guest.extension import ApiglotExtension  # noqa: PLC0415
    from apiglot.hosting.settings import parse_settings  # noqa: PLC0415

    return ApiglotExtension(parse_settings(options))
