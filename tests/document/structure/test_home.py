"""The release and the kinds of the home page."""

import pytest
from apiglot.config import ConfigFile
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import localize
from apiglot.document.structure.home import name_release
from apiglot.document.structure.outline import build_outline
from apiglot.i18n.translations import Translations
from apiglot.indexes.home import build_home
from apiglot.model.api import Release, Source

from tests.document.builders import api, resource

KINDS = (
    resource("Event", group=""),
    resource("Pod", group=""),
    resource("Deployment", group="apps"),
    resource("Deployment", group="apps", version="v1beta1"),
    resource("Event", version="v2"),
)
MANY = tuple(resource(f"Thing{letter}") for letter in "ABCDEFGHI")


def list_kinds(kinds, *featured):
    outline = build_outline(api(*kinds), ConfigFile(featured_kinds=featured))
    document = localize(outline, LocaleTranslations(Translations("en"), "en"))
    home = build_home(document.page("reference/index.md"), document)
    others = [kind.title for group in home.groups for kind in group.kinds]
    return [f"{kind.api} {kind.title}" for kind in home.featured], others


def test_large_api_leads_with_the_main_kubernetes_kinds_and_lists_each_kind_once():
    featured, others = list_kinds(KINDS + MANY)

    assert featured == ["v1 Pod", "apps/v1 Deployment"]
    assert others == ["Event", "Event", *(each.kind for each in MANY)]


def test_small_api_features_every_kind():
    assert list_kinds(KINDS) == (["v1 Pod", "apps/v1 Deployment", "v1 Event", "g.example.org/v2 Event"], [])


def test_setting_chooses_the_kinds_and_their_order():
    assert list_kinds(KINDS, "core/Event", "Gone", "Pod", "Pod") == (["v1 Event", "v1 Pod"], ["Deployment", "Event"])


@pytest.mark.parametrize(
    ("sources", "recorded", "configured", "expected"),
    [
        ({"a": "2.0"}, "2.1", "2.2", "Zoo 2.2"),
        ({"a": "2.0"}, "", "Park 7", "Park 7"),
        ({"a": "2.0"}, "2.1", "", "Zoo 2.1"),
        ({"a": "2.0", "b": "2.0"}, "", "", "Zoo 2.0"),
        ({"zoo-1.36-swagger.json": "unversioned"}, "", "", ""),
        ({"zoo-1.36-swagger.json": "1.37"}, "", "", "Zoo 1.37"),
        ({"openapi-3.1.json": "unversioned"}, "", "", ""),
        ({"a": "2.0", "b": ""}, "", "", ""),
    ],
)
def test_release_is_named_only_if_something_states_it(sources, recorded, configured, expected):
    model = api(
        title="Zoo",
        sources=tuple(
            Source(name=name, format="openapi-v2", title="Zoo", version=each) for name, each in sources.items()
        ),
        releases=(Release(name=recorded),) if recorded else (),
    )

    assert name_release(model, configured) == expected
