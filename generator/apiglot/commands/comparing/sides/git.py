"""Read a project's files at a git revision.

`GitRevision(root, "main").read_files("model")` returns `{"model/api.yaml": b"...", ...}` without a checkout. Symbolic
links and submodules are resolved as they were in that commit.
"""

import io
import os
import posixpath
import re
import subprocess
from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from itertools import pairwise
from pathlib import Path, PurePath
from typing import NamedTuple

from apiglot.errors import ConfigError
from apiglot.git_process import format_full_fetch, run_git
from apiglot.sources.reading.path_guard import OutsideRootError, PathGuard

# The modes of entries in a git tree.
_EXECUTABLE = "100755"
_LINK = "120000"
_SUBMODULE = "160000"

_MAX_STEPS = 256
"""A path that takes more steps to follow has a loop of links."""
_BLOBS_PER_READ = 64
_NO_MATCH = 1
"""The exit status of `git grep`."""
_TREE_DIFFERENCE = re.compile(
    # The ids of two trees: `OLD NEW`
    r"\w+ (?P<tree>\w+)\n"
    # A file that differs between them: `:100644 100644 OLD NEW M`, and then its path
    r"|:\d+ (?P<mode>\d+) \w+ (?P<object>\w+) (?P<status>\w)\0(?P<path>[^\0]*)\0"
)
"""A header or an entry of `git diff-tree --stdin -z`. The groups have the new values."""


class _Entry(NamedTuple):
    mode: str
    object_id: str


class GitRevision:
    """A commit, seen from one directory of the working tree.

    Args:
        root: The directory. Paths are relative to it.
        name: The commit, branch or tag.
        folders: The folders that a symbolic link must not leave, relative to `root`.

    Raises:
        ConfigError: The name is not a revision, or git is not installed.
    """

    def __init__(self, root: Path, name: str, folders: Sequence[str] = (".",)) -> None:
        self._root = root
        self._folders = folders
        self._name = name
        self._submodules: dict[str, GitRevision | None] = {}
        self._commit = self._resolve(name)
        if not self._commit:
            raise ConfigError(self._explain_missing(), where=name)

    @property
    def commit(self) -> str:
        """The id of the commit."""
        return self._commit

    def list_files(self, *paths: str) -> list[str]:
        """Return the files at or below the given paths, without those in submodules."""
        is_wanted = match_paths(paths)
        return [name for name, entry in self._entries.items() if entry.mode != _SUBMODULE and is_wanted(name)]

    def read_files(self, *paths: str, suffixes: tuple[str, ...] = (), folders: Sequence[str] = ()) -> dict[str, bytes]:
        """Return the files at or below the given paths, including those in the submodules that can be read.

        This reads blobs directly. `git archive` would skip `export-ignore` paths and make the model look empty.

        Args:
            *paths: Files and folders.
            suffixes: Read only the files that end with one of these, in any case.
            folders: Replaces the folders that a link must not leave. A link that leaves them is skipped.
        """
        refused = self.find_refused_links(*paths, folders=folders)
        names = self.list_files(*paths)
        if suffixes:
            names = [name for name in names if name.lower().endswith(suffixes)]
        files = self._read_blobs([name for name in names if name not in refused])
        for folder, inner_paths in self._find_submodules(paths):
            if submodule := self._open_submodule(folder):
                inner_files = submodule.read_files(*inner_paths, suffixes=suffixes)
                files |= {f"{folder}/{name}": content for name, content in inner_files.items()}
        return files

    def find_refused_links(self, *paths: str, folders: Sequence[str] = ()) -> dict[str, OutsideRootError]:
        """Return the links at or below the given paths that leave the folders, as they were in the commit."""
        # This folder does not exist, so the links of the working tree play no part.
        root = Path("/", self._commit, *self._root.resolve().parts[1:])
        guard = PathGuard(*(root / folder for folder in folders or self._folders))
        refused = {}
        for name in self.list_files(*paths):
            if self._entries[name].mode == _LINK:
                try:
                    guard.admit(root / self.follow_links(name), f"{self._name}:{name}")
                except OutsideRootError as error:
                    refused[name] = error
        return refused

    def find_unread_submodules(self, *paths: str) -> dict[str, str]:
        """Return the commit of each submodule that has files for the given paths, but is not in this clone."""
        unread: dict[str, str] = {}
        for folder, inner_paths in self._find_submodules(paths):
            if submodule := self._open_submodule(folder):
                nested = submodule.find_unread_submodules(*inner_paths)
                unread |= {f"{folder}/{name}": commit for name, commit in nested.items()}
            else:
                unread[folder] = self._entries[folder].object_id
        return unread

    def follow_links(self, name: str) -> str:
        """Return the path that a path leads to in the commit. It may be outside the repository: a loop gives "/"."""
        path = ""
        waiting = name.split("/")
        for _ in range(_MAX_STEPS):
            if not waiting:
                break
            path = posixpath.normpath(posixpath.join(path, waiting.pop(0)))
            entry = self._entries.get(path)
            if entry and entry.mode == _LINK:
                target = self._read("cat-file", "blob", entry.object_id).decode(errors="replace")
                path = "/" if target.startswith("/") else posixpath.dirname(path)
                waiting = target.split("/") + waiting
        is_loop = bool(waiting)
        return "/" if is_loop else path

    def find_last_change(self, path: str) -> list[str]:
        """Return the commit that gave a file its content, followed by its parents. Empty if there is no such file."""
        commit = self._read("rev-list", "--max-count=1", self._commit, "--", path).decode().strip()
        return self._read("rev-parse", commit, f"{commit}^@").decode().split() if commit else []

    def find_merge_base(self, other: GitRevision) -> str:
        """Return the latest commit that both revisions descend from. Raises ConfigError if there is none."""
        if commit := self._run("merge-base", self._commit, other._commit).stdout.decode().strip():
            return commit
        message = f"No common ancestor with {other._name}. In a shallow clone, run `git fetch --unshallow`."
        raise ConfigError(message, where=self._name)

    def count_commits_missing_from(self, name: str) -> int:
        """Return how many commits of this revision another one lacks, or 0 if they are not known to be related."""
        other = self._resolve(name)
        is_related = other and self._run("merge-base", self._commit, other).returncode == 0
        if not is_related:
            return 0
        return int(self._read("rev-list", "--count", f"{other}..{self._commit}"))

    def is_checked_out(self) -> bool:
        """Return whether this is the commit of the working tree."""
        return self._commit == self._resolve("HEAD")

    def list_changed_files(self, other: GitRevision | None) -> list[str]:
        """Return the files that differ in another commit, or else in the working tree, where new files count too."""
        commits = (self._commit, other.commit) if other else (self._commit,)
        listing = self._read("diff", "--name-only", "--no-renames", "--relative", "-z", *commits, "--")
        if other is None:
            listing += self._read("ls-files", "--others", "--exclude-standard", "-z")
        return list(filter(None, os.fsdecode(listing).split("\0")))

    def read_date(self) -> int:
        """Return the Unix time of the commit."""
        return self._read_commit_date(self._commit)

    def find_fork_date(self, tag: str) -> int | None:
        """Return the Unix time of the last commit that this revision shares with a tag, if they are related."""
        ancestor = self._run("merge-base", self._commit, f"refs/tags/{tag}").stdout.decode().strip()
        return self._read_commit_date(ancestor) if ancestor else None

    def _read_commit_date(self, commit: str) -> int:
        timestamp, _ = self._read("rev-list", "--timestamp", "--max-count=1", commit).split()
        return int(timestamp)

    def find_state_at(self, date: int) -> str:
        """Return the commit that this revision's branch was on at a Unix time, or "" if it is younger."""
        options = ("--first-parent", "--max-count=1", f"--min-age={date}")
        return self._read("rev-list", *options, self._commit).decode().strip()

    def mentions(self, text: str) -> bool:
        """Return whether a text file of the commit contains a string. If git cannot tell, it may."""
        return self._run("grep", "--quiet", "-I", "--fixed-strings", "-e", text, self._commit).returncode != _NO_MATCH

    def is_shallow(self) -> bool:
        """Return whether the clone lacks a part of the history."""
        return self._run("rev-parse", "--is-shallow-repository").stdout.strip() == b"true"

    def is_partial(self) -> bool:
        """Return whether the clone was made with a filter, so that git downloads old files one at a time."""
        return self._run("config", "--get-regexp", r"^(remote\..*\.promisor|extensions\.partialclone)$").returncode == 0

    def may_lack_tags(self) -> bool:
        """Return whether the clone is set to fetch only some branches of a remote, or no tags."""
        settings = self._run("config", "--get-regexp", r"^remote\..*\.(fetch|tagopt)$").stdout.decode(errors="replace")
        # Of `remote.origin.fetch +refs/heads/*:refs/remotes/origin/*`, keep `refs/heads/*` for that remote.
        values: defaultdict[str, set[str]] = defaultdict(set)
        for line in settings.splitlines():
            key, _, value = line.partition(" ")
            remote, _, _ = key.rpartition(".")
            fetched_refs, _, _ = value.lstrip("+").partition(":")
            values[remote].add(fetched_refs)
        return not all(_fetches_all_tags(remote_values) for remote_values in values.values())

    def list_tags(self, pattern: str, *filters: str) -> list[str]:
        """Return the tags that match a glob and options of `git tag`, including those on other branches."""
        return self._read("tag", "--list", "--no-column", *filters, "--", pattern).decode(errors="replace").splitlines()

    def list_tag_dates(self) -> dict[str, int]:
        """Return the Unix time of each tag's commit. The date of the tag itself says nothing about its content."""
        # A lightweight tag fills in the first date, and an annotated one the second.
        lines = self.list_tags("*", "--format=%(refname:strip=2) %(committerdate:unix)%(*committerdate:unix)")
        dates = {}
        for line in lines:
            name, _, date = line.partition(" ")
            if date:
                dates[name] = int(date)
        return dates

    def list_tagged_trees(self) -> dict[str, str]:
        """Return one tag for each different tree, by the tree's id, from the highest version to the lowest."""
        tags = self._read("tag", "--list", "--no-column", "--sort=-version:refname").splitlines()
        requests = b"".join(b"refs/tags/%s^{tree}\n" % tag for tag in tags)
        answers = self._read("cat-file", "--batch-check=%(objectname)", stdin=requests).splitlines()
        trees: dict[str, str] = {}
        for tag, answer in zip(map(os.fsdecode, tags), answers, strict=True):
            if not answer.endswith(b" missing"):
                trees.setdefault(answer.decode(), tag)
            elif self._resolve(f"refs/tags/{tag}"):  # A tag of a commit must have a tree, unlike one of a blob.
                raise ConfigError("Git cannot read this tag. Fetch it again.", where=tag)
        return trees

    def find_tree(self, tag: str) -> str:
        """Return the id of a tag's tree."""
        return self._read("rev-parse", "--verify", f"refs/tags/{tag}^{{tree}}").decode().strip()

    def list_tagged_files(
        self, tags: Mapping[str, str], suffixes: tuple[str, ...], names: Collection[str]
    ) -> dict[str, dict[str, str]]:
        """Return the object ids of some files, by path, for each tag that `list_tagged_trees` returned.

        The files are those with one of the suffixes or names. The id of a submodule starts with "submodule".
        """
        empty_tree = self._read("hash-object", "-t", "tree", "--stdin").decode().strip()
        # Neighbouring tags differ in few files, so their differences are far shorter than their listings.
        requests = "".join(f"{old} {new}\n" for old, new in pairwise([empty_tree, *tags]))
        options = ("--stdin", "-r", "-z", "--raw", "--no-renames", "--ignore-submodules=none")
        differences = os.fsdecode(self._read("diff-tree", *options, stdin=requests.encode()))

        files_by_tag: dict[str, dict[str, str]] = {}
        files: dict[str, str] = {}
        for tree, mode, object_id, status, path in _TREE_DIFFERENCE.findall(differences):
            if tree:
                # The next tag starts with the files of the previous one, and the entries that follow update them.
                files = dict(files)
                files_by_tag[tags[tree]] = files
            elif mode == _SUBMODULE:
                files[path] = f"submodule {object_id}"
            elif status != "D" and (path.lower().endswith(suffixes) or path in names):
                files[path] = object_id
            else:
                files.pop(path, None)
        return files_by_tag

    def iter_blobs(self, object_ids: Sequence[str]) -> Iterator[tuple[str, bytes]]:
        """Yield the id and the content of some files, of any commit. Raises ConfigError if the clone lacks one."""
        for start in range(0, len(object_ids), _BLOBS_PER_READ):
            batch = object_ids[start : start + _BLOBS_PER_READ]
            stream = io.BytesIO(self._read("cat-file", "--batch", stdin="\n".join([*batch, ""]).encode()))
            for object_id in batch:
                size = stream.readline().split()[-1]
                if not size.isdigit():
                    raise ConfigError("Git cannot read this file. Fetch it again.", where=object_id)
                yield object_id, _read_content(stream, int(size))

    def get_object_id(self, name: str) -> str:
        """Return the id of a file's content, or "" if there is no such file."""
        return self._entries[name].object_id if name in self._entries else ""

    def check_out(self, target: Path) -> None:
        """Copy the whole commit into an empty directory, with its executable files and its links."""
        self.write_files(target, ".")
        # A link to a file is now a copy of that file. The other links are still missing.
        links = []
        for name, entry in self._entries.items():
            if entry.mode == _EXECUTABLE:
                (target / name).chmod(0o755)
            elif entry.mode == _LINK and not (target / name).exists():
                (target / name).parent.mkdir(parents=True, exist_ok=True)
                links.append(name)
        # Links to folders come last, so that nothing is written through them.
        for name in links:
            link = target / name
            is_below_link = link.parent.resolve() != link.parent
            if not is_below_link:
                link.symlink_to(os.fsdecode(self._read("cat-file", "blob", self._entries[name].object_id)))

    def write_files(self, target: Path, *paths: str) -> None:
        """Copy the files at or below the given paths into a directory. See `read_files`."""
        for path, content in self.read_files(*paths).items():
            (target / path).parent.mkdir(parents=True, exist_ok=True)
            (target / path).write_bytes(content)

    @cached_property
    def _entries(self) -> Mapping[str, _Entry]:
        entries = {}
        for line in os.fsdecode(self._read("ls-tree", "-r", "-z", self._commit)).split("\0"):
            details, _, name = line.partition("\t")
            if _is_plain_path(name):
                mode, _, object_id = details.split()
                entries[name] = _Entry(mode, object_id)
        return entries

    def _read_blobs(self, names: Sequence[str]) -> dict[str, bytes]:
        if not names:
            return {}
        requests = "".join(f"{self._commit}:./{name}\n" for name in names)
        stream = io.BytesIO(self._read("cat-file", "--batch", "--follow-symlinks", stdin=os.fsencode(requests)))
        files = {}
        for name in names:
            # The header is `ID blob SIZE`, `NAME missing`, or for a broken link something like `dangling SIZE`.
            *_, kind, size = stream.readline().split()
            content = _read_content(stream, int(size)) if size.isdigit() else b""
            if kind == b"blob":
                files[name] = content
            elif size == b"missing" and self._entries[name].mode != _LINK:
                raise ConfigError(f"Git cannot read {name}. Fetch the revision again.", where=self._name)
        return files

    def _find_submodules(self, paths: Sequence[str]) -> Iterator[tuple[str, list[str]]]:
        """Yield each submodule that overlaps with the paths, and the paths as seen from inside it."""
        is_wanted = match_paths(paths)
        for folder, entry in self._entries.items():
            if entry.mode != _SUBMODULE:
                continue
            inner_paths = [posixpath.relpath(path, folder) for path in paths if path.startswith(f"{folder}/")]
            if is_wanted(folder):
                yield folder, ["."]
            elif inner_paths:
                yield folder, inner_paths

    def _open_submodule(self, folder: str) -> GitRevision | None:
        if folder not in self._submodules:
            self._submodules[folder] = None
            for clone in self._list_clones(folder):
                with suppress(ConfigError):
                    self._submodules[folder] = GitRevision(clone, self._entries[folder].object_id)
                    break
        return self._submodules[folder]

    def _list_clones(self, folder: str) -> list[Path]:
        """Return the checked-out submodules that may have a commit. One that has moved is among the others."""
        current = list_submodules(self._root)
        candidates = [folder] if folder in current else [folder, *current]
        return [self._root / name for name in candidates if (self._root / name / ".git").exists()]

    def _resolve(self, name: str) -> str:
        result = self._run("rev-parse", "--verify", "--quiet", "--end-of-options", f"{name}^{{commit}}")
        return result.stdout.decode().strip()

    def _explain_missing(self) -> str:
        if self._resolve(f"origin/{self._name}"):
            return f"No such file, directory or git revision. Did you mean origin/{self._name}?"
        result = self._run("rev-parse", "--is-shallow-repository")
        if result.stdout.strip() == b"true":
            remotes = os.fsdecode(self._run("remote").stdout).split()
            candidates = (self._name.partition("/")[0], "origin", *remotes)
            remote = next((name for name in candidates if name in remotes), "origin")
            return f"Not in this shallow clone. Run `{format_full_fetch(remote)}`, or check out with `fetch-depth: 0`."
        return f"No such file, directory or git revision{_format_stderr(result)}. Check the name."

    def _read(self, *arguments: str, stdin: bytes = b"") -> bytes:
        result = self._run(*arguments, stdin=stdin)
        if result.returncode:
            raise ConfigError(f"Cannot read the revision{_format_stderr(result)}. Fetch it again.", where=self._name)
        return result.stdout

    def _run(self, *arguments: str, stdin: bytes = b"") -> subprocess.CompletedProcess[bytes]:
        try:
            return run_git(self._root, *arguments, stdin=stdin)
        except FileNotFoundError:
            message = "No such file or directory. To compare with a revision, install git."
            raise ConfigError(message, where=self._name) from None


def list_submodules(root: Path) -> dict[str, str]:
    """Return the commit that the index has for each submodule below a folder. Empty outside a repository."""
    try:
        listing = os.fsdecode(run_git(root, "ls-files", "--stage", "-z").stdout)
    except FileNotFoundError:
        return {}
    commits = {}
    for line in listing.split("\0"):
        if line.startswith(_SUBMODULE):
            details, _, name = line.partition("\t")
            _mode, commit, _stage = details.split()
            commits[name] = commit
    return commits


def list_sparse_files(root: Path) -> dict[str, str]:
    """Return the id of each file that the index has and a sparse checkout leaves out. Empty outside a repository."""
    files = {}
    with suppress(FileNotFoundError):
        for line in os.fsdecode(run_git(root, "ls-files", "--stage", "-t", "-z").stdout).split("\0"):
            details, _, name = line.partition("\t")
            # `S` marks an entry with the skip-worktree bit.
            if details.startswith("S ") and not os.path.lexists(root / name):
                _status, _mode, object_id, _stage = details.split()
                files[name] = object_id
    return files


def list_untracked_files(root: Path, names: Sequence[str], *, ignored_only: bool) -> list[str]:
    """Return those of the given files that are not in the index."""
    options = ("--ignored", "--exclude-standard") if ignored_only else ()
    listing = run_git(root, "ls-files", "--others", "-z", *options, "--", *names).stdout if names else b""
    return [name for name in os.fsdecode(listing).split("\0") if name in names]


def match_paths(paths: Sequence[str]) -> Callable[[str], bool]:
    """Return a test for whether a name is one of the paths, or below one."""
    prefixes = tuple("" if path == "." else f"{path}/" for path in map(posixpath.normpath, paths))
    return lambda name: f"{name}/".startswith(prefixes)


def _read_content(stream: io.BytesIO, size: int) -> bytes:
    """Read an object from the output of `git cat-file --batch`, and drop the line break that follows it."""
    return stream.read(size + 1)[:-1]


def _fetches_all_tags(values: set[str]) -> bool:
    """Return whether a remote's refspecs and `tagOpt` fetch the tags, either explicitly or along with all branches."""
    if values & {"refs/*", "refs/tags/*", "--tags"}:
        return True
    return "refs/heads/*" in values and "--no-tags" not in values


def _is_plain_path(name: str) -> bool:
    """Reject tree entries that would leave the directory they are written to."""
    path = PurePath(name)
    return bool(name) and "\n" not in name and not path.anchor and ".." not in path.parts


def _format_stderr(result: subprocess.CompletedProcess[bytes]) -> str:
    lines = result.stderr.decode(errors="replace").strip().splitlines()
    return f" (git: {lines[-1]})" if lines else ""
