"""Support for mike, which publishes each release at /<version>/<locale>/."""

import os
from urllib.parse import urlencode

from mkdocs.config.defaults import MkDocsConfig

from apiglot.site.locale.adapters.private_api import remove_event_handlers
from apiglot.site.locale.config import add_version
from apiglot.site.records import MIKE_VERSION


def configure_versions(config: MkDocsConfig, locale: str) -> None:
    """Under `mike deploy`, put the version into `site_url` and add our version switcher.

    Both mike's plugin and Material's switcher take the last folder of the site for the version. Here it is the locale.
    """
    if not os.environ.get(MIKE_VERSION):
        return
    mike = config.plugins.get("mike")
    options = mike.config if mike else {}
    if config.site_url:
        config.site_url = add_version(config.site_url, locale, options)
    if options.get("version_selector", True):
        settings = config.extra.get("version")
        query = urlencode(settings, doseq=True) if isinstance(settings, dict) else ""
        config.extra_javascript.append(f"assets/versions.js?{query}".rstrip("?"))
    if mike:
        remove_event_handlers(config.plugins, ("config",), only=mike)
        # This turns Material's switcher off, but keeps its banner for outdated versions.
        mike.config["version_selector"] = False
    else:
        config.extra.pop("version", None)
