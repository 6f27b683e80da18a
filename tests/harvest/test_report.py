"""The short report of a harvest has the texts that a translator must look at."""

from apiglot.harvest.report import format_lines
from apiglot.harvest.results import Harvest, Outcome, PageReport

ORPHAN = Outcome(label="Pod.spec", state="orphan", why="not in the API")
DOUBTS = [Outcome(label=f"Lamp.f{n}", path=f"Lamp/f{n}", state="doubtful", why="a number differs") for n in range(23)]
OTHER_KINDS = [PageReport(page=f"a{number}.md", texts=(ORPHAN,)) for number in range(30)]
HARVEST = Harvest(locale="uk", pages=(*OTHER_KINDS, PageReport(page="lamp.md", texts=(*[ORPHAN] * 25, *DOUBTS))))


def test_pages_with_only_orphans_take_one_line_and_every_doubtful_text_is_named():
    lines = list(format_lines(HARVEST))

    assert ["30 pages with only orphans: a0.md, a1.md, a2.md and 27 more"] == [one for one in lines if "a0.md" in one]
    assert ["lamp.md", "uk"] == [line.split()[0] for line in lines if line.endswith("%")]
    assert 23 == sum(": doubtful: a number differs" in line for line in lines)
    assert "... and 5 more; --verbose shows all" == lines[-1]


def test_the_verbose_report_has_every_page_and_orphan():
    lines = list(format_lines(HARVEST, verbose=True))

    assert (32, 55) == (sum(line.endswith("%") for line in lines), sum(": orphan: " in line for line in lines))
