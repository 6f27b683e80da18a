"""Decide whether a hand-written page refuses a translation, and shows the source text of that block instead.

"40 °C" for "104 °F" has the error `number-different`, so it is refused until someone dismisses that check.

`Translations` asks at each lookup, so no page, count or report can have a translation that the checks have not seen.
The verdict needs neither the API nor a POT file, which a build does not have at hand.
"""

import posixpath
from collections.abc import Callable, Collection
from functools import lru_cache, partial

from msgspec.structs import replace

from apiglot.config import ConfigFile
from apiglot.diagnostics.finding import Finding
from apiglot.diagnostics.registry import CATEGORIES, IDS_BY_NAME
from apiglot.diagnostics.suppression import apply_ignores, apply_levels
from apiglot.i18n.catalogs.folder import Layout
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.dismissals import list_dismissed_checks
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.extraction.texts import OWN_PAGES
from apiglot.i18n.glossary.terms import Glossary
from apiglot.i18n.languages.source_language import SourceLanguage
from apiglot.i18n.po.entries import PoEntry, read_page_uri

_NOT_ABOUT_TEXTS = {
    id_ for name in ("Model", "Catalogs", "Pages", "Links and site settings") for id_ in CATEGORIES[name]
}
HARMLESS_ERRORS = frozenset({"newline-different", "modifier-unknown"})
"""Pages ignore such a line break or modifier, so it costs a translation only if `checks.levels` asks for that."""


def list_raised_text_checks(config: ConfigFile) -> frozenset[str]:
    """Return the checks of translations that `checks.levels` turns into errors."""
    names = [name for name, level in config.checks.levels.items() if level == "error"]
    return frozenset(id_ for name in names for id_ in IDS_BY_NAME.get(name, ())) - _NOT_ABOUT_TEXTS


def narrow_to_errors(context: CheckContext, raised: Collection[str]) -> CheckContext:
    """Return a context that skips the slow checks, unless `raised` needs them."""
    if not raised:
        return replace(context, errors_only=True)
    from apiglot.i18n.checks.text_checks import SEPARATE_CHECKS  # noqa: PLC0415 - slow to load

    if set(raised) <= SEPARATE_CHECKS.keys():
        return replace(context, errors_only=True, raised=tuple(sorted(raised)))
    return context


class PageChecks:
    """Checks one locale's translations of hand-written pages, with the ignores and levels of the settings."""

    def __init__(self, config: ConfigFile, locale: str, glossary: Glossary, also: Collection[str] = ()) -> None:
        """`also` has warnings to look for, besides the reasons for a refusal."""
        self._config = config
        self._raised = list_raised_text_checks(config)
        self._file = Layout(locales=(locale,), folder=config.paths.locales).po_path(locale, OWN_PAGES)
        checks = self._raised.union(also)
        # No error needs the glossary by default. Without it, all callers in a process share their results.
        terms = glossary if self._raised else Glossary()
        self._check = _open_check(locale, config.source_locale, terms, checks, house_style=config.checks.house_style)

    def find_refusal(self, entry: PoEntry) -> Finding | None:
        """Return the finding for which pages show the source text instead of a translation, or None."""
        for finding in self._check(_strip_entry(entry)):
            if finding.check == "markup-added":  # It could be an attack, so nobody can dismiss it.
                return self._locate(finding, entry)
        for finding in self.list_findings(entry):
            if finding.severity == "error" and finding.check not in HARMLESS_ERRORS - self._raised:
                return finding
        return None

    def list_findings(self, entry: PoEntry) -> list[Finding]:
        """Return the findings of an entry that neither a comment nor the settings dismiss."""
        found = self._check(_strip_entry(entry))
        findings = [self._locate(each, entry) for each in found if each.check not in list_dismissed_checks(entry)]
        if not findings:
            return []
        settings = self._config.checks
        # An ignore can have the path `docs/en/fees.md:*`, since `check` prints a line after the page.
        paths = {entry.msgid: (f"{findings[0].page}:",)}
        kept = apply_levels(apply_ignores(findings, settings.ignore, paths, ()), settings.levels)
        # Both steps add findings about mistakes in the settings.
        return [finding for finding in kept if finding.file == self._file]

    def _locate(self, finding: Finding, entry: PoEntry) -> Finding:
        config = self._config
        page = posixpath.normpath(f"{config.paths.docs}/{config.source_locale}/{read_page_uri(entry.msgctxt)}")
        return replace(finding, file=self._file, line=entry.lineno, path=page, page=page)


def _strip_entry(entry: PoEntry) -> PoEntry:
    """Return only the texts of an entry, so that its results are found again after a preview has read it anew."""
    return PoEntry(msgid=entry.msgid, msgctxt=entry.msgctxt, msgstr=entry.msgstr)


@lru_cache(maxsize=64)
def _open_check(
    locale: str, source_locale: str, glossary: Glossary, checks: frozenset[str], *, house_style: bool
) -> Callable[[PoEntry], list[Finding]]:
    """Return `check_translation` with a memory. The statistics, the notices and the pages of a build all ask it."""
    source = SourceLanguage(locale=source_locale)
    context = CheckContext(locale=locale, source=source, glossary=glossary, house_style=house_style)
    return lru_cache(maxsize=65536)(partial(check_translation, context=narrow_to_errors(context, checks)))
