"""A program written against release 0.14.0. Run it in an empty directory, with two versions of a source."""

import shutil
import sys
from pathlib import Path

from apiglot import Project


def replace_in(path, old, new):
    path.write_text(path.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")


def reword_nav_title(source):
    Project.create("lift", shutil.copy(source, "."), locales=["en", "uk"])
    settings, catalog = Path("lift/mkdocs.yml"), Path("lift/locales/uk/LC_MESSAGES/ui.po")
    replace_in(settings, "\ntheme:", "\nnav:\n- Winter season: index.md\ntheme:")
    Project.load("lift").import_and_update()
    replace_in(catalog, 'season"\nmsgstr ""', 'season"\nmsgstr "Зимовий сезон"')
    replace_in(settings, "Winter", "Summer")

    Project.load("lift").import_and_update()

    assert 'msgid "Summer season"\nmsgstr "Зимовий сезон"' in catalog.read_text(encoding="utf-8")


if __name__ == "__main__":
    reword_nav_title(sys.argv[2])
