"""`apiglot serve` rebuilds the pages that show data of other pages."""

from __future__ import annotations

import pytest

from tests.installed_commands import create_lanterns, serving, translate, wait_for_text


@pytest.mark.slow
def test_home_page_follows_the_translated_summary_of_a_kind(tmp_path):
    project = create_lanterns(tmp_path)
    with serving("apiglot", "serve", "--locale", "uk", "--port", "{port}", cwd=project) as url:
        wait_for_text(f"{url}uk/", "kind-cards")
        translate(project, "Свіже")

        wait_for_text(f"{url}uk/", "Свіже")
