"""The root page shows the icon of the site's other pages."""

import lxml.html
import pytest
from apiglot.site.assembly.root import write_root
from apiglot.site.records import BuiltLocale, Site

from tests.site.projects import write_files

REMOTE = "https://example.org/a.png"


@pytest.mark.parametrize(
    ("head", "icon"),
    [
        ('<link rel="icon" href="assets/logo.svg">', "en/assets/logo.svg"),
        ("<link href=a.css rel=stylesheet><link href=./лого.png rel=icon>", "en/лого.png"),
        ('<link rel="shortcut icon" href="/favicon.ico">', "/favicon.ico"),
        (f'<link rel="icon" href="{REMOTE}">', REMOTE),
        ("", "en/assets/favicon.svg"),
    ],
)
def test_the_icon_is_that_of_the_home_page(tmp_path, head, icon):
    write_files(tmp_path, {"en/index.html": head})
    built = BuiltLocale(locale="en", language="en", site_name="Ferry")

    write_root(tmp_path, (built,), Site(project=tmp_path, locales=("en",), site_dir=tmp_path))

    assert lxml.html.parse(tmp_path / "index.html").xpath("//link[@rel='icon']/@href") == [icon]
