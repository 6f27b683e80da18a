"""Decode the text files of a project."""

from collections.abc import Mapping

from apiglot.errors import ModelError
from apiglot.model.storage.encoding import decode_unicode


def decode_yaml_files(files: Mapping[str, bytes], folder: str) -> dict[str, str]:
    """Return the text of each YAML file among `files`, by path.

    Raises:
        ModelError: A file is not in a Unicode encoding.
    """
    return {
        path: decode_unicode(data, where=f"{folder}/{path}", error=ModelError)
        for path, data in files.items()
        if path.endswith((".yaml", ".yml"))
    }


def decode_utf8(data: bytes, where: str) -> str:
    """Return the text of a file.

    Raises:
        ModelError: The file is not UTF-8.
    """
    try:
        return data.decode()
    except UnicodeDecodeError as error:
        raise ModelError(f"byte {error.start} is not UTF-8; save the file as UTF-8", where=where) from None
