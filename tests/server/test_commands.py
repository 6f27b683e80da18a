"""Commands and RBAC rules work as printed."""

import json
import re
import secrets

import pytest
import yaml
from apiglot.kubernetes.commands import CONNECTION_SETUP, kubectl_names, kubectl_verb, replaces_lists, resource_commands
from apiglot.kubernetes.examples.choosing import built_in_examples
from apiglot.kubernetes.rbac import rbac_rule

from tests.kubernetes.cases import CRD, resource_of, widget
from tests.server.cluster import PATCH_TYPES, move_to_group, wait_until
from tests.sources import build

RUNNING, MERGE = {"status": {"phase": "Running"}}, {"Content-Type": PATCH_TYPES["merge"]}
both_tools = pytest.mark.parametrize("tool", ["kubectl", "curl"])


@pytest.fixture(scope="module")
def documents(cluster):
    """The server's own OpenAPI documents of the core and apps groups."""
    return [cluster.request("GET", f"/openapi/v3/{path}").body for path in ("api/v1", "apis/apps/v1")]


@pytest.fixture(scope="module")
def api(documents):
    return build.api(*(build.document(each, f"{index}.json") for index, each in enumerate(documents)))


@pytest.fixture
def run(cluster, namespace, tmp_path):
    """Run the printed command of an operation on the object `shop`, with `body` in the file that it names."""

    def run(tool, resource, request, body=None):
        method, suffix = request.split()
        operation = next(each for each in resource.operations if each.method == method and each.path.endswith(suffix))
        commands = resource_commands(operation, resource, kubectl_names([[resource]])[resource.gvk])
        command = next(each for each in commands if each.startswith(tool))
        for name in re.findall(r"[\w-]+\.(?:yaml|json)", command):
            assert name.partition(".")[0] == body.get("kind", "patch").lower()
            (tmp_path / name).write_text(json.dumps(body))
        script = command.replace("NAMESPACE", namespace).replace("NAME", "shop")
        script += " --fail-with-body" if tool == "curl" else ""
        done = cluster.shell(script, tmp_path, APISERVER=cluster.url, TOKEN=cluster.token, CACERT=str(cluster.ca_file))
        assert 0 == done.returncode, done.stdout + done.stderr
        return operation

    return run


def example(api_version, kind, namespace):
    return yaml.safe_load(built_in_examples()[api_version, kind]) | {
        "metadata": {"name": "shop", "namespace": namespace}
    }


def grant(cluster, namespace, rules):
    """Bind a Role with these rules to a new service account, `shop`."""
    role = example("rbac.authorization.k8s.io/v1", "Role", namespace) | {"rules": rules}
    binding = example("rbac.authorization.k8s.io/v1", "RoleBinding", namespace) | {
        "roleRef": {"kind": "Role", "name": "shop"},
        "subjects": [{"kind": "ServiceAccount", "name": "shop"}],
    }
    for manifest in (example("v1", "ServiceAccount", namespace), role, binding):
        assert "" == cluster.create(manifest).message


@both_tools
def test_a_patch_keeps_the_second_container(cluster, api, namespace, run, tool):
    deployment = example("apps/v1", "Deployment", namespace)
    deployment["spec"]["template"]["spec"]["containers"].append({"name": "logs", "image": "logs:1"})
    resource = resource_of(api, deployment)
    run(tool, resource, "POST deployments", deployment)

    patch = {"spec": {"template": {"spec": {"containers": [{"name": "web", "image": "web:2"}]}}}}
    assert not replaces_lists(run(tool, resource, "PATCH {name}", patch))

    web, logs = cluster.get(deployment).body["spec"]["template"]["spec"]["containers"]
    assert ("web:2", 80, "logs:1") == (web["image"], web["ports"][0]["containerPort"], logs["image"])


@both_tools
def test_a_patch_of_a_custom_resource_replaces_lists_and_says_so(cluster, namespace, run, tool):
    crd = json.loads(json.dumps(CRD).replace("Widget", "Service").replace("widgets", "services"))
    cluster.install_crds(crd)
    manifest = widget({"set": [1]}, name="shop", namespace=namespace) | {"kind": "Service"}
    resource = resource_of(build.api(build.document(crd)), manifest)
    run(tool, resource, "POST services", manifest)

    assert replaces_lists(run(tool, resource, "PATCH {name}", {"spec": {"set": [2]}}))
    assert {"set": [2]} == cluster.get(manifest).body["spec"]


@both_tools
def test_subresources_take_their_own_body(cluster, api, namespace, run, tool):
    deployment, pod = example("apps/v1", "Deployment", namespace), example("v1", "Pod", namespace)
    assert all(cluster.create(each).ok for each in (deployment, pod))
    resource, named = resource_of(api, deployment), {"metadata": {"name": "shop"}}

    run(tool, resource, "PUT scale", named | {"apiVersion": "autoscaling/v1", "kind": "Scale", "spec": {"replicas": 5}})
    assert 5 == cluster.get(deployment).body["spec"]["replicas"]
    run(tool, resource, "PATCH scale", {"spec": {"replicas": 6}})
    run(tool, resource, "PUT status", deployment | {"status": {"replicas": 2}})
    stored = cluster.get(deployment).body
    assert (6, 2) == (stored["spec"]["replicas"], stored["status"]["replicas"])
    run(tool, resource_of(api, pod), "POST eviction", named | {"apiVersion": "policy/v1", "kind": "Eviction"})
    assert 404 == cluster.get(pod).status


def test_each_rbac_rule_is_the_one_that_the_server_asks_for(cluster, api):
    """A user without permissions is refused before any handler runs, with the missing rule in the message."""
    rules = [(operation, rbac_rule(operation, each)) for each in api.resources for operation in each.operations]
    assert {"OPTIONS"} == {operation.method for operation, rule in rules if rule is None}
    for operation, rule in rules:
        if operation.method not in {"HEAD", "OPTIONS"}:
            path = re.sub(r"\{\w+\}", "absent", operation.path)
            message = cluster.request(operation.method, path, headers={"Impersonate-User": "nobody"}).message

            assert f'cannot {rule.verbs[0]} resource "{rule.resource}" in API group "{rule.api_group}"' in message


def test_a_role_written_from_the_page_can_watch_pods_and_read_logs(cluster, documents, namespace, tmp_path, apiglot):
    source, project = tmp_path / "core.json", tmp_path / "project"
    paths = {path: item for path, item in documents[0]["paths"].items() if "/pods" in path}
    source.write_text(json.dumps(documents[0] | {"paths": paths}))
    apiglot("init", project, "--locales", "en")
    for command in (("import", source), ("generate",)):
        assert 0 == apiglot("--project", project, *command).exit_code
    page = (project / "docs/en/reference/core/pod-v1.md").read_text(encoding="utf-8")
    groups = yaml.safe_load(re.search(r"`(apiGroups: .*?)`", page)[1])
    rules = []
    for anchor in ("list", "read-log"):
        cell = re.search(rf"^\|.*\(#{anchor}\).*\|(.*)\|$", page, re.MULTILINE)[1]
        verb, resource, *more_verbs = re.findall(r"`([a-z/]+)`", cell)
        rules.append(groups | {"resources": [resource], "verbs": [verb, *more_verbs]})
    grant(cluster, namespace, rules)
    # The pod has no node, so the server answers for its log without contacting a kubelet.
    assert cluster.create(example("v1", "Pod", namespace)).ok
    pods = f"/api/v1/namespaces/{namespace}/pods"
    account = {"Impersonate-User": f"system:serviceaccount:{namespace}:shop"}
    wait_until(lambda: cluster.request("GET", pods, headers=account).ok, "the Role to take effect")

    assert all(line in page for line in CONNECTION_SETUP.splitlines())
    curl = 'curl -s -o /dev/null -w "%{http_code} " -H "Authorization: Bearer $TOKEN" --cacert "$CACERT"'
    requests = (f'{curl} "$APISERVER{pods}{end}"' for end in ("?watch=true&timeoutSeconds=1", "/shop/log", "/shop"))
    setup = CONNECTION_SETUP.replace("SERVICE_ACCOUNT", "shop").replace("NAMESPACE", namespace)
    done = cluster.shell("\n".join((setup, *requests)), TMPDIR=str(tmp_path))

    assert ["200", "204", "403"] == done.stdout.split(), done.stderr


def print_rules(operation, resource):
    """Return the RBAC rules that the page shows for the kubectl command of an operation."""
    rule = rbac_rule(operation, resource)
    return [
        {"apiGroups": [rule.api_group], "resources": [each.resource], "verbs": list(each.verbs)}
        for each in (rule, *rule.extras)
    ]


def run_under_printed_rules(cluster, folder, resource, operation, namespace):
    """Run an operation's kubectl command on `shop`, as a new user with only the permissions that the page names."""
    user, rbac = f"reader-{secrets.token_hex(4)}", {"apiVersion": "rbac.authorization.k8s.io/v1"}
    rules = print_rules(operation, resource)
    role = rbac | {"kind": "ClusterRole", "metadata": {"name": user}, "rules": rules}
    binding = rbac | {"kind": "ClusterRoleBinding", "metadata": {"name": user}}
    binding |= {"roleRef": {"kind": "ClusterRole", "name": user}, "subjects": [{"kind": "User", "name": user}]}
    assert all(cluster.create(each).ok for each in (role, binding))
    access = {"group": resource.group, "verb": rules[0]["verbs"][0]}
    access["resource"], _, access["subresource"] = rules[0]["resources"][0].partition("/")
    review = {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview"}
    review["spec"] = {"user": user, "resourceAttributes": access}
    wait_until(lambda: cluster.create(review).body["status"]["allowed"], "the role to take effect")

    command = resource_commands(operation, resource, kubectl_names([[resource]])[resource.gvk])[0]
    words = {"NAMESPACE": namespace, "NAME": "shop", "LOCAL_PORT:POD_PORT": ":80", "IMAGE": "tools:1"}
    for placeholder, word in words.items():
        command = command.replace(placeholder, word)
    timeout = " --request-timeout=1s" if "--watch" in command else ""
    return cluster.shell(command.replace("kubectl", f"kubectl --as={user}{timeout}", 1), folder)


def define_kilns(group):
    crd = build.crd_data({"type": "object", "x-kubernetes-preserve-unknown-fields": True})
    crd["spec"]["names"] = {"kind": "Kiln", "plural": "kilns"}
    scale = {"specReplicasPath": ".spec.replicas", "statusReplicasPath": ".status.replicas"}
    crd["spec"]["versions"][0]["subresources"] = {"status": {}, "scale": scale}
    return move_to_group(crd, group)


def test_every_command_of_a_custom_resource_runs_under_its_rules_and_in_its_own_group(cluster, namespace, tmp_path):
    # kubectl gives the bare plural to the first of these groups.
    other, documented = define_kilns("bricks.example.com"), define_kilns("pottery.example.com")
    cluster.install_crds(other, documented)
    kiln = {"kind": "Kiln", "metadata": {"name": "shop", "namespace": namespace}, "spec": {"replicas": 1}}
    ours, theirs = (kiln | {"apiVersion": f"{group}.example.com/v1"} for group in ("pottery", "bricks"))
    untouched = cluster.create(theirs).body
    resource = resource_of(build.api(build.document(documented)), ours)
    (tmp_path / "kiln.yaml").write_text(json.dumps(ours | {"spec": {"replicas": 2}}))
    (tmp_path / "patch.yaml").write_text(json.dumps({"spec": {"replicas": 3}}))

    for operation in resource.operations:
        cluster.delete(ours)
        if operation.action != "post":
            version = cluster.create(ours).body["metadata"]["resourceVersion"]
            scale = kiln | {"apiVersion": "autoscaling/v1", "kind": "Scale"}
            scale["metadata"] = kiln["metadata"] | {"resourceVersion": version}
            (tmp_path / "scale.json").write_text(json.dumps(scale))

        done = run_under_printed_rules(cluster, tmp_path, resource, operation, namespace)

        assert 0 == done.returncode, (done.args, done.stderr)
        assert "forbidden" not in done.stderr.lower(), done.args
        assert (operation.method == "DELETE") == (404 == cluster.get(ours).status), done.args
        assert untouched == cluster.get(theirs).body, done.args
    assert {"post", "put", "patch", "delete", "deletecollection", "get", "list"} <= {
        operation.action for operation in resource.operations
    }


def test_watching_and_the_commands_of_pods_and_accounts_are_not_forbidden(cluster, api, namespace, tmp_path):
    """The pod has no node, so the server answers without contacting a kubelet, after it has checked permissions."""
    pod, account = example("v1", "Pod", namespace), example("v1", "ServiceAccount", namespace)
    assert all(cluster.create(each).ok for each in (pod, account))
    assert cluster.request("PATCH", f"{cluster.object_path(pod)}/status", RUNNING, MERGE).ok
    verbs = set()

    for resource in (resource_of(api, pod), resource_of(api, account)):
        for operation in resource.operations:
            verb = kubectl_verb(operation, resource)
            is_dedicated = verb not in {"", "get", "create", "patch", "replace", "delete"}
            if not (is_dedicated or operation.path.endswith("/token") or operation.action.startswith("watch")):
                continue
            done = run_under_printed_rules(cluster, tmp_path, resource, operation, namespace)
            verbs.add(verb)

            assert "forbidden" not in done.stderr.lower(), done.args
            assert 0 == done.returncode or "does not have a host assigned" in done.stderr, (done.args, done.stderr)
    assert {"attach", "create", "debug", "exec", "get", "logs", "port-forward"} == verbs


def test_a_certificate_is_approved_under_its_rules(cluster, namespace, tmp_path):
    document = cluster.request("GET", "/openapi/v3/apis/certificates.k8s.io/v1").body
    request = example("certificates.k8s.io/v1", "CertificateSigningRequest", namespace)
    request["metadata"] = {"name": "shop"}
    assert "" == cluster.create(request).message
    resource = resource_of(build.api(build.document(document)), request)
    approvals = {each.method: each for each in resource.operations if each.path.endswith("/approval")}

    done = run_under_printed_rules(cluster, tmp_path, resource, approvals["PUT"], namespace)

    assert 0 == done.returncode, done.stderr
    assert ["Approved"] == [each["type"] for each in cluster.get(request).body["status"]["conditions"]]
    assert "" == kubectl_verb(approvals["PATCH"], resource)
