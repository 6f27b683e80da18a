"""The title below a field tree is a label that a language can do without."""

import lxml.html
import pytest

from tests.i18n.projects import edit_entry, make_project, read_stats, run

LABEL = "Field details"


def read_title(project, locale):
    (page,) = (project / "site" / locale).glob("reference/*/lamp-v1/index.html")
    return lxml.html.parse(page).xpath("string(//*[@class='fields-next'])")


@pytest.mark.slow
def test_a_language_shows_the_kind_until_it_translates_the_label_and_its_coverage_stays(tmp_path):
    project = make_project(tmp_path, "en,de,eo")
    run(project, "build")
    coverage = read_stats(project, "eo")["total"]
    assert [read_title(project, locale) for locale in ("en", "de", "eo")] == [LABEL, "Felder im Detail", "Lamp"]

    edit_entry(project, "eo", LABEL, "ui", msgstr="Detaloj de kampoj")
    run(project, "build", "--locale", "eo")

    assert read_title(project, "eo") == "Detaloj de kampoj"
    assert read_stats(project, "eo")["total"] == coverage
