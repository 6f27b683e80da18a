"""What a file may be: YAML or JSON, one document or several, and how everything else is refused."""

import json
from typing import Any

import pytest
from apiglot.errors import SourceError
from apiglot.sources import InputFile, Limits, left_out_lines

from tests.sources.build import api, crd_data, document, result, text, v2

SCHEMA = {"type": "object", "properties": {"spec": {"type": "object"}}}


def widget(kind: str) -> dict[str, Any]:
    data = crd_data(SCHEMA)
    data["spec"]["names"] = {"kind": kind, "plural": f"{kind.lower()}s"}
    return data


def kinds(*documents: InputFile) -> list[str]:
    return [resource.kind for resource in api(*documents).resources]


def test_json_and_yaml_are_read_whatever_the_name():
    data = json.dumps(widget("A"))

    for name in ("a.json", "a.yaml", "a", "-"):
        assert ["A"] == kinds(text(data, name))
    assert ["A"] == kinds(text("# a comment\n" + data, "a.json"))


def test_flow_style_in_a_yaml_file_is_yaml():
    data = "{swagger: '2.0', definitions: {a.B: {type: string}}}"

    assert 1 == len(api(text(data)).common)


def test_a_file_may_hold_several_documents_and_empty_ones():
    data = f"---\n---\n{json.dumps(widget('A'))}\n---\n# nothing\n---\n{json.dumps(widget('B'))}\n...\n"

    assert ["A", "B"] == kinds(text(data))


@pytest.mark.parametrize("kind", ["List", "CustomResourceDefinitionList"])
def test_documents_may_stand_in_a_list(kind: str):
    assert ["A", "B"] == kinds(document({"apiVersion": "v1", "kind": kind, "items": [widget("B"), widget("A")]}))


def test_other_objects_beside_crds_are_reported():
    namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: n}\n"
    found = result(text(f"{namespace}---\n{json.dumps(widget('A'))}"))

    assert [("other-object", "Namespace", "a.yaml:1")] == [(i.reason, i.what, i.where) for i in found.left_out]


def test_many_other_objects_are_one_line_that_counts_each_kind():
    others = [{"kind": kind} for kind in ("Role", "Role", "Deployment", "Role")]
    found = result(document([*others, widget("A")]))

    line = "Role (3 times), Deployment (4 in all): not an API description, first in a.json"
    assert [line] == list(left_out_lines(found.left_out))


FOREIGN = {
    "kustomization.yaml": "resources: [crd.yaml]",
    "deployment.yaml": "kind: Deployment",
    "empty.yaml": "",
    "broken.json": '{"swagger": ',
    "old.yaml": "apiVersion: apiextensions.k8s.io/v1beta1\nkind: CustomResourceDefinition",
    "patch.yaml": "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nspec: {conversion: {}}",
    "bad-crd.yaml": "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nspec: {versions: []}",
    "template.yaml": "{{- if .Values.crds }}\na: 1\n{{- end }}",
}


def found_in_folder(name: str, content: str) -> InputFile:
    return InputFile(name=name, source="folder", data=content.encode(), found=True)


@pytest.mark.parametrize("name", FOREIGN)
def test_what_a_folder_holds_beside_its_documents_is_left_out_and_named(name: str):
    foreign, crd = found_in_folder(name, FOREIGN[name]), found_in_folder("crd.yaml", json.dumps(widget("A")))

    (line,) = left_out_lines(result(foreign, crd).left_out)
    assert ["A"] == kinds(foreign, crd)
    assert name in line or "Deployment" in line


def test_a_strict_import_refuses_a_file_of_a_folder_that_cannot_be_read():
    crd = found_in_folder("crd.yaml", json.dumps(widget("A")))

    with pytest.raises(SourceError, match=r"^broken\.json:1: not JSON"):
        api(found_in_folder("broken.json", FOREIGN["broken.json"]), crd, strict=True)
    assert ["A"] == [each.kind for each in api(found_in_folder("a.yaml", "a: 1"), crd, strict=True).resources]


def test_a_folder_without_a_document_says_what_it_holds():
    template = "this is a Helm template; render it first with `helm template CHART --include-crds`"

    with pytest.raises(SourceError, match=f"nothing to import.*; left out: template.yaml: {template}"):
        api(found_in_folder("template.yaml", FOREIGN["template.yaml"]))


@pytest.mark.parametrize(
    "line",
    [
        "{{- if .Values.crds.install }}",
        "labels: {{- include 'x.labels' . | nindent 4 }}",
        "labels:\n    {{- include 'x.labels' . | nindent 4 }}\n    x: y",
        "{{ toYaml .Values.extra }}\n---",
        "- {{ .Values.first }}",
    ],
)
def test_a_helm_template_says_how_it_is_rendered(line: str):
    with pytest.raises(SourceError, match=r"^a\.yaml:\d: this is a Helm template; render it first with `helm template"):
        api(text(f"{line}\n{json.dumps(widget('A'))}"))


def test_braces_in_a_text_are_no_template():
    data = widget("A")
    data["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["description"] = "Use\n{{ .name }}"

    assert ["A"] == kinds(text(json.dumps(data)))
    with pytest.raises(SourceError, match="not YAML"):
        api(text("a: '{{ .name }}'\n\tb: 1"))


def test_a_byte_order_mark_is_no_part_of_the_text():
    assert ["A"] == kinds(text(b"\xef\xbb\xbf" + json.dumps(widget("A")).encode()))


def test_the_order_of_the_files_does_not_matter():
    first, second = text(json.dumps(widget("A")), "1.yaml"), text(json.dumps(widget("B")), "2.yaml")

    assert result(first, second) == result(second, first)


@pytest.mark.parametrize(
    ("match", "content", "name"),
    [
        (r"^a\.yaml: the file is empty", "", "a.yaml"),
        (r"^a\.yaml: the file is empty", "# nothing\n---\n", "a.yaml"),
        (r"^a\.json: the file is empty", '{"kind": "List", "items": []}', "a.json"),
        (r"^a\.json:3: not JSON: the file ends too early", '{\n"swagger": "2.0",\n', "a.json"),
        (r"^a\.json:2: not JSON: Expecting ',' delimiter", '{"swagger": "2.0"\n"paths": {}}', "a.json"),
        (r"^a\.yaml:2: not YAML: ", "a:\n\tb: 1\n", "a.yaml"),
        (r"^a\.yaml:2: not UTF-8", b"a: 1\n\xff\xfe", "a.yaml"),
        (r"^a\.yaml: .*hello.* is neither an OpenAPI .* nor a CustomResourceDefinition", "hello: world", "a.yaml"),
        (r"^a\.yaml: Deployment d is neither", "kind: Deployment\nmetadata: {name: d}", "a.yaml"),
        (r"^a\.yaml: a single value is neither", "just text", "a.yaml"),
        (r"keys info, item is neither .*; if .*, convert it to OpenAPI first$", '{"info": {}, "item": []}', "a.json"),
        (r"`kubectl get crd -o yaml`$", "apiVersion: clay.example.com/v1\nkind: Kiln", "a.yaml"),
        (r"`kubectl get crd -o yaml`$", "{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: Pod}]}", "a.yaml"),
        (r"convert it to OpenAPI first$", "asyncapi: 3.0.0", "a.yaml"),
        (r"convert it to OpenAPI first$", '{"kind": "discovery#restDescription"}', "a.json"),
        (
            r"^a\.json: this is an error response from an API server: forbidden: no; download",
            '{"kind": "Status", "apiVersion": "v1", "status": "Failure", "message": "forbidden: no"}',
            "a.json",
        ),
        (
            r"^a\.json: this is a Git LFS pointer; .*`git lfs pull`",
            "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n",
            "a.json",
        ),
        (r"^a\.yaml: this is a web page, not an API document; download", "<!DOCTYPE html>\n<html>", "a.yaml"),
        (r"^a\.json: the file is compressed; unpack it with `gunzip`", b"\x1f\x8b\x08\x00", "a.json"),
        (r"^a\.json#/openapi: OpenAPI 4\.0\.0; only 2\.0 and 3\.0 to 3\.2", '{"openapi": "4.0.0"}', "a.json"),
        (r"^a\.json#/swagger: Swagger 1\.2", '{"swagger": "1.2"}', "a.json"),
        (
            r"#/apiVersion: apiextensions\.k8s\.io/v1beta1 CRDs are not supported; export it as v1",
            "apiVersion: apiextensions.k8s.io/v1beta1\nkind: CustomResourceDefinition",
            "a.yaml",
        ),
        (r"^a\.json: the document has no schemas and no paths", '{"swagger": "2.0"}', "a.json"),
        (r"must be a mapping", '{"swagger": "2.0", "definitions": ["a"]}', "a.json"),
        (r"NaN is not a JSON value", '{"swagger": "2.0", "a": NaN}', "a.json"),
        (r"1e999 is not a JSON value", '{"swagger": "2.0", "a": 1e999}', "a.json"),
        (r"unpaired surrogate escape", '{"swagger": "2.0", "a": "\\ud800"}', "a.json"),
        (r"too many digits", '{"swagger": "2.0", "a": ' + "9" * 5000 + "}", "a.json"),
        (r"nested too deep", '{"swagger": "2.0", "a": ' + "[" * 100_000 + "]" * 100_000 + "}", "a.json"),
        (r"document is nested", '{"swagger": "2.0", "a": ' + '[{"a": ' * 1500 + "1" + "}]" * 1500 + "}", "a.json"),
        (r"nested more than 200 deep", "a: " + "{a: " * 1000 + "1" + "}" * 1000, "a.yaml"),
        (r"^a\.yaml:1: ", "- " * 10_000 + "a", "a.yaml"),
    ],
)
def test_bad_input_gets_one_line_that_says_where_and_what(match: str, content: str | bytes, name: str):
    with pytest.raises(SourceError, match=match) as caught:
        api(text(content, name))
    assert "\n" not in str(caught.value)


def test_nothing_to_import_is_an_error():
    with pytest.raises(SourceError, match="nothing to import"):
        api()


def test_a_document_above_the_limit_is_refused():
    with pytest.raises(SourceError, match="larger than 10 bytes"):
        api(v2({"a.B": {}}), limits=Limits(size=10))


def test_a_surrogate_pair_is_one_character():
    data = '{"swagger": "2.0", "definitions": {"a.B": {"description": "\\ud83d\\ude00"}}}'

    assert "😀" == next(api(text(data, "a.json")).definitions()).description
