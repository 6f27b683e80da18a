"""Adapt the settings and the home pages to a repository without the program and its manual."""

import re
from pathlib import Path

from apiglot.listing.translated_pages import compute_checksum, read_checksum, read_front_matter

_THEME_FOLDER = re.compile(r"""^ *custom_dir: *["']?(?:\./)?templates/theme/?["']? *(?:#.*)?\n""", re.MULTILINE)
"""`  custom_dir: templates/theme`."""
_COMMIT_PAGES = re.compile(r"^commit_pages:.*\n?", re.MULTILINE)
"""`commit_pages: true`."""
_GUIDES_SECTION = re.compile(r"^(## [^\n]*\{#guides\}\n)(.*?)(?=^## |\Z)", re.MULTILINE | re.DOTALL)
"""`## Guides {#guides}`, and the text up to the next section."""
_GUIDE_LINK = re.compile(r"\]\((guides/[^)#\s]+)")
"""`](guides/index.md`."""
_LINKS_STYLE = "{ .home-links }"


def adapt_settings(project: Path) -> None:
    """Keep the generated pages out of git, and name no folder for the theme unless the owner has changed it."""
    settings = project / "apiglot.yml"
    text = _COMMIT_PAGES.sub("", settings.read_text(encoding="utf-8")).rstrip("\n")
    _write(settings, f"{text}\ncommit_pages: false  # every build generates the pages, and git ignores them\n")

    if not (project / "templates/theme").exists():
        for file in project.glob("mkdocs*.yml"):
            _write(file, _THEME_FOLDER.sub("", file.read_text(encoding="utf-8")))


def remove_links_to_manual(docs: Path, source_locale: str) -> None:
    """Take the manual off each home page. A translation that was up to date stays so, and one that was not does not."""
    original = docs / source_locale / "index.md"
    if not original.is_file():
        return
    old_checksum = compute_checksum(original.read_bytes())
    homes = sorted(docs.glob("*/index.md"))
    for home in homes:
        _write(home, _remove_guides(home.read_text(encoding="utf-8"), (home.parent, original.parent)))

    new_checksum = compute_checksum(original.read_bytes())
    for home in homes:
        if read_checksum(read_front_matter(home.read_bytes())) == old_checksum:
            _write(home, home.read_text(encoding="utf-8").replace(old_checksum, new_checksum, 1))


def _remove_guides(page: str, folders: tuple[Path, ...]) -> str:
    """Delete the lines of the section Guides that link to a page which none of `folders` has, and keep the others."""
    section = _GUIDES_SECTION.search(page)
    if not section:
        return page
    heading, body = section.groups()

    def is_gone(target: str) -> bool:
        return not any((folder / target).exists() for folder in folders)

    paragraphs = []
    for paragraph in body.strip().split("\n\n"):
        lines = [line for line in paragraph.splitlines() if not any(map(is_gone, _GUIDE_LINK.findall(line)))]
        if lines not in ([], [_LINKS_STYLE]):
            paragraphs.append("\n".join(lines))
    rest = "\n\n".join((heading.rstrip(), *paragraphs, "")) if paragraphs else ""
    return (page[: section.start()] + rest + page[section.end() :]).rstrip("\n") + "\n"


def _write(file: Path, text: str) -> None:
    file.write_text(text, encoding="utf-8", newline="\n")
