"""A parameter's key stays with its operations, whatever the source gains, loses or rewords."""

import random

import pytest
from apiglot.model.api import Api
from apiglot.model.merging import merge_import
from apiglot.model.parameter_keys import list_kubernetes_parameters
from msgspec.structs import replace

from tests.sources.build import crd, result, v3

EMPTY = Api()


def describe(texts, name="q", **details):
    """A document with an operation for each path, whose parameter has the given description."""
    paths = {}
    for path, text in texts.items():
        parameter = {"name": name, "in": "query", "description": text, "schema": {"type": "string"}}
        paths[path] = {"get": {"tags": [path.split("/")[1]], "parameters": [parameter], **details}}
    return v3({}, paths)


def take_in(model, *documents, own_keys=()):
    imported = result(*documents, parameters=list_kubernetes_parameters(model))
    sources = frozenset(document.source for document in documents)
    return merge_import(model, imported.api, sources, lambda entry: entry[1] in own_keys, imported.alternative_keys).api


def list_keys(model):
    return {operation.path: operation.parameters[0] for operation in model.standalone_operations}


def list_texts(model):
    texts = {parameter.key: parameter.description for parameter in model.parameters}
    return {path: texts[key] for path, key in list_keys(model).items()}


UPDATES = {
    "a commoner namesake": ({"/a": "A."}, {"/a": "A.", "/b": "B.", "/b/c": "B."}, ["q", "q.b", "q.b"]),
    "the first one is removed": ({"/a": "A.", "/b": "B."}, {"/b": "B."}, ["q.b"]),
    "one goes and one comes": ({"/a": "A."}, {"/b": "B."}, ["q.b"]),
    "swapped texts": ({"/a": "A.", "/b": "B."}, {"/a": "B.", "/b": "A."}, ["q", "q.b"]),
    "two become identical": ({"/a": "A.", "/b": "B."}, {"/a": "A.", "/b": "A."}, ["q", "q.b"]),
    "most are reworded": (
        {"/a": "A.", "/b": "A.", "/c": "A."},
        {"/a": "B.", "/b": "B.", "/c": "A."},
        ["q.a", "q.a", "q"],
    ),
    "all paths change": ({"/a": "A.", "/b": "B."}, {"/c": "B.", "/d": "A."}, ["q.b", "q"]),
    "an operation joins": ({"/a": "A.", "/b": "B."}, {"/a": "A.", "/b": "C.", "/c": "C."}, ["q", "q.b", "q.b"]),
}


@pytest.mark.parametrize(("old", "new", "keys"), UPDATES.values(), ids=UPDATES)
def test_an_update_keeps_keys_with_their_operations(old, new, keys):
    model = take_in(take_in(EMPTY, describe(old)), describe(new))

    assert dict(zip(new, keys, strict=True)) == list_keys(model)
    assert new == list_texts(model)


def test_a_moved_and_reworded_operation_is_found_by_its_id():
    model = take_in(EMPTY, describe({"/v1": "Old."}, operationId="find"))

    assert {"/v2": "q"} == list_keys(take_in(model, describe({"/v2": "New."}, operationId="find")))


def test_a_hashed_key_of_an_earlier_release_stays():
    model = take_in(EMPTY, describe({"/a": "A."}))
    operation, parameter = (
        replace(*model.standalone_operations, parameters=("q.d9b177",)),
        replace(*model.parameters, key="q.d9b177"),
    )
    stored = replace(model, standalone_operations=(operation,), parameters=(parameter,))

    assert {"/a": "q.d9b177", "/b": "q.b"} == list_keys(take_in(stored, describe({"/a": "New.", "/b": "B."})))


def test_a_hand_written_parameter_stays_with_its_operations():
    model = take_in(EMPTY, describe({"/a": "Ours.", "/b": "Ours."}))

    model = take_in(model, describe({"/a": "A.", "/b": "B.", "/c": "C.", "/d": "C."}), own_keys={"q"})

    assert {"/a": "Ours.", "/b": "Ours.", "/c": "C.", "/d": "C."} == list_texts(model)


@pytest.mark.parametrize("steps", [["crd", "rest"], ["rest", "crd"], ["crd rest"]], ids=" then ".join)
def test_a_crd_and_a_rest_api_each_keep_their_own_limit(steps):
    documents = {"crd": replace(crd({}), name="crd.json", source="crd"), "rest": describe({"/a": "Books."}, "limit")}
    model = EMPTY
    for step in steps:
        model = take_in(model, *map(documents.get, step.split()))

    assert {"/a": "Books."} == list_texts(model)
    assert not any(list_keys(model)["/a"] in operation.parameters for operation in model.resources[0].operations)
    assert model == take_in(model, *documents.values())


@pytest.mark.parametrize("seed", range(5))
def test_no_unchanged_parameter_changes_its_key_in_a_random_history(seed):
    generator = random.Random(seed)
    paths = [f"/{tag}/{item}" for tag in "abc" for item in "wxyz"]
    model, texts = EMPTY, {}
    for _ in range(30):
        old_keys, old_texts = list_keys(model), dict(texts)
        for path in generator.sample(paths, 2):
            texts.pop(path, None)
        for path in generator.sample(paths, 3):
            texts[path] = f"Text {generator.randrange(6)}."

        model = take_in(model, describe(texts))

        assert texts == list_texts(model)
        for path, _ in old_texts.items() & texts.items():
            assert old_keys[path] == list_keys(model)[path]
        assert model == take_in(model, describe(texts))
