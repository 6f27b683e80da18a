"""Go's `[Kiln]` is a link to a type of the API, in every language. Its msgid keeps the brackets."""

import pytest
from apiglot.config import ConfigFile
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import localize
from apiglot.document.structure.outline import build_outline
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.translations import Translations

from tests.document.builders import api, definition, field, resource

GLAZE = "(apiglot:reference/g/glaze-v1.md#)"


def shown(description, translation=""):
    kiln = resource("Kiln", definition("g.v1.Kiln", field("owner", description=description)))
    glaze = resource("Glaze", definition("g.v1.Glaze", field("spec", "g.v1.GlazeSpec")), definition("g.v1.GlazeSpec"))
    catalog = Catalog(domain="g", locale="ko", entries=(PoEntry(msgid=description, msgstr=translation),))
    translations = Translations("ko", [catalog]) if translation else Translations("en", [])
    document = localize(
        build_outline(api(kiln, glaze), ConfigFile()), LocaleTranslations(translations, translations.locale)
    )
    (entry,) = document.page("reference/g/kiln-v1.md").sections[0].fields
    return next(document.iter_texts(entry)).text


@pytest.mark.parametrize(
    ("description", "text"),
    [
        ("A [Glaze], or another [Glaze].", f"A [Glaze]{GLAZE}, or another [Glaze]{GLAZE}."),
        ("A [*Glaze] or its [Glaze.Spec].", f"A [Glaze]{GLAZE} or its [Glaze.Spec]{GLAZE}."),
        ("A [GlazeSpec].", "A [GlazeSpec](apiglot:reference/g/glaze-v1.md#GlazeSpec)."),
        ("This [Kiln].", "This Kiln."),
        ("A [v2.Glaze].", "A v2.Glaze."),
    ],
)
def test_brackets_around_a_type_are_a_link(description, text):
    assert shown(description) == text


@pytest.mark.parametrize(
    "description",
    [
        "[Beta] A [Shelf].",
        "A map[Glaze]string or `a [Glaze]`.",
        "A [Glaze](https://example.org/).",
        "See [the [Glaze] guide](https://example.org/).",
        "Defaults to [Glaze].",
    ],
)
def test_other_brackets_stay(description):
    assert shown(description) == description


def test_a_translation_gets_the_links_of_its_source():
    assert shown("Apply a [Glaze].", "[Glaze]를 바른다 [GlazeSpec].") == f"[Glaze]{GLAZE}를 바른다 [GlazeSpec]."
