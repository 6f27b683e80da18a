"""A message that moves to common.po, because a second group uses it, replaces nothing there."""

import polib
import pytest

from tests.guest.hosts import write_files
from tests.model.short_forms.lamp import LAMP
from tests.support.command_line import run_apiglot

SHARED, MOVING = "The power of the bulb in watts.", "The power of the bulb in lumens."


def write_kind(root, group, text):
    write_files(
        root,
        {f"model/{group}/lamp-v1.yaml": LAMP.replace("light.", f"{group}.").replace("The power of the bulb.", text)},
    )


@pytest.mark.slow
def test_a_moving_message_does_not_inherit_from_a_similar_one(tmp_path):
    write_files(tmp_path, {"apiglot.yml": "locales: [en, de]\n"})
    for group, text in (("hall", SHARED), ("porch", SHARED), ("attic", MOVING)):
        write_kind(tmp_path, group, text)
    run_apiglot("update", cwd=tmp_path)
    path = str(tmp_path / "locales/de/LC_MESSAGES/common.po")
    catalog = polib.pofile(path)
    catalog.find(SHARED).msgstr = "Die Leistung der Birne in Watt."
    catalog.save()

    write_kind(tmp_path, "cellar", MOVING)
    run_apiglot("update", cwd=tmp_path)
    write_kind(tmp_path, "garage", MOVING)
    run_apiglot("update", cwd=tmp_path)

    moved = polib.pofile(path).find(MOVING)
    assert ("", False) == (moved.msgstr, moved.fuzzy)
