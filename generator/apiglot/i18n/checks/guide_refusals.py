"""Decide whether a guide refuses a translation, and shows the source text of that block instead.

"40 °C" for "104 °F" has the error `number-different`, so it is refused until someone dismisses that check.

`Translations` asks at each lookup, so no page, count or report can have a translation that the checks have not seen.
The verdict needs neither the API nor a POT file, which a build does not have at hand.
"""

import posixpath
from collections.abc import Collection, Iterable
from functools import cached_property
from typing import TYPE_CHECKING

from msgspec.structs import replace

from apiglot.config import ConfigFile
from apiglot.diagnostics.finding import Finding
from apiglot.diagnostics.registry import CATEGORIES, IDS_BY_NAME
from apiglot.diagnostics.suppression import apply_ignores, apply_levels
from apiglot.i18n.catalogs.folder import Layout
from apiglot.i18n.checks.dismissals import list_dismissed_checks
from apiglot.i18n.extraction.texts import GUIDES_DOMAIN, parse_reference
from apiglot.i18n.glossary.terms import Glossary
from apiglot.i18n.languages.source_language import SourceLanguage
from apiglot.i18n.po.entries import PoEntry, read_guide_uri

if TYPE_CHECKING:
    from apiglot.i18n.checks.context import CheckContext

_NOT_ABOUT_TEXTS = {
    id_ for name in ("Model", "Catalogs", "Pages", "Links and site settings") for id_ in CATEGORIES[name]
}
HARMLESS_ERRORS = frozenset({"newline-different", "modifier-unknown"})
"""Pages ignore such a line break or modifier, so it costs a translation only if `checks.levels` asks for that."""


def list_raised_text_checks(config: ConfigFile) -> frozenset[str]:
    """Return the checks of translations that `checks.levels` turns into errors."""
    names = [name for name, level in config.checks.levels.items() if level == "error"]
    return frozenset(id_ for name in names for id_ in IDS_BY_NAME.get(name, ())) - _NOT_ABOUT_TEXTS


def needs_every_check(raised: Collection[str]) -> bool:
    """Return whether one of the raised checks cannot run without the slow ones."""
    if not raised:
        return False
    from apiglot.i18n.checks.text_checks import SEPARATE_CHECKS  # noqa: PLC0415 - slow to load

    return not set(raised) <= SEPARATE_CHECKS.keys()


def narrow_to_errors(context: CheckContext, raised: Collection[str]) -> CheckContext:
    """Return a context that skips the slow checks, unless `raised` needs them."""
    if needs_every_check(raised):
        return context
    return replace(context, errors_only=True, raised=tuple(sorted(raised)))


class GuideChecks:
    """Checks one locale's translations of guides, with the ignores and levels of the settings."""

    def __init__(self, config: ConfigFile, locale: str, glossary: Glossary) -> None:
        self._config = config
        self._locale = locale
        self._raised = list_raised_text_checks(config)
        # No error needs the glossary by default, so a build need not read it.
        self._glossary = glossary if self._raised else Glossary()
        self._file = Layout(locales=(locale,), folder=config.paths.locales).po_path(locale, GUIDES_DOMAIN)

    @property
    def shared_inputs(self) -> object:
        """What `check_texts` depends on, besides the texts."""
        return self._locale, self._config.source_locale, self._config.checks.house_style, self._raised, self._glossary

    def check_texts(self, entry: PoEntry) -> list[Finding]:
        """Return the findings of an entry's texts, whatever its comments and the settings dismiss."""
        from apiglot.i18n.checks.locale import check_translation  # noqa: PLC0415 - slow to load

        return check_translation(PoEntry(msgid=entry.msgid, msgctxt=entry.msgctxt, msgstr=entry.msgstr), self._context)

    def find_raw_marks(self, entry: PoEntry) -> list[Finding]:
        """Return the findings of `markup-raw`, a warning that `check_texts` skips unless the settings raise it."""
        from apiglot.i18n.checks.locale import locate_hits  # noqa: PLC0415 - slow to load
        from apiglot.i18n.checks.pair import GuidePair  # noqa: PLC0415
        from apiglot.i18n.checks.raw_markup import check_raw_markup  # noqa: PLC0415

        texts = PoEntry(msgid=entry.msgid, msgctxt=entry.msgctxt, msgstr=entry.msgstr)
        return list(locate_hits(check_raw_markup(GuidePair(texts), self._context), "", texts, self._context))

    @cached_property
    def _context(self) -> CheckContext:
        from apiglot.i18n.checks.context import CheckContext  # noqa: PLC0415 - slow to load

        context = CheckContext(
            locale=self._locale,
            source=SourceLanguage(locale=self._config.source_locale),
            glossary=self._glossary,
            house_style=self._config.checks.house_style,
        )
        return narrow_to_errors(context, self._raised)

    def find_refusal(self, entry: PoEntry) -> Finding | None:
        """Return the finding for which pages show the source text instead of a translation, or None."""
        found = self.check_texts(entry)
        for finding in found:
            if finding.check == "markup-added":  # It could be an attack, so nobody can dismiss it.
                return self._locate(finding, entry)
        for finding in self.apply_settings(found, entry):
            if finding.severity == "error" and finding.check not in HARMLESS_ERRORS - self._raised:
                return finding
        return None

    def apply_settings(self, found: Iterable[Finding], entry: PoEntry) -> list[Finding]:
        """Return the findings of an entry that neither a comment nor the settings dismiss, with their levels."""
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
        page = posixpath.normpath(f"{config.paths.docs}/{config.source_locale}/{read_guide_uri(entry.msgctxt)}")
        if entry.references and not config.site:  # Only `sync` knows where a host keeps its pages.
            page = parse_reference(entry.references[0]).owner
        return replace(finding, file=self._file, line=entry.lineno, path=page, page=page)
