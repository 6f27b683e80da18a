"""The details of a field are cached, but never shared between two syntaxes of its descriptions."""

import pytest
from apiglot.document.fields.details import build_details
from apiglot.model.api import DocumentedValue, Example, Field, Keywords
from apiglot.model.types import Json, parse_type
from apiglot.text.commonmark import CommonMark

TEXT = "Modes\n=====\n\nDay or night."
PLACES = {
    "field": lambda text: {"description": text},
    "items": lambda text: {"items": Keywords(description=text)},
    "value": lambda text: {"values": (DocumentedValue(value=Json("a"), description=text),)},
    "example": lambda text: {"examples": (Example(value=Json(["a"]), description=text),)},
}


@pytest.mark.parametrize("place", PLACES)
def test_a_rest_field_is_not_shown_with_the_parse_of_an_equal_crd_field(place):
    fields = [
        Field(name="mode", type=parse_type("[]string"), **PLACES[place](text)) for text in (TEXT, CommonMark(TEXT))
    ]

    of_crd, of_rest = (repr(build_details(field, ())) for field in fields)

    assert ("=====" in of_crd, "=====" in of_rest) == (True, False)
