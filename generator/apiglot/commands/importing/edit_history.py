"""Use git to recognize manual edits in a format 1 model, which has no baseline."""

import io
import subprocess
import zipfile
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from apiglot.errors import ModelError
from apiglot.git_process import run_git
from apiglot.model.overlays.baseline import Entries, flatten_model
from apiglot.model.overlays.edits import ModelEdit
from apiglot.model.storage.files import load_model
from apiglot.workspace.decoding import decode_yaml_files


def confirm_edits(
    edits: Iterable[ModelEdit], result: Entries, model: Path, source_files: Sequence[Path]
) -> Iterator[ModelEdit]:
    """Yield the differences that were made by hand according to the git history.

    Take the last commit that changed the sources. If the model had the incoming value then and has another one now, the
    sources did not cause the difference. Nothing is yielded without git, or if a source is modified or untracked.
    """
    try:
        committed = _read_model_at_last_change(model, [str(path) for path in source_files]) if source_files else {}
    except OSError, subprocess.CalledProcessError, ModelError:
        return
    for edit in edits:
        old = committed.get(edit.location)
        new = result.get(edit.location)
        if edit.action == "added":
            # The first two items locate the type of a field: that type existed then, but the field did not.
            if not old and edit.location[:2] in committed:
                yield edit
        elif old and new and old.attributes.get(edit.attribute) == new.attributes.get(edit.attribute):
            yield edit


def _read_model_at_last_change(model: Path, sources: list[str]) -> Entries:
    def git(*arguments: str) -> bytes:
        result = run_git(model, *arguments)
        result.check_returncode()
        return result.stdout

    # These two fail if a source is untracked or modified.
    git("ls-files", "--error-unmatch", "--", *sources)
    git("diff", "--quiet", "HEAD", "--", *sources)
    commit = git("rev-list", "-1", "HEAD", "--", *sources).decode().strip()
    with zipfile.ZipFile(io.BytesIO(git("archive", "--format=zip", "-0", commit))) as archive:
        files = {name: archive.read(name) for name in archive.namelist()}
        return flatten_model(load_model(decode_yaml_files(files, model.name)))
