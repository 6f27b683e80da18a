"""Read the API of a live cluster. The user's kubectl handles authentication, and nothing is written."""

import json
import re
import subprocess
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from urllib.parse import quote

from apiglot.errors import SourceError
from apiglot.sources import InputFile, Selector

_INDEX = "/openapi/v3"
_CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
_GROUP_VERSION = re.compile(r"(?:api|apis/(?P<group>\w[\w.-]*))/\w[\w-]*")
"""`api/v1` or `apis/storage.k8s.io/v1`."""
_PARALLEL_REQUESTS = 4
_CRDS_PER_REQUEST = 100
_REMOVAL_SECONDS = 5
_CLIENT_VERSION = re.compile(rb'"gitVersion": *"v(\d+)\.(\d+)')
"""`"gitVersion": "v1.33.2-eks"`."""
_KEEPS_SERVER_PATH = (1, 34)
"""Before this version, `kubectl get --raw` drops the path of the server's URL, by which Rancher selects a cluster."""


def read_cluster(context: str, source: str, only: Sequence[Selector]) -> Iterator[InputFile]:
    """Yield the CRDs of a cluster and the OpenAPI v3 document of each group version.

    A group version that is removed while the cluster is being read is skipped.

    Args:
        context: A kubeconfig context, or "" for the current one.
        source: The name of the source in the model.
        only: The selected kinds. Other groups are still read, because they decide which page owns a shared type, but
            they may be unavailable.

    Raises:
        SourceError: kubectl is missing or would read another cluster, a request fails, or an API is down. A partial
            import would remove the missing kinds.
    """

    def is_selected(group: str) -> bool:
        return not only or any(selector.matches_group(group) for selector in only)

    def fetch(match: re.Match[str]) -> InputFile | None:
        path = f"{_INDEX}/{match[0]}"
        try:
            return InputFile(name=path, source=source, data=_get(path, context))
        except SourceError:
            if not is_selected(match["group"] or ""):  # The core group has no name.
                return None
            if _wait_for_removal(match[0], context):
                return None
            raise

    _refuse_dropped_path(context)
    paths = _get_json(_INDEX, context, "paths")["paths"]
    # The index omits an aggregated API that has been down since the server started.
    for group_version in _list_registered(context):
        if f"apis/{group_version}" not in paths and is_selected(group_version.partition("/")[0]):
            _refuse_unavailable(group_version, context)
    yield from _read_crds(context, source)
    group_versions = [match for match in map(_GROUP_VERSION.fullmatch, sorted(paths)) if match]
    with ThreadPoolExecutor(_PARALLEL_REQUESTS) as pool:
        yield from (document for document in pool.map(fetch, group_versions) if document)


def _refuse_dropped_path(context: str) -> None:
    # Inside a cluster, there is no kubeconfig, and this prints nothing.
    server = _run_kubectl(["config", "view", "--minify", "--output=jsonpath={.clusters[0].cluster.server}"], context)
    has_path = "/" in server.stdout.decode(errors="replace").rpartition("://")[2].rstrip("/")
    if not has_path:
        return
    version = _CLIENT_VERSION.search(_run_kubectl(["version", "--client", "--output=json"], context).stdout)
    if not version or tuple(map(int, version.groups())) < _KEEPS_SERVER_PATH:
        raise SourceError(
            "this kubectl drops the path of the server's URL, so it could read another cluster; "
            "use kubectl 1.34 or newer"
        )


def _list_registered(context: str) -> list[str]:
    """Return the group versions that the server knows, such as `apps/v1`, whether or not they respond."""
    groups = _get_json("/apis", context, "groups")["groups"]
    return [version["groupVersion"] for group in groups for version in group["versions"]]


def _refuse_unavailable(group_version: str, context: str) -> None:
    """Raise a SourceError if an API is down. One that is up may publish no OpenAPI, as custom metrics do."""
    answer = _run_kubectl(["get", "--raw", f"/apis/{group_version}"], context)
    if answer.returncode and group_version in _list_registered(context):
        message = "this API is unavailable, so its kinds would be missing; repair it, or select others with --only"
        raise SourceError(message, where=group_version)


def _wait_for_removal(group_version: str, context: str) -> bool:
    """Return whether a group version leaves the index, which lists it for a moment after its last CRD is deleted."""
    deadline = time.monotonic() + _REMOVAL_SECONDS
    while group_version in _get_json(_INDEX, context, "paths")["paths"]:
        if time.monotonic() > deadline:
            return False
        time.sleep(0.5)
    return True


def _read_crds(context: str, source: str) -> Iterator[InputFile]:
    token = ""
    while True:
        page = _get_json(f"{_CRDS}?limit={_CRDS_PER_REQUEST}&continue={quote(token)}", context, "items")
        for item in page["items"] or ():
            data = json.dumps({"kind": "CustomResourceDefinition", "spec": item["spec"]}).encode()
            yield InputFile(name=f"crd/{item['metadata']['name']}", source=source, data=data)
        if not (token := page["metadata"].get("continue")):
            return


def _get_json(path: str, context: str, expected_key: str) -> dict[str, Any]:
    try:
        data = json.loads(_get(path, context))
    except ValueError:
        data = None
    if not isinstance(data, dict) or expected_key not in data:
        raise SourceError("the response is not from a Kubernetes API server; check the context", where=path)
    return data


def _run_kubectl(arguments: list[str], context: str) -> subprocess.CompletedProcess[bytes]:
    command = ["kubectl", *arguments]
    where = " ".join(command).partition("?")[0]
    if context:
        command.append(f"--context={context}")
    try:
        # kubectl's own --request-timeout would turn off its in-cluster configuration.
        return subprocess.run(command, capture_output=True, check=False, timeout=300)  # noqa: S603
    except OSError as error:
        raise SourceError(f"cannot run kubectl: {error.strerror}; install it, or import saved files") from None
    except subprocess.TimeoutExpired as error:
        raise SourceError(f"no response in {error.timeout:.0f} seconds; check the connection", where=where) from None


def _get(path: str, context: str) -> bytes:
    done = _run_kubectl(["get", "--raw", path], context)
    where = f"kubectl get --raw {path.partition('?')[0]}"
    if done.returncode:
        reason = done.stderr.decode(errors="replace").strip().rpartition("\n")[2]
        raise SourceError(f"{reason}; check the context and your permissions", where=where)
    # The server answers 200 without a body when it has no document for a group version.
    if not done.stdout.strip():
        raise SourceError("the server sent an empty response; check the context, and try again", where=where)
    return done.stdout
