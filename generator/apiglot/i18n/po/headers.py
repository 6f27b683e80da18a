"""PO headers: the fields that Apiglot needs, and tolerance for everything that other tools write."""

import re
from collections.abc import Iterator

from apiglot.config import ENGLISH
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.po.entries import Catalog, Header
from apiglot.i18n.po.formats import FORMAT_HEADER, PO_FORMAT_HEADER
from apiglot.i18n.po.plurals import parse_plural_forms, plural_forms, plural_rule

_CONTENT_TYPE = "text/plain; charset=UTF-8"
_SOURCE_FIELD = "X-Source-Language"
"""Poedit reads it too. English projects leave it out."""
_SYNONYMS = {
    "iw": "he",
    "in": "id",
    "ji": "yi",
    "no": "nb",
    "mo": "ro",
    "tl": "fil",
    "ua": "uk",
    "kr": "ko",
    "jp": "ja",
}
"""Other codes for a language: old ones, and those of its country."""
_CODE_LENGTH = 2
_ENGLISH_PLURAL_FORMS = 2


def language_code(locale: str) -> str:
    """Return a locale in gettext's spelling: `pt_BR` for `pt-BR`."""
    return locale.replace("-", "_")


def primary_language(code: str) -> str:
    """Return the language of a locale in any spelling: `sr` for `sr_RS.UTF-8@latin`."""
    language = re.split(r"[-_.@\s]", code.strip().lower())[0]
    return _SYNONYMS.get(language, language)


def names_other_language(value: str, locale: str) -> bool:
    """Return whether a Language header certainly names a different language than the locale.

    The field is free text to gettext (`uk_UA`, `ukr`, `Ukrainian`), so only two-letter codes are compared.
    """
    stated, expected = primary_language(value), primary_language(locale)
    are_two_letter_codes = len(stated) == len(expected) == _CODE_LENGTH
    # `LL` is gettext's placeholder for a language.
    return are_two_letter_codes and stated not in {expected, "ll"}


def read_source_locale(catalog: Catalog) -> str:
    """Return the source language that a catalog records. Releases before 0.5.0 had only English."""
    return dict(catalog.header).get(_SOURCE_FIELD, "").strip() or ENGLISH


def make_header(title: str, locale: str = "", source: str = ENGLISH, *, domain: str = "") -> Header:
    """Return the header of a new PO file, or of a POT file if there is no locale. It has no dates."""
    fields = [
        ("Project-Id-Version", " ".join(title.split())),
        ("Language", language_code(locale)),
        ("MIME-Version", "1.0"),
        ("Content-Type", _CONTENT_TYPE),
        ("Content-Transfer-Encoding", "8bit"),
    ]
    is_pot = not locale
    if not is_pot:
        fields.append(("Plural-Forms", plural_forms(locale)))
    if source != ENGLISH:
        fields.append((_SOURCE_FIELD, language_code(source)))
    return (*fields, FORMAT_HEADER if is_pot else _get_po_format(domain))


def _get_po_format(domain: str) -> tuple[str, str]:
    # No POT file tells whether an archive was migrated, and translators do not edit it.
    return FORMAT_HEADER if domain == ARCHIVE else PO_FORMAT_HEADER


def merge_header(existing: Catalog, title: str, source: str = ENGLISH) -> Header:
    """Return a catalog's header with missing fields added and wrong ones corrected. All others stay as they are."""
    fields = dict(existing.header)
    for name, value in make_header(title, existing.locale):
        fields[name] = fields.get(name) or value
    fields.update((name, wanted) for name, _, wanted in header_problems(existing))
    if primary_language(read_source_locale(existing)) != primary_language(source):
        fields[_SOURCE_FIELD] = language_code(source)
    fields.update([_get_po_format(existing.domain)])
    return tuple(fields.items())


def header_problems(catalog: Catalog) -> Iterator[tuple[str, str, str]]:
    """Yield (field, value, expected value) for each header field that is wrong for the catalog's locale."""
    fields = dict(catalog.header)
    is_pot = not catalog.locale
    if not is_pot and names_other_language(fields.get("Language", ""), catalog.locale):
        yield "Language", fields["Language"], language_code(catalog.locale)
    if not re.search(r"charset\s*=\s*utf-?8", fields.get("Content-Type", _CONTENT_TYPE), re.IGNORECASE):
        yield "Content-Type", fields["Content-Type"], _CONTENT_TYPE
    if not is_pot and (value := fields.get("Plural-Forms")):
        rule = parse_plural_forms(value)
        # Tools disagree on the exact number of forms (French has 2 or 3), but none gives Ukrainian only two.
        if rule is None or rule.size <= _ENGLISH_PLURAL_FORMS < plural_rule(catalog.locale).size:
            yield "Plural-Forms", value, plural_forms(catalog.locale)
