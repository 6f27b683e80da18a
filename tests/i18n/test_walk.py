"""Through releases, merges, harvests and failed writes, no person's text is lost or reviewed for other English."""

import os
import shutil

import pytest

from tests.i18n.walk import take_walk

SEEDS = int(os.environ.get("APIGLOT_WALKS", "3"))
STEPS = 30


@pytest.mark.gettext
@pytest.mark.skipif(not shutil.which("msgcat"), reason="needs GNU gettext")
@pytest.mark.parametrize("seed", range(1, SEEDS + 1))
@pytest.mark.ci_cases(seed=[1])
def test_nothing_is_lost_or_reviewed_for_other_english(tmp_path, seed):
    walk = take_walk(seed, tmp_path / "project", STEPS)

    assert not walk.faults
    assert walk.find_serials()
