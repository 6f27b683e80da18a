"""Compare the generated pages of real releases with the tables, without the code that reads those."""

import csv
import re
from collections import defaultdict

import pytest
from apiglot import Project
from apiglot.kubernetes.stages.tables import FOLDER

from tests.sources.real import kubernetes_releases, require_release
from tests.support.command_line import run_apiglot

pytestmark = pytest.mark.slow
STAGES = ("alpha", "beta", "stable")
RELEASES = [int(release.removeprefix("1.")) for release in kubernetes_releases()]
_TERM = re.compile(r"^ *\[`[^`]+`\]\(#(?P<anchor>[^)]+)\) (?P<rest>.*)\{#(?P=anchor)\}$", re.MULTILINE)


def read_table(name):
    with (FOLDER / name).open(encoding="utf-8") as file:
        return list(csv.DictReader(file, delimiter="\t"))


def minor(release):
    return int(release.partition(".")[2])


def list_expected(release):
    """Return the stage of each gated (type, field), and whether it is off."""
    gates = {row["gate"]: row for row in read_table("feature-gates.tsv") if minor(row["release"]) <= release}
    conditions = defaultdict(list)
    for row in read_table("field-gates.tsv"):
        if row["applies_to"] == "field":
            conditions[row["type"], row["field"]].append(row)
    expected = {}
    for key, rows in conditions.items():
        condition = ([row for row in rows if minor(row["from"]) <= release] or rows[:1])[-1]["gates"]
        states = [gates[name] for name in re.split("[,|]", condition) if name in gates]
        if states and all(state["stage"] in STAGES for state in states):
            combine = max if "|" in condition else min
            stage = combine((state["stage"] for state in states), key=STAGES.index)
            expected[key] = stage, not combine(state["default"] == "true" for state in states)
    return expected


@pytest.mark.parametrize("release", RELEASES)
@pytest.mark.usefixtures("data")
@pytest.mark.ci_cases(release=RELEASES[-1:])
def test_pages_have_no_false_stage_and_no_unmarked_field(tmp_path, release):
    copy = tmp_path / "swagger.json"
    copy.write_bytes(require_release(f"1.{release}").read_bytes())
    (tmp_path / "apiglot.yml").write_text("{locales: [en], operations: false}")
    assert f"release: Kubernetes 1.{release}" in Project.load(tmp_path).import_sources(str(copy)).notices
    run_apiglot("--project", tmp_path, "generate")
    expected = list_expected(release)
    wrong, fields, gated, off = [], 0, 0, 0

    for page in Project.load(tmp_path).outline.pages:
        text = (tmp_path / "docs/en" / page.src_uri).read_text(encoding="utf-8")
        terms = {match["anchor"]: match["rest"] for match in _TERM.finditer(text)}
        for section in getattr(page, "sections", ()):
            for entry in section.fields:
                stage, is_off = expected.get((section.definition, entry.name), ("stable", False))
                stages = re.findall(r"\*(alpha|beta)\b", terms[entry.anchor]) or ["stable"]
                if stages != [stage] or (is_off and "*off by default*" not in terms[entry.anchor]):
                    wrong.append((section.definition, entry.name, terms[entry.anchor]))
                fields, gated, off = fields + 1, gated + (stage != "stable"), off + is_off

    print(f"1.{release}: {fields} fields, {gated} alpha or beta, {off} off by default")  # noqa: T201 - the report
    assert [] == wrong
    assert off > 10
