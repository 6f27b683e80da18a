"""In 0.5.0, one acknowledgement stood for a change that several operations share."""

import shutil
import subprocess

import yaml

from tests.compat.archives import unpack
from tests.compat.upgrading import run


def commit(repository):
    git = ["git", "-C", repository, "-c", "user.name=Test", "-c", "user.email=test@example.com"]
    for command in ("init -q", "add -A", "commit -qm Change"):
        subprocess.run([*git, *command.split()], check=True)


def test_an_entry_for_several_operations_passes_the_pull_request_that_adds_it(tmp_path, tmp_path_factory):
    frozen = unpack("0.5.0/gate", tmp_path_factory.mktemp("frozen"))
    shutil.copy(frozen / "before.yaml", tmp_path / "api.yaml")
    commit(tmp_path)
    shutil.copy(frozen / "after.yaml", tmp_path / "api.yaml")
    shutil.copy(frozen / "ack.yml", tmp_path)
    commit(tmp_path)

    # A response and a parameter were each removed from two operations.
    assert len(yaml.safe_load((frozen / "ack.yml").read_bytes())["acknowledgements"]) == 2
    run(tmp_path, "diff HEAD^1 api.yaml --api-only", exit_code=1)
    run(tmp_path, "diff HEAD^1 api.yaml --api-only --ack ack.yml")
