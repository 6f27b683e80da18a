"""Decode YAML and JSON files in the Unicode encodings that those formats allow."""

import re

from apiglot.errors import ApiglotError

# A byte order mark, or the zero bytes of a first character in ASCII (YAML 1.2, section 5.2).
_SIGNATURES = (
    (rb"\0\0\xfe\xff|\0\0\0[^\0]", "UTF-32BE"),
    (rb"\xff\xfe\0\0|[^\0]\0\0\0", "UTF-32LE"),
    (rb"\xfe\xff|\0[^\0]", "UTF-16BE"),
    (rb"\xff\xfe|[^\0]\0", "UTF-16LE"),
)


def decode_unicode(data: bytes, *, where: str, error: type[ApiglotError]) -> str:
    """Return the text of a UTF-8, UTF-16 or UTF-32 file, without its byte order mark.

    Raises:
        ApiglotError: Of the class `error`, for any other encoding. Legacy code pages are never guessed, because the
            same bytes are valid in many of them.
    """
    encoding = next((name for signature, name in _SIGNATURES if re.match(signature, data)), "UTF-8")
    try:
        return data.decode(encoding).removeprefix("\ufeff")
    except UnicodeDecodeError as problem:
        line = data[: problem.start].decode(encoding).count("\n") + 1
        if encoding == "UTF-8":
            cause = f"not UTF-8 (byte 0x{data[problem.start]:02X}), and a legacy encoding cannot be detected reliably"
        else:
            cause = f"starts as {encoding}, but is truncated or continues in another encoding"
        raise error(f"{cause}; save the file as UTF-8", where=f"{where}:{line}") from None


def narrow_ascii(data: bytes) -> bytes:
    """Return bytes to search for an ASCII key, even if the file is in UTF-16 or UTF-32, truncated or undecodable."""
    return data.replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xfe\xff")  # the bytes of the byte order marks
