"""Export a glossary as TBX, the terminology format of Weblate and other translation tools."""

from __future__ import annotations

from xml.etree.ElementTree import Element, SubElement, indent, tostring

from apiglot.i18n.glossary import Glossary


def export_tbx(glossary: Glossary, locale: str) -> str:
    """Return a TBX document with one entry per recommended translation.

    Stems and forbidden variants are regular expressions, which TBX cannot express, so they are left out.
    """
    root = Element("martif", {"type": "TBX", "xml:lang": "en"})
    description = SubElement(SubElement(SubElement(root, "martifHeader"), "fileDesc"), "sourceDesc")
    SubElement(description, "p").text = "Exported by Apiglot from glossary.csv"
    body = SubElement(SubElement(root, "text"), "body")
    notes = {(row.en, translation): row.note for row in glossary.terms for translation in row.terms}
    for number, ((english, translation), note) in enumerate(notes.items(), 1):
        entry = SubElement(body, "termEntry", id=f"term-{number}")
        if note:
            SubElement(entry, "descrip", type="definition").text = note
        for language, text in (("en", english), (locale, translation)):
            SubElement(SubElement(SubElement(entry, "langSet", {"xml:lang": language}), "tig"), "term").text = text
    indent(root)
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{tostring(root, encoding="unicode")}\n'
