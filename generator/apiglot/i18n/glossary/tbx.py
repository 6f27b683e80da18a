"""Export a glossary as TBX, the terminology format of Weblate and other translation tools."""

from collections import Counter
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from apiglot.i18n.glossary.terms import Glossary
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.i18n.languages.source_language import SourceLanguage
from apiglot.i18n.merging.prefilled import checksum_text


def export_tbx(glossary: Glossary, locale: str, source: SourceLanguage | None = None) -> str:
    """Return a TBX document with one entry per recommended translation.

    Stems and forbidden variants are regular expressions, which TBX cannot express, so they are left out.
    """
    source = source or SourceLanguage()
    root = Element("martif", {"type": "TBX", "xml:lang": "en"})
    header = SubElement(root, "martifHeader")
    description = SubElement(SubElement(header, "fileDesc"), "sourceDesc")
    SubElement(description, "p").text = "Exported by Apiglot from glossary.csv"
    body = SubElement(SubElement(root, "text"), "body")
    notes = {(row.en, translation): row.note for row in glossary.terms for translation in row.terms}
    counts: Counter[str] = Counter()
    for (source_term, translation), note in notes.items():
        # Weblate identifies a term by its id, which therefore depends neither on other terms nor on the language.
        counts[source_term] += 1
        entry = SubElement(body, "termEntry", id=f"term-{checksum_text(source_term)}-{counts[source_term]}")
        if note:
            SubElement(entry, "descrip", type="definition").text = note
        # An English glossary translates the project's own terms. Any other can also have those of English texts.
        written_in = source.locale if source.is_native(locale, "en") else source.of_label(source_term)
        for language, text in ((language_tag(written_in), source_term), (locale, translation)):
            language_set = SubElement(entry, "langSet", {"xml:lang": language})
            SubElement(SubElement(language_set, "tig"), "term").text = text
    indent(root)
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{tostring(root, encoding="unicode")}\n'
