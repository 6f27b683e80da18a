"""A field is marked as required only if the server refuses an object without it."""

import pytest
from apiglot.model.api import BadgeOverrides
from apiglot.model.types import Json

from tests.document.builders import api, common, definition, field, pages, resource
from tests.sources import build


def is_marked(model, name="minutes"):
    sections = (section for page in pages(model).values() for section in getattr(page, "sections", ()))
    (entry,) = (entry for section in sections for entry in section.fields if entry.name == name)
    return entry.required is not None


@pytest.mark.parametrize(("stated", "expected"), [({}, True), ({"default": 5}, False), ({"default": 0}, False)])
def test_the_server_fills_in_the_default_of_a_crd(stated, expected):
    spec = {"type": "object", "required": ["minutes"], "properties": {"minutes": {"type": "integer", **stated}}}

    assert is_marked(build.api(build.crd({"spec": spec}))) is expected


def build_kiln(minutes, **stated):
    """A kind whose field is in a type of another page."""
    kiln = resource("Kiln", definition("g.v1.Kiln", field("spec", "g.v1.Firing")), **stated)
    return api(kiln, common=(common(definition("g.v1.Firing", minutes)),))


def test_a_handwritten_kind_is_treated_like_a_crd_but_an_aggregated_api_is_not():
    minutes = field("minutes", "integer", required=True, default=Json(5))

    assert not is_marked(build_kiln(minutes, source=""))
    assert is_marked(build_kiln(minutes, source="aggregated"))


def test_an_overlay_has_the_last_word():
    minutes = field("minutes", "integer", required=True, default=Json(5), badges=BadgeOverrides(required=True))

    assert is_marked(build_kiln(minutes, source=""))
