"""What was published once leads on: addresses of the first release of the bundled site, with some of their anchors."""

import re
from functools import cache
from pathlib import Path

import pytest
from apiglot.document.structure.outline import build_outline
from apiglot.document.structure.sitemap import folder_uri

from tests.document.builders import bundled, rendered
from tests.sources.real import imported


@cache
def pages() -> dict[str, str]:
    return {folder_uri(path): text for path, text in rendered(bundled()).items()}


PUBLISHED = [
    line.split() for line in Path(__file__).with_name("published.txt").read_text(encoding="utf-8").splitlines()
]
"""An address relative to its locale, then anchors on that page."""


@pytest.mark.parametrize(("address", "anchors"), [(address, anchors) for address, *anchors in PUBLISHED])
def test_a_published_address_leads_to_the_same_thing(address: str, anchors: list[str]):
    redirects = {redirect.uri: folder_uri(redirect.target) for redirect in bundled().redirects}

    found = re.findall(r"\{ ?#([^ }]+)", pages()[redirects.get(address, address)])

    assert set(anchors) <= set(found)


@pytest.mark.parametrize(
    ("address", "type_"),
    [("receivers", "receivers"), ("route", "route"), ("inhibitRules", "inhibitRules.sourceMatch")],
)
def test_a_page_that_a_field_of_a_heavy_kind_had_leads_to_its_types(data: Path, address: str, type_: str):  # noqa: ARG001
    """Once a heavy kind had a page for each field of its spec."""
    found = build_outline(imported("crds/prometheus_alertmanagerconfigs.yaml").api)
    redirects = {redirect.uri: folder_uri(redirect.target) for redirect in found.redirects}
    texts = {folder_uri(path): text for path, text in rendered(found).items()}
    published = f"reference/monitoring/alertmanager-config-v1alpha1/{address}/"

    assert f"{{#AlertmanagerConfig.spec.{type_}" in texts[redirects.get(published, published)]
