"""Read API pages in the table or list layout of kubernetes.io, as Markdown or HTML.

A heading names a type or a shared parameter, and a request line names an operation. Fields follow as table rows, or as
list items with dotted paths. Only API names identify these parts, because all other headings are translated.

This page gives the text "Die Startzeit." for the field `timer.start` of LampSpec, with the comment as its English:

    ## LampSpec

    - **timer.start** (string)

      <!-- The start time. -->
      Die Startzeit.

An inline type has no section. Its description follows that of its field, after an anchor: `<a name="Timer"></a>`.
"""

import re
from collections.abc import Iterator

from lxml.html import HtmlElement
from msgspec.structs import replace

from apiglot.harvest.api_index import IMPORT, REQUEST, ApiIndex, PageText
from apiglot.harvest.html_text import Node, extract_comments, extract_text, is_html, is_skipped, iter_nodes, parse_page
from apiglot.i18n.extraction.texts import TextPath
from apiglot.model.api import Definition, Operation

# A line of the front matter: `kind: "Lease"`, `import: "k8s.io/api/core/v1"`.
_SETTING = re.compile(r"""^\s*(import|kind):\s*["']?([^"'\n]*)""", re.MULTILINE)
_FRONT_MATTER = re.compile(r"\A\s*---\n(.*?)\n---\s*\n", re.DOTALL)
# Front matter that was pasted into the body by mistake: a closing quote, then `title: "Lease`.
_STRAY_SETTING = re.compile(r'"\n[a-z_]+: "[^"\n]*$', re.MULTILINE)
_API_VERSION = re.compile(r"apiVersion: \S+")
# The end of the heading `LampSpec {#LampSpec}`.
_ID = re.compile(r"\{#([^{}\s]+)\}\s*$")
_HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")
_BLOCKS = frozenset({*_HEADINGS, "table", "ul", "ol", "p", "hr", "pre"})
_NAME = re.compile(r"[A-Za-z_$][A-Za-z0-9_.$/-]*")
# The ids of the sections that describe neither a type nor a parameter.
_OTHER_SECTION = re.compile(r"example|more-types|operations|release-.*", re.IGNORECASE)
_COMMENT = re.compile(r"<!--+(.*?)(?:-->|\Z)", re.DOTALL)
# The start of `- **timer.start** (string)`.
_FIELD_LINE = re.compile(rf"[ \t]*[-*] +\*\* ?({_NAME.pattern}) ?\*\*(?=\s*[(（])")
_TRANSLATED_FIELD_LINE = re.compile(r" *- \*\*[^*]+\*\* *[(（][!-~]+[)）]")
"""A field whose name was translated by mistake. It cannot be resolved, but it ends the field above."""
_SECTION_LINE = re.compile(r" {0,3}#{2,6} |<hr|---")
_ANCHOR = re.compile(r'<a name="\w+"> ?</a>')
# What tells whose description follows: a field, a heading, a rule, a request, an import line or an anchor.
_STRUCTURE = re.compile(
    rf"^(?:{_FIELD_LINE.pattern}|- \*\*|{_SECTION_LINE.pattern}|{REQUEST.pattern}|`import ).*|{_ANCHOR.pattern}",
    re.MULTILINE,
)
# A note that the site's generator puts before a description: `*Atomic: will be replaced during a merge*`.
_MERGE_HINT = re.compile(
    # Any short emphasized "label: text". Some pages omit the emphasis, so the known labels count too.
    r"(\*{1,3}|_)[^*\n:：]{1,40}[:：][^*\n]{2,120}?\1(?!\*)[.。]?\s*"
    r"|\**(?:Atomic|Map|Set|Patch strateg\w+|原子性?|补丁策略|映射|集合)\**[:：][^\n.。]{2,90}[.。]?(?:\n\n|\Z)"
)


def read_kubernetes_page(text: str, index: ApiIndex) -> Iterator[PageText]:
    """Yield the descriptions on a page, with the English from its comments. The front matter may be invalid YAML."""
    front_matter = _FRONT_MATTER.match(text)
    settings = dict(_SETTING.findall(front_matter[1])) if front_matter else {}
    body = _STRAY_SETTING.sub("", text[front_matter.end() :] if front_matter else text)
    is_markdown_list = not is_html(body) and any(map(_FIELD_LINE.match, body.split("\n")))
    if not is_markdown_list:
        yield from _PageReader(settings, index).read(body)
        return
    # The list layout is read twice: first its comments, for the English, and then the rest.
    comments: dict[tuple[str, TextPath | None], list[str]] = {}
    if "<!--" in body:
        source_page = _flatten_fields(_rebuild_source_page(body))
        for comment in _PageReader(settings, index).read(source_page):
            comments.setdefault((comment.label, comment.path), []).append(comment.text)
    translated_page = _flatten_fields(_COMMENT.sub("", body))
    for description in _PageReader(settings, index).read(translated_page):
        distinct_comments = dict.fromkeys(comments.get((description.label, description.path), ()))
        yield replace(description, original="\n\n".join(distinct_comments).strip())


def _rebuild_source_page(body: str) -> str:
    """Return the comments of a page, between its headings and field names.

    A comment can hold one paragraph or several whole fields, so it has to be read as part of a page.
    """
    parts = _COMMENT.split(body)
    # The even parts are outside the comments. Drop their translated prose.
    parts[::2] = ["\n\n".join(match[0] for match in _STRUCTURE.finditer(part)) for part in parts[::2]]
    # Comments above the import line hold front matter and notes to contributors.
    start = next((number for number, part in enumerate(parts) if "`import " in part), 0)
    return "\n\n".join(parts[start:])


def _flatten_fields(body: str) -> str:
    """Make every field a top-level list item. Dotted names give the nesting; the indentation is often wrong."""
    lines: list[str] = []
    # The indentation of the current field's description, or None outside a field.
    margin: int | None = None
    for line in body.expandtabs(4).split("\n"):
        indent = len(line) - len(line.lstrip())
        if match := _FIELD_LINE.match(line):
            margin = indent + 2
            lines += ["", f"- **{match[1]}** {line[match.end() :]}", ""]
        elif _TRANSLATED_FIELD_LINE.match(line):
            margin = indent + 2
            lines += ["", line.lstrip(), ""]
        elif margin is None or _SECTION_LINE.match(line) or line.startswith("- **"):
            margin = None
            lines.append(line)
        else:
            dedented = line[min(indent, margin) :]
            # The anchor of an inline type starts a new paragraph.
            lines.append("  " + _ANCHOR.sub(r"\n\n  \g<0>", dedented))
    return "\n".join(lines)


class _PageReader:
    """Walk through a page, tracking the type or operation that the current section describes."""

    def __init__(self, settings: dict[str, str], index: ApiIndex) -> None:
        self._index = index
        self._import = settings.get("import", "")
        self._kind = settings.get("kind", "")
        self._type = self._find_type(self._kind)
        self._operation: Operation | None = None
        self._other_name = ""
        """The subject of a section that is not a known type or operation."""
        self._intro: list[HtmlElement] = []
        """The elements between a heading and its fields."""

    def read(self, text: str) -> Iterator[PageText]:
        """Yield the descriptions in page order."""
        for element in _iter_blocks(parse_page(text)):
            if element.tag in _HEADINGS:
                yield from self._flush_intro()
                self._enter_section(element)
            elif element.tag == "table" and (rows := list(self._read_table(element))):
                yield from (*self._flush_intro(), *rows)
            elif self._is_field_list(element):
                # Read the list first, because its leading bullets can still belong to the introduction.
                fields = self._read_list(element, self._intro)
                yield from (*self._flush_intro(), *fields)
            elif element.tag == "hr":
                yield from self._flush_intro()
            elif element.tag in {"p", "pre"}:
                self._read_paragraph(element)
            else:
                self._intro.append(element)
        yield from self._flush_intro()

    def _find_type(self, name: str) -> Definition | None:
        return self._index.find_type(name, self._import, self._kind)

    def _enter_section(self, heading: HtmlElement) -> None:
        # Smaller headings only group fields, even if one is also the name of a type, as "Lifecycle" is.
        if heading.tag != "h2":
            return
        text = heading.text_content().strip()
        match = _ID.search(text)
        title = _ID.sub("", text).strip()
        name = (match[1] if match else heading.get("id")) or title
        self._type = self._find_type(name) or self._find_type(title)
        self._operation = None
        self._other_name = ""
        if self._type is not None:
            self._kind = self._kind or name
        elif _NAME.fullmatch(name) and not _OTHER_SECTION.fullmatch(name):
            self._other_name = name

    def _read_paragraph(self, element: HtmlElement) -> None:
        text = " ".join(element.text_content().split())
        if request := REQUEST.fullmatch(text):
            self._operation = self._index.find_operation(request[1], request[2])
            self._type = None
            self._other_name = "" if self._operation else text
            self._intro = []
        elif match := IMPORT.fullmatch(text):
            self._import = match[1]
            self._intro = []
            self._type = self._find_type(self._kind)
        elif not _API_VERSION.fullmatch(text):
            self._intro.append(element)

    def _flush_intro(self) -> Iterator[PageText]:
        """Yield the text below a heading as the description of its type or shared parameter."""
        intro, self._intro = self._intro, []
        text = _extract_description(intro)
        original = "\n\n".join(filter(None, map(extract_comments, intro)))
        if self._type is not None:
            yield PageText(
                label=self._type.short_name, path=TextPath(owner=self._type.name), text=text, original=original
            )
        elif text and _NAME.fullmatch(self._other_name):
            name = self._other_name
            yield PageText(label=name, path=self._index.find_parameter(name), text=text, original=original)

    def _resolve(self, name: str) -> tuple[str, TextPath | None]:
        """Return the label and path of a field or parameter in the current section."""
        if self._operation is not None:
            return f"{self._operation.request} {name}", self._index.find_parameter(name, self._operation)
        if self._type is None:
            return f"{self._other_name}.{name}".strip("."), None
        field = self._index.find_field(self._type, name)
        return f"{self._type.short_name}.{name}", field.path if field else None

    def _read_table(self, table: HtmlElement) -> Iterator[PageText]:
        for number, row in enumerate(table.iter("tr")):
            cells = row.findall("td")
            if len(cells) <= 1:
                continue
            code = cells[0].find(".//code")
            name_element = cells[0] if code is None else code
            name = _NAME.match(extract_text(iter_nodes(name_element)).lstrip("*"))
            if not name:
                continue
            label, path = self._resolve(name[0])
            # The first row may be a header that uses ordinary cells.
            is_header = number == 0 and not path and code is None
            if not is_header:
                text = _extract_description(list(iter_nodes(cells[-1])))
                yield PageText(label=label, path=path, text=text, original=extract_comments(cells[-1]))

    def _find_field_name(self, item: HtmlElement) -> str:
        """Return the bold name that starts a list item, unless the item is an ordinary bullet."""
        bold = item.find(".//strong") if item.tag == "li" else None
        if bold is None:
            return ""
        name = str(bold.text_content()).strip()
        if not _NAME.fullmatch(name) or not item.text_content().lstrip().startswith(name):
            return ""
        # A nested field has a dotted name, so a nested item without one is a bullet of a description.
        if "." not in name and item.getparent().getparent().tag == "li":
            return ""
        has_type = (bold.tail or "").lstrip().startswith(("(", "（"))
        if has_type:
            return name
        _, path = self._resolve(name)
        return name if path else ""

    def _is_field_list(self, node: Node) -> bool:
        return not isinstance(node, str) and node.tag in {"ul", "ol"} and any(map(self._find_field_name, node))

    def _read_list(self, items: HtmlElement, prose: list[Node]) -> list[PageText]:
        """Return the descriptions of the fields in a list. Ordinary bullets before them are added to `prose`."""
        fields: list[PageText] = []
        for item in items:
            if name := self._find_field_name(item):
                fields += self._read_field(name, item)
            elif not fields:
                prose.append(item)
        return fields

    def _read_field(self, name: str, item: HtmlElement) -> Iterator[PageText]:
        """Yield the description of a field, then that of its inline type, then those of its nested fields."""
        field_nodes: list[Node] = []
        type_nodes: list[Node] = []
        type_name = ""
        nested: list[PageText] = []
        for node in _skip_title(item):
            type_name = type_name or _read_type_anchor(node)
            target = type_nodes if type_name else field_nodes
            if self._is_field_list(node):
                nested += self._read_list(node, target)
            else:
                target.append(node)
        label, path = self._resolve(name)
        text = _strip_merge_hints(extract_text(field_nodes))
        type_text = extract_text(type_nodes)
        field = self._index.find_field(self._type, name) if self._type else None
        type_ = self._index.resolve(field.type) if field else None
        # A type without a link is inline, and some pages drop the anchor before its description.
        if type_ and not type_name and item.find("p/a[@href]") is None:
            text, type_text = _split_type_description(text, type_.short_name)
            type_name = type_.short_name if type_text else ""
        # A shared parameter has only a link to its description, with its name as the link text.
        if text != name:
            yield PageText(label=label, path=path, text=text)
        if type_name:
            type_path = TextPath(owner=type_.name) if type_ and type_.name.endswith(f".{type_name}") else None
            yield PageText(label=type_name, path=type_path, text=_strip_emphasis(type_text))
        yield from nested


def _iter_blocks(parent: HtmlElement) -> Iterator[HtmlElement]:
    """Yield the block elements and comments of a page, however they are wrapped."""
    for child in parent:
        is_comment = not isinstance(child.tag, str)
        is_draft = child.tag == "details" and "draft" in child.classes
        if is_comment or is_draft or child.tag in _BLOCKS:
            yield child
        elif not is_skipped(child):
            yield from _iter_blocks(child)


def _extract_description(nodes: list[Node]) -> str:
    """Return the text of some nodes, unless an Apiglot export labels it as an unreviewed draft."""
    for node in nodes:
        if not isinstance(node, str) and any("draft" in fold.classes for fold in node.iter("details")):
            return ""
    return extract_text(nodes)


def _read_type_anchor(node: Node) -> str:
    """Return `Timer` for a paragraph with `<a name="Timer">`, and "" for any other node."""
    if isinstance(node, str) or node.tag != "p":
        return ""
    anchor = node.find("a[@name]")
    return "" if anchor is None else str(anchor.get("name"))


def _skip_title(item: HtmlElement) -> list[Node]:
    """Return the content of a field's list item after its first line, which has the name and type."""
    nodes = list(iter_nodes(item))
    if item[0].tag == "p":
        # Unwrap the first paragraph, which is the second node.
        nodes = [*iter_nodes(item[0]), *nodes[2:]]
    for position, node in enumerate(nodes[1:], 1):
        if isinstance(node, str) and "\n" in node:
            return [node.partition("\n")[2], *nodes[position + 1 :]]
        if not isinstance(node, str) and node.tag in _BLOCKS:
            return nodes[position:]
    return []


def _split_type_description(text: str, type_name: str) -> tuple[str, str]:
    """Split off the description of an inline type without an anchor: it is emphasized or starts with the name."""
    leading_name = rf"[*`]*{re.escape(type_name)}(?![A-Za-z0-9.])"
    emphasized_last_line = r"\*+[^\s*][^\n]*\*[.。]?\Z"
    start = re.search(rf"\n\n(?:{leading_name}|{emphasized_last_line})", text)
    return (text[: start.start()], text[start.start() :].strip()) if start else (text, "")


def _strip_merge_hints(text: str) -> str:
    while hint := _MERGE_HINT.match(text):
        text = text[hint.end() :]
    return text


def _strip_emphasis(text: str) -> str:
    """Remove the italics or bold around the lines of an inline type's description."""
    opening = r"^(?P<bullet> *\* )?\*+(?=[^\s*])"
    closing = r"(?<=[^\s*])\*+$"
    return re.sub(f"{opening}|{closing}", r"\g<bullet>", text, flags=re.MULTILINE)
