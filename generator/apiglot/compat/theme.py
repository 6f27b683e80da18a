"""Theme variables that overrides written for earlier releases use."""

from __future__ import annotations


class ReleasedPageLinks:
    """The former attributes of `page_links`."""

    markdown: str

    @property
    def twin(self) -> str:
        """The former name of `markdown`."""
        return self.markdown
