"""A client for the API server that `launch` runs. It reads only the kubeconfig that `launch` wrote."""

import http.client
import json
import secrets
import ssl
import subprocess
import time
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from tests.server.launch import HOST, search_path

CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
DRY_RUN_ONLY = ("apiservices", "mutatingwebhookconfigurations", "validatingwebhookconfigurations")
"""Storing one of these would make the server connect to another address."""
PATCH_TYPES = {
    "merge": "application/merge-patch+json",
    "strategic": "application/strategic-merge-patch+json",
    "json": "application/json-patch+json",
    "apply": "application/apply-patch+yaml",
}


@dataclass(frozen=True)
class Response:
    status: int
    body: Any
    warnings: tuple[str, ...]

    @property
    def ok(self) -> bool:
        return self.status < 300

    @property
    def message(self) -> str:
        """The reason for a refusal; empty on success."""
        return "" if self.ok else self.body.get("message", str(self.status))


def wait_until(condition: Callable[[], Any], what: str, seconds: float = 60) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, f"timed out waiting for {what}"
        time.sleep(0.1)


def move_to_group(crd: dict, group: str) -> dict:
    """Return a copy of a CRD in another API group, without its labels and annotations."""
    name = f"{crd['spec']['names']['plural']}.{group}"
    return crd | {"metadata": {"name": name}, "spec": crd["spec"] | {"group": group}}


class Cluster:
    """All tests of a run share one server: use a new namespace for objects and an API group of your own for CRDs."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.ca_file = folder / "apiserver.crt"
        self._resources: dict[tuple[str, str], dict] = {}

    @cached_property
    def _kubeconfig(self) -> dict:
        return json.loads((self.folder / "kubeconfig").read_text())

    @cached_property
    def _tls(self) -> ssl.SSLContext:
        return ssl.create_default_context(cafile=self.ca_file)

    @property
    def url(self) -> str:
        return self._kubeconfig["clusters"][0]["cluster"]["server"]

    @property
    def token(self) -> str:
        return self._kubeconfig["users"][0]["user"]["token"]

    def is_ready(self) -> bool:
        assert not (self.folder / "stopped").exists(), f"the API server stopped; see the logs in {self.folder}"
        try:
            return self.request("GET", "/readyz").ok and self.request("GET", "/api/v1/namespaces/default").ok
        except OSError, ValueError:
            return False

    def request(self, method: str, path: str, body: Any = None, headers: dict | None = None) -> Response:
        """Send a request as the administrator. A string is sent as YAML, any other body as JSON."""
        if method != "GET" and any(f"/{plural}" in path for plural in DRY_RUN_ONLY):
            assert "dryRun=All" in path, "webhooks and APIServices may only be sent as a dry run"
        is_yaml = isinstance(body, str)
        defaults = {
            "Authorization": f"Bearer {self.token}",
            "Content-Type": "application/yaml" if is_yaml else "application/json",
        }
        payload = None if body is None else (body if is_yaml else json.dumps(body)).encode()
        port = urlsplit(self.url).port
        with closing(http.client.HTTPSConnection(HOST, port, timeout=120, context=self._tls)) as connection:
            connection.request(method, path, payload, defaults | (headers or {}))
            response = connection.getresponse()
            raw = response.read()
        value = json.loads(raw) if raw.startswith(b"{") else {"message": raw.decode()}
        return Response(response.status, value, tuple(response.headers.get_all("Warning", ())))

    def serves(self, api_version: str, kind: str) -> bool:
        if (api_version, kind) not in self._resources:
            listed = self.request("GET", _prefix(api_version)).body.get("resources", ())
            self._resources |= {(api_version, each["kind"]): each for each in listed if "/" not in each["name"]}
        return (api_version, kind) in self._resources

    def collection_path(self, manifest: dict) -> str:
        api_version, kind = manifest["apiVersion"], manifest["kind"]
        assert self.serves(api_version, kind), f"the server does not serve {api_version} {kind}"
        resource = self._resources[api_version, kind]
        namespace = (manifest.get("metadata") or {}).get("namespace", "default")
        scope = f"/namespaces/{namespace}" if resource["namespaced"] else ""
        return f"{_prefix(api_version)}{scope}/{resource['name']}"

    def object_path(self, manifest: dict) -> str:
        return f"{self.collection_path(manifest)}/{manifest['metadata']['name']}"

    def create(self, manifest: dict, *, dry_run: bool = False, strict: bool = True) -> Response:
        return self.request("POST", self.collection_path(manifest) + _query(dry_run=dry_run, strict=strict), manifest)

    def get(self, manifest: dict) -> Response:
        return self.request("GET", self.object_path(manifest))

    def replace(self, manifest: dict, *, dry_run: bool = False, strict: bool = True) -> Response:
        """Update an object, at its current resourceVersion unless the manifest has one."""
        version = self.get(manifest).body.get("metadata", {}).get("resourceVersion")
        body = manifest | {"metadata": {"resourceVersion": version} | manifest["metadata"]}
        return self.request("PUT", self.object_path(manifest) + _query(dry_run=dry_run, strict=strict), body)

    def patch(self, manifest: dict, patch: Any, patch_type: str = "merge", *, dry_run: bool = False) -> Response:
        path = self.object_path(manifest) + _query(dry_run=dry_run, strict=True)
        return self.request("PATCH", path, patch, {"Content-Type": PATCH_TYPES[patch_type]})

    def delete(self, manifest: dict) -> Response:
        return self.request("DELETE", self.object_path(manifest))

    def create_namespace(self, name: str = "") -> str:
        """Create a namespace unless it exists, and return its name, which is random by default."""
        name = name or f"test-{secrets.token_hex(4)}"
        response = self.request("POST", "/api/v1/namespaces", {"metadata": {"name": name}})
        assert response.ok or response.status == 409, response.message
        return name

    def install_crds(self, *crds: dict) -> None:
        """Create or update CRDs, without their conversion webhooks, and wait until they are served.

        The server switches to the schema of an *updated* CRD a moment later and gives no signal: use `wait_until`.
        """
        for crd in crds:
            body = {key: value for key, value in crd.items() if key != "status"}
            body["spec"] = {key: value for key, value in crd["spec"].items() if key != "conversion"}
            path = f"{CRDS}/{crd['metadata']['name']}?fieldManager=tests&force=true"
            response = self.request("PATCH", path, body, {"Content-Type": PATCH_TYPES["apply"]})
            assert response.ok, response.message
        kinds = [
            (f"{crd['spec']['group']}/{version['name']}", crd["spec"]["names"]["kind"])
            for crd in crds
            for version in crd["spec"]["versions"]
            if version["served"]
        ]
        wait_until(lambda: all(self.serves(*kind) for kind in kinds), "the CRDs to be served")

    def shell(self, script: str, cwd: Path | None = None, **variables: str) -> subprocess.CompletedProcess[str]:
        """Run a shell script in a clean environment, in which kubectl knows only this server."""
        env = {"PATH": search_path(), "HOME": str(self.folder), "KUBECONFIG": str(self.folder / "kubeconfig")}
        return subprocess.run(
            ["sh", "-ec", script],
            cwd=cwd or self.folder,
            env=env | variables,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )


def _prefix(api_version: str) -> str:
    return f"/apis/{api_version}" if "/" in api_version else f"/api/{api_version}"


def _query(*, dry_run: bool, strict: bool) -> str:
    return f"?fieldManager=tests&fieldValidation={'Strict' if strict else 'Warn'}{'&dryRun=All' if dry_run else ''}"
