"""What a server receives from the printed command of each choice."""

import json
import re
import shutil
from collections import Counter

import pytest
from apiglot.document.rest.bodies.samples import BodySamples
from apiglot.document.rest.curl import format_command
from apiglot.document.rest.request_builder import RequestBuilder
from apiglot.model.views.idioms import resolve_idioms
from apiglot.sources import InputFile
from msgspec.structs import replace

from tests.rest import oracle
from tests.rest.bodies import FILE, FORM, MULTIPART, STRING, requiring
from tests.rest.documents import CORE_DOCUMENTS, SMALL_DOCUMENTS
from tests.rest.printed_samples import print_command
from tests.rest.receiver import FILE_CONTENT, parse_body, receive
from tests.sources.build import SPECS, api, document

pytestmark = pytest.mark.skipif(not (shutil.which("curl") and shutil.which("sh")), reason="needs curl and a shell")


@pytest.fixture
def receiver(tmp_path):
    with receive(tmp_path) as running:
        yield running


def send_every_choice(source, receiver):
    """Yield the operation, the sample and the request that arrived, for each command that a page can print."""
    model = resolve_idioms(api(source))
    samples = BodySamples({each.name: each for each in model.definitions()})
    parameters = {parameter.key: parameter for parameter in model.parameters}
    for stated in (each for each in model.standalone_operations if not each.webhook):
        operation = replace(stated, servers=(receiver.url,))
        builder = RequestBuilder(operation, map(parameters.get, operation.parameters), model.sources[0], samples)
        for sample in samples.list_choices(operation, operation.body).samples if operation.body else [None]:
            command = format_command(builder.build(sample))
            form_values = [(part.name, part.text) for part in sample.parts] if sample else ()
            yield operation, sample, receiver.run(command, form_values)


def dump_without(files, value):
    """An upload sends the reader's files in place of the example's."""
    return json.dumps({name: value[name] for name in value if name not in files} if files else value)


def check_document(path, receiver):
    """Validate what each command sends against the document, and count the commands by what was checked."""
    counts, compared = Counter(), set()
    source = InputFile(name=path.name, source="test", data=path.read_bytes(), path=path)
    for operation, sample, request in send_every_choice(source, receiver):
        assert operation.method == request.method
        counts["commands"] += 1
        if sample is None or not sample.is_sendable:
            counts["from a file or variables"] += sample is not None
            continue

        media = oracle.find_media(path, operation, None, sample.media_type)
        schema = media.get("schema", {})
        assert request.content_type.startswith(sample.media_type.replace("*/*", ""))
        value = parse_body(request, schema)
        errors = oracle.find_errors(schema, value, is_request=True)
        if errors and sample.example and not sample.is_borrowed:
            assert value in oracle.list_examples(media), operation.request
            counts["sent as written"] += 1
            continue
        assert [] == errors, (operation.request, sample.name)
        counts["validated"] += 1

        valid = [each for each in oracle.list_examples(media) if not oracle.find_errors(schema, each, is_request=True)]
        if valid and (operation.request, sample.media_type) not in compared:
            compared.add((operation.request, sample.media_type))
            files = {part.name for part in sample.parts if part.is_file}
            assert dump_without(files, valid[0]) == dump_without(files, value), operation.request
            counts["equal to the first valid example"] += 1
    return counts


@pytest.mark.slow
@pytest.mark.data
@pytest.mark.parametrize("name", CORE_DOCUMENTS)
@pytest.mark.ci_cases(name=SMALL_DOCUMENTS)
def test_every_command_of_a_real_document_sends_a_valid_body(data, name, receiver):
    counts = check_document(data / name, receiver)

    print(name, dict(counts))  # noqa: T201 - shown by `pytest -s`
    assert counts["validated"] > counts["from a file or variables"]


def test_each_named_example_and_alternative_arrives_valid(receiver):
    counts = check_document(SPECS / "rest/choices.yaml", receiver)

    assert (9, 9, 2) == (counts["commands"], counts["validated"], counts["equal to the first valid example"])


def send(receiver, media_type, schema, **media):
    body = {"content": {media_type: {"schema": schema, **media}}}
    source = document({"openapi": "3.1.0", "paths": {"/a": {"post": {"requestBody": body}}}})
    _, sample, request = next(send_every_choice(source, receiver))
    return sample, request


@pytest.mark.parametrize("media_type", [FORM, MULTIPART])
@pytest.mark.parametrize("name", ["o:tag", "a b", "a[b]", "größe", "a&b%20", "$HOME`id`", "@a", "it's"])
@pytest.mark.parametrize("text", ["@a;type=b <c & d+e", None])
def test_the_name_and_value_of_a_field_arrive_unchanged(receiver, media_type, name, text):
    _, request = send(receiver, media_type, requiring(**{name: STRING | {"example": text}}))

    ((received_name, received_text, *_),) = request.parts
    assert name == received_name
    assert received_text in ([text] if text else ["string", "1"])


@pytest.mark.parametrize(
    ("value", "encoding", "expected"),
    [
        (["x", "y"], {}, "a=x&a=y"),
        (["x", "y"], {"explode": False}, "a=x,y"),
        (["x", "y"], {"style": "pipeDelimited"}, "a=x%7Cy"),
        ({"b": 1}, {"style": "form"}, "b=1"),
        ({"b": [{"c": True}]}, {"style": "deepObject"}, "a[b][0][c]=true"),
        ("x/y", {"allowReserved": True}, "a=x/y"),
        ([1], {"contentType": "application/json"}, "a=%5B1%5D"),
    ],
)
def test_the_panel_and_the_command_follow_the_encoding_of_a_form(receiver, value, encoding, expected):
    sample, request = send(receiver, FORM, requiring(a={}), example={"a": value}, encoding={"a": encoding})

    assert expected == sample.text == request.body.decode()


def test_a_list_in_a_swagger_form_is_joined_with_commas(receiver):
    field = {"name": "a", "in": "formData", "type": "array", "items": STRING, "default": ["x", "y"]}
    source = document({"swagger": "2.0", "paths": {"/a": {"post": {"parameters": [field]}}}})

    assert [b"a=x,y"] == [request.body for *_, request in send_every_choice(source, receiver)]


@pytest.mark.parametrize(
    ("items", "part"),
    [
        (requiring(b=STRING), ("a", '{"b": "string"}', "application/json", None)),
        ({}, ("a", FILE_CONTENT, "application/octet-stream", "upload")),
    ],
)
def test_a_repeated_field_of_a_swagger_form_is_sent_as_in_openapi_3(receiver, items, part):
    field = {"name": "a", "in": "formData", "type": "array", "items": items, "collectionFormat": "multi"}
    operation = {"consumes": [MULTIPART], "parameters": [field | {"required": True}]}
    source = document({"swagger": "2.0", "paths": {"/a": {"post": operation}}})

    assert [[part]] == [request.parts for *_, request in send_every_choice(source, receiver)]


@pytest.mark.parametrize("name", ["one, two.png", "one;type=two.png"])
def test_curl_uploads_a_file_whose_name_has_its_separators(receiver, name):
    (receiver.folder / name).write_text(FILE_CONTENT)
    command = print_command("/a", "post", requestBody={"content": {MULTIPART: {"schema": requiring(image=FILE)}}})

    request = receiver.run(re.sub(r'"\S+/a"', f'"{receiver.url}/a"', command), upload=name)

    assert [("image", FILE_CONTENT, "image/png", name)] == request.parts


@pytest.mark.parametrize("title", ["Dawn", 'a;type=text/html "b" \\'])
def test_an_upload_sends_its_optional_file_and_an_object_as_json(receiver, title):
    schema = {"properties": {"image": FILE, "label": requiring(title=STRING)}}
    encoding = {"image": {"contentType": "image/png"}}

    sample, request = send(receiver, MULTIPART, schema, example={"label": {"title": title}}, encoding=encoding)

    label = json.dumps({"title": title})
    assert [("label", label, "application/json", None), ("image", FILE_CONTENT, "image/png", "upload")] == request.parts
    assert f'name="label"\nContent-Type: application/json\n\n{label}\n' in sample.text


def test_an_example_of_an_upload_need_not_have_the_required_file(receiver):
    sample, request = send(receiver, MULTIPART, requiring(photo=FILE, size={"type": "integer"}), example={"size": "3"})

    assert ("author", "") == (sample.origin, sample.problem)
    assert [("size", "3"), ("photo", FILE_CONTENT)] == [part[:2] for part in request.parts]


@pytest.mark.parametrize("text", ["@upload", "<upload", "(", " x "])
def test_a_part_with_a_content_type_never_makes_curl_read_a_file(receiver, text):
    encoding = {"a": {"contentType": "text/csv;headers=@upload"}}

    _, request = send(receiver, MULTIPART, requiring(a=STRING), example={"a": text}, encoding=encoding)

    assert [("a", text, "text/csv", None)] == request.parts


def test_the_example_of_a_file_is_shown_but_the_file_is_sent(receiver):
    sample, request = send(receiver, "image/png", FILE, example="<binary>")

    assert ("<binary>", FILE_CONTENT) == (sample.text, request.body.decode())


def test_a_wrong_example_of_the_body_is_sent_as_written(receiver):
    sample, request = send(receiver, "application/json", requiring(a=STRING), example={"a": 1})

    assert ("$.a: type: string", '{"a": 1}') == (sample.problem, request.body.decode())


@pytest.mark.parametrize("media_type", [MULTIPART, "multipart/mixed"])
def test_a_multipart_body_without_known_parts_has_a_boundary(receiver, media_type):
    _, request = send(receiver, media_type, {"type": "object"})

    assert request.content_type.startswith(f"{media_type}; boundary=")
    assert [FILE_CONTENT] == [text for _, text, *_ in request.parts]


def test_a_multipart_body_that_is_read_from_a_file_names_its_boundary(receiver):
    example = '--edge\r\nContent-Disposition: form-data; name="a"\r\n\r\n1\r\n--edge--'

    _, request = send(receiver, MULTIPART, {}, example=example)

    assert f'{MULTIPART}; boundary="edge"' == request.content_type


@pytest.mark.parametrize("field", [{}, {"type": "array", "items": {}}])
def test_a_part_without_a_type_is_a_file(receiver, field):
    _, request = send(receiver, MULTIPART, requiring(photo=field, note={"example": "hi"}))

    assert [("photo", FILE_CONTENT), ("note", "hi")] == [part[:2] for part in request.parts]
