"""Join an OpenAPI document and the files that it references into one document that can be published.

For example, `schema: {$ref: pet.yaml}` becomes `schema: {$ref: "#/components/schemas/pet"}`, and that component gets
the content of the file. The document is copied without its components first. Each reference adds its target to a
worklist, which is then copied until it is empty.

An "address" is a component's key path in the copy, such as `("components", "schemas", "pet")`. A "kind" is the type of
an OpenAPI object, as in places.py. `UNSET` stands for a value that is left out.
"""

import re
from collections import deque
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any, NamedTuple
from urllib.parse import quote, unquote

from msgspec import UNSET

from apiglot.errors import SourceError
from apiglot.model.storage.yaml_reader import escape_pointer
from apiglot.sources.prose.comments import remove_comments
from apiglot.sources.prose.copying import apply_changes
from apiglot.sources.prose.files import Located, Pointer, SourceFile
from apiglot.sources.prose.places import LIST, MAP, REF, TEXTS, ProseDocument, find_child_kind
from apiglot.sources.prose.public_keys import DATA, PROSE, classify_key
from apiglot.sources.prose.rewriting import Edits, apply_edits
from apiglot.sources.prose.withholding import InternalParts

_SWAGGER_SECTIONS = ("definitions", "parameters", "responses")
_EXAMPLES = ("example", "value", "dataValue")
_REFERABLE_DATA = frozenset(
    {*_EXAMPLES, "enum", "examples", "pattern", "required", "security", "tags", "termsOfService"}
)
"""The values that an import reads through a `$ref`. In any other, such as a default, that is an ordinary key."""
_REQUIRED_SCHEMAS = ("schema", "items", "itemSchema")
"""The keys that stay, with the empty schema `{}`, if their schema is withheld."""
_MAX_HOPS = 16


_Address = tuple[str, ...]


class _Component(NamedTuple):
    kind: str
    source: Located


class Bundler:
    """Makes one copy of a document, with only the keys of `public_keys.py` and without comments.

    A schema from another file becomes a named one. Any other object from there takes the place of its reference. A
    component that nothing uses is left out, unless pages show it all the same: a schema or a security scheme.
    """

    def __init__(
        self,
        document: ProseDocument,
        edits: Mapping[SourceFile, Edits],
        withheld: InternalParts | None,
        rewrite_prose: Callable[[str], str],
    ) -> None:
        """Take a document, its translated values and the parts to leave out. `rewrite_prose` changes each text."""
        self._document = document
        self._root = Located(document.root.value, document.root.file, document.root.pointer)
        self._translated = {file: apply_edits(file.values, edits[file]) for file in edits if edits[file]}
        self._withheld = withheld
        self._changes = withheld.changes if withheld else {}
        self._rewrite_prose = rewrite_prose
        self._is_swagger = "swagger" in self._root.value
        self._schema_section: _Address = ("definitions",) if self._is_swagger else ("components", "schemas")
        self._addresses: dict[tuple[SourceFile, Pointer], _Address] = {}
        """The place in the copy of each component, and of each schema that becomes one."""
        self._declared: dict[_Address, _Component] = {}
        self._waiting: deque[_Address] = deque()
        self._used: set[_Address] = set()
        self._inlining: list[tuple[SourceFile, Pointer]] = []
        """The stack of targets that are being copied in place of their references. It detects cycles."""
        self._links: list[dict[str, Any]] = []
        """The `links` of each copied response, for `_remove_dead_links`."""

    def bundle(self) -> dict[str, Any]:
        """Return the copy.

        Raises:
            SourceError: A reference cannot be resolved, or cannot be replaced by its target.
        """
        value, file, pointer = self._with_translations(self._root)
        self._declare_components(value)
        rest = {key: member for key, member in value.items() if key not in ("components", *_SWAGGER_SECTIONS)}
        bundle: dict[str, Any] = self._copy("document", rest, file, pointer)
        components = {}
        while self._waiting:
            address = self._waiting.popleft()
            kind, source = self._declared[address]
            components[address] = self._copy_member(kind, *source)

        # Write the components in the order of their declaration, not that of their first use.
        for address in self._declared:
            if address in components:
                holder = bundle
                for step in address[:-1]:
                    holder = holder.setdefault(step, {})
                holder[address[-1]] = {} if components[address] is UNSET else components[address]
        self._remove_dead_links(bundle)
        return bundle

    def _declare_components(self, document: dict[str, Any]) -> None:
        """Register the address of each entry in Swagger's top-level sections, and in `components`."""
        top = self._root._replace(value=document)
        components = None
        if isinstance(document.get("components"), dict):
            components = self._follow_chain(_enter(top, "components"))
        for section in _SWAGGER_SECTIONS:
            self._declare_section((section,), top, parent_kind="document")
        if components:
            for section in components.value:
                self._declare_section(("components", section), components, parent_kind="components")

    def _declare_section(self, address: _Address, parent: Located, parent_kind: str) -> None:
        section = address[-1]
        kind = find_child_kind(parent_kind, section).removeprefix(MAP)
        if kind and isinstance(parent.value.get(section), dict):
            entries = self._follow_chain(_enter(parent, section))
            for name in entries.value:
                self._declare((*address, name), kind, _enter(entries, name))

    def _declare(self, address: _Address, kind: str, entry: Located) -> None:
        self._addresses[entry.file, entry.pointer] = address
        is_public = not self._is_removed(entry)
        if is_public and _only_refers_to_file(entry.value):
            # As in an import, an entry that only points to another file gives its name to what is there.
            target = self._resolve(entry.value[REF], entry.file)
            first_address = self._addresses.setdefault((target.file, target.pointer), address)
            is_first_name = first_address == address
            if is_first_name:
                entry = target
        self._declared[address] = _Component(kind, entry)
        is_shown_even_if_unused = kind in ("schema", "security scheme")
        if is_public and is_shown_even_if_unused:
            self._queue_component(address)

    def _queue_component(self, address: _Address) -> None:
        """Queue a component for copying, once."""
        if address not in self._used:
            self._used.add(address)
            self._waiting.append(address)

    def _copy_member(self, kind: str, value: Any, file: SourceFile, pointer: Pointer) -> Any:
        """Return the copy of a value in an object or list, or UNSET if it is withheld."""
        if self._changes and self._changes.get(file, {}).get(pointer) is UNSET:
            return UNSET
        if kind == DATA:
            return self._copy_data(Located(value, file, pointer))
        if kind == PROSE:
            text = self._follow_chain(Located(value, file, pointer)).value if isinstance(value, dict) else value
            return self._rewrite_prose(remove_comments(text)) if isinstance(text, str) else text
        return self._copy(kind, value, file, pointer)

    def _copy(self, kind: str, value: Any, file: SourceFile, pointer: Pointer) -> Any:
        """Copy the public keys of an object. Those beside a `$ref` override the keys of an inlined target."""
        if isinstance(value, list):
            return self._copy_list(kind, Located(value, file, pointer))
        if not isinstance(value, dict):
            return value

        copy: dict[str, Any] = {}
        has_reference = isinstance(value.get(REF), str)
        if has_reference:
            referenced = self._copy_reference(kind, value[REF], file)
            if not isinstance(referenced, dict):
                return referenced
            copy = referenced
        for key, inner in value.items():
            is_text = kind == TEXTS and not key.startswith("x-")
            inner_kind = PROSE if is_text else classify_key(kind, key)
            is_copied_already = has_reference and key == REF
            # A private key has no kind.
            if not inner_kind or is_copied_already:
                continue
            member = self._copy_member(inner_kind, inner, file, (*pointer, key))
            lost_all_items = member == [] and inner != []
            if member is UNSET:
                # In a map, `items` is a name that the author chose, and not the keyword.
                if key in _REQUIRED_SCHEMAS and not kind.startswith(MAP):
                    copy[key] = {}
            elif not lost_all_items:  # A list of only withheld items is left out with its key.
                copy[key] = member
        return self._repair_object(kind, copy, file)

    def _copy_list(self, kind: str, source: Located) -> list[Any]:
        inner_kind = PROSE if kind == TEXTS else kind.removeprefix(LIST)
        items = []
        for index in range(len(source.value)):
            item = _enter(source, index)
            copy = self._copy_member(inner_kind, *item)
            if copy is UNSET and inner_kind == "parameter":
                copy = self._replace_path_parameter(self._follow_chain(item).value)
            if copy is not UNSET:
                items.append(copy)
        return items

    def _replace_path_parameter(self, parameter: dict[str, Any]) -> Any:
        """Return a stub for a withheld path parameter, because OpenAPI requires one. Other parameters give UNSET."""
        if parameter.get("in") != "path":
            return UNSET
        type_ = {"type": "string"} if self._is_swagger else {"schema": {"type": "string"}}
        return {"name": parameter.get("name"), "in": "path", "required": True, **type_}

    def _repair_object(self, kind: str, copy: dict[str, Any], file: SourceFile) -> Any:
        """Correct a copied object in place, where copying its keys is not enough. Return it, or UNSET."""
        if kind == "discriminator":
            if isinstance(copy.get("mapping"), dict):
                copy["mapping"] = {name: self._refer_to_subtype(ref, file) for name, ref in copy["mapping"].items()}
            if "defaultMapping" in copy:
                copy["defaultMapping"] = self._refer_to_subtype(copy["defaultMapping"], file)
        elif kind == "code sample" and _is_reference(copy.get("source")):
            copy["source"] = self._read_code(copy["source"][REF], file)
            if not isinstance(copy["source"], str):
                return UNSET  # The import has reported it, and pages lack it too.
        elif kind == "operation" and copy.get("responses") == {}:
            copy["responses"] = {"default": {"description": ""}}  # OpenAPI requires one.
        elif kind == MAP + "link":
            self._links.append(copy)
        return copy

    def _copy_reference(self, kind: str, ref: str, file: SourceFile) -> Any:
        """Return a reference within the copy, or else the target itself."""
        target = self._resolve(ref, file)
        is_single_schema = kind == "schema" and not isinstance(target.value, list)
        if is_single_schema:
            return {REF: self._refer_to_schema(target)}
        key = target.file, target.pointer
        address = self._addresses.get(key)
        if address and self._declared[address].kind == kind:
            self._queue_component(address)
            return {REF: _format_reference(address)}
        if key in self._inlining:
            raise SourceError(f"$ref {ref!r} is circular; move its target to `components`", where=file.document.name)
        self._inlining.append(key)
        copy = self._copy_member(kind, *target)
        self._inlining.pop()
        return {} if copy is UNSET else copy

    def _refer_to_schema(self, target: Located) -> str:
        """Return the `$ref` for a schema in the copy. The schema becomes a component if it needs to."""
        key = target.file, target.pointer
        if key not in self._addresses:
            steps = target.pointer[len(self._root.pointer) :]
            if self._keeps_position(target, steps):
                return _format_reference(steps)
            self._declare_schema(target)
        self._queue_component(self._addresses[key])
        return _format_reference(self._addresses[key])

    def _keeps_position(self, target: Located, steps: Pointer) -> bool:
        """Return whether the copy has a schema at the same steps, such as `#/components/schemas/Pet/properties/id`."""
        # The address of the enclosing schema, such as `("components", "schemas", "Pet")`.
        owner = tuple(map(str, steps[: len(self._schema_section) + 1]))
        is_in_named_schema = target.file is self._root.file and owner[:-1] == self._schema_section
        is_owner_copied = is_in_named_schema and owner in self._used
        containers = ((target.file, target.pointer[: end + 1]) for end in range(len(target.pointer)))
        is_moved = self._withheld is not None and not self._withheld.moved.isdisjoint(containers)
        if not is_owner_copied or is_moved or self._is_removed(target):
            return False
        # The copy may lack the earlier items of a list, or an extension.
        return all(isinstance(step, str) and not step.startswith("x-") for step in steps)

    def _declare_schema(self, target: Located) -> None:
        """Name a schema after its key or its file, in the characters that OpenAPI allows."""
        # A pointer starts with the number of the document in its file.
        keys = [step for step in target.pointer[1:] if isinstance(step, str)]
        name = re.sub(r"[^A-Za-z0-9._-]+", "_", keys[-1] if keys else target.file.path.stem)
        address = (*self._schema_section, name)
        number = 1
        while address in self._declared:
            number += 1
            address = (*self._schema_section, f"{name}{number}")
        self._addresses[target.file, target.pointer] = address
        self._declared[address] = _Component("schema", target)

    def _refer_to_subtype(self, ref: Any, file: SourceFile) -> Any:
        """Return a value of a discriminator's mapping, which is a reference or the name of a schema."""
        is_reference = isinstance(ref, str) and ("/" in ref or ref.endswith((".json", ".yaml", ".yml")))
        if not is_reference:
            return ref
        is_dangling = ref.startswith("#") and self._document.locate(ref, file) is None
        return ref if is_dangling else self._refer_to_schema(self._resolve(ref, file))

    def _copy_data(self, source: Located) -> Any:
        """Copy a value such as an example or an enum, following a `$ref` where an import does."""
        value, file, pointer = source
        if pointer[-1] in _REFERABLE_DATA and _is_reference(value) and not self._is_literal_example(source):
            value, file, pointer = self._follow_chain(source)
            if self._withheld:
                value = self._withheld.filter_value(value)
            if value is UNSET:
                return UNSET
        return apply_changes(value, self._changes[file], pointer) if self._changes.get(file) else value

    def _is_literal_example(self, source: Located) -> bool:
        """Return whether a `$ref` is the data of an example, which can itself be a JSON Schema."""
        if source.pointer[-1] not in _EXAMPLES:
            return False
        ref = source.value[REF]
        has_other_keys = len(source.value) > 1
        refers_to_schema = ref.startswith("#") and "/examples/" not in ref
        return has_other_keys or refers_to_schema or self._document.locate(ref, source.file) is None

    def _read_code(self, ref: str, file: SourceFile) -> Any:
        """Return the code that a sample refers to, or None if it cannot be read."""
        if "#" in ref:
            target = self._document.locate(ref, file)
            return target.value if target else None
        code = self._document.open_code(ref, file)
        with suppress(SourceError):
            return code.text if code else None
        return None

    def _remove_dead_links(self, bundle: dict[str, Any]) -> None:
        """Remove the links to withheld operations that `InternalParts` does not find by their ids."""
        paths = bundle.get("paths") or {}
        operation_refs: set[str] = set()
        for path, path_item in paths.items():
            operation_refs.update(f"#/paths/{escape_pointer(path)}/{method}" for method in path_item or ())
        shared_links = bundle.get("components", {}).get("links", {})
        for links in (*self._links, shared_links):
            for name in list(links):
                link = links[name]
                if _is_reference(link):
                    shared_name = unquote(link[REF].rpartition("/")[2])
                    link = shared_links.get(shared_name)
                if _is_dead_link(link, operation_refs):
                    del links[name]

    def _is_removed(self, source: Located) -> bool:
        return self._withheld is not None and self._withheld.is_removed(source.file, source.pointer)

    def _follow_chain(self, source: Located) -> Located:
        """Return the end of a chain of references."""
        for _ in range(_MAX_HOPS):
            if not _is_reference(source.value):
                return source
            source = self._resolve(source.value[REF], source.file)
        raise SourceError("a $ref is circular; write the value there instead", where=source.file.document.name)

    def _resolve(self, ref: str, file: SourceFile) -> Located:
        target = self._document.locate(ref, file)
        if target is None:
            message = f"$ref {ref!r} is not a path to a value in the source's files; correct it"
            raise SourceError(message, where=file.document.name)
        return self._with_translations(target)

    def _with_translations(self, source: Located) -> Located:
        """Return a value with its translations."""
        if source.file not in self._translated:
            return source
        value: Any = self._translated[source.file]
        for step in source.pointer:
            value = value[step]
        return source._replace(value=value)


def _enter(parent: Located, key: str | int) -> Located:
    return Located(parent.value[key], parent.file, (*parent.pointer, key))


def _is_reference(value: Any) -> bool:
    return isinstance(value, dict) and isinstance(value.get(REF), str)


def _only_refers_to_file(value: Any) -> bool:
    return _is_reference(value) and len(value) == 1 and not value[REF].startswith("#")


def _is_dead_link(link: Any, operation_refs: set[str]) -> bool:
    if not link:
        return True  # The link itself was withheld.
    if not isinstance(link, dict):
        return False
    ref = unquote(str(link.get("operationRef", "")))
    return ref.startswith("#/paths/") and ref not in operation_refs


def _format_reference(steps: Pointer) -> str:
    return "#/" + "/".join(quote(escape_pointer(str(step)), safe="$") for step in steps)
