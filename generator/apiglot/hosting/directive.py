"""The syntax of the directive: a line with a target, then indented options in YAML.

::: apiglot Lamp.spec
    depth: 2
"""

import re
from typing import Annotated

import msgspec

from apiglot.document.structure.sitemap import ROOT
from apiglot.errors import ConfigError
from apiglot.files.ownership import is_generated_page
from apiglot.hosting.settings import convert_options
from apiglot.model.storage.yaml_reader import parse_yaml
from apiglot.record import Record

DIRECTIVE = re.compile(r"^ {0,3}::: *apiglot(?: +(?P<target>.*))?$(?P<options>(?:\n +(?!:::)\S.*)*)", re.MULTILINE)
"""Matches the example above. The options end before a line that is blank, not indented, or another directive."""
PAGE_PREFIX = "page:"
"""Starts a target that is a whole page of the reference, not a kind, type or field."""
DEEPEST_HEADING = 6


class Options(Record, frozen=True, kw_only=True):
    """The options of one directive."""

    heading_level: Annotated[int, msgspec.Meta(ge=1, le=DEEPEST_HEADING)] | None = None
    """Default: one level below the preceding heading."""
    depth: Annotated[int, msgspec.Meta(ge=1)] | None = None
    """The number of levels of fields to show. Default: all."""
    example: bool = True
    operations: bool = False
    locale: str = ""


def parse_options(text: str) -> Options:
    """Parse the indented lines below a directive.

    Raises:
        ConfigError: They are not valid options.
    """
    try:
        options = parse_yaml(text, where="", error=ConfigError) or {}
    except ConfigError as error:
        raise ConfigError(f"Invalid options: {error.message}") from None
    if not isinstance(options, dict):
        raise ConfigError("Indented lines below a directive must be options, such as `heading_level: 2`.")
    return convert_options(options, Options)


def page_target(src_uri: str) -> str:
    """Return the target that names a page of the Document: `page:lights/lamp-v1`."""
    return PAGE_PREFIX + src_uri.removeprefix(f"{ROOT}/").removesuffix(".md")


def embeds_page(content: bytes) -> bool:
    """Return whether a Markdown file shows a whole page of the reference."""
    return f"::: apiglot {PAGE_PREFIX}".encode() in content


def is_stub(content: bytes) -> bool:
    """Return whether a file is a stub to which nobody has added text."""
    _, _, after_front_matter = content.partition(b"\n---")
    body = after_front_matter.strip()
    return is_generated_page(content) and embeds_page(body) and b"\n" not in body
