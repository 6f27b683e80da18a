"""Find out where Apiglot was installed from, so that a generated workflow and hooks can install the same code.

Only a package that records where it is published is ever installed by name. For any other, that would fail, or run the
code of whoever registers the name.
"""

import filecmp
import json
import re
from importlib.metadata import distribution
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
from urllib.request import url2pathname

from apiglot.bundled import PACKAGE_DIR, read_project_url
from apiglot.git_process import list_changed_files, read_git_output, read_head
from apiglot.record import Record

_SSH_SHORTHAND = re.compile(r"^([\w.@-]+):(?!//)")
"""The start of a remote such as `git@github.com:team/apiglot.git`."""
_SAME_PATH_OVER_HTTPS = ("github.com", "gitlab.com")
"""For any other host, the HTTPS URL of an SSH remote would be a guess."""


class InstallSource(Record, frozen=True, kw_only=True):
    """Where a CI runner gets this Apiglot."""

    package: str = ""
    """An argument for `pip install`, or "" if none is known."""
    caveats: tuple[str, ...] = ()
    """Sentences that say why the runner may not get the same code."""


def find_install_source(repository: Path) -> InstallSource:
    """Return the source of this installation, for use in a checkout of `repository`."""
    installed = distribution("apiglot")
    record = installed.read_text("direct_url.json")
    if record is None:
        # Installers record an origin (PEP 610) unless the package came from an index.
        is_published = bool(read_project_url("Repository"))
        return InstallSource(package=f"apiglot=={installed.version}" if is_published else "")

    try:
        origin = json.loads(record)
        clone = _find_clone(origin, repository)
        return _pin_clone(clone) if clone else InstallSource(package=format_install_source(origin, repository))
    except ValueError, KeyError:
        return InstallSource()


def format_install_source(origin: dict[str, Any], repository: Path) -> str:
    """Convert the installer's record of a package's origin (direct_url.json, PEP 610) to a pip argument."""
    url = urlsplit(origin["url"])
    subdirectory = f"#subdirectory={origin['subdirectory']}" if "subdirectory" in origin else ""
    if vcs := origin.get("vcs_info"):
        remote = _convert_remote(origin["url"])
        return f"{vcs['vcs']}+{remote}@{vcs['commit_id']}{subdirectory}" if remote else ""
    if url.scheme == "file":
        path = _locate(origin)
        top = repository.resolve()
        return f"./{path.relative_to(top).as_posix()}" if path.is_relative_to(top) else ""
    # User information or a query may hold a secret that must not be committed, and the download needs it.
    if url.scheme != "https" or "@" in url.netloc or url.query:
        return ""
    return f"{origin['url']}{subdirectory}"


def _locate(origin: dict[str, Any]) -> Path:
    return Path(url2pathname(urlsplit(origin["url"]).path)).resolve()


def _find_clone(origin: dict[str, Any], repository: Path) -> Path | None:
    """Return the clone that Apiglot was installed from, unless a checkout of `repository` includes it."""
    if "dir_info" not in origin:
        return None
    folder = _locate(origin)
    top = repository.resolve()
    is_submodule = folder.is_relative_to(top) and (folder / ".git").is_file()
    is_in_checkout = folder == top or is_submodule
    return folder if (folder / ".git").exists() and not is_in_checkout else None


def find_remote(clone: Path, commit: str) -> tuple[str, bool]:
    """Return the HTTPS URL of a remote, or "", and whether it is known to have a commit. One that has is preferred."""
    urls = _list_remotes(clone)
    for name, url in urls.items():
        if _has_commit(clone, name, commit):
            return url, True
    return next(iter(urls.values()), ""), False


def _pin_clone(clone: Path) -> InstallSource:
    """Pin a clone's commit at one of its remotes."""
    commit = read_head(clone)
    url, is_pushed = find_remote(clone, commit) if commit else ("", False)
    if not url:
        return InstallSource()

    caveats = []
    if not is_pushed:
        caveats.append(f"{clone} knows of no branch of {url} with that commit. Push the commit if it is not there.")
    if list_changed_files(clone, "HEAD"):
        caveats.append(f"That commit lacks the uncommitted changes in {clone}.")
    elif not _is_installed_code(clone):
        caveats.append(f"{clone} has changed since you installed Apiglot. Install it again to run the same code.")
    return InstallSource(package=f"git+{url}@{commit}", caveats=tuple(caveats))


def _list_remotes(clone: Path) -> dict[str, str]:
    """Return the HTTPS URL of each remote that has one, `origin` first."""
    urls: dict[str, str] = {}
    settings = read_git_output(clone, "config", "--get-regexp", r"^remote\..*\.url$").decode(errors="replace")
    for setting in settings.splitlines():
        key, _, remote = setting.partition(" ")
        if url := _convert_remote(remote):
            urls.setdefault(key.removeprefix("remote.").removesuffix(".url"), url)
    return {name: urls[name] for name in sorted(urls, key=lambda name: name != "origin")}


def _convert_remote(remote: str) -> str:
    """Return the HTTPS URL of a git remote, without credentials, or "" if it is unknown. A runner has no SSH key."""
    url = urlsplit(_SSH_SHORTHAND.sub(r"ssh://\1/", remote))
    if "@" in url.path + url.query + url.fragment:
        # A password with an unescaped `/`, `?` or `#` would be taken for the host.
        return ""
    if url.scheme == "https":
        return f"https://{url.netloc.rpartition('@')[2]}{url.path.rstrip('/')}"
    if url.scheme == "ssh" and url.hostname in _SAME_PATH_OVER_HTTPS:
        return f"https://{url.hostname}/{url.path.strip('/')}"
    return ""


def _has_commit(clone: Path, remote: str, commit: str) -> bool:
    """Return whether a branch of a remote had a commit at the last fetch. The remote is not contacted."""
    return bool(read_git_output(clone, "for-each-ref", "--count=1", "--contains", commit, f"refs/remotes/{remote}/"))


def _is_installed_code(clone: Path) -> bool:
    """Return whether the running modules are those of a clone. A `git pull` after `pip install` changes that."""
    modules = [path.relative_to(PACKAGE_DIR) for path in PACKAGE_DIR.rglob("*.py")]
    _, different, missing = filecmp.cmpfiles(PACKAGE_DIR, clone / "generator" / "apiglot", modules)
    return not different and not missing
