"""Keep the contributor's git settings, such as `tag.gpgSign` and `merge.ff`, away from the tests."""

import os
import subprocess
from pathlib import Path

_CONTRIBUTOR_ENVIRONMENT = dict(os.environ)


def isolate_git(monkeypatch):
    for name in list(os.environ):
        # GIT_EXEC_PATH tells some installations where their own programs are.
        if name.startswith("GIT_") and name != "GIT_EXEC_PATH":
            monkeypatch.delenv(name)
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(Path(__file__).with_name("gitconfig")))
    monkeypatch.setenv("GIT_CONFIG_NOSYSTEM", "1")
    monkeypatch.setenv("GIT_ATTR_NOSYSTEM", "1")


def list_checkout_files(folder):
    """Return the files below a folder of this clone, also those that are not added yet.

    Only here do the contributor's settings apply, because they ignore the files of an editor.
    """
    command = ["git", "-c", "safe.directory=*", "ls-files", "--cached", "--others", "--exclude-standard"]
    names = subprocess.check_output(command, cwd=folder, env=_CONTRIBUTOR_ENVIRONMENT, text=True).splitlines()
    return sorted({name for name in names if (folder / name).is_file()})
