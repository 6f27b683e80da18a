"""The site of 0.2.0 has no file list, and a later build must still replace its scripts."""

import pytest
from apiglot.site.assembly.site_files import SiteFiles

from tests.support.small_sources import write


@pytest.mark.parametrize(
    ("script", "is_ours"),
    [('await fetch(new URL("versions.json", siteUrl))', True), ('fetch("/versions.json")', False)],
)
def test_the_version_switcher_is_recognized_although_no_page_loads_it(tmp_path, script, is_ours):
    write(tmp_path, {"en/404.html": '<link href="assets/reference.css">', "en/assets/versions.js": script})

    assert is_ours == SiteFiles(tmp_path, ["en"]).may_replace("en/assets/versions.js")
