"""The MkDocs settings of one locale, before MkDocs validates them.

In a build, MkDocs' loader has evaluated their tags. Other commands read them with workspace/site_settings.py, which
runs no code, so a value there can be `UNKNOWN` or a `RelativePath`.
"""

from collections.abc import Iterator, Mapping
from functools import cached_property
from pathlib import Path
from typing import Any

UNKNOWN: Any = object()
"""A value that only the build knows."""
_EXCLUDED_BY_DEFAULT = ".*\n/templates/\n"


class RelativePath(str):
    """The value of `!relative $config_dir/docs`, without the tag."""

    __slots__ = ()


def merge_settings(parent: dict[str, Any], child: dict[str, Any]) -> dict[str, Any]:
    """Merge mappings recursively, as `INHERIT` does."""
    merged = dict(parent)
    for name, value in child.items():
        is_nested = isinstance(value, dict) and isinstance(parent.get(name), dict)
        merged[name] = merge_settings(parent[name], value) if is_nested else value
    return merged


class SiteSettings:
    """The settings of one locale.

    Attributes:
        values: The settings by name.
        files: The file that each of them was last set in.
    """

    def __init__(self, values: Mapping[str, Any], files: Mapping[str, Path] | None = None) -> None:
        self.values = values
        self.files = files or {}

    def is_published(self, src_uri: str) -> bool:
        """Return False for a file of the locale's folder that `exclude_docs` or `draft_docs` leaves out of the site."""
        # The two stay apart, as in MkDocs: `!a.md` among the drafts does not publish an excluded page.
        return not (self._excluded.match_file(src_uri) or self._drafts.match_file(src_uri))

    def is_withheld(self, path: str) -> bool:
        """Return whether the project's own patterns leave a file out. Unlike MkDocs' defaults, they may allow `.*`."""
        return bool(self._compile_patterns("exclude_docs").match_file(path) or self._drafts.match_file(path))

    def is_unlisted(self, src_uri: str) -> bool:
        """Return whether `not_in_nav` keeps a page out of the sidebar."""
        return bool(self._unlisted.match_file(src_uri))

    @cached_property
    def _excluded(self) -> Any:
        return self._compile_patterns("exclude_docs", _EXCLUDED_BY_DEFAULT)

    @cached_property
    def _drafts(self) -> Any:
        return self._compile_patterns("draft_docs")

    @cached_property
    def _unlisted(self) -> Any:
        return self._compile_patterns("not_in_nav")

    def _compile_patterns(self, setting: str, defaults: str = "") -> Any:
        """An invalid value, which MkDocs reports, matches every file. So no other language publishes one by mistake."""
        from pathspec import GitIgnoreSpec  # noqa: PLC0415 - slow to load; MkDocs compiles these settings with it

        value = self.values.get(setting)
        if value is None or value is UNKNOWN:
            value = ""
        try:
            return GitIgnoreSpec.from_lines((defaults + value).splitlines() if isinstance(value, str) else ["*"])
        except ValueError:
            return GitIgnoreSpec.from_lines(["*"])

    def find_level(self, subject: str, rule: str, default: str) -> object:
        """Return the level of a rule of `validation`, such as `warn`. `subject` is `nav` or `links`."""
        validation = self.values.get("validation")
        if not isinstance(validation, dict):
            return UNKNOWN if validation is UNKNOWN else default
        of_subject = validation.get(subject) or {}
        if not isinstance(of_subject, dict):
            return UNKNOWN
        # MkDocs applies a rule directly below `validation` to both subjects.
        return of_subject.get(rule) or validation.get(rule) or default

    @property
    def resolves_absolute_links(self) -> bool:
        """Whether MkDocs looks for `/assets/a.png` in the locale's folder, and does not take it for a URL."""
        return self.find_level("links", "absolute_links", default="info") == "relative_to_docs"

    def index_entries(self, setting: str) -> dict[Any, Any]:
        """Return the options of each of the `plugins` or `markdown_extensions`, which can be a list or a mapping."""
        return dict(self.iter_entries(setting))

    def list_snippet_folders(self) -> list[Any]:
        """Return the `base_path` of pymdownx.snippets, as it is written."""
        options = self.index_entries("markdown_extensions").get("pymdownx.snippets")
        bases = options.get("base_path", []) if isinstance(options, dict) else []
        return bases if isinstance(bases, list) else [bases]

    def iter_entries(self, setting: str) -> Iterator[tuple[Any, Any]]:
        """Yield the same names and options. A list can repeat a plugin, as for two blogs."""
        value = self.values.get(setting) or []
        for item in value if isinstance(value, list) else [value]:
            if isinstance(item, dict):
                yield from item.items()
            else:
                yield item if isinstance(item, str) else UNKNOWN, None
