"""Run a throwaway etcd and kube-apiserver on 127.0.0.1, without nodes or controllers.

The `cluster` fixture runs this module as a supervisor process, so that the servers outlive the pytest-xdist worker that
started them and still stop when the test run ends, however it ends. To keep a server between test runs:

    python -m tests.server.launch build/cluster &
    APIGLOT_TEST_CLUSTER=build/cluster pytest tests/server
"""

import json
import os
import secrets
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

ROOT = Path(__file__).parents[2]
PROGRAMS = ("etcd", "kube-apiserver", "kubectl")
HOST = "127.0.0.1"
ALL_GATES = "AllAlpha=true,AllBeta=true"


def search_path() -> str:
    """The programs of .ci/run come before PATH, which may have a kubectl too new for their server."""
    return os.pathsep.join((str(ROOT / "build/kubernetes/bin"), os.environ.get("PATH", os.defpath)))


def missing_programs() -> list[str]:
    return [name for name in PROGRAMS if not shutil.which(name, path=search_path())]


def _free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        return [stack.enter_context(socket.create_server((HOST, 0))).getsockname()[1] for _ in range(count)]


def _write_credentials(folder: Path, port: int) -> None:
    token = secrets.token_hex(16)
    (folder / "tokens.csv").write_text(f"{token},admin,1,system:masters\n")
    server = {"server": f"https://{HOST}:{port}", "certificate-authority": str(folder / "apiserver.crt")}
    kubeconfig = {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "test",
        "clusters": [{"name": "test", "cluster": server}],
        "users": [{"name": "admin", "user": {"token": token}}],
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}],
    }
    (folder / "kubeconfig").write_text(json.dumps(kubeconfig))


def _arguments(folder: Path, store: str, ports: list[int], gates: str) -> dict[str, list[str]]:
    client, peer = (f"http://{HOST}:{port}" for port in ports[1:])
    # The server generates this key for TLS. Signing tokens with it too saves a dependency on openssl.
    key = folder / "apiserver.key"
    return {
        "etcd": [
            f"--data-dir={store}",
            f"--listen-client-urls={client}",
            f"--advertise-client-urls={client}",
            f"--listen-peer-urls={peer}",
            f"--initial-advertise-peer-urls={peer}",
            f"--initial-cluster=default={peer}",
            "--unsafe-no-fsync",
        ],
        "kube-apiserver": [
            f"--etcd-servers={client}",
            f"--bind-address={HOST}",
            f"--advertise-address={HOST}",
            f"--secure-port={ports[0]}",
            "--endpoint-reconciler-type=none",
            f"--cert-dir={folder}",
            f"--token-auth-file={folder / 'tokens.csv'}",
            "--anonymous-auth=false",
            "--authorization-mode=RBAC",
            f"--service-account-key-file={key}",
            f"--service-account-signing-key-file={key}",
            f"--service-account-issuer=https://{HOST}:{ports[0]}",
            "--service-cluster-ip-range=10.96.0.0/16",
            "--allow-privileged=true",
            "--runtime-config=api/all=true",
            f"--feature-gates={gates}",
            "--disable-admission-plugins=ServiceAccount,MutatingAdmissionWebhook,ValidatingAdmissionWebhook",
        ],
    }


def _is_running(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    return True


def supervise(folder: Path, owner: int, gates: str = ALL_GATES) -> None:
    """Run both servers until one fails, the process `owner` exits, or this process is interrupted."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    os.umask(0o077)
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "stopped").unlink(missing_ok=True)
    ports = _free_ports(3)
    _write_credentials(folder, ports[0])
    with ExitStack() as stack:
        stack.callback((folder / "stopped").touch)
        store = stack.enter_context(tempfile.TemporaryDirectory(prefix="etcd-", dir=folder))
        servers = []
        for name, arguments in _arguments(folder, store, ports, gates).items():
            log = stack.enter_context((folder / f"{name}.log").open("w"))
            server = subprocess.Popen([name, *arguments], stdout=log, stderr=log, env={"PATH": search_path()})
            servers.append(stack.enter_context(server))
            stack.callback(server.kill)
        while _is_running(owner) and all(server.poll() is None for server in servers):
            time.sleep(0.2)


if __name__ == "__main__":
    supervise(Path(sys.argv[1]).resolve(), int(sys.argv[2]) if len(sys.argv) > 2 else os.getpid(), *sys.argv[3:])
