"""What real pages say of which field, read by other means than the harvest's: plain patterns for the files at hand.

It knows nothing of Apiglot. `rows` gives (type or request, field or parameter, text) of a page, `Document` the English
of the same place in the OpenAPI document, `pair_texts` both of a CRD, `letters` what two texts are compared by.
"""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import yaml

REQUEST = r"(?:GET|PUT|POST|PATCH|DELETE) /\S+"
_TITLE = rf"### `\w+` (.*) \{{#.*\n\n####.*\n\n({REQUEST})"


class Row(NamedTuple):
    """One text of a page, as it stands there."""

    subject: str
    """A type's short name, or a request: `GET /apis/...`."""
    name: str
    """The field or parameter, perhaps dotted; empty for the subject's own text."""
    text: str


def letters(text: str) -> str:
    """Letters and digits alone, without addresses, comments and tags."""
    text = re.sub(
        r"<!--.*?-->|</?(?:a|br|code|em|li|strong|ul)\b[^<>]*>|https?://[\w./#~-]+|\(/[\w./#-]+\)",
        " ",
        text,
        flags=re.DOTALL,
    )
    return re.sub(r"[^\w]|[_ʼ]", "", text.replace("&lt;", "<").replace("&gt;", ">")).lower()


def rows(text: str) -> Iterator[Row]:
    """Every text of a page of kubernetes.io, or of a copy of its print view."""
    text = text.replace("\xa0", " ")
    if "- **" in text or "<table>" in text:
        yield from _markdown(re.sub(r"<!--.*?-->", "", text.split("\n---\n", 1)[1], flags=re.DOTALL))
    elif "|---|" in text:
        yield from _piped(text)
    else:
        yield from _glued(text)


def _markdown(body: str) -> Iterator[Row]:
    kind = re.search(r"^## (\w+) \{#\1\}", body, re.MULTILINE)
    yield from (Row(request, "", title) for title, request in re.findall(_TITLE, body))
    for part in re.split(r"^(?=## \w+ \{#|(?:GET|PUT|POST|PATCH|DELETE) /)", body, flags=re.MULTILINE):
        head = re.match(rf"## (\w+) \{{#|({REQUEST})", part)
        if kind and not head:
            continue
        subject = head[1] or head[2] if head else "LabelSelector|LocalObjectReference"
        for name, cell in re.findall(
            r"<td><code>([\w.]+)</code>.*?<td>((?:(?!<td>).)*?)</td>\s*</tr>", part, re.DOTALL
        ):
            yield Row(subject, name, cell)
        entries = re.split(r"^ *- \*\*([\w.]+)\*\*[^\n]*\n", part, flags=re.MULTILINE)
        for name, entry in zip(entries[1::2], entries[2::2], strict=True):
            yield Row(subject, name, re.sub(r'<a (?:name|href)="[^\n]*</a>.*|\n#.*', "", entry, flags=re.DOTALL))
            for type_, own in re.findall(r'<a name="(\w+)"></a>\s*\*([^\n]*)\*', entry):
                yield Row(type_, "", own)
        if not re.match(REQUEST, subject):
            lead = re.split(r"\n---|\n<hr>|\n###? ", entries[0].partition("}\n")[2] if head else entries[0])[0]
            yield Row(subject, "", lead)


def _piped(text: str) -> Iterator[Row]:
    subject = ""
    for line, following in zip(lines := text.splitlines(), [*lines[1:], ""], strict=True):
        if re.fullmatch(rf"[A-Z]\w+|{REQUEST}", line):
            subject = line
            yield Row(subject, "", following)
        elif match := re.fullmatch(r"\| (\w+)(?: \*)? [\w ]+ \|", line):
            yield Row(subject, match[1], following)
        elif match := re.fullmatch(r"\| ([a-z]\w+) \| \w+ \| (.+)", line):
            yield Row(subject, match[1], match[2])


def _glued(text: str) -> Iterator[Row]:
    for part in re.split(rf"(?<=\n\n)(?=[A-Z]\w+\n\n|{REQUEST}\n)", text):
        subject, _, body = part.partition("\n")
        if re.match(REQUEST, subject):
            cells = re.split(
                r"^([a-z]\w*?)(?:string|integer|boolean)(?=\W|[А-ЯҐЄІЇ]|\1|Force)", body, flags=re.MULTILINE
            )
        else:
            body = re.split(r"^Операції$", body, flags=re.MULTILINE)[0]
            cells = re.split(r"^([a-z]\w+)(?: \*)?\n(?=[A-Za-z ]+(?:\n\n|\t\t|\npatch))", body, flags=re.MULTILINE)
        yield Row(subject, "", cells[0])
        yield from (Row(subject, name, cell) for name, cell in zip(cells[1::2], cells[2::2], strict=True))


class Document:
    """The English of an OpenAPI v2 document, by short names."""

    def __init__(self, path: Path) -> None:
        self._data: dict[str, Any] = json.loads(path.read_text(encoding="utf-8"))

    def english(self, row: Row, package: str) -> str:
        """Every English text that may be meant; those of the package, where it has the type."""
        if re.match(REQUEST, row.subject):
            method, path = row.subject.split(" ")
            operation = self._data["paths"][path]
            if not row.name:
                return str(operation[method.lower()]["description"])
            parameters = (*operation.get("parameters", ()), *operation[method.lower()].get("parameters", ()))
            named = (self._parameter(each) for each in parameters)
            return "\n".join(each.get("description", "") for each in named if each["name"] == row.name)
        found = []
        for short in row.subject.split("|"):
            full = [name for name in self._data["definitions"] if name.rpartition(".")[2] == short]
            found += [name for name in full if name.startswith(package)] or full
        return "\n".join(self._field(self._data["definitions"][name], row.name) for name in found)

    def _parameter(self, parameter: dict[str, Any]) -> dict[str, Any]:
        reference = parameter.get("$ref", "").rpartition("/")[2]
        return self._data["parameters"][reference] if reference else parameter

    def _field(self, definition: dict[str, Any], dotted: str) -> str:
        for name in filter(None, dotted.split(".")):
            if "$ref" in definition or "$ref" in definition.get("items", {}):
                reference = definition.get("$ref") or definition["items"]["$ref"]
                definition = self._data["definitions"][reference.rpartition("/")[2]]
            definition = definition.get("properties", {}).get(name, {})
        return str(definition.get("description", ""))


def pair_texts(definition: Any, translation: Any) -> Iterator[tuple[str, str]]:
    """(English, translation) of each description that both trees have in the same place."""
    if isinstance(definition, dict) and isinstance(translation, dict):
        if "items" in definition and "properties" in translation:
            # Translations leave the level of a list's items out, now and then.
            definition = definition | definition["items"] | {"description": definition.get("description")}
        for key in definition.keys() & translation.keys():
            if key == "description" and isinstance(definition[key], str):
                yield definition[key], str(translation[key])
            else:
                yield from pair_texts(definition[key], translation[key])
    elif isinstance(definition, list) and isinstance(translation, list):
        for one, other in zip(definition, translation, strict=False):
            yield from pair_texts(one, other)


def loaded(path: Path) -> Any:
    return yaml.safe_load(path.read_text(encoding="utf-8"))
