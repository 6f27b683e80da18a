"""A description that leaves its site keeps every link except those to paths."""

import pytest
from apiglot.text.commonmark.relative_links import unlink_paths


@pytest.mark.parametrize(
    ("written", "exported"),
    [
        ('Див. [дві\n**сторінки**](/guides/paging/ "Title").', "Див. дві\n**сторінки** (`/guides/paging/`)."),
        ("[a][guide] and [guide]\n\n[guide]: a.md", "a (`a.md`) and guide (`a.md`)\n\n[guide]: a.md"),
        ("[![A box](box.png)](https://example.org)", "[A box (`box.png`)](https://example.org)"),
        ("[![A box](https://example.org/b.png)](<a b.md>)", "![A box](https://example.org/b.png) (`a b.md`)"),
        ('See <a href="a.md">a</a>, <a href="#b">b</a>.', 'See <a>a</a>, <a href="#b">b</a>.'),
    ],
)
def test_a_link_to_a_path_becomes_text(written: str, exported: str):
    assert unlink_paths(written) == exported


def test_other_links_and_code_stay():
    written = "[a](https://example.org) [b](mailto:b@example.org) <c@example.org> [d](#tag/D)\n\n```\n[e](e.md)\n```\n"

    assert unlink_paths(written) == written
