"""Keep the results of `GuideChecks` in the build cache, so that the process of a locale need not load the checks."""

from functools import partial
from pathlib import Path

from apiglot.cache import CachedResults
from apiglot.config import ConfigFile
from apiglot.diagnostics.finding import Finding
from apiglot.i18n.checks.guide_refusals import GuideChecks
from apiglot.i18n.glossary.terms import Glossary
from apiglot.i18n.po.entries import PoEntry


class CachedGuideChecks(GuideChecks):
    """Checks only the texts that are new since the last `save`."""

    def __init__(self, root: Path, config: ConfigFile, locale: str, glossary: Glossary) -> None:
        super().__init__(config, locale, glossary)
        self._results = CachedResults(root, f"page-checks-{locale}", list[Finding], self.shared_inputs)

    def check_texts(self, entry: PoEntry) -> list[Finding]:
        """Return the findings of an entry's texts, from the cache if it has them."""
        return self._results.recall((entry.msgctxt, entry.msgid, entry.msgstr), partial(super().check_texts, entry))

    def save(self) -> None:
        """Store the results of the texts that were asked for."""
        self._results.save()
