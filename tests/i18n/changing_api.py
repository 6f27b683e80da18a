"""An API whose owner rewords, moves, shares, hides and restores fields at random.

Each sentence starts with a mark such as `Source12`, which rewording keeps.
"""

import itertools
import json
import re
from collections import defaultdict

from tests.support.small_sources import write

SOURCES = ("model", "crds", "openapi")
GROUPS = {"Boat": "sea", "Buoy": "sea", "Cart": "land", "Sled": "land"}
WORDS = ["".join(letters) for letters in itertools.product("bdklmrst", "aeiou", ("ld", "mp", "nt", "sk"))]
CHANGES = ("reword", "revert") * 3 + ("respell", "split", "join", "reorder", "rename", "move", "remove", "share")
PARAMETERS = "query"
"""Takes the place of a kind in the keys of shared parameters."""
RESPELLED = "Raft"
"""The kind whose texts only change their spelling, back and forth."""


def write_sentences(rng, marks, words=WORDS):
    return " ".join(f"{mark} {' '.join(rng.sample(words, 6))}." for mark in marks)


def normalize(english):
    """Return what the spellings of a text have in common."""
    return english.lower().rstrip(".")


def group_of(kind):
    return GROUPS.get(kind, "sea")


def describe_model(types, parameters):
    files = {}
    for (kind, version), properties in types.items():
        fields = [{"name": name, **schema} for name, schema in properties.items()]
        files[f"{group_of(kind)}/{kind.lower()}-{version}.yaml"] = {
            "group": f"{group_of(kind)}.example.com",
            "version": version,
            "kind": kind,
            "plural": f"{kind.lower()}s",
            "scope": "Cluster",
            "operations": "none",
            "definitions": [{"name": kind, "fields": fields}],
        }
    by_key = {f"{parameter['name']}.rest": parameter for parameter in parameters}
    read = {"summary": "List", "method": "GET", "parameters": list(by_key)}
    files["parameters.yaml"] = {"parameters": [{"key": key, **parameter} for key, parameter in by_key.items()]}
    files["discovery.yaml"] = {"operations": [{"path": path, **read} for path in ("/ab", "/cd")]}
    return files


def describe_crds(types, _):
    files = {}
    for (kind, version), properties in types.items():
        group, plural = f"{group_of(kind)}.example.com", f"{kind.lower()}s"
        crd = {
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": {"name": f"{plural}.{group}"},
            "spec": {"group": group, "scope": "Cluster", "names": {"kind": kind, "plural": plural}, "versions": []},
        }
        versions = files.setdefault(f"{plural}.yaml", crd)["spec"]["versions"]
        schema = {"openAPIV3Schema": {"type": "object", "properties": properties}}
        versions.append({"name": version, "served": True, "storage": not versions, "schema": schema})
    return files


def describe_openapi(types, parameters):
    parameters = [{"schema": {"type": parameter.pop("type")}, **parameter} for parameter in parameters]
    path = {"get": {"parameters": parameters, "responses": {"204": {"description": "Done"}}}}
    schemas = {kind + version.upper(): {"properties": properties} for (kind, version), properties in types.items()}
    head = {"openapi": "3.0.3", "info": {"title": "Boats", "version": "1"}}
    return {"boats.yaml": head | {"paths": {"/ab": path, "/cd": path}, "components": {"schemas": schemas}}}


class ChangingApi:
    """`fields` maps a kind, a version and a number to the name of a field and its paragraphs."""

    def __init__(self, root, source, rng):
        self.root, self.source, self.rng, self.numbers = root, source, rng, itertools.count(100)
        self.fields = {}
        for kind, number in itertools.product(GROUPS, range(8)):
            paragraphs = tuple(self.write_text() for _ in range(1 + number % 2))
            self.fields[kind, "v1", number] = (self.write_name(), paragraphs)
        for number in range(0 if source == "crds" else 5):
            self.fields[PARAMETERS, "v1", number] = (self.write_name(), (self.write_text(sentences=1),))
        for number in range(5):
            self.fields[RESPELLED, "v1", number] = (self.write_name(), (self.write_text(sentences=1),))
        self.earlier = defaultdict(list)
        """The former states of each field, by kind and number."""
        self.spellings = defaultdict(set)
        """Each spelling that a text has had."""
        self.hidden, self.files = "", {}

    def write_name(self):
        return f"{self.rng.choice(WORDS)}{next(self.numbers)}"

    def write_text(self, sentences=0):
        count = sentences or self.rng.choice((1, 1, 2))
        return write_sentences(self.rng, [f"Source{next(self.numbers)}" for _ in range(count)])

    def list_shown_texts(self):
        return {text for key, (_, texts) in self.fields.items() if key[0] != self.hidden for text in texts}

    def list_changing_fields(self):
        return [key for key in self.fields if key[0] != RESPELLED]

    def list_respelled_texts(self):
        return {normalize(texts[0]) for key, (_, texts) in self.fields.items() if key[0] == RESPELLED}

    def change_field(self, key, changes):
        rng, (name, texts) = self.rng, self.fields[key]
        kind, _, number = key
        former = self.earlier[kind, number][-3:] or [(name, texts)]
        self.earlier[kind, number].append((name, texts))
        change = rng.choice(changes)
        if change == "revert":
            self.fields[key] = (name, rng.choice(former)[1])
        elif change == "rename":
            self.fields[key] = (self.write_name(), texts)
        elif change in {"move", "remove"} and number:  # The first field stays, so that no type is empty.
            del self.fields[key]
            if change == "move":
                self.fields[rng.choice(list(GROUPS)), "v1", next(self.numbers)] = (self.write_name(), texts)
        elif (change, kind) != ("share", PARAMETERS):
            self.fields[key] = (name, self.change_paragraphs(list(texts), change))

    def change_paragraphs(self, texts, change):
        rng, index = self.rng, self.rng.randrange(len(texts))
        mark, word, rest = texts[index].split(" ", 2)
        if change == "reword":
            texts[index] = f"{mark} {rng.choice(WORDS)} {rest}"
        elif change == "respell":
            texts[index] = rng.choice((f"{mark} {word[0].swapcase()}{word[1:]} {rest}", texts[index].rstrip(".")))
        elif change == "split":
            texts[index : index + 1] = re.split(r"(?<=\.) ", texts[index])
        elif change == "join":
            texts[:2] = [" ".join(texts[:2])]
        elif change == "reorder":
            texts.reverse()
        elif change == "share":
            _, others = self.fields[rng.choice(self.list_changing_fields())]
            texts[index] = rng.choice(others)
        return tuple(texts)

    def release(self):
        """Bring fields back, add or remove a version or hide a kind, and change a third of the fields."""
        rng, kind = self.rng, self.rng.choice(list(GROUPS))
        for (owner, number), states in self.earlier.items():
            if (owner, "v1", number) not in self.fields and rng.random() < 0.3:
                self.fields[owner, "v1", number] = rng.choice(states[-2:])
        own = {key: field for key, field in self.fields.items() if key[0] == kind}
        versions = sorted({version for _, version, _ in own})
        if rng.random() < 0.25:
            self.hidden = "" if self.hidden else kind
        elif len(versions) == 1:
            version = "v2" if versions == ["v1"] else "v1"
            for (_, _, number), field in own.items():
                self.fields[kind, version, number] = field
                self.change_field((kind, version, number), ("reword", "reword", "keep"))
        else:
            gone = (kind, rng.choice(versions))
            self.fields = {key: field for key, field in self.fields.items() if key[:2] != gone}
        for key in rng.sample(self.list_changing_fields(), len(self.fields) // 3):
            self.change_field(key, CHANGES)
        for key, (name, texts) in self.fields.items():
            if key[0] == RESPELLED and rng.random() < 0.6:
                self.fields[key] = (name, (texts[0][:-1] if texts[0].endswith(".") else f"{texts[0]}.",))
        self.save()

    def save(self):
        """Write the source, and the setting that hides a kind."""
        types = defaultdict(dict)
        for (kind, version, _), (name, texts) in sorted(self.fields.items()):
            types[kind, version][name] = {"type": "string", "description": "\n\n".join(texts)}
            for text in texts:
                self.spellings[normalize(text)].add(text)
        shared = types.pop((PARAMETERS, "v1"), {})
        parameters = [{"name": name, "in": "query", **schema} for name, schema in shared.items()]
        describe = {"model": describe_model, "crds": describe_crds, "openapi": describe_openapi}[self.source]
        for name in self.files:
            (self.root / self.source / name).unlink()
        self.files = {name: json.dumps(content) for name, content in describe(types, parameters).items()}
        write(self.root / self.source, self.files)
        if (settings := self.root / "apiglot.yml").exists():
            hide = f"hide: ['*{self.hidden}*']\n" if self.hidden else ""
            settings.write_text(re.sub(r"(?m)^hide:.*\n", "", settings.read_text()) + hide)
