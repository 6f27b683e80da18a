"""Read the API of a live cluster. The user's kubectl handles authentication, and only `kubectl get --raw` is run."""

from __future__ import annotations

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


def read_cluster(context: str, source: str, only: Sequence[Selector]) -> Iterator[InputFile]:
    """Yield the CRDs of a cluster and the OpenAPI v3 document of each group version.

    A group version that is removed while the cluster is being read is skipped.

    Args:
        context: A kubeconfig context, or "" for the current one.
        source: The name of the source in the model.
        only: The selected kinds. Other groups are still read, because they decide which page owns a shared type, but
            they may be unavailable.

    Raises:
        SourceError: kubectl is missing or a request fails. A partial import would remove the missing kinds.
    """

    def fetch(match: re.Match[str]) -> InputFile | None:
        path = f"{_INDEX}/{match[0]}"
        try:
            return InputFile(name=path, source=source, data=_get(path, context))
        except SourceError:
            group = match["group"] or ""  # The core group has no name.
            is_selected = not only or any(selector.matches_group(group) for selector in only)
            if not is_selected:
                return None
            if _wait_for_removal(match[0], context):
                return None
            raise

    paths = _get_json(_INDEX, context, "paths")["paths"]
    yield from _read_crds(context, source)
    group_versions = [match for match in map(_GROUP_VERSION.fullmatch, sorted(paths)) if match]
    with ThreadPoolExecutor(_PARALLEL_REQUESTS) as pool:
        yield from (document for document in pool.map(fetch, group_versions) if document)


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


def _get(path: str, context: str) -> bytes:
    command = ["kubectl", "get", "--raw", path]
    if context:
        command.append(f"--context={context}")
    where = f"kubectl get --raw {path.partition('?')[0]}"
    try:
        # kubectl's own --request-timeout would turn off its in-cluster configuration.
        done = subprocess.run(command, capture_output=True, check=False, timeout=300)  # noqa: S603
    except OSError as error:
        raise SourceError(f"cannot run kubectl: {error.strerror}; install it, or import saved files") from None
    except subprocess.TimeoutExpired as error:
        raise SourceError(f"no response in {error.timeout:.0f} seconds; check the connection", where=where) from None
    if done.returncode:
        reason = done.stderr.decode(errors="replace").strip().rpartition("\n")[2]
        raise SourceError(f"{reason}; check the context and your permissions", where=where)
    # The server answers 200 without a body when it has no document for a group version.
    if not done.stdout.strip():
        raise SourceError("the server sent an empty response; check the context, and try again", where=where)
    return done.stdout
