"""`apiglot adopt` reads the pages of crdoc and genref, and says which anchors it could not place."""

import json

import markdown
import pytest
import yaml
from apiglot import Project
from apiglot.kubernetes.linking import load_website_urls
from apiglot.writers.pages.forwarding import render_forwarding_page
from apiglot.writers.templates import create_environment

from tests.support.operator_sources import POD_TEMPLATE, firing
from tests.support.pottery import CRDOC, GENREF, GROUP, KILN, KILN_CRD
from tests.support.small_sources import write


@pytest.fixture
def adopt(apiglot, tmp_path, monkeypatch):
    """Adopts a page, and returns the output, the targets of its anchors and its types."""
    monkeypatch.chdir(tmp_path)

    def run(page):
        write(tmp_path, {"kiln.json": KILN_CRD, "docs/api.md": page})
        result = apiglot("adopt", "docs/api.md", "kiln.json")
        assert result.exit_code == 0, result.output
        adopted = yaml.safe_load((tmp_path / "apiglot-adopted.yaml").read_text())
        return result.output, adopted["pages"]["api.md"], adopted.get("types", {})

    return run


@pytest.mark.parametrize(
    "page",
    [
        CRDOC,
        CRDOC.replace("### Kiln.spec.door", '<span id="kilnspecdoor">`Kiln.spec.door`</span>'),
        CRDOC.replace(f"# {GROUP}/v1\n", ""),
        "<!doctype html><nav><h2>Menu</h2></nav><main>" + markdown.markdown(CRDOC, extensions=["toc"]),
    ],
    ids=["default", "spans", "no-package-heading", "published"],
)
def test_nested_anchors_of_crdoc_lead_to_their_fields(adopt, page):
    output, anchors, types = adopt(page)

    assert {anchor: target for anchor, target in anchors.items() if target != "index"} == {
        "kiln": KILN,
        "kilnspec": f"{KILN}.spec",
        "kilnspecdoor": f"{KILN}.spec.door",
        "kilnspecshelvesindex": f"{KILN}.spec.shelves",
        "kilnspecexampleorgvent": f"{KILN}.spec.example\\.org/vent",
    }
    assert "matched 5 of 5 types" in output
    assert f"placed {len(anchors)} of {len(anchors)} anchors" in output
    assert "menu" not in anchors
    assert not types


def test_every_anchor_that_missed_is_counted(adopt):
    gone = "### Kiln.spec.door.lock\n\n### Kiln.spec.door.lock.key\n\n#### See also\n\n## Urn\n\n### Urn.spec\n"

    output, anchors, _ = adopt(f"{CRDOC}\n{gone}")

    assert (anchors["kilnspecdoorlockkey"], anchors["urnspec"]) == (f"{KILN}.spec.door", None)
    assert f"not matched: {GROUP}/v1.Kiln.spec.door.lock, with 1 nested type: the model has no such field" in output
    assert "matched 5 of 9 types" in output
    assert "placed 7 of 12 anchors" in output
    assert "3 anchors leading only to a parent: kilnspecdoorlock, kilnspecdoorlockkey" in output
    assert "2 anchors leading nowhere: urn" in output


def test_a_genref_page_gives_anchors_and_type_names(adopt):
    output, anchors, types = adopt(GENREF)

    assert anchors == {
        "resource-types": "index",
        "pottery-example-org-v1-Kiln": KILN,
        "pottery-example-org-v1-KilnSpec": f"{KILN}.spec",
        "pottery-example-org-v1-Shelves": f"{KILN}.spec.shelves",
        "pottery-example-org-v1-Shelf": f"{KILN}.spec.shelves",
    }
    assert types[f"{GROUP}/v1.Shelf"] == {"paths": [f"{KILN}.spec.shelves"]}
    assert "matched 4 of 4 types" in output


def test_anchors_beside_the_headings_of_a_go_page_are_kept(adopt):
    page = GENREF.replace("## `KilnSpec`", '<a name="spec"></a>\n\n## `KilnSpec`') + 'See <a id="note"></a>this.\n'

    output, anchors, _ = adopt(page)

    assert (anchors["spec"], anchors["note"]) == (f"{KILN}.spec", f"{KILN}.spec.shelves")
    assert "1 anchor leading only to a parent: note" in output


POD_SECTIONS = "".join(
    f"### Firing.spec{path}\n\n" for path in ("", ".template", ".template.spec", ".template.spec.containers[index]")
)


@pytest.fixture
def firing_page(tmp_path, monkeypatch):
    """The crdoc page of a kind with a pod template, in the working directory."""
    page = CRDOC.partition("### ")[0].replace("Kiln", "Firing") + POD_SECTIONS
    monkeypatch.chdir(write(tmp_path, {"firing.json": json.dumps(firing()), "docs/api.md": page}))
    return tmp_path / "docs/api.md"


@pytest.mark.parametrize("form", ["markdown", "hugo"])
def test_an_anchor_inside_a_linked_type_leads_to_that_type_and_is_counted(apiglot, firing_page, form):
    result = apiglot("adopt", firing_page, "firing.json", "--layout", "compact")
    firing_page.unlink()
    apiglot("generate", "firing.json", "--layout", "compact", "--format", form, "--output", "docs/new")

    assert "placed 7 of 7 anchors" in result.output
    assert "2 of them on another site, which documents their Kubernetes type" in result.output
    lines = {line.split('"')[1]: line for line in firing_page.read_text().splitlines() if line.startswith("- <a")}
    assert "firing-v1" in lines["firingspectemplate"]
    assert f'"{load_website_urls()["io.k8s.api.core.v1.Container"]}"' in lines["firingspectemplatespeccontainersindex"]


def test_a_site_forwards_to_the_kubernetes_type_too(firing_page):
    project = Project.from_sources("firing.json", settings={"layout": "compact"})
    project.adopt(firing_page)

    markup = render_forwarding_page(
        project.forwarding_pages[0], create_environment(project.template_folders, project.languages.translations("en"))
    )

    assert f"[`firingspectemplatespec`]({load_website_urls()['io.k8s.api.core.v1.PodSpec']})" in markup


@pytest.mark.parametrize(
    "settings", [{"links": {POD_TEMPLATE: "https://example.org/pod"}}, {"hide": ["*.template.*"]}], ids=["link", "hide"]
)
def test_an_anchor_whose_type_no_page_shows_is_not_counted_as_placed(firing_page, settings):
    result = Project.from_sources("firing.json", settings=settings).adopt(firing_page)

    assert result.approximate_anchors == ("firingspectemplatespec", "firingspectemplatespeccontainersindex")
    assert not result.external_anchors


def test_comments_on_types_that_the_crd_lacks_are_read_from_html(adopt):
    page = GENREF
    for name, comment in {"KilnSpec": "<p>Fire it\n<em>slowly</em>.</p>", "Shelf": "<p>A\nsetting.</p>"}.items():
        heading = f"-{name}}}\n\n"
        page = page.replace(
            heading, f"{heading}**Appears in:**\n\n- [Kiln](#pottery-example-org-v1-Kiln)\n\n{comment}\n\n"
        )

    output, _, types = adopt(page)

    assert "kept the comments on 2 types, " in output
    assert ["Fire it *slowly*.", "A setting."] == [
        each["description"] for each in types.values() if "description" in each
    ]
