"""Styled lines for a terminal."""

from typing import NamedTuple


class Styled(NamedTuple):
    """Text in one style."""

    text: str
    style: str = ""
    """`error`, `warning`, `info`, `note`, `heading`, `code`, `faint`, `removed`, `added`, or '' for none."""


Line = tuple[Styled, ...]
