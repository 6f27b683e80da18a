"""Name the changed files that can alter the site in ways that the page diff does not see."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from apiglot.changes.pages import SkippedInput
from apiglot.commands.comparing.pages.hand_edits import list_changed_files
from apiglot.commands.comparing.pages.sites import ComparedSite
from apiglot.commands.comparing.pages.snapshots import OTHER_TEMPLATES, Snapshot
from apiglot.config import ConfigFile
from apiglot.output import format_list

_NAMED_FILES = 5


def list_skipped(
    base: Snapshot, revision: Snapshot, sites: tuple[ComparedSite, ComparedSite]
) -> Iterator[SkippedInput]:
    """Yield what differs between two sides outside the content of reference pages."""
    yield from (*base.skipped, *revision.skipped)
    paths = revision.config.paths
    templates = [
        path for path in _list_differences(base.templates, revision.templates) if path.startswith(OTHER_TEMPLATES)
    ]
    old, new = _read_site_settings(base.config), _read_site_settings(revision.config)
    found = (
        (
            "theme",
            [f"{paths.templates}/{path}" for path in templates],
            "changed, but the theme and the exports are not compared",
        ),
        (
            "mkdocs-config",
            _list_differences(sites[0].config_files, sites[1].config_files),
            "changed, but MkDocs and its plugins are not run",
        ),
        (
            "handwritten",
            _list_differences(sites[0].files, sites[1].files),
            "changed, but only the URLs and the generated parts of hand-written pages are compared",
        ),
        (
            "site-settings",
            [name for name in new if old[name] != new[name]],
            "changed in the settings, with effects outside the content of pages",
        ),
    )
    for reason, names, explanation in found:
        if names:
            yield SkippedInput(reason=reason, what=format_list(names, _NAMED_FILES), explanation=explanation)


def _list_differences(before: Mapping[str, bytes], after: Mapping[str, bytes]) -> list[str]:
    return sorted({*list_changed_files(before, after), *(before.keys() - after.keys())})


def _read_site_settings(config: ConfigFile) -> dict[str, object]:
    """Return the settings that affect the navigation, the links for translators or other outputs."""
    names = (
        "title",
        "repo_url",
        "edit_uri",
        "translate_uri",
        "schemas",
        "outputs",
        "site",
    )
    labels = {each.code: (each.name, each.title, each.min_coverage) for each in config.languages}
    return {name: getattr(config, name) for name in names} | {"locales": {k: v for k, v in labels.items() if any(v)}}
