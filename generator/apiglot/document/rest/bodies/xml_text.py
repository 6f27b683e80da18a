"""Write a value as XML, with the names, attributes and namespaces that the `xml` of its schema gives.

This implements OpenAPI's XML Object, whose settings are called hints here. If `id` has `attribute: true`, the Pet
`{"id": 1, "name": "Rex"}` becomes `<Pet id="1"><name>Rex</name></Pet>`, with indentation.
"""

import json
from typing import TYPE_CHECKING, Any

from apiglot.document.rest.bodies.choices import MORE
from apiglot.document.rest.bodies.shapes import Shape, ShapeFinder
from apiglot.model.api import Xml
from apiglot.model.resolution import merge_xml

if TYPE_CHECKING:
    from lxml.etree import _Element

UNNAMED_ROOT = "root"
_XML_NAMESPACE = "http://www.w3.org/XML/1998/namespace"
"""That of `xml:lang`, which no document declares."""


def format_xml(finder: ShapeFinder, shapes: tuple[Shape, ...], value: Any, root: str) -> str | None:
    """Return a value as an XML document, or None if it has no single root or a name or character is not allowed.

    Args:
        finder: Finds the shapes of its fields.
        shapes: The shapes that the value can have.
        value: The data.
        root: The name of the root element if the schema gives none. Empty if that is unknown.
    """
    from lxml import etree  # noqa: PLC0415 - few APIs use XML

    # The writer appends to a parent, and may add no element or several.
    holder = etree.Element("holder")
    try:
        _XmlWriter(finder).add(holder, shapes, value, root, is_root=True)
    except ValueError, RecursionError:
        return None
    return _format_element(holder[0]) if len(holder) == 1 else None


def format_unnamed_xml(finder: ShapeFinder, shapes: tuple[Shape, ...], value: Any) -> str | None:
    """Return a value that has no root element as XML, with `UNNAMED_ROOT` in its place."""
    from lxml import etree  # noqa: PLC0415 - few APIs use XML

    if not isinstance(value, list):
        return format_xml(finder, shapes, value, UNNAMED_ROOT)
    items = tuple(item for shape in shapes for item in finder.list_item_shapes(shape))
    root = etree.Element(UNNAMED_ROOT)
    try:
        _XmlWriter(finder).add_items(root, items, value, name_component(items) or UNNAMED_ROOT)
    except ValueError, RecursionError:
        return None
    return _format_element(root)


def name_component(shapes: tuple[Shape, ...]) -> str:
    """Return the name of the schema that a value refers to, or "" for an inline schema."""
    if not shapes or not shapes[0].definitions:
        return ""
    definition = shapes[0].definitions[0]
    is_inline = bool(definition.heading)
    return "" if is_inline else definition.name


class _XmlWriter:
    """Builds elements. lxml raises ValueError for a name or a character that XML does not allow."""

    def __init__(self, finder: ShapeFinder) -> None:
        self._finder = finder

    def add(self, parent: _Element, shapes: tuple[Shape, ...], value: Any, name: str, *, is_root: bool = False) -> None:
        """Add a value to an element. `name` applies unless the schema has its own."""
        if value is None:
            return
        if name == MORE:
            _add_comment(parent, f" {MORE} ")
            return
        closest = self._finder.find_closest(shapes, value)
        shape = closest[0] if closest else None
        hints = _merge_hints(shape)
        if isinstance(value, list):
            self._add_list(parent, shape, value, name, is_root=is_root)
        elif isinstance(value, dict):
            # The model uses the DOM's node names for an object without an element of its own, and for bare text.
            is_fragment = hints.name == "#document-fragment"
            element = parent if is_fragment else _create_element(parent, hints.name or name, hints)
            for key, inner in value.items():
                self.add(element, self._list_field_shapes(shape, key), inner, key)
        elif hints.name == "#text":
            _append_text(parent, _format_text(value))
        elif hints.attribute and not is_root:
            parent.set(_qualify(parent, hints.name or name, hints), _format_text(value))
        else:
            _create_element(parent, hints.name or name, hints).text = _format_text(value)

    def _add_list(self, parent: _Element, shape: Shape | None, items: list[Any], name: str, *, is_root: bool) -> None:
        hints = _merge_hints(shape)
        # The name of a list counts only if it is wrapped.
        if hints.wrapped:
            name = hints.name or name
            parent = _create_element(parent, name, hints)
        elif is_root:
            raise ValueError("a list without a wrapper is no document")
        self.add_items(parent, self._finder.list_item_shapes(shape) if shape else (), items, name)

    def add_items(self, parent: _Element, shapes: tuple[Shape, ...], items: list[Any], name: str) -> None:
        """Add the items of a list to an element. `shapes` are those of one item."""
        for item in items:
            self.add(parent, shapes, item, name)

    def _list_field_shapes(self, shape: Shape | None, name: str) -> tuple[Shape, ...]:
        if shape is None:
            return ()
        field = shape.fields.get(name)
        return self._finder.list_shapes(field.type, field) if field else self._finder.list_item_shapes(shape)


def _format_element(element: _Element) -> str:
    from lxml import etree  # noqa: PLC0415 - few APIs use XML

    etree.indent(element)
    return etree.tostring(element, encoding="unicode")


def _merge_hints(shape: Shape | None) -> Xml:
    return merge_xml(shape.layers if shape else ())


def _qualify(parent: _Element, name: str, hints: Xml) -> str:
    """Return a name with its namespace. A prefix alone refers to the namespace that an ancestor declared."""
    declared = {"xml": _XML_NAMESPACE, **parent.nsmap}
    namespace: str | None = hints.namespace
    if not namespace and hints.prefix:
        namespace = declared.get(hints.prefix)
    has_undeclared_prefix = namespace is None
    # lxml reads a name of the form `{namespace}name` as qualified.
    if has_undeclared_prefix or name.startswith("{"):
        raise ValueError("the name has no known namespace")
    return f"{{{namespace}}}{name}" if namespace else name


def _create_element(parent: _Element, name: str, hints: Xml) -> _Element:
    from lxml import etree  # noqa: PLC0415 - few APIs use XML

    # In lxml, the prefix None declares the default namespace.
    declared: Any = {hints.prefix or None: hints.namespace} if hints.namespace else None
    return etree.SubElement(parent, _qualify(parent, name, hints), nsmap=declared)


def _append_text(parent: _Element, text: str) -> None:
    """Add text at the end of an element. lxml stores the text after a child as that child's `tail`."""
    if len(parent):
        parent[-1].tail = (parent[-1].tail or "") + text
    else:
        parent.text = (parent.text or "") + text


def _add_comment(parent: _Element, text: str) -> None:
    from lxml import etree  # noqa: PLC0415 - few APIs use XML

    parent.append(etree.Comment(text))


def _format_text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value)
