"""Name the changed files that can alter the site in ways that the page diff does not see."""

from collections.abc import Iterable, Iterator, Mapping

from apiglot.changes.pages import SkippedInput
from apiglot.commands.comparing.pages.guide_texts import Guide
from apiglot.commands.comparing.pages.hand_edits import list_changed_files
from apiglot.commands.comparing.pages.sites import ComparedSite, OwnSite
from apiglot.commands.comparing.pages.snapshots import OTHER_TEMPLATES, Snapshot
from apiglot.commands.comparing.pages.translated_pages import list_unchanged_translations
from apiglot.config import ConfigFile
from apiglot.output import format_list

_NAMED_FILES = 5
_Versions = tuple[Guide | None, Guide | None]


def list_skipped(
    base: Snapshot, revision: Snapshot, sites: tuple[ComparedSite, ComparedSite], guides: Iterable[_Versions]
) -> Iterator[SkippedInput]:
    """Yield what differs between two sides outside the content of reference pages and the texts of `guides`."""
    yield from (*base.skipped, *revision.skipped)
    old_site, new_site = sites

    folder = revision.config.paths.templates
    templates = _list_differences(base.templates, revision.templates)
    theme_files = [f"{folder}/{path}" for path in templates if path.startswith(OTHER_TEMPLATES)]
    if theme_files:
        yield _skip("theme", theme_files, "changed, but the theme and the exports are not compared")
    if config_files := _list_differences(old_site.config_files, new_site.config_files):
        yield _skip("mkdocs-config", config_files, "changed, but MkDocs and its plugins are not run")
    yield from _list_handwritten(old_site.files, new_site.files, guides)
    # The pages of a host site are its own business.
    if isinstance(old_site, OwnSite) and isinstance(new_site, OwnSite):
        yield from list_unchanged_translations(old_site, new_site, revision.config)

    old, new = _read_site_settings(base.config), _read_site_settings(revision.config)
    settings = [name for name in new if old[name] != new[name]]
    if settings:
        yield _skip("site-settings", settings, "changed in the settings, with effects outside the content of pages")


def _list_handwritten(
    before: Mapping[str, bytes], after: Mapping[str, bytes], guides: Iterable[_Versions]
) -> Iterator[SkippedInput]:
    """Name the changed files, except the guides in which only texts changed."""
    has_other_changes: dict[tuple[bytes | None, bytes | None], bool] = {}
    """For the old and the new content of each guide's file."""
    for old, new in guides:
        if old and new and old.src_uri == new.src_uri:
            has_other_changes[old.content, new.content] = old != new and old.rest != new.rest
            continue
        if old:
            has_other_changes[old.content, None] = False
        if new:
            has_other_changes[None, new.content] = new.rest != (old.rest if old else [])

    pages, partly_compared = [], []
    for path in _list_differences(before, after):
        contents = before.get(path), after.get(path)
        if contents not in has_other_changes:
            pages.append(path)
        elif has_other_changes[contents]:
            partly_compared.append(path)
    if pages:
        explanation = "changed, but only the URLs and the generated parts of hand-written pages are compared"
        yield _skip("handwritten", pages, explanation)
    if partly_compared:
        explanation = "the text is compared, but not the changes of code samples, conditions, markup or front matter"
        yield _skip("handwritten", partly_compared, explanation)


def _skip(reason: str, names: list[str], explanation: str) -> SkippedInput:
    return SkippedInput(reason=reason, what=format_list(names, _NAMED_FILES), explanation=explanation)


def _list_differences(before: Mapping[str, bytes], after: Mapping[str, bytes]) -> list[str]:
    deleted = before.keys() - after.keys()
    return sorted(deleted.union(list_changed_files(before, after)))


def _read_site_settings(config: ConfigFile) -> dict[str, object]:
    """Return the settings that affect the navigation, the links for translators or other outputs."""
    names = ("title", "repo_url", "edit_uri", "translate_uri", "schemas", "outputs", "site")
    settings: dict[str, object] = {name: getattr(config, name) for name in names}
    by_locale = {language.code: (language.name, language.title, language.min_coverage) for language in config.languages}
    settings["locales"] = {code: options for code, options in by_locale.items() if any(options)}
    return settings
