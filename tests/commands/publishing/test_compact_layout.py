"""The compact layout shows less of an API, and knows all of it."""

import json
import re
from pathlib import Path
from typing import Any

import jsonschema
import pytest
import yaml
from apiglot import Output, Project
from apiglot.document.nodes import ResourcePage, Section
from apiglot.kubernetes.linking import load_website_urls

from tests.sources.real import require_release
from tests.support.command_line import Apiglot
from tests.support.data_folder import require_data
from tests.support.operator_sources import (
    POD_TEMPLATE,
    SAMPLE,
    Schema,
    crd,
    embed,
    firing,
    glazes,
    kiln,
    obj,
    text,
    wheel,
    write_sources,
)
from tests.support.small_sources import write

POD_TEMPLATE_URL = "https://kubernetes.io/docs/reference/kubernetes-api/core/pod-template-v1/#PodTemplateSpec"
CONVENTIONS = "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata"
POD_TEXTS = {
    "hostIPC": "Use the host's ipc namespace. Optional: Default to false.",
    "hostPID": "Use the host's pid namespace. Optional: Default to false.",
    "hostname": "Specifies the hostname of the Pod",
}
IMMUTABLE = [{"rule": "self == oldSelf", "message": "cannot change"}]


def load(folder: Path, *documents: Schema, **settings: object) -> Project:
    return Project.from_sources(
        write_sources(folder / "sources", *documents), settings={"layout": "compact", **settings}
    )


def list_sections(project: Project) -> dict[str, Section]:
    return {each.title: each for page in project.outline.pages for each in getattr(page, "sections", ())}


def find_kind(project: Project) -> ResourcePage:
    return next(page for page in project.outline.pages if isinstance(page, ResourcePage))


def find_template(document: Schema) -> Any:
    return document["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]["template"]


def start_project(apiglot: Apiglot, folder: Path, document: Schema, settings: str) -> Path:
    write_sources(folder / "crds", document)
    write(folder, {"apiglot.yml": f"site: false\nsources: {{a: crds}}\n{settings}", "samples/firing.yaml": SAMPLE})
    assert 0 == apiglot("--project", folder, "import", "--update").exit_code
    return folder


def test_an_embedded_type_is_a_link_without_sections_or_messages(tmp_path: Path):
    document = firing()
    find_template(document)["properties"]["metadata"]["description"] = (
        f"Standard object's metadata. More info: {CONVENTIONS}"
    )
    project = load(tmp_path, document)

    sections = list_sections(project)
    template = sections["Firing.spec"].fields[1]

    assert ["Firing", "Firing.spec"] == list(sections)
    assert [("PodTemplateSpec", POD_TEMPLATE_URL)] == [(part.text, part.url) for part in template.type.parts]
    messages = {message.msgid for message in project.languages.api_messages}
    assert "The pod that tends the fire." in messages
    assert not any(CONVENTIONS in message for message in messages)


def test_the_full_layout_links_only_the_types_that_links_names(tmp_path: Path):
    assert len(list_sections(load(tmp_path / "a", firing(), layout="full"))) > 100

    project = load(tmp_path / "b", firing(), layout="full", links={POD_TEMPLATE: "https://example.org/pod"})

    assert "https://example.org/pod" == list_sections(project)["Firing.spec"].fields[1].type.parts[0].url
    assert () == project.check()


@pytest.mark.parametrize("addition", [{"fuel": text()}, {"hostname": text() | {"x-kubernetes-validations": IMMUTABLE}}])
def test_a_copy_with_a_field_or_rule_of_its_own_is_shown_down_to_that(tmp_path: Path, addition: Schema):
    document = firing()
    find_template(document)["properties"]["spec"]["properties"] |= addition

    sections = list_sections(load(tmp_path, document))
    types = {entry.name: str(entry.type) for entry in sections["Firing.spec.template.spec"].fields}

    assert addition.keys() <= types.keys()
    assert ("Container array", "PodOS") == (types["containers"], types["os"])


@pytest.mark.parametrize(
    "change",
    [
        {"default": "kiln"},
        {"enum": ["kiln"]},
        {"maxLength": 8},
        {"pattern": "^k"},
        {"description": "Is ignored."},
        {"type": "integer"},
    ],
    ids=lambda change: next(iter(change)),
)
def test_a_copy_with_a_changed_field_is_shown_down_to_that(tmp_path: Path, change: Schema):
    document = firing()
    fields = find_template(document)["properties"]["spec"]["properties"]
    for name, description in POD_TEXTS.items():
        fields[name]["description"] = description
    fields["os"]["properties"]["name"] |= change

    sections = list_sections(load(tmp_path, document))

    assert ["Firing.spec.template", "Firing.spec.template.spec", "Firing.spec.template.spec.os"] == list(sections)[2:]


@pytest.mark.data
@pytest.mark.parametrize(("default", "is_link"), [("", True), ("Unknown", False)])
def test_a_condition_may_have_the_default_message_of_kubernetes_1_38(tmp_path: Path, default: str, *, is_link: bool):
    definitions = json.loads(require_release("1.38").read_bytes())["definitions"]
    condition = definitions["io.k8s.apimachinery.pkg.apis.meta.v1.Condition"]
    time = condition["properties"]["lastTransitionTime"]
    condition["properties"]["lastTransitionTime"] = text(time["description"])
    condition["properties"]["message"]["default"] = default

    sections = list_sections(load(tmp_path, crd("Kiln", obj(condition=condition))))

    assert is_link == ("Kiln.spec.condition" not in sections)


def test_a_copy_that_requires_or_drops_a_field_is_not_a_link(tmp_path: Path):
    usual, stricter, smaller = (embed("io.k8s.api.core.v1.Container") for _ in range(3))
    usual["properties"]["ports"]["items"]["properties"]["protocol"]["default"] = "TCP"
    stricter["required"] = ["name", "image"]
    del smaller["properties"]["securityContext"]["properties"]["privileged"]

    sections = list_sections(load(tmp_path, crd("Kiln", obj(usual=usual, stricter=stricter, smaller=smaller))))

    assert ["smaller", "smaller.securityContext", "stricter"] == sorted(
        title.removeprefix("Kiln.spec.") for title in list(sections)[2:]
    )


def test_a_copy_that_makes_a_field_optional_is_not_a_link(tmp_path: Path):
    container = embed("io.k8s.api.core.v1.Container") | {"required": []}

    assert "Kiln.spec.burner" in list_sections(load(tmp_path, crd("Kiln", obj(burner=container))))


@pytest.mark.parametrize(
    ("addition", "is_link"), [("", True), ("\n---\nA note for developers.", True), (" Kilns ignore it.", False)]
)
def test_text_after_a_description_of_kubernetes_is_shown(tmp_path: Path, addition: str, *, is_link: bool):
    document = firing()
    fields = find_template(document)["properties"]["spec"]["properties"]
    fields["hostPID"]["description"] = POD_TEXTS["hostPID"].replace(" Optional", "\nOptional") + addition

    assert is_link != ("Firing.spec.template.spec" in list_sections(load(tmp_path, document)))


def test_a_type_that_its_author_described_anew_is_not_a_link(tmp_path: Path):
    container = embed("io.k8s.api.core.v1.Container")
    for name, field in container["properties"].items():
        field["description"] = f"Our own {name}."

    assert "Kiln.spec.burner" in list_sections(load(tmp_path, crd("Kiln", obj(burner=container))))


def test_a_linked_type_keeps_the_rules_about_itself(tmp_path: Path):
    template = embed(POD_TEMPLATE) | {"x-kubernetes-validations": [{"rule": "has(self.spec)"}]}
    spec = obj(one=template, many={"type": "array", "items": template})

    fields = list_sections(load(tmp_path, crd("Kiln", spec)))["Kiln.spec"].fields

    assert ["PodTemplateSpec array", "PodTemplateSpec"] == [str(each.type) for each in fields]
    assert [["has(self.spec)"]] * 2 == [[rule.code for rule in each.details.rules] for each in fields]


def test_an_overlay_inside_an_embedded_type_is_still_shown(tmp_path: Path, apiglot: Apiglot):
    start_project(apiglot, tmp_path, firing(), "layout: compact\n")
    overlay = "texts:\n  Firing.spec.template.spec.hostname: The name of the kiln.\n"
    write(tmp_path, {"model/overlay/pottery/firing-v1.yaml": overlay})

    assert "The name of the kiln." in {message.msgid for message in Project.load(tmp_path).languages.api_messages}


@pytest.mark.parametrize(
    ("setting", "findings", "is_whole"),
    [
        ("layout: compact", [], True),
        ("hide: ['*.Firing.spec.template.*']", [], False),
        # The sample is invalid without this required field.
        ("hide: ['*.template']", ["example-unused"], False),
    ],
)
def test_examples_and_schemas_know_the_fields_that_are_not_shown(tmp_path, apiglot, setting, findings, is_whole):
    project = Project.load(start_project(apiglot, tmp_path, firing(), f"examples: [samples]\n{setting}\n"))
    project.write_schemas(tmp_path / "schemas")

    assert findings == [finding.check for finding in project.check(only=["model"])]
    example = find_kind(project).example
    assert example
    assert is_whole == (SAMPLE.strip() == example.manifest) == ("burner" in example.manifest)
    assert "hostname" not in example.skeleton
    wrong = SAMPLE.replace("image:", "imago:")
    for name in ("firing_v1.json", "firing_v1-strict.json"):
        schema = json.loads((tmp_path / "schemas/en/pottery.example.org" / name).read_text())
        jsonschema.validate(yaml.safe_load(SAMPLE), schema)
    # A hidden field accepts any value.
    assert is_whole != jsonschema.Draft7Validator(schema).is_valid(yaml.safe_load(wrong))
    write(tmp_path, {"samples/firing.yaml": wrong})
    assert ["example-invalid"] == [each.check for each in Project.load(tmp_path).check(only=["model"])]


def test_diff_and_explain_reach_into_a_linked_type(tmp_path: Path, apiglot: Apiglot):
    changed = firing()
    del find_template(changed)["properties"]["spec"]["properties"]["hostname"]
    old = start_project(apiglot, tmp_path / "old", firing(), "layout: compact\n")
    new = start_project(apiglot, tmp_path / "new", changed, "layout: compact\n")

    compared = apiglot("diff", old, new)
    explained = apiglot("--project", old, "explain", "firing.spec.template.spec.hostname")

    assert (1, True) == (compared.exit_code, "hostname" in compared.stdout)
    assert 0 == explained.exit_code, explained.stderr
    assert "hostname" in explained.stdout


@pytest.mark.slow
def test_the_inside_of_a_linked_type_keeps_its_built_in_translation(tmp_path: Path):
    document = firing()
    find_template(document)["properties"]["spec"]["properties"]["hostPID"]["description"] = POD_TEXTS["hostPID"]
    compact, full = (load(tmp_path / each, document, layout=each, locales=["en", "uk"]) for each in ("compact", "full"))

    answers = [project.explain("firing.spec.template.spec.hostPID", locale="uk") for project in (compact, full)]

    assert POD_TEXTS["hostPID"] != answers[0]["description"] == answers[1]["description"]


def test_explain_reaches_into_repeated_shapes(tmp_path: Path):
    project = load(tmp_path, wheel())

    for parent in ("forProvider", "initProvider"):
        assert "When." == project.explain(f"wheel.spec.{parent}.pedalRef.policy.resolve")["description"]


def test_a_repeated_shape_has_one_section_which_lists_its_paths(tmp_path: Path):
    sections = list_sections(load(tmp_path, wheel()))
    reference = sections["Wheel.spec.forProvider.motorRef"]
    pedal = next(each for each in sections["Wheel.spec.forProvider"].fields if each.name == "pedalRef")

    assert 6 == len(sections)
    assert ("object", reference.anchor) == (str(pedal.type), pedal.type.parts[0].anchor)
    assert "Reference to the pedal." == pedal.details.blocks[0].text  # type: ignore[union-attr]
    assert reference.paths
    assert ["spec.forProvider.motorRef", "spec.forProvider.pedalRef"] == [each.text for each in reference.paths.paths]
    assert "Wheel.spec.forProvider.pedalRef" in reference.former_anchors


def test_a_type_with_most_fields_of_its_neighbour_refers_to_it(tmp_path: Path):
    section = list_sections(load(tmp_path, wheel()))["Wheel.spec.initProvider"]

    assert () == section.fields
    assert ["Has the same fields as Wheel.spec.forProvider, except region"] == list(
        map(str, section.details.constraints)
    )


@pytest.mark.parametrize("other", [text("Another."), text("The side.") | {"maxLength": 3}])
def test_shapes_that_differ_at_any_depth_keep_their_sections(tmp_path: Path, other: Schema):
    spec = obj(front=obj(hinge=obj(side=text("The side."))), back=obj(hinge=obj(side=other)))

    assert 6 == len(list_sections(load(tmp_path, crd("Kiln", spec))))


def test_a_type_that_a_rule_of_the_spec_is_about_stands_for_no_other(tmp_path: Path):
    door = obj(side=text("The side."))
    spec = obj(back=door, front=door) | {"x-kubernetes-validations": [{"rule": "has(self.back.side)"}]}

    assert {"Kiln.spec.back", "Kiln.spec.front"} <= list_sections(load(tmp_path, crd("Kiln", spec))).keys()


def test_a_description_with_its_own_message_context_is_not_merged(tmp_path: Path):
    door = obj(side=text("The side."))
    contexts = [{"path": "org.example.pottery.v1.Kiln.spec.front/side", "context": "front"}]

    project = load(tmp_path, crd("Kiln", obj(back=door, front=door)), message_contexts=contexts)

    assert "front" in {message.msgctxt for message in project.languages.api_messages}


def test_an_openapi_document_links_the_kubernetes_types_that_it_defines(tmp_path: Path):
    document = glazes()
    name = "io.k8s.api.core.v1.Toleration"
    document["definitions"][name] = obj("A toleration.", key=text("The key."))
    document["definitions"]["org.example.pottery.v1.PotSpec"]["properties"]["heat"] = {"$ref": f"#/definitions/{name}"}

    sections = list_sections(load(tmp_path, document))

    assert "Toleration" not in sections
    assert load_website_urls()[name] == sections["PotSpec"].fields[1].type.parts[0].url


@pytest.mark.parametrize("form", ["markdown", "hugo"])
def test_the_operations_of_a_crd_are_one_table_with_their_anchors(tmp_path: Path, apiglot: Apiglot, form: str):
    sources = write_sources(tmp_path / "crds", kiln())

    apiglot("generate", sources, "--format", form, "--output", tmp_path / "out", "--layout", "compact")

    page = (tmp_path / "out/pottery/kiln-v1.md").read_text()
    operations = page.partition("## Operations")[2]
    assert len(page) < 6_000
    assert (1, 0) == (operations.count("|---|---|---|"), operations.count("###"))
    assert {"create", "read", "list", "delete"} <= set(re.findall(r'<a id="([\w-]+)">', operations))


def test_the_option_overrides_the_setting_of_a_project(tmp_path: Path, apiglot: Apiglot):
    start_project(apiglot, tmp_path, kiln(), "layout: compact\noutputs: [{format: markdown, folder: out}]\n")
    page = tmp_path / "out/pottery/kiln-v1.md"

    apiglot("--project", tmp_path, "generate", "--layout", "full")
    assert "dryRun" in page.read_text()
    apiglot("--project", tmp_path, "generate")
    assert "dryRun" not in page.read_text()


@pytest.mark.slow
def test_a_compact_site_builds_without_a_broken_link(tmp_path: Path, apiglot: Apiglot):
    sources = write_sources(tmp_path / "crds", firing(), wheel())

    result = apiglot("build", sources, "--layout", "compact", "--strict", "--locale", "uk", "--site", tmp_path / "site")

    assert 0 == result.exit_code, result.output
    assert POD_TEMPLATE_URL in (tmp_path / "site/uk/reference/pottery/firing-v1/index.html").read_text()


@pytest.mark.slow
def test_a_build_of_sources_names_the_option_in_its_hint(tmp_path: Path, apiglot: Apiglot):
    result = apiglot("build", write_sources(tmp_path / "crds", kiln()), "--site", tmp_path / "site")

    assert "use --layout compact" in result.stderr


def test_a_new_project_is_compact(tmp_path: Path, apiglot: Apiglot):
    apiglot("init", tmp_path)

    assert "compact" == Project.load(tmp_path).config.layout


@pytest.mark.parametrize(
    ("setting", "has_hint"), [("", True), ("layout: full\n", False), ("operations: false\n", False)]
)
def test_a_project_without_a_layout_gets_a_hint_if_compact_would_halve_it(
    tmp_path: Path, apiglot: Apiglot, setting: str, *, has_hint: bool
):
    start_project(apiglot, tmp_path, kiln(), f"outputs: [{{format: markdown, folder: out}}]\n{setting}")

    assert has_hint == ("set `layout: compact` in apiglot.yml" in apiglot("--project", tmp_path, "generate").stderr)


@pytest.mark.parametrize(
    ("crds", "reference"), [("cnpg/crds", "cnpg.md"), ("bench/external-secrets", "external-secrets.md")]
)
@pytest.mark.ci_cases(crds=["cnpg/crds"])
def test_a_real_export_is_at_most_three_times_its_present_reference(
    data: Path, tmp_path: Path, crds: str, reference: str
):
    project = Project.from_sources(data / crds, settings={"layout": "compact"})
    project.generate(output=Output(format="markdown", folder=str(tmp_path)))

    size = sum(path.stat().st_size for path in tmp_path.rglob("*.md"))
    assert size <= 3 * (data / "old-pages" / reference).stat().st_size


def test_descriptions_tell_real_types_with_the_same_fields_apart(data: Path):
    project = Project.from_sources(data / "cnpg/crds/postgresql.cnpg.io_clusters.yaml", settings={"layout": "compact"})
    sections = list_sections(project)

    types = {
        each.name: str(each.type) for name in ("spec.affinity", "status") for each in sections[f"Cluster.{name}"].fields
    }

    assert "PodAffinity" == types["additionalPodAffinity"]
    assert "PodAntiAffinity" == types["additionalPodAntiAffinity"]
    assert ("Toleration array", "Condition array") == (types["tolerations"], types["conditions"])


@pytest.mark.data
def test_every_link_to_kubernetes_io_has_its_heading_there():
    site = require_data("website-1.38/uk")  # A translation keeps the paths and anchors of the English pages.

    for url in load_website_urls().values():
        page, anchor = url.partition("kubernetes-api/")[2].split("/#")
        assert f"{{#{anchor}}}" in (site / f"{page}.md").read_text(encoding="utf-8"), url
