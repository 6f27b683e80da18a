"""Credits for imported translations, which are stored in locales/<locale>/attribution.yaml and shown on the site."""

import re
from pathlib import Path

import msgspec
import yaml

from apiglot.errors import CatalogError
from apiglot.model.storage.comments import copy_comments
from apiglot.model.storage.encoding import decode_unicode
from apiglot.model.storage.oversized import read_project_file
from apiglot.text.literals import is_url

_CREATIVE_COMMONS = re.compile(r"cc-(by(?:-nc)?(?:-sa|-nd)?)-([34]\.0)")
"""Matches `cc-by-4.0` and `cc-by-nc-sa-3.0`."""
_HEADER = "# Sources of imported translations. The site credits them in its footer.\n"


class Attribution(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True, forbid_unknown_fields=True):
    """The authors, location and license of imported translations."""

    credit: str
    url: str = ""
    license: str = ""
    license_url: str = ""

    def __post_init__(self) -> None:
        """Reject values that the site could not show or link to."""
        if not self.credit.strip():
            raise ValueError("the credit is empty")
        for url in filter(None, (self.url, self.license_url)):
            if not is_url(url):
                raise ValueError(f"{url!r} is not an http or https URL")


def find_license_url(name: str) -> str:
    """Return the URL of a Creative Commons or Apache 2.0 license, or an empty string for any other."""
    identifier = "-".join(name.lower().split())
    if match := _CREATIVE_COMMONS.fullmatch(identifier):
        return f"https://creativecommons.org/licenses/{match[1]}/{match[2]}/"
    return "https://www.apache.org/licenses/LICENSE-2.0" if identifier == "apache-2.0" else ""


def attribution_path(locales_folder: str, locale: str) -> str:
    """Return the path of a locale's attribution file, relative to the project."""
    return f"{locales_folder}/{locale}/attribution.yaml"


def read_attributions(root: Path, locales_folder: str, locale: str) -> tuple[Attribution, ...]:
    """Read a locale's attributions; a missing file means that there are none.

    Raises:
        CatalogError: the file is unreadable or invalid.
    """
    where = attribution_path(locales_folder, locale)
    try:
        text = decode_unicode(read_project_file(root / where), where=where, error=CatalogError)
        return msgspec.convert(yaml.safe_load(text) or (), tuple[Attribution, ...])
    except FileNotFoundError, NotADirectoryError:
        return ()
    except (OSError, ValueError, RecursionError, yaml.YAMLError, msgspec.ValidationError) as error:
        reason = " ".join(str(error).split())
        raise CatalogError(f"{reason}; expected a list with credit, url, license, license_url", where=where) from None


def add_attribution(content: bytes, attribution: Attribution) -> bytes:
    """Return the content of a valid attribution file with one more entry, keeping its comments."""
    old_text = decode_unicode(content, where="", error=CatalogError)
    entries = [*(yaml.safe_load(old_text) or ()), msgspec.to_builtins(attribution)]
    opening = old_text.rstrip() + "\n" if old_text.strip() else _HEADER
    appended = opening + yaml.safe_dump(entries[-1:], allow_unicode=True, sort_keys=False)
    try:
        if yaml.safe_load(appended) == entries:
            return appended.encode()
    except yaml.YAMLError:
        pass  # An indented or flow-style list cannot be continued at the margin.
    text = yaml.safe_dump(entries, allow_unicode=True, sort_keys=False)
    return copy_comments(old_text, text).encode()
