"""Name the changed files that can alter the site in ways that the page diff does not see."""

from collections.abc import Iterator, Mapping

from apiglot.changes.pages import SkippedInput
from apiglot.commands.comparing.pages.hand_edits import list_changed_files
from apiglot.commands.comparing.pages.sites import ComparedSite, OwnSite
from apiglot.commands.comparing.pages.snapshots import OTHER_TEMPLATES, Snapshot
from apiglot.commands.comparing.pages.translated_pages import list_unchanged_translations
from apiglot.config import ConfigFile
from apiglot.output import format_list

_NAMED_FILES = 5


def list_skipped(
    base: Snapshot, revision: Snapshot, sites: tuple[ComparedSite, ComparedSite]
) -> Iterator[SkippedInput]:
    """Yield what differs between two sides outside the content of reference pages."""
    yield from (*base.skipped, *revision.skipped)
    old_site, new_site = sites

    folder = revision.config.paths.templates
    templates = _list_differences(base.templates, revision.templates)
    theme_files = [f"{folder}/{path}" for path in templates if path.startswith(OTHER_TEMPLATES)]
    if theme_files:
        yield _skip("theme", theme_files, "changed, but the theme and the exports are not compared")
    if config_files := _list_differences(old_site.config_files, new_site.config_files):
        yield _skip("mkdocs-config", config_files, "changed, but MkDocs and its plugins are not run")
    if pages := _list_differences(old_site.files, new_site.files):
        explanation = "changed, but only the URLs and the generated parts of hand-written pages are compared"
        yield _skip("handwritten", pages, explanation)
    # The pages of a host site are its own business.
    if isinstance(old_site, OwnSite) and isinstance(new_site, OwnSite):
        yield from list_unchanged_translations(old_site, new_site, revision.config)

    old, new = _read_site_settings(base.config), _read_site_settings(revision.config)
    settings = [name for name in new if old[name] != new[name]]
    if settings:
        yield _skip("site-settings", settings, "changed in the settings, with effects outside the content of pages")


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
