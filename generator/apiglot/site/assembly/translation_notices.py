"""What the preview says about faulty translations, in the terminal and in the browser."""

from collections.abc import Callable, Iterable
from contextlib import suppress

from apiglot.errors import ApiglotError, describe_rejected_translations
from apiglot.output import limit_repeats
from apiglot.site.records import Site


class TranslationNotices:
    """Checks each locale again after its catalogs were saved, and prints only what is new."""

    def __init__(self, site: Site, log: Callable[[str], None]) -> None:
        self._site = site
        self._log = log
        self._rejected: dict[str, list[str]] = {}
        """By locale, the translations that would stop a build. A locale is missing until it is checked again."""
        self._faulty: dict[str, list[str]] = {}
        """The same for the translations that a guide refuses, or shows with raw marks."""
        self._rejection = ""
        self._faults: list[str] = []
        """The lines of `_faulty` that were reported, the newest first."""

    def forget(self, locales: Iterable[str]) -> None:
        """Have some locales checked again."""
        for locale in locales:
            self._rejected.pop(locale, None)
            self._faulty.pop(locale, None)

    def update(self, locales: Iterable[str]) -> list[str]:
        """Print the new faults, and return the lines for the browser."""
        rejected: list[str] = []
        faulty: list[str] = []
        for locale in locales:
            if locale not in self._rejected:
                with suppress(ApiglotError):  # A broken file has been reported when it was saved.
                    self._faulty[locale] = self._site.list_faulty_blocks(locale)
                    self._rejected[locale] = self._site.list_rejected_translations(locale)
            rejected += self._rejected.get(locale, ())
            faulty += self._faulty.get(locale, ())
        self._report_rejection(rejected)
        self._report_faults(faulty)
        return [self._rejection, *_limit(self._faults)]

    def _report_rejection(self, lines: list[str]) -> None:
        printed, self._rejection = self._rejection, ""
        if lines:
            self._rejection = f"a build would stop, because {describe_rejected_translations(lines)}"
        if self._rejection not in ("", printed):
            self._log(f"warning: {self._rejection}")

    def _report_faults(self, lines: list[str]) -> None:
        # A translator looks for the entry that she has just saved, and a catalog can have many older faults.
        new = [line for line in lines if line not in self._faults]
        self._faults = new + [line for line in self._faults if line in lines]
        for line in _limit(new):
            self._log(f"warning: {line}")


def _limit(faults: Iterable[str]) -> list[str]:
    return limit_repeats(((line, "fault") for line in faults), "`apiglot check` lists them")
