"""The translation of a reworded text stays available for the older releases of an API."""

import pytest

from tests.i18n.builders import entry, message, started, translated, updated


@pytest.mark.parametrize("reworded", ["A big volume.", "A volume"])
def test_the_translation_of_a_reworded_text_is_archived(reworded):
    state = translated(started(message("A volume.", "x.A:1")), {"A volume.": "Том."})

    archived = entry(updated(state, message(reworded, "x.A:1")), "A volume.", "archive")

    assert (archived.msgstr, archived.fuzzy) == ("Том.", False)
