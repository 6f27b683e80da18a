"""The stored title of the API follows the source that it came from."""

import pytest
from apiglot.model.api import Api, CommonDefinition, Definition, Source
from apiglot.model.merging import merge_import


def create_api(title, **titles):
    sources = tuple(Source(name=name, format="openapi-v3", title=text) for name, text in titles.items())
    pages = tuple(CommonDefinition(source=name, definitions=(Definition(name=name.upper()),)) for name in titles)
    return Api(title=title, sources=sources, common=pages)


@pytest.mark.parametrize(
    ("current", "imported", "replaced", "title"),
    [
        (create_api("Harbour", a="Harbour"), create_api("Island", a="Island"), "a", "Island"),
        (create_api("Our own", a="Harbour"), create_api("Island", a="Island"), "a", "Our own"),
        (create_api("Harbour", a="Harbour"), create_api("", a=""), "a", "Harbour"),
        (create_api("Harbour", a="Harbour"), create_api("Island", b="Island"), "b", "Harbour"),
        (create_api("Harbour", a="Harbour"), create_api("Island", A="Island"), "A", "Island"),
        (create_api("Harbour", a="Harbour", b="Bus"), create_api("Tram", b="Tram"), "b", "Harbour"),
        (create_api("Bus", a="Harbour", b="Bus"), create_api("Island", a="Island", b="Tram"), "ab", "Tram"),
        (create_api("Harbour", a="Harbour", b="Harbour"), create_api("Island", a="Island"), "a", "Harbour"),
    ],
)
def test_the_title_follows_its_own_source_unless_it_was_edited(current, imported, replaced, title):
    assert merge_import(current, imported, frozenset(replaced), lambda _: False, {}).api.title == title
