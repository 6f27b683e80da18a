"""Pages follow the author's tags, and show schemas as the author means them."""

import polib
import pytest
from apiglot import Project

from tests.sources.build import SPECS


@pytest.fixture
def pages(project):
    loaded = Project.load(project)
    loaded.import_sources(SPECS / "rest/idioms.yaml")
    loaded.update_catalogs()
    catalog = polib.pofile(str(project / "locales/uk/LC_MESSAGES/common.po"))
    for msgid, text in {"Your bookings": "Бронювання", "Travel": "Подорожі", "Inland": "Річкова"}.items():
        catalog.find(msgid).msgstr = text
    catalog.save()
    loaded.reload()
    loaded.generate()
    return lambda locale, name: (project / "docs" / locale / "reference" / f"{name}.md").read_text(encoding="utf-8")


def test_tags_and_operations_have_the_authors_order_titles_and_groups(pages):
    index, routes = pages("uk", "index"), pages("en", "operations/routes")

    assert "[Routes](operations/routes.md), [1. Бронювання](operations/bookings.md)" in index.partition("Подорожі")[2]
    assert "[Floating IPs](operations/floating-ips.md)" in index
    assert "# 1. Бронювання\n" in pages("uk", "operations/bookings")
    assert routes.index("Add a route") < routes.index("List routes")


def test_fields_show_named_scalars_documented_values_and_labels(pages):
    boat = pages("en", "definitions/boat")

    for expected in (
        "[`Fuel (string)`](fuel.md#Fuel)",
        "What the engine burns.",
        "`diesel`, `petrol`",
        "May be null",
        "`2`: Open sea: any distance",
        "Canals count as rivers.",
        "[`integer`](#Boat.id.option1)",
        "## Boat.payment (cash)",
    ):
        assert expected in boat
    assert "Річкова" in pages("uk", "definitions/boat")
    assert "GET /routes" in pages("en", "definitions/fuel")
