"""Put one line of links to the operations below the title of a REST API's home page.

The cards of the tags follow the whole overview, which can be several screens long.
"""

from collections.abc import Sequence
from itertools import accumulate
from unicodedata import east_asian_width

import jinja2
from mkdocs.structure.pages import Page

from apiglot.indexes.records import HomeLink, Indexes
from apiglot.site.locale.home import INTRODUCTION, get_home, insert_below_title

_LINE_WIDTH = 76
"""The Latin letters that fit beside the label and the number of the remaining tags, on any screen but a phone's."""
_GAP_WIDTH = 2


def add_operation_links(html: str, page: Page, indexes: Indexes, env: jinja2.Environment) -> str:
    """Return a page's content with links to the first tags of the API, if the page includes its overview."""
    home = get_home(indexes) if INTRODUCTION in page.meta else None
    if not home or not home.apis[0].kinds:
        return html
    all_tags = home.apis[0].kinds
    tags = _fill_line(all_tags)
    links = env.get_template("partials/operation_links.html").render(tags=tags, others=len(all_tags) - len(tags))
    return insert_below_title(html, links.strip())


def _fill_line(tags: Sequence[HomeLink]) -> Sequence[HomeLink]:
    """Return the first tags that fit on one line, and at least one."""
    ends = accumulate(_measure(tag.title) + _GAP_WIDTH for tag in tags)
    count = sum(end <= _LINE_WIDTH for end in ends)
    return tags[: max(count, 1)]


def _measure(title: str) -> int:
    """Return the width of a title in Latin letters. An East Asian character takes two."""
    return sum(2 if east_asian_width(character) in {"W", "F"} else 1 for character in title)
