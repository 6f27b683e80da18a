"""Fixtures for tests that run against a real kube-apiserver."""

import os
import sys
from functools import partial
from pathlib import Path

import pytest

from tests.server import launch
from tests.server.cluster import Cluster, wait_until


def _start(folder: Path, gates: str = launch.ALL_GATES) -> None:
    # Under pytest-xdist, the run lasts as long as the parent of the workers.
    owner = os.getppid() if "PYTEST_XDIST_WORKER" in os.environ else os.getpid()
    log = (os.POSIX_SPAWN_OPEN, 1, str(folder / "launch.log"), os.O_WRONLY | os.O_CREAT, 0o600)
    command = [sys.executable, launch.__file__, str(folder), str(owner), gates]
    os.posix_spawn(sys.executable, command, os.environ, file_actions=[log, (os.POSIX_SPAWN_DUP2, 1, 2)])


@pytest.fixture(scope="session")
def cluster(once) -> Cluster:
    """The API server of this test run."""
    if missing := launch.missing_programs():
        pytest.skip(f"{', '.join(missing)} not found on PATH or in build/kubernetes/bin")
    running = os.environ.get("APIGLOT_TEST_CLUSTER")
    cluster = Cluster(Path(running).resolve() if running else once("cluster", _start)[0])
    wait_until(cluster.is_ready, f"the API server (logs in {cluster.folder})", seconds=240)
    return cluster


@pytest.fixture(scope="session")
def default_cluster(once) -> Cluster:
    """A second API server, whose feature gates have their defaults."""
    if missing := launch.missing_programs():
        pytest.skip(f"{', '.join(missing)} not found on PATH or in build/kubernetes/bin")
    cluster = Cluster(once("default-cluster", partial(_start, gates=""))[0])
    wait_until(cluster.is_ready, f"the API server (logs in {cluster.folder})", seconds=240)
    return cluster


@pytest.fixture
def namespace(cluster) -> str:
    """The name of a new, empty namespace."""
    return cluster.create_namespace()
