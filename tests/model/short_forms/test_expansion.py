"""A short form means what its long form means, and a mistake in one names the author's line."""

import json
import random

import pytest
import yaml
from apiglot.errors import ModelError
from apiglot.model.short_forms.implied import API_VERSION, KIND, LIST_METADATA, META, METADATA
from apiglot.model.storage.files import format_file, load_model, split_into_files
from apiglot.project import Project
from msgspec.structs import replace

from tests.model.short_forms.lamp import LAMP, PAGE, build_crd


def load(operations="standard"):
    return load_model({PAGE: LAMP.replace("standard", operations)})


def draw_definitions(seed, kind, prefix):
    """Return the same random types for any prefix of their names."""
    rng = random.Random(seed)
    names = [prefix + name for name in (kind, *rng.sample(["Spec", "Status", "Rule", "Time"], rng.randint(0, 4)))]
    definitions = []
    for name in names:
        fields = []
        for field in rng.sample(["spec", "age", "size", "limits"], rng.randint(1, 4)):
            shape = rng.choice(["{}", "[]{}", "map[string][]{}", "oneOf(boolean, {})"])
            fields.append({"name": field, "type": shape.format(rng.choice([*names, "string", "integer(int32)"]))})
        definitions.append({"name": name, "fields": fields})
    return definitions


def spell_out(definitions, gvk):
    kind, first = gvk["kind"], definitions[0]
    common = [
        {"name": "apiVersion", "type": "string", "description": API_VERSION},
        {"name": "kind", "type": "string", "description": KIND},
    ]
    first["kinds"] = [gvk]
    names = [field["name"] for field in first["fields"]]
    first["fields"][:0] = [*common, {"name": "metadata", "type": f"{META}.ObjectMeta", "description": METADATA}]
    if names == sorted(names):
        first["fields"].sort(key=lambda field: field["name"])
    items = {"name": "items", "type": f"[]{first['name']}", "required": True}
    list_type = {
        "name": f"{first['name']}List",
        "kinds": [gvk | {"kind": f"{kind}List"}],
        "description": f"A list of {kind} objects.",
        "fields": [
            common[0],
            items | {"description": f"The {kind} objects in the list."},
            common[1],
            {"name": "metadata", "type": f"{META}.ListMeta", "description": LIST_METADATA},
        ],
    }
    return [*definitions, list_type]


@pytest.mark.parametrize("seed", range(20))
def test_random_resources_are_equal_in_the_short_and_the_long_form(seed, tmp_path):
    rng = random.Random(seed)
    kind, version = rng.choice(["Lamp", "Oven"]), rng.choice(["v1", "v2beta1"])
    gvk = {"group": "light.example.com", "version": version, "kind": kind}
    head = gvk | {"plural": f"{kind.lower()}s", "scope": rng.choice(["Namespaced", "Cluster"])}
    head["status_subresource"] = rng.random() < 0.5
    if rng.random() < 0.5:
        head["scale_subresource"] = {"spec_replicas_path": ".spec.size", "status_replicas_path": ".status.size"}
    (tmp_path / "crd.json").write_text(json.dumps(build_crd(head)))
    files, stem = (
        split_into_files(Project.from_sources(tmp_path / "crd.json").imported),
        f"light/{kind.lower()}-{version}",
    )
    short = head | {"operations": "standard", "definitions": draw_definitions(seed, kind, "")}
    long = head | {
        "operations": yaml.safe_load(format_file(files[stem], stem))["operations"],
        "definitions": spell_out(draw_definitions(seed, kind, f"com.example.light.{version}."), gvk),
    }

    expected = load_model({f"{stem}.yaml": json.dumps(long), "parameters.yaml": format_file(files["parameters"], "")})

    assert load_model({f"{stem}.yaml": json.dumps(short)}) == expected


def test_a_file_that_earlier_releases_accepted_gets_nothing_implied():
    text = LAMP.replace("operations: standard\n", "").replace("type: LampSpec", 'type: ref("LampSpec")')

    lamp, spec = load_model({PAGE: text}).definitions()

    assert (lamp.name, lamp.kinds, len(lamp.fields), spec.name) == ("Lamp", (), 1, "LampSpec")


def test_a_resource_adds_drops_and_changes_single_operations():
    before = {each.id: each for each in load().operations()}
    blink = "{id: blink<<kind>>, action: post, path: '/<<collection>>/{name}/blink'}"
    changes = f"{{extends: standard, drop: [patch], change: {{read: {{deprecated: true}}}}, add: {{blink: {blink}}}}}"

    after = {each.id: each for each in load(changes).operations()}

    added, read = after.pop("blinkLamp"), "readLightExampleComV1NamespacedLamp"
    assert (added.method, added.parameters) == ("POST", ("name.Lamp", "namespace"))
    del before["patchLightExampleComV1NamespacedLamp"]
    assert after == before | {read: replace(before[read], deprecated=True)}


def test_a_projects_own_sets_groups_and_parameters_win():
    sets = "parameter_groups: {watch: [<<built_in>>, room], list: [limit]}\nsets:\n  mine: {extends: standard}\n"
    sets += "  standard: {extends: standard, values: {group_version: V1}}"
    own = (
        "parameters: [{key: room, name: room, in: query, type: string}, {key: limit, name: max, in: query, type: any}]"
    )

    api = load_model({PAGE: LAMP.replace("standard", "mine"), "operations.yaml": sets, "parameters.yaml": own})

    listing = next(each for each in api.operations() if each.id == "listV1NamespacedLamp")
    assert listing.parameters == ("namespace", "pretty", "allowWatchBookmarks", "limit", "room", "watch")
    assert [each.name for each in api.parameters if each.key == "limit"] == ["max"]


@pytest.mark.parametrize(
    ("line", "advice"),
    [
        ("drop: [delte]", "did you mean delete?"),
        ("dorp: [delete]", "did you mean drop?"),
        ("change: {replace: {method: PTU}}", "did you mean PUT?"),
        ("change: {replace: {method: GET}}", "contradicts the action 'put'"),
        ("change: {replace: {action: update}}", "did you mean put?"),
        ("change: {read: {path: '/lamps/{nmae}'}}", "did you mean {name}?"),
        ("change: {read: {id: <<knid>>}}", "did you mean kind?"),
        ("change: {read: {parameters: [prety]}}", "did you mean pretty?"),
        ("change: {read: {parameter_groups: [lst]}}", "did you mean list?"),
        ("change: {read: {when: Namespaced}}", "did you mean namespaced?"),
        ("change: {read: {body: {type: Lmap}}}", "did you mean Lamp?"),
        ("change: {create: {id: x}, read: {id: x}}", "the operation 'create' also has x"),
        ("all: {descripton: x}", "did you mean description?"),
        ("add: {read: {}}", "move it to `change`"),
        ("add: {blink: {id: blink, path: /blink}}", "'method' is missing"),
        ("add: [blink]", "expected a mapping"),
    ],
)
def test_a_mistake_in_a_set_names_the_authors_line(line, advice):
    body = f"\n    extends: standard\n    {line}"
    with pytest.raises(ModelError) as in_resource:
        load(body)
    with pytest.raises(ModelError) as in_sets:
        load_model({PAGE: LAMP, "operations.yaml": f"sets:\n  standard:{body}"})

    assert (in_resource.value.where, in_sets.value.where) == (f"model/{PAGE}:8", "model/operations.yaml:4")
    assert advice in in_resource.value.message == in_sets.value.message


@pytest.mark.parametrize(
    ("old", "new", "error"),
    [
        ("standard", "standart", ":6.*did you mean standard"),
        ("type: LampSpec", "type: LampSpek", ":11.*did you mean LampSpec"),
        ("the bulb", "the bulb, in watts", ":14.*quote a text that has a comma"),
        ("'[]string'", "[]string", ":15.*put the type in quotes"),
        ("integer", "interger", ":14.*did you mean integer"),
        ("name: Lamp\n", "name: Lmap\n", ":8.*must be the kind"),
        ("'[]string'", "'string[]'", r":15.*write a list as '\[]string'"),
        ("'[]string'", "int32", r":15.*integer\(int32\)"),
        ("'[]string'", "array", ":15.*write a list with the type of its items"),
        ("'[]string'", "array, items: {type: string}", ":15.*goes into that of the list"),
        ("- name: LampSpec\n", "- name: LampSpec\n  required: [watts]\n", ":13.*`required: true` on each"),
        ("- name: LampSpec\n", "- name: LampSpec\n  properties: {}\n", ":13.*under `fields`"),
        ("version: v1", "apiVersion: v1", ":2.*as `group` and `version`"),
        ("default: 40", "minLength: 1", ":14.*did you mean min_length"),
        ("default: 40", "x-kubernetes-list-type: set", ":14.*did you mean list_type"),
    ],
)
def test_a_mistake_in_a_resource_names_its_line(old, new, error):
    with pytest.raises(ModelError, match=error):
        load_model({PAGE: LAMP.replace(old, new)})


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("integer", "PodCondition"),
        ("integer", "Spec"),
        ("integer", "'list<string>'"),
        ("default: 40", "default_value: 40"),
        ("default: 40", "length: 40"),
        ("default: 40", "patternProperties: {}"),
        ("plural: lamps", "plural: lamps\nsubresource: status"),
        ("plural: lamps", "plural: lamps\nnames: [lp]"),
    ],
)
def test_a_name_with_a_word_more_or_less_gets_no_suggestion(old, new):
    with pytest.raises(ModelError) as raised:
        load_model({PAGE: LAMP.replace(old, new)})

    assert "did you mean" not in raised.value.message


def test_the_time_types_of_kubernetes_have_short_names():
    assert f"{META}.MicroTime" in str(load_model({PAGE: LAMP.replace("integer", "MicroTime")}))


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("length", [100, 101, 1000])
def test_a_chain_of_sets_has_a_limit(length, order):
    sets = [f"  s{number}: {{extends: s{number + 1}}}\n" for number in range(2, length)]
    sets.append(f"  s{length}: {{extends: standard}}\n")
    files = {PAGE: LAMP.replace("standard", "s2"), "operations.yaml": "sets:\n" + "".join(sets[::order])}

    if length == 100:
        assert load_model(files) == load()
    else:
        with pytest.raises(ModelError, match=r"operations.yaml:\d+.*more than 100 sets"):
            load_model(files)


@pytest.mark.parametrize("link", ["type: T{}", "type: '[]T{}'", "fields: [{{name: next, type: T{}}}]"])
@pytest.mark.parametrize("end", ["string", "T0"])
def test_a_chain_of_types_has_a_limit(link, end):
    def load_chain(length):
        types = "".join(f"- {{name: T{number}, {link.format(number + 1)}}}\n" for number in range(length - 1))
        return load_model({"definitions/t0.yaml": f"definitions:\n{types}- {{name: T{length - 1}, type: {end}}}\n"})

    assert 200 == len(list(load_chain(200).definitions()))
    with pytest.raises(ModelError, match=r"t0.yaml:2.*T0 starts a chain of more than 200"):
        load_chain(201)


def test_an_expanded_set_has_a_limit():
    with pytest.raises(ModelError, match=r":6.*over 1,000,000 characters"):
        load(f"{{extends: standard, values: {{a: {'word ' * 3000}}}, all: {{description: {'<<a>>' * 3000}}}}}")


def test_sets_cannot_extend_each_other():
    with pytest.raises(ModelError, match="extends itself"):
        load_model({"operations.yaml": "sets: {a: {extends: b}, b: {extends: a}}"})


def test_an_ambiguous_type_name_is_not_guessed():
    colors = {f"definitions/{name}.yaml": f"{{slug: {name}, definitions: [{{name: {name}.Color}}]}}" for name in "ab"}

    with pytest.raises(ModelError, match=r"write a\.Color or b\.Color"):
        load_model({PAGE: LAMP.replace("integer", "Color"), **colors})
