"""A single exported file reads well on GitHub and in mdBook."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import lxml.html
import pytest

from tests.support.command_line import run_line
from tests.support.operator_sources import POD_TEMPLATE, embed
from tests.support.pottery import CRDOC, GROUP, KILN_CRD, describe_object, describe_text, write_crd
from tests.support.small_sources import write

SOURCES = {
    "kiln.json": KILN_CRD,
    "wheel.json": write_crd("Wheel", describe_object(speed=describe_text("Not {{#include SUMMARY.md}}."))),
    "loom.json": write_crd("Loom", describe_object(width=describe_text()), "weaving.example.org"),
    "titled.yml": f"groups: [{{name: {GROUP}, title: Studio API}}]\n",
    "ordered.yml": f"groups: [{{name: {GROUP}, order: 1}}]\n",
}


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.chdir(write(tmp_path, SOURCES))
    return run_line


@pytest.mark.parametrize(
    ("arguments", "title"),
    [
        ("kiln.json wheel.json --settings titled.yml --layout compact", "Studio API"),
        ("kiln.json wheel.json --settings titled.yml --layout full", "Studio API"),
        ("kiln.json wheel.json --settings titled.yml --layout full --locale uk", "Studio API"),
        ("kiln.json wheel.json --settings ordered.yml --layout compact", "Pottery"),
        ("kiln.json wheel.json loom.json --settings titled.yml --layout compact", "API reference"),
        ("kiln.json --settings titled.yml --layout compact", "Kiln v1"),
    ],
)
def test_several_kinds_of_one_group_take_its_configured_title(run, arguments, title):
    run(f"generate {arguments} --single-file --output api.md")

    assert [title] == re.findall(r"(?m)^# (.*)", Path("api.md").read_text("utf-8"))


def test_the_file_of_a_group_takes_its_configured_title(run):
    run("generate kiln.json wheel.json loom.json --settings titled.yml --format markdown --by group --output api")

    assert "\n# Studio API\n" in Path("api/pottery.md").read_text("utf-8")


@pytest.fixture
def external_anchor(run):
    """An adopted crdoc page with an anchor inside a Pod template, which kubernetes.io documents."""
    sections = "### Kiln.spec.template\n\n### Kiln.spec.template.spec\n"
    page = CRDOC.partition("### Kiln.spec.door")[0] + sections
    write(Path(), {"kiln.json": write_crd("Kiln", describe_object(template=embed(POD_TEMPLATE))), "docs/api.md": page})
    run("adopt docs/api.md kiln.json --layout compact")
    Path("docs/api.md").unlink()
    return "kilnspectemplatespec"


def test_the_anchor_of_an_external_type_leads_to_the_top_without_a_script(run, external_anchor):
    run("generate kiln.json --layout compact --single-file --output docs/api.md")

    text = Path("docs/api.md").read_text("utf-8")
    assert re.search(rf'(?m)^# .*\n\n.*<a id="{external_anchor}"></a>', text)
    assert "<script" not in text
    assert "<span hidden" not in text


def test_a_forwarding_page_still_leads_to_the_external_type(run, external_anchor):
    run("generate kiln.json --layout compact --format markdown --output docs/reference")

    assert re.search(rf'id="{external_anchor}".*https://kubernetes.io/', Path("docs/api.md").read_text("utf-8"))


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("sources", "title"),
    [(["described.json"], "Kiln v1"), (["kiln.json", "wheel.json"], "Pottery"), (["gallery.yaml"], "API reference")],
)
def test_the_recipe_for_mdbook_gives_a_page_without_front_matter(run, root, sources, title):
    mdbook = shutil.which("mdbook", path=f"{root / 'build/renderers/bin'}{os.pathsep}{os.environ['PATH']}")
    if not mdbook:
        pytest.skip("mdbook is not installed; see tests/README.md")
    recipe = (root / "docs/en/guides/other-sites.md").read_text("utf-8").partition("{#mdbook}")[2]
    command = re.search(r"(?m)^apiglot (.*)", recipe)[1]
    page, include = re.search(r'```markdown title="(.*)"\n(.*)', recipe).groups()
    # The description of a single kind adds a line to the front matter.
    described = json.loads(KILN_CRD)
    described["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["description"] = "A kiln fires pottery."
    gallery = (root / "tests/specs/rest/gallery.yaml").read_text("utf-8")
    files = SOURCES | {"described.json": json.dumps(described), "gallery.yaml": gallery}
    write(Path("crds"), {name: files[name] for name in sources})
    write(Path(), {page: include, "book/book.toml": "[book]\n", "book/src/SUMMARY.md": "- [Chapter](api.md)\n"})

    run(command)
    subprocess.run([mdbook, "build", "book"], check=True)
    run(f"{command} --check")

    main = lxml.html.parse("book/book/api.html").find(".//main")
    assert ("h1", title) == (main[0].tag, main[0].text_content())
    assert not re.search("generated_by|Chapter", main.text_content())
    assert {link[1:] for link in main.xpath(".//@href[starts-with(., '#')]")} <= set(main.xpath(".//@id"))
