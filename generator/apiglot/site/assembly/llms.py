"""The llms.txt at the root of a site, where agents look for it. It links to that of each language."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from apiglot.fragments.theme_strings import language_name
from apiglot.site.assembly.site_files import LLMS, LLMS_MARKER
from apiglot.site.files import write_file
from apiglot.site.records import BuiltLocale
from apiglot.writers import markdown


def write_llms_index(staged: Path, locales: Sequence[BuiltLocale]) -> None:
    """Write the file, unless no locale has one of its own."""
    listed = [each for each in locales if (staged / each.locale / LLMS).is_file()]
    if not listed:
        return
    lines = [markdown.heading(listed[0].site_name, 1), "", LLMS_MARKER]
    for each in listed:
        folder = each.site_url or f"{each.locale}/"
        link = markdown.link(each.site_name, folder + LLMS)
        lines += ("", markdown.heading(language_name(each.locale), 2), "", f"- {link}")
    write_file(staged / LLMS, "\n".join([*lines, ""]))
