"""The rules by which a Hugo export places types, on the smallest APIs that show them."""

import json
import re
import shutil

import pytest
import yaml
from apiglot import Output, Project

from tests.commands.publishing.exports.small_apis import PREFIX, describe_api
from tests.support.small_sources import FAN, LAMP, write


def export(folder, *sources, **settings):
    write(folder, {f"in/{number}.yaml": source for number, source in enumerate(sources)})
    project = Project.from_sources(folder / "in", settings=settings)
    project.generate(output=Output(format="hugo", folder=str(folder / "out")))
    pages = (folder / "out").rglob("*.md")
    return {page.relative_to(folder / "out").as_posix(): page.read_text(encoding="utf-8") for page in pages}


def front_matter(page):
    return yaml.safe_load(page.split("---\n")[1])


def headings(page):
    return re.findall(r"^#+ .*\{#(.+)\}$", page, re.MULTILINE)


def test_an_older_version_is_hidden_and_does_not_compete_for_a_type(tmp_path):
    types = {"harbour.v1.Buoy": ["core.v1.Chain"], "harbour.v1beta1.Buoy": ["core.v1.Chain"], "core.v1.Chain": []}

    pages = export(tmp_path, describe_api(types, listable=["harbour.v1.Buoy", "harbour.v1beta1.Buoy"]))

    assert "Chain" in headings(pages["harbour/buoy-v1.md"])
    assert ["../ports/buoy-v1", "../definitions/chain"] == sorted(
        front_matter(pages["harbour/buoy-v1.md"])["aliases"], reverse=True
    )
    older = front_matter(pages["harbour/buoy-v1beta1.md"])
    assert ("Buoy v1beta1", True) == (older["linkTitle"], older["toc_hide"])


def test_a_kind_that_cannot_be_listed_is_a_definition_and_claims_only_its_spec(tmp_path):
    types = {"harbour.v1.Review": ["harbour.v1.ReviewSpec"], "harbour.v1.ReviewSpec": ["harbour.v1.Rule"]}
    types |= {"harbour.v1.Rule": [], "core.v1.Pod": []}

    pages = export(tmp_path, describe_api(types, listable=["core.v1.Pod"], creatable=["harbour.v1.Review"]))

    review = pages["definitions/review-v1-harbour.md"]
    assert ["Review", "ReviewSpec"] == headings(review)[:2]
    assert ["Rule"] == headings(pages["definitions/rule-v1-harbour.md"])
    assert '<a id="Rule"></a><a id="Rule-note"></a><a href="{{< ref "rule-v1-harbour#Rule" >}}">' in review
    assert "harbour/_index.md" not in pages


def test_a_hidden_kind_still_shares_its_types(tmp_path):
    types = {"core.v1.Pod": ["core.v1.Toleration"], "core.v1.Node": ["core.v1.Toleration"], "core.v1.Toleration": []}
    document = describe_api(types, listable=["core.v1.Pod", "core.v1.Node"])

    pages = export(tmp_path, document, hide=[f"{PREFIX}core.v1.Node"])

    assert "core/node-v1.md" not in pages
    assert "definitions/toleration-v1.md" in pages


def test_a_type_leaves_the_page_of_a_kind_that_is_not_built_in(tmp_path):
    types = {"core.v1.Pod": ["core.v1.PodSpec"], "core.v1.PodSpec": ["core.v1.Probe"], "core.v1.Probe": []}
    document = describe_api(types | {"harbour.v1.Buoy": ["core.v1.Probe"]}, listable=["core.v1.Pod", "harbour.v1.Buoy"])

    pages = export(tmp_path, document.replace(f"{PREFIX}harbour", "org.example"))

    assert ["core/pod-v1.md"] == [path for path, page in pages.items() if "Probe" in headings(page)]
    assert '<a id="Probe">' in pages["ports/buoy-v1.md"]


def test_repeated_headings_are_numbered_and_keep_their_former_anchors(tmp_path):
    page = export(tmp_path, describe_api({"core.v1.Pod": []}, listable=["core.v1.Pod"]))["core/pod-v1.md"]

    expected = ["post-create", "http-request", "response", "get-list", "http-request-1", "response-1"]
    assert expected == headings(page)[-6:]
    assert {"create", "list-response"} <= set(re.findall(r'<div id="(.+)">', page))


def test_operations_without_details_have_both_anchors(tmp_path):
    pages = export(tmp_path, describe_api({"core.v1.Pod": []}, listable=["core.v1.Pod"]), operations=False)

    assert '<a id="create"></a><a id="post-create"></a>' in pages["core/pod-v1.md"]


def test_a_custom_resource_beside_built_in_kinds_keeps_its_path_and_anchors(tmp_path):
    document = describe_api({"discovery.v1.Slice": []}, listable=["discovery.v1.Slice"])

    pages = export(tmp_path, document, LAMP)

    assert "create" in headings(pages["light/lamp-v1.md"])
    assert "aliases" not in front_matter(pages["light/lamp-v1.md"])
    assert {"discovery/slice-v1.md", "discovery-endpoints.md"} <= pages.keys()
    assert "<code>light.example.com</code>" in pages["group-versions.md"]


def test_weights_of_custom_resources_follow_the_order_of_groups(tmp_path):
    order = [{"name": "light.example.com", "order": 1}, {"name": "air.example.com", "order": 2}]

    pages = export(tmp_path, LAMP, FAN, groups=order)

    assert [10, 20] == [front_matter(pages[f"{group}/_index.md"])["weight"] for group in ("light", "air")]
    assert "group-versions.md" not in pages


def test_versions_of_a_custom_resource_have_different_titles_in_the_sidebar(tmp_path):
    crd = yaml.safe_load(LAMP)
    crd["spec"]["versions"].append(crd["spec"]["versions"][0] | {"name": "v2", "storage": False})

    pages = export(tmp_path, json.dumps(crd))

    newer, older = (front_matter(pages[f"light/lamp-{version}.md"]) for version in ("v2", "v1"))
    assert (None, "Lamp v1") == (newer.get("linkTitle"), older["linkTitle"])
    assert newer["weight"] < older["weight"]
    assert "toc_hide" not in older
    assert "The kind of this object." in pages["light/lamp-v1.md"]


@pytest.mark.parametrize("has_list", [True, False])
def test_unlisted_pages_are_removed_at_the_paths_of_the_website(tmp_path, has_list):
    def publish(document):
        write(tmp_path, {"api.json": document})
        Project.load(tmp_path).import_sources(tmp_path / "api.json")
        Project.load(tmp_path).generate()
        return {page.relative_to(out).as_posix() for page in out.rglob("*.md")}

    out = tmp_path / "out"
    settings = "locales: [en]\nsite: false\noutputs: [{format: hugo, folder: out}]\n"
    write(tmp_path, {"apiglot.yml": settings, "out/_index.md": "---\ntitle: Ours\n---\n"})
    small = describe_api({"core.v1.Pod": []}, listable=["core.v1.Pod"])
    expected, old_list = publish(small), (out / ".apiglot-export").read_bytes()
    types = {"core.v1.Pod": [], "harbour.v1.Buoy": [], "harbour.v1.Review": ["harbour.v1.Rule"], "harbour.v1.Rule": []}
    added = publish(describe_api(types, listable=["core.v1.Pod", "harbour.v1.Buoy"], creatable=["harbour.v1.Review"]))
    assert {"harbour/_index.md", "harbour/buoy-v1.md", "definitions/rule-v1-harbour.md"} <= added
    shutil.copy(out / "harbour/buoy-v1.md", out / "harbour/notes.md")
    (out / ".apiglot-export").unlink()
    if has_list:
        (out / ".apiglot-export").write_bytes(old_list)

    assert expected | {"harbour/notes.md"} == publish(small)
    findings = Project.load(tmp_path).check(only=["pages"])
    assert [("page-unlisted", "out/harbour/notes.md")] == [(finding.check, finding.file) for finding in findings]
