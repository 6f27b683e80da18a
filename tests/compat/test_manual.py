"""A link into a released manual still works."""

from pathlib import Path

import pytest
from mkdocs.utils.meta import get_data

from tests.compat.manual import DOCS, list_anchors, read_record

RELEASED = read_record()
REDIRECTS = {"moving.md": "harvesting.md", "writing.md": "editor-schemas.md", "your-api.md": "tutorial.md"}


def find_guide(path: str) -> Path:
    """Return the file of a guide, or of the guide that it was merged into. A redirect keeps the anchor."""
    released = DOCS / path
    if released.exists():
        return released
    for guide in released.parent.glob("*.md"):
        _, meta = get_data(guide.read_text("utf-8"))
        if released.name in meta.get("redirect_from", ()):
            return guide
    pytest.fail(f"name {released.name} in `redirect_from` of the guide that replaces it")


@pytest.mark.parametrize("path", RELEASED)
def test_a_released_guide_keeps_its_url_and_anchors(path: str):
    lost = RELEASED[path] - list_anchors(find_guide(path).read_text("utf-8"))

    assert not lost, "keep each anchor on its heading, or on a link to the new place: [Title](new.md#a){ #a }"


@pytest.mark.parametrize("locale", ["en", "uk", "ko"])
@pytest.mark.parametrize(("old", "new"), REDIRECTS.items())
def test_the_former_url_of_a_guide_still_leads_to_it(locale: str, old: str, new: str):
    guides = DOCS / locale / "guides"
    _, meta = get_data((guides / new).read_text("utf-8"))

    assert old in meta["redirect_from"]
    assert not (guides / old).exists(), f"this URL redirects to {new}; give the new page another name"
