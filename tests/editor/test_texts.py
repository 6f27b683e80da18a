"""Whether editors say what the site says: each type and field of a schema against its entry on the built page."""

import json
import re
from collections.abc import Iterator
from functools import cache
from html import unescape
from pathlib import Path
from typing import Any

import pytest

pytestmark = pytest.mark.slow

_LINK = re.compile(r"\]\(https://example\.org/([^)#]+)#([^)]+)\)\Z")
_ENTRY = re.compile(r'<(?:dt|h2)\b[^>]*\bid="([^"]+)"')
_TAG = re.compile(r"<[^>]+>")


def letters(text: str) -> str:
    """What is left of a text without marks of lists and spaces."""
    return re.sub(r"^\s*(?:- |\d+\. )|\s", "", text, flags=re.MULTILINE)


@cache
def entries(page: Path) -> dict[str, str]:
    """Anchor -> what stands from it to the next one, without tags; the type that names a page has its text on top."""
    html = page.read_text(encoding="utf-8")
    starts = [("", 0), *((match[1], match.start()) for match in _ENTRY.finditer(html))]
    ends = [*(start for _, start in starts[1:]), len(html)]
    return {anchor: unescape(_TAG.sub("", html[start:end])) for (anchor, start), end in zip(starts, ends, strict=True)}


def described(schema: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Every type of a schema, and every field."""
    for each in (schema, *schema["definitions"].values()):
        yield each
        yield from each.get("properties", {}).values()


@pytest.mark.parametrize("locale", ["en", "uk", "ko"])
def test_every_type_and_field_has_the_text_of_its_entry(built: Path, locale: str):
    missing, seen = [], 0
    for path in (built / locale / "schemas").glob("*/*_v1.json"):
        for each in described(json.loads(path.read_text(encoding="utf-8"))):
            page, anchor = _LINK.findall(each["markdownDescription"])[0]
            found = entries(built / page / "index.html")
            shown = letters(found[anchor] + ("" if "-" in anchor else found[""]))
            # Pages tell addresses in words.
            sentences = re.split(r"\n|(?<=\.)\s|https?://\S+", each.get("description", ""))
            seen += 1
            # It says nothing of its own in most kinds; an editor shows what its type says.
            if anchor.endswith("-metadata"):
                continue
            missing += [f"{anchor}: {each}" for each in sentences if letters(each) not in shown]

    assert [] == missing
    assert seen > 400
