"""Types stand where the tree of fields meets them."""

from apiglot.model.api import Definition, Field
from apiglot.model.order import group_by_branch, sort_for_reading
from apiglot.model.types import Array, GroupVersionKind, Ref


def types(**leads_to: str) -> list[Definition]:
    """Definitions by name, each with a field for each type that it leads to."""
    return [
        Definition(
            name=name, fields=tuple(Field(name=f"f{at}", type=Array(Ref(to))) for at, to in enumerate(others.split()))
        )
        for name, others in leads_to.items()
    ]


def order(*definitions: Definition) -> str:
    return " ".join(each.name for each in sort_for_reading(definitions))


def test_after_spec_and_status_come_the_types_of_the_spec_breadth_first_then_those_of_the_status():
    found = types(
        Pod="Spec Status",
        Address="",
        Condition="",
        Container="Port",
        Spec="Volume Container",
        Status="Condition Address",
        Port="",
        Volume="Disk",
        Disk="",
    )

    assert "Pod Spec Status Volume Container Disk Port Condition Address" == order(*found)


def test_a_type_stands_where_it_is_met_first():
    assert "Pod Spec Status Port" == order(*types(Pod="Spec Status", Port="", Spec="Port", Status="Port"))


def test_types_that_no_field_leads_to_come_after_the_others_and_the_list_last():
    kind = (GroupVersionKind(version="v1", kind="PodList"),)
    items = (Field(name="items", type=Array(Ref("Pod"))),)
    found = [
        *types(Pod="Spec"),
        Definition(name="A.PodList", kinds=kind, fields=items),
        *types(Z="", Options="Z", Spec=""),
    ]

    assert "Pod Spec Options Z A.PodList" == order(*found)


def test_types_that_lead_round_stand_once():
    assert "Pod Spec Rule" == order(*types(Pod="Pod Spec", Rule="Rule Spec", Spec="Rule"))


def test_the_contents_know_which_field_of_the_kind_leads_to_a_type():
    found = types(
        Pod="Spec Status", Spec="Container", Status="Condition Container", Container="Port", Port="", Condition=""
    )

    assert {"Spec": ("Container", "Port"), "Status": ("Condition",)} == group_by_branch(found)


def test_no_definitions_have_no_order():
    assert () == sort_for_reading([])
    assert {} == group_by_branch([])
