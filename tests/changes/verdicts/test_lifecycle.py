"""Only an announced change is marked as due or unstable."""

from datetime import UTC, datetime

import pytest
from apiglot.changes.change import Change
from apiglot.changes.verdicts.lifecycle import mark_due_removals, mark_unstable_changes
from apiglot.model.api import Api

from tests.changes.builders import common, definition, field, operation, response


@pytest.mark.parametrize(
    ("deprecated", "sunset", "is_due"),
    [
        (True, "", True),
        (True, "2030-05-31", True),
        (True, "2030-06-01", True),
        (True, "2030-06-02", False),
        (True, "2030-05-31T23:00:00-02:00", False),
        (True, "soon", False),
        (False, "2030-05-31", False),
    ],
)
def test_the_removal_of_a_deprecated_part_is_due_from_its_sunset(deprecated, sunset, is_due):
    removal = Change(rule="field-removed", level="error", deprecated=deprecated, sunset=sunset)

    (marked,) = mark_due_removals([removal], Api(), datetime(2030, 6, 1, tzinfo=UTC))

    assert marked.is_due == is_due


@pytest.mark.parametrize(("tags", "is_unstable"), [(["preview"], True), (["preview", "orders"], False)])
def test_a_type_is_unstable_only_if_no_stable_operation_uses_it(tags, is_unstable):
    operations = tuple(operation(f"/{tag}", tag=tag, responses=(response(type="shop.Order"),)) for tag in tags)
    model = Api(standalone_operations=operations, common=(common(definition(field(), name="shop.Order")),))
    removal = Change(rule="field-removed", level="error", type="shop.Order", field="size")

    (marked,) = mark_unstable_changes([removal], model, model, ["preview"])

    assert marked.unstable == is_unstable
