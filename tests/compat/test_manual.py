"""A link to a guide of a released manual still works."""

import pytest
from mkdocs.utils.meta import get_data

from tests.compat.manual import DOCS, read_record

REDIRECTS = {"moving.md": "harvesting.md", "writing.md": "editor-schemas.md", "your-api.md": "tutorial.md"}


@pytest.mark.parametrize("path", read_record())
def test_a_released_guide_keeps_its_url(path: str):
    released = DOCS / path
    if not released.exists():
        metadata = (get_data(guide.read_text("utf-8"))[1] for guide in released.parent.glob("*.md"))
        redirects = [name for meta in metadata for name in meta.get("redirect_from", ())]

        assert released.name in redirects, "name it in `redirect_from` of the guide that replaces it"


@pytest.mark.parametrize("locale", ["en", "uk", "ko"])
@pytest.mark.parametrize(("old", "new"), REDIRECTS.items())
def test_the_former_url_of_a_guide_still_leads_to_it(locale: str, old: str, new: str):
    guides = DOCS / locale / "guides"
    _, meta = get_data((guides / new).read_text("utf-8"))

    assert old in meta["redirect_from"]
    assert not (guides / old).exists(), f"this URL redirects to {new}; give the new page another name"
