"""The title of a REST API as a text to translate.

It has the path and the message of `info.title` in a `source` output, so pages and documents share one translation.
"""

from collections.abc import Iterator

from apiglot.i18n.extraction.contexts import Contexts
from apiglot.i18n.extraction.messages import list_msgids
from apiglot.i18n.extraction.texts import COMMON, Described, TextPath, TextPlace
from apiglot.model.api import Api
from apiglot.model.views.syntax import list_rest_sources
from apiglot.text.contexts import add_contexts

_PLACE = TextPlace(domain=COMMON, file="model/api.yaml")


def iter_api_titles(api: Api, contexts: Contexts) -> Iterator[Described]:
    """Yield the title of each REST API, with the context that a harvest gave it."""
    rest_sources = list_rest_sources(api)
    for source in api.sources:
        if source.name in rest_sources and source.title.strip():
            path = TextPath(owner=f"sources/{source.name}", part="document.info.title")
            title = " ".join(source.title.split())
            text = add_contexts(title, contexts.list_harvested([path], list_msgids(title)))
            yield Described(text, path, _PLACE, "info.title")
