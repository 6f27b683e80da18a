"""Relative paths between the pages of a site."""

import posixpath


def relate_path(target: str, folder: str) -> str:
    """Return the path from a folder to a target, which are both absolute or both relative to the same place.

    Unlike `posixpath.relpath`, this never reads the working directory. A relative folder must not start with `..`.
    """
    target_parts, folder_parts = _split_path(target), _split_path(folder)
    shared = 0
    for ours, theirs in zip(target_parts, folder_parts, strict=False):
        if ours != theirs:
            break
        shared += 1
    steps_up = [".."] * (len(folder_parts) - shared)
    return "/".join(steps_up + target_parts[shared:]) or "."


def _split_path(path: str) -> list[str]:
    return [part for part in posixpath.normpath(path).split("/") if part not in {"", "."}]
