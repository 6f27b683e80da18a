"""The validator and the server reach the same verdict and store the same object."""

import pytest

from tests.kubernetes.cases import CASES, CRD, cases_api, read_documents, validate, widget
from tests.server.cluster import move_to_group
from tests.sources import build, real


@pytest.fixture(scope="module")
def server(cluster):
    cluster.install_crds(CRD)
    return cluster


@pytest.mark.parametrize("name", CASES)
def test_the_server_confirms_each_case(server, name):
    case = CASES[name]
    old = widget({name: case.old}, name=name, namespace=server.create_namespace()) if case.old else None
    assert old is None or server.create(old).ok
    for expected, values in ((True, case.valid), (False, case.invalid)):
        for value in values:
            manifest = (old or widget({})) | {"spec": {name: value}}
            response = (server.replace if old else server.create)(manifest, dry_run=True)

            assert expected == response.ok, (value, response.message)
            assert not expected or response.body["spec"] == validate(cases_api(), manifest, old).value["spec"]


@pytest.mark.parametrize(
    "metadata",
    [
        {"name": "A"},
        {"name": "a.b"},
        {"name": None},
        {"name": None, "generateName": "a-"},
        {"labels": {"example.com/a": "", "b": None}, "annotations": {"Example.com/a": "any text"}},
        {"labels": {"a": "b c"}},
        {"labels": {"a": 1}},
        {"labels": {"a/b/c": "d"}},
        {"labels": ["a"]},
        {"labls": {}},
        {"annotations": {"a b": "c"}},
        {"annotations": {"a": True}},
        {"annotations": None, "creationTimestamp": None},
    ],
    ids=str,
)
def test_metadata_is_judged_alike(server, metadata):
    manifest = widget({}, **metadata)

    assert server.create(manifest, dry_run=True).ok == (not validate(cases_api(), manifest).strict_errors)


def test_good_objects_pass_and_bad_ones_fail(cluster):
    cluster.install_crds(*read_documents(build.SPECS / "validation/rules-crds.yaml"))
    api = build.api(build.text((build.SPECS / "validation/rules-crds.yaml").read_bytes()))
    for expected, name in ((True, "good"), (False, "bad")):
        manifests = read_documents(build.SPECS / f"validation/rules-{name}.yaml")
        assert 28 == len(manifests)
        for manifest in manifests:
            result = validate(api, manifest)

            assert expected == cluster.create(manifest, dry_run=True).ok, manifest
            assert (expected, ()) == (not result.strict_errors, result.unchecked), manifest


@pytest.mark.repeats("test_the_server_confirms_each_case", "test_good_objects_pass_and_bad_ones_fail")
def test_the_routes_of_gateway_api_pass_with_the_same_defaults(cluster, data):
    files = {kind: f"crds/gateway-api_{kind.lower()}s_standard.yaml" for kind in ("HTTPRoute", "GRPCRoute")}
    # Another test installs the experimental GRPCRoute under the real group name.
    group = "routes.example.org"
    for (crd,) in (read_documents(data / file) for file in files.values()):
        cluster.install_crds(move_to_group(crd, group))
    paths = (data / "manifests/gateway-api").rglob("*.yaml")
    routes = [each for path in paths for each in read_documents(path) if each["kind"] in files]

    assert 55 == len(routes)
    for route in routes:
        response = cluster.create(route | {"apiVersion": f"{group}/v1", "metadata": {"name": "a"}}, dry_run=True)
        result = validate(real.imported(files[route["kind"]]).api, route)

        assert ("", (), ()) == (response.message, result.strict_errors, result.unchecked)
        assert response.body["spec"] == result.value["spec"]
