"""A hand-written kind of Kubernetes itself does not differ from the real one, and nothing misses a false operation."""

import json

import pytest
import yaml
from apiglot.project import Project

from tests.commands.importing.handwritten import Site

SCALE = {"spec_replicas_path": ".spec.replicas", "status_replicas_path": ".status.replicas"}
REPLICA_SET = {"group": "apps", "version": "v1", "kind": "ReplicaSet", "plural": "replicasets", "scope": "Namespaced"}
REVIEW = {"group": "authentication.k8s.io", "version": "v1", "kind": "TokenReview", "plural": "tokenreviews"}
REVIEW |= {"scope": "Cluster"}
REVIEW_FILE = "authentication/token-review-v1.yaml"


def format_kind(kind, **keys):
    name = f"io.k8s.api.{kind['group'].partition('.')[0]}.v1.{kind['kind']}"
    return yaml.safe_dump({**kind, "operations": "standard", "definitions": [{"name": name}], **keys})


def describe_server(kind, requests):
    """Return an OpenAPI document with a kind and its operations, each given by action, method and path."""
    gvk = {key: kind[key] for key in ("group", "version", "kind")}
    name = f"io.k8s.api.{kind['group'].partition('.')[0]}.v1.{kind['kind']}"
    paths = {}
    for number, (action, method, path) in enumerate(requests):
        operation = {"operationId": f"op{number}", "responses": {"200": {"description": "OK"}}}
        operation |= {"x-kubernetes-action": action, "x-kubernetes-group-version-kind": gvk}
        paths.setdefault(f"/apis/{kind['group']}/v1/{path}", {})[method] = operation
    fields = {"apiVersion": {"type": "string"}, "kind": {"type": "string"}}
    definition = {"type": "object", "x-kubernetes-group-version-kind": [gvk], "properties": fields}
    info = {"title": "Kubernetes", "version": "v1.38.0"}
    return json.dumps({"swagger": "2.0", "info": info, "paths": paths, "definitions": {name: definition}})


@pytest.fixture
def site(project, apiglot):
    site = Site(project, apiglot)
    site.write("apiglot.yml", "title: Cluster\nlocales: [en]\n")
    return site


def list_differences(site, kind, requests):
    site.write("apiglot.yml", "title: Cluster\nlocales: [en]\nsources: {api: api.json}\n")
    site.write("api.json", describe_server(kind, requests))
    site.run("import")
    findings = Project(site.root).check(only=["model"])
    return [finding.advice.partition("; edit")[0] for finding in findings if finding.check == "source-differs"]


@pytest.mark.parametrize("is_real", [True, False])
def test_only_an_invented_scale_subresource_differs(site, is_real):
    site.write("model/apps/replica-set-v1.yaml", format_kind(REPLICA_SET, scale_subresource=SCALE))
    path = "namespaces/{namespace}/replicasets/{name}"
    requests = [("get", "get", path), ("get", "get", f"{path}/scale")]

    differences = list_differences(site, REPLICA_SET, requests if is_real else requests[:1])

    assert [] == [difference for difference in differences if "scale_subresource" in difference]
    assert is_real != ("the source lacks the scale subresource" in differences)


@pytest.mark.parametrize(
    ("operations", "is_reported"), [("standard", False), ({"extends": "kubernetes", "drop": ["watch-list"]}, True)]
)
def test_a_watch_is_missed_only_in_a_kind_that_has_watches(site, operations, is_reported):
    site.write("model/apps/replica-set-v1.yaml", format_kind(REPLICA_SET, operations=operations))
    path = "namespaces/{namespace}/replicasets"
    requests = [("get", "get", f"{path}/{{name}}"), ("watchlist", "get", f"watch/{path}")]

    differences = list_differences(site, REPLICA_SET, requests)

    assert is_reported == (f"in the source: GET /apis/apps/v1/watch/{path} is new" in differences)


def test_a_source_need_not_have_the_operations_that_a_kind_lacks(site):
    site.write(f"model/{REVIEW_FILE}", format_kind(REVIEW))

    differences = list_differences(site, REVIEW, [("post", "post", "tokenreviews")])

    assert [] == [difference for difference in differences if "GET" in difference or "{name}" in difference]


def test_overlays_pages_and_links_can_still_name_an_operation_that_a_kind_lacks(site):
    site.write(f"model/{REVIEW_FILE}", format_kind(REVIEW))
    site.write(f"model/overlay/{REVIEW_FILE}", "texts: {listAuthenticationV1TokenReview: Our list.}\n")
    site.write("model/overlay/parameters.yaml", "texts: {limit: Our limit.}\n")
    site.write("docs/en/paging.md", '# Paging\n\n`limit`\n--8<-- "en/_partials/open/limit.md"\n')

    site.run("sync")

    page = site.read("docs/en/reference/authentication/token-review-v1.md")
    assert ('<span id="list-query-limit">' in page, "Our list." in page, "`GET`" in page) == (True, False, False)
    assert "Our limit." in site.read("docs/en/_partials/open/limit.md")
    assert '<span id="limit">' in site.read("docs/en/reference/query-parameters.md")
    assert () == Project(site.root).check(only=["model"])


@pytest.mark.parametrize("export_format", ["markdown", "hugo"])
def test_an_export_keeps_the_anchors_of_the_operations_that_a_kind_lacks(site, export_format):
    site.write(f"model/{REVIEW_FILE}", format_kind(REVIEW))

    site.run("generate", "--format", export_format, "--output", str(site.root / "export"))

    page = site.read("export/authentication/token-review-v1.md")
    assert ('<a id="list"></a>' in page, '<a id="list-query-limit"></a>' in page, "GET" in page) == (True, True, False)


def test_the_page_of_a_namespace_gains_no_anchors_that_would_make_it_stale(site):
    namespace = {"group": "", "version": "v1", "kind": "Namespace", "plural": "namespaces", "scope": "Cluster"}
    site.write("model/core/namespace-v1.yaml", format_kind(namespace, definitions=[{"name": "Namespace"}]))

    site.run("sync")

    assert "delete-collection" not in site.read("docs/en/reference/core/namespace-v1.md")
