"""A page about one group gives no text to a type of the same name in another."""

import pytest
from apiglot.harvest.api_index import ApiIndex
from apiglot.harvest.pages.layouts import read_page

from tests.harvest.lanterns import new_layout
from tests.sources.build import result, v2

SUBJECT, EVENT = "io.k8s.api.flowcontrol.v1.Subject", "io.k8s.api.core.v1.Event"
TERM, DRIVER = "io.k8s.api.core.v1.Term", "io.k8s.api.storage.v1.Driver"


def create_index(*names):
    text = {"type": "string", "description": "The name."}
    definitions = {name: {"description": "A type.", "properties": {"name": text}} for name in names}
    if DRIVER in names:
        definitions[DRIVER]["properties"]["term"] = {"$ref": f"#/definitions/{TERM}"}
    return ApiIndex(result(v2(definitions, {})).api)


@pytest.mark.parametrize(
    ("name", "go_import", "kind", "is_found"),
    [
        (SUBJECT, "k8s.io/api/flowcontrol/v1", "FlowSchema", True),
        (SUBJECT, "k8s.io/api/flowcontrol/v1beta3", "FlowSchema", True),
        (SUBJECT, "k8s.io/api/rbac/v1", "Subject", False),
        (SUBJECT, "k8s.io/api/storage/v1", "Driver", False),
        (SUBJECT, "", "", True),
        (EVENT, "k8s.io/api/events/v1", "Event", False),
        (EVENT, "k8s.io/kube-aggregator/pkg/apis/apiregistration/v1", "APIService", False),
        (TERM, "k8s.io/api/storage/v1", "Driver", True),
        ("io.k8s.apimachinery.pkg.api.resource.Quantity", "k8s.io/apimachinery/pkg/api/resource", "Quantity", True),
        ("io.k8s.storage.v1.StorageClass", "k8s.io/api/storage/v1", "StorageClass", True),
        ("apps.v1.Deployment", "k8s.io/api/apps/v1", "Deployment", True),
        ("apps.v1.Deployment", "k8s.io/api/batch/v1", "Job", False),
        ("dev.knative.networking.v1.Ingress", "k8s.io/api/networking/v1", "Ingress", False),
        ("io.k8s.networking.gateway.v1.Gateway", "sigs.k8s.io/gateway-api/apis/v1", "Gateway", True),
    ],
)
def test_a_type_is_found_only_from_its_group_or_from_a_kind_that_uses_it(name, go_import, kind, is_found):
    definition = create_index(name, TERM, DRIVER).find_type(name.rpartition(".")[2], go_import, kind)

    assert (name if is_found else None) == (definition and definition.name)


@pytest.mark.parametrize(
    "page",
    [
        new_layout(("name", "Чуже."), kind="Subject", lead="Чуже."),
        'import "k8s.io/api/rbac/v1"\nSubject\nЧуже.\nПоле\tОпис\n`name` string\tЧуже.\n',
        'import "k8s.io/api/storage/v1"\nDriver\nПоле\tОпис\n`name` string\tСвоє.\nSubject\nЧуже.\n',
    ],
    ids=["page", "print view", "print view below another type"],
)
def test_the_text_of_a_namesake_has_no_place(page):
    texts, _ = read_page(page, "page.md", create_index(SUBJECT, TERM, DRIVER))

    assert [] == [text.label for text in texts if text.path and "Чуже" in text.text]
