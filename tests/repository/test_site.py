"""What holds for this repository's site after any edit. tests/browser/test_delivered_site.py uses it in a browser."""

import lxml.html
import pytest
from apiglot.document.nodes import DefinitionPage, ResourcePage, SplitPage
from apiglot.workspace.site_settings import read_site_settings

from tests.support.delivered_site import load_delivered_site

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def project(once):
    return load_delivered_site(once)


def iter_built_pages(project, page):
    for locale in project.config.locale_codes:
        if not read_site_settings(project.root, locale).is_published(page.src_uri):
            continue
        source = project.root / project.config.paths.site / locale / page.src_uri
        file = source.with_suffix("") / "index.html"
        if not file.exists():  # The site has `use_directory_urls: false`.
            file = source.with_suffix(".html")
        yield lxml.html.fromstring(file.read_text(encoding="utf-8"))


def test_the_site_passes_the_checks(project):
    assert [] == [finding for finding in project.check() if finding.severity == "error"]


def test_every_field_is_on_its_page_in_every_language(project):
    remaining = {each.name: each.fields for each in project.visible.api.definitions() if each.fields}
    assert remaining

    for page in project.outline.pages:
        if not isinstance(page, ResourcePage | DefinitionPage | SplitPage):
            continue
        names = {}
        for section in page.sections:
            anchors = {row.name: row.anchor for row in section.fields}
            names |= {anchors[field.name]: field.name for field in remaining.pop(section.definition, ())}
        for html in iter_built_pages(project, page):
            for anchor, name in names.items():
                assert name in html.get_element_by_id(anchor).text_content(), page.src_uri

    assert {} == remaining


def test_every_operation_is_on_its_page_in_every_language(project):
    pages = {page.gvk: page for page in project.outline.pages if isinstance(page, ResourcePage)}
    assert len(pages) == len(project.visible.api.resources)  # A REST API has none.

    for resource in project.visible.api.resources:
        page = pages[resource.gvk]
        requests = {f"{each.method} {each.path}" for each in resource.operations}
        anchors = {each.anchor for each in page.operations}
        assert len(resource.operations) == len(anchors)
        for operation in page.operations:
            # With `operations: false`, a page has only the table, which leaves out deprecated operations.
            if operation.deprecated and not operation.responses:
                requests.discard(f"{operation.method} {operation.path}")
                anchors.discard(operation.anchor)

        for html in iter_built_pages(project, page):
            text = " ".join(html.text_content().split())
            assert [] == [request for request in requests if request not in text]
            assert set() == anchors - set(html.xpath("//@id"))
