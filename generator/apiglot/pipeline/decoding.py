"""Decode the text files of a project."""

from __future__ import annotations

from collections.abc import Mapping

from apiglot.errors import ModelError
from apiglot.model.encoding import decode_unicode


def decoded(files: Mapping[str, bytes], folder: str) -> dict[str, str]:
    """The YAML files among some files as text, by path.

    Raises:
        ModelError: a file is not UTF-8.
    """
    return {
        path: decode_unicode(data, where=f"{folder}/{path}", error=ModelError)
        for path, data in files.items()
        if path.endswith((".yaml", ".yml"))
    }


def decoded_text(data: bytes, where: str) -> str:
    """The text of a file.

    Raises:
        ModelError: it is not UTF-8.
    """
    try:
        return data.decode()
    except UnicodeDecodeError as error:
        raise ModelError(f"byte {error.start} is not UTF-8; save the file as UTF-8", where=where) from None
