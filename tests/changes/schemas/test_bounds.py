"""Every bound, moved in both directions, has the right verdict."""

import pytest
from apiglot.changes.diff import find_changes
from apiglot.model.api import Keywords

from tests.changes.builders import api, common, definition, field, of_field, operation, response

BOUNDS = [
    # attribute, type, looser limit, tighter limit
    ("minimum", "integer", 2, 5),
    ("maximum", "integer", 5, 2),
    ("minimum", "number", -5.5, -2.5),
    ("maximum", "number", -2.5, -5.5),
    ("multiple_of", "integer", 2, 4),
    ("min_length", "string", 2, 5),
    ("max_length", "string", 5, 2),
    ("min_items", "[]string", 2, 5),
    ("max_items", "[]string", 5, 2),
    ("min_properties", "map[string]string", 2, 5),
    ("max_properties", "map[string]string", 5, 2),
]
PAIRS = [
    *((type_, {name: loose}, {name: tight}) for name, type_, loose, tight in BOUNDS),
    *((type_, {}, {name: tight}) for name, type_, _, tight in BOUNDS),
    ("number", {"minimum": 2}, {"minimum": 2, "exclusive_minimum": True}),
    ("number", {"maximum": 2}, {"maximum": 2, "exclusive_maximum": True}),
    ("[]string", {}, {"unique_items": True}),
]


def test_the_table_has_every_bound():
    bounds = {name for name in Keywords.__struct_fields__ if name.startswith(("min", "max", "exclusive", "multiple"))}

    assert bounds <= {name for _, _, tight in PAIRS for name in tight}


@pytest.mark.parametrize(("type_", "loose", "tight"), PAIRS, ids=str)
def test_tightening_a_bound_breaks_and_loosening_it_does_not(type_, loose, tight):
    looser, tighter = (of_field(type=type_, **facts) for facts in (loose, tight))

    (tightened,), (loosened,) = find_changes(looser, tighter), find_changes(tighter, looser)

    assert (tightened.rule, tightened.level) == ("bound-tightened", "error")
    assert loosened.rule == "bound-loosened"
    assert loosened.level != "error"


@pytest.mark.parametrize(("minimum", "level"), [(5, "warning"), (6, "error")])
def test_a_moved_range_of_a_response_breaks_only_if_no_old_value_is_left(minimum, level):
    def returning(**bounds):
        widget = definition(field(type="integer", **bounds))
        return api(common=(common(widget),), standalone_operations=(operation("/widgets", responses=(response(),)),))

    changes = find_changes(returning(minimum=1, maximum=5), returning(minimum=minimum, maximum=9))

    assert [change.level for change in changes if change.rule == "bound-loosened"] == [level]
