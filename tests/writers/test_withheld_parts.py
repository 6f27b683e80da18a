"""Withholding a part takes its texts from every output, and leaves the texts of all public parts.

Each operation, type, field and tag of one model is withheld in turn. The seed spreads its types over files. Each
description is one word that names its part, and `predict` works out from the tables below which of them must remain.
"""

import random
import re
from functools import cache

import pytest
import yaml

from tests.support.command_line import run_apiglot
from tests.support.outputs import OUTPUTS, WRITTEN_OPENAPI
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

SEED = 1
OPERATIONS = {
    "audit": ("Staff", "Seed"),
    "sow": ("Beds", "Order"),
    "plant": ("Beds", "Tulip"),
    "water": ("Care", "Can"),
}
"""The tag and the body of each operation."""
TAGS = ("Staff", "Beds", "Care", "Notes")
TYPES = {
    "Seed": {"coat": "Coat"},
    "Coat": {"hardness": "string"},
    "Order": {"depth": "Depth"},
    "Depth": {"inches": "string"},
    "Plant": {"species": "string", "price": "string"},
    "Bulb": {"price": "string", "width": "Depth"},
    "Tulip": {"colour": "string"},
    "Can": {"litres": "string"},
}
KIND_TYPES = {"Shed": {"spec": "ShedSpec"}, "ShedSpec": {"doors": "string"}, "Building": {"floors": "string"}}
FIELDS = TYPES | KIND_TYPES
PARENTS = {"Bulb": "Plant", "Tulip": "Bulb", "ShedSpec": "Building"}
PARTS = (*OPERATIONS, *TAGS, *FIELDS, *(f"{owner}.{name}" for owner, fields in FIELDS.items() for name in fields))
CASES = [(part, way) for part in PARTS for way in ("internal", "hide") if way == "internal" or part not in TAGS]
EVERY_OUTPUT = (*OUTPUTS, *WRITTEN_OPENAPI)
KIND_PACKAGE = "com.example.yard.v1."


@cache
def spread_types(seed):
    """Return the types of each file. That of the kind is last."""
    names = random.Random(seed).sample(sorted(TYPES), len(TYPES))
    return [names[:3], names[3:6], names[6:], list(KIND_TYPES)]


def describe(part):
    return f"Textof{part.replace('.', 'dot')}end"


def write_model(root, files, part, way):
    def annotate(subject, **keys):
        mark = {"internal": True} if (subject, "internal") == (part, way) else {}
        return keys | {"description": describe(subject)} | mark

    def define(owner):
        fields = [annotate(f"{owner}.{name}", name=name, type=type_) for name, type_ in FIELDS[owner].items()]
        return annotate(owner, name=owner, type=PARENTS.get(owner, "object"), fields=fields)

    *shared, kind = ({"definitions": list(map(define, names))} for names in files)
    model = {f"definitions/{file['definitions'][0]['name'].lower()}": file for file in shared}
    header = {"group": "yard.example.com", "version": "v1", "kind": "Shed", "plural": "sheds", "scope": "Cluster"}
    model["yard/shed-v1"] = header | {"operations": "none"} | kind
    model["discovery"] = {
        "all": {"consumes": ["application/json"]},
        "tags": [annotate(tag, name=tag) for tag in TAGS],
        "operations": [
            annotate(name, id=name, tag=tag, method="POST", path=f"/{name}", body={"type": body})
            for name, (tag, body) in OPERATIONS.items()
        ],
    }
    run_apiglot("init", root, "--locales", "en,uk")
    write(root / "model", {f"{stem}.yaml": yaml.safe_dump(data) for stem, data in model.items()})
    if way == "hide":
        package = KIND_PACKAGE if part.partition(".")[0] in KIND_TYPES else ""
        with (root / "apiglot.yml").open("a", encoding="utf-8") as settings:
            settings.write(f"hide: [{package}{part}]\n")


def list_ancestors(name):
    return [PARENTS[name], *list_ancestors(PARENTS[name])] if name in PARENTS else []


def predict(files, part, way):
    """Return the parts whose descriptions stay."""
    operations = {name: row for name, row in OPERATIONS.items() if part not in (name, row[0])}
    tags = {"Notes", *(tag for tag, _ in operations.values())} - {part}
    # The author withholds a whole file with its first type.
    gone = next((set(names) for names in files if names[0] == part), {part})

    def list_public_fields(owner):
        for name, type_ in FIELDS[owner].items():
            is_withheld = part in (f"{each}.{name}" for each in (owner, *list_ancestors(owner)))
            comes_from_part = part == type_ or (part in list_ancestors(owner) and name in FIELDS[part])
            if not is_withheld and not (way == "internal" and comes_from_part):
                yield name, type_

    reached = ["Shed", *(body for _, body in operations.values())]
    if way == "hide" and part not in OPERATIONS:
        reached = list(FIELDS)  # Hiding a type or field does not hide the types that it uses.
    public = {*operations, *tags}
    for owner in reached:  # The list grows during the loop.
        if owner in FIELDS and owner not in gone | public:
            fields = dict(list_public_fields(owner))
            public |= {owner, *(f"{owner}.{name}" for name in fields)}
            reached += (*fields.values(), PARENTS.get(owner))
    return public


def check_outputs(root, seed, part, way, outputs):
    files = spread_types(seed)
    write_model(root, files, part, way)
    public = predict(files, part, way)
    of_kind = {name for name in public if name.partition(".")[0] in KIND_TYPES}
    for output in outputs:
        output.produce(root)
        text = "\n".join(file.read_text("utf-8", "replace") for file in output.list_files(root, "uk"))
        words = set(re.findall(r"Textof\w+?end", text))
        shown = {name for name in PARTS if describe(name) in words}

        assert shown <= public, output
        if output.writer == "schemas":
            # They describe a kind's values, so the text of a field takes the place of that of its type.
            if of_kind >= {*KIND_TYPES, "Shed.spec"}:
                assert {name for name in of_kind if "." in name} <= shown
            if way == "hide" and "." in part and part.partition(".")[0] in KIND_TYPES:
                assert f'"{part.partition(".")[2]}"' in text
        elif output.syntax == "source":
            assert public - of_kind == shown, output
        elif output.has_descriptions:
            assert public == shown, output


@pytest.mark.parametrize(("part", "way"), CASES)
def test_withholding_takes_exactly_the_private_texts(tmp_path, part, way):
    """Each case reads the pages and the OpenAPI document. Each other output is read by one case."""
    pages, document = (output for output in EVERY_OUTPUT if output.name in ("pages", "openapi-json"))
    further = dict(zip(random.Random(SEED).sample(CASES, len(EVERY_OUTPUT)), EVERY_OUTPUT, strict=True))
    outputs = filter(None, (pages, document, further.get((part, way))))

    check_outputs(tmp_path / "project", SEED, part, way, outputs)


@pytest.mark.parametrize(("part", "way"), CASES)
@pytest.mark.repeats("test_withholding_takes_exactly_the_private_texts")
def test_withholding_holds_in_every_output_with_other_files(tmp_path, part, way):
    check_outputs(tmp_path / "project", SEED + CASES.index((part, way)), part, way, EVERY_OUTPUT)
