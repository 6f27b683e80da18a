"""Save a catalog as Poedit does."""

from pathlib import Path


def save_as_poedit_does(catalog: Path) -> None:
    """One sentence changed; the file in another form than ours: wrapped, with a header of the editor's."""
    text = catalog.read_text(encoding="utf-8").replace("Переклад The colour", "Колір скла, The colour", 1)
    catalog.write_text(text.replace('msgstr ""\n', 'msgstr ""\n"X-Generator: Poedit 3.4\\n"\n', 1), encoding="utf-8")
