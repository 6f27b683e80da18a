"""A run in parts measures the project as it was made, whatever became of the part before."""

from __future__ import annotations

import contextlib
from pathlib import Path

import pytest

from bench.measure import BenchError
from bench.project import Case, prepared


@pytest.mark.slow
def test_a_project_is_used_again_unless_a_run_broke_off_in_it(tmp_path: Path) -> None:
    # Making a project takes long. Without its document it fails at once, which shows just as well that it was tried.
    case = Case(name="whole", document=tmp_path / "gone.json", folder=tmp_path)
    (tmp_path / "whole.ready").touch()

    with prepared(case):
        pass
    with contextlib.suppress(KeyboardInterrupt), prepared(case):
        raise KeyboardInterrupt

    with pytest.raises(BenchError, match=r"gone\.json"), prepared(case):
        pass
