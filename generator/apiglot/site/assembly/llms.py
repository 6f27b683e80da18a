"""The llms.txt at the root of a site, where agents look for it. It links to each locale's llms.txt."""

from collections.abc import Sequence
from pathlib import Path

from apiglot.fragments.theme_strings import language_name
from apiglot.site.assembly.site_files import LLMS, LLMS_MARKER
from apiglot.site.files import write_file
from apiglot.site.records import BuiltLocale
from apiglot.writers import markdown


def write_llms_index(staged: Path, locales: Sequence[BuiltLocale]) -> None:
    """Write the root llms.txt, if any locale has an llms.txt."""
    listed = [built for built in locales if (staged / built.locale / LLMS).is_file()]
    if not listed:
        return
    lines = [markdown.heading(listed[0].site_name, 1), "", LLMS_MARKER]
    for built in listed:
        folder = built.site_url or f"{built.locale}/"
        link = markdown.link(built.site_name, folder + LLMS)
        lines += ("", markdown.heading(language_name(built.locale), 2), "", f"- {link}")
    write_file(staged / LLMS, "\n".join([*lines, ""]))
