"""The properties below an embedded title fit the host's article."""

import pytest

from tests.browser.chromium import serving
from tests.browser.screens import BROKEN_WORDS, resize
from tests.guest.hosts import MATERIAL, ROOT, Host, build_host

OLD_VERSIONS = """\
  - {name: v1beta1, served: true, deprecated: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
  - {name: v1alpha1, served: false, storage: false, schema: {openAPIV3Schema: {type: object}}}
"""


@pytest.fixture(params=["mkdocs-uk", "mkdocs-de", "zensical-uk", "zensical-de"])
def page(request, once, tabs):
    program, language = request.param.split("-")
    theme = MATERIAL if program == "mkdocs" else {"font": False}
    host = Host(
        program=program,
        config={"theme": theme | {"language": language}, "markdown_extensions": []},
        files={"crds/ferry.yaml": (ROOT / "tests/specs/ferry.yaml").read_text() + OLD_VERSIONS},
    )
    site = once(f"header-{request.param}", lambda root: build_host(host, root))[1]
    with serving(site) as address, tabs.lent(address) as tab:
        tab.block_other_hosts()
        yield tab.open("reference/harbour/ferry-v1/")


@pytest.mark.ci_cases(page=["mkdocs-de", "zensical-uk"])
def test_the_words_of_the_header_stay_whole(page):
    for width in (360, 1920, 1366):
        resize(page, {"width": width, "height": 800})

        assert page.locator(".apiglot > dl").first.evaluate(BROKEN_WORDS) == [], width
