"""Whether a run passes, and the line that says why."""

from apiglot.changes.notices import Notice
from apiglot.changes.reports.verdict import shorten_notices


def notice(level="note", reason="not-checked", what="api.yaml"):
    return Notice(reason=reason, what=what, explanation="it could not be read", level=level)


def test_folded_notices_keep_the_most_severe_level():
    notices = [notice(level) for level in ["error"] * 6 + ["warning", "note"]]

    *listed, rest = shorten_notices(notices)

    assert listed == notices[:5]
    assert (rest.what, rest.level) == ("3 more", "error")
