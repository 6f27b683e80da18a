"""Descriptions that carry the msgctxt of each of their blocks, so that it follows them wherever a page shows them."""

from collections.abc import Iterable

from apiglot.text.commonmark import CommonMark


class Contextual(str):  # noqa: SLOT000 - a subclass of str cannot have slots with content
    """A description whose blocks are translated apart from the same words elsewhere.

    It equals only a text with the same contexts, so no cache takes one place's blocks for another's. It is
    immutable, because it may already be the key of a cache.

    Attributes:
        contexts: The msgctxt of each block, or "".
    """

    contexts: tuple[str, ...] = ()

    def __eq__(self, other: object) -> bool:
        return str.__eq__(self, other) is True and self.contexts == read_contexts(other)

    def __ne__(self, other: object) -> bool:
        return not self == other

    __hash__ = str.__hash__

    def __setattr__(self, name: str, value: object) -> None:
        raise AttributeError(f"cannot set {name}; use create_contextual")


class ContextualCommonMark(Contextual, CommonMark):
    """Such a description of a REST API."""


def create_contextual(text: str, contexts: Iterable[str] = ()) -> Contextual:
    """Return a new copy of a description, with the same syntax and the given contexts."""
    copy = ContextualCommonMark(text) if isinstance(text, CommonMark) else Contextual(text)
    vars(copy)["contexts"] = tuple(contexts)
    return copy


def add_contexts(text: str, contexts: tuple[str, ...]) -> str:
    """Return a description with a msgctxt for each block. It stays as it is if all of them are empty."""
    return create_contextual(text, contexts) if any(contexts) else text


def read_contexts(text: object) -> tuple[str, ...]:
    """Return the msgctxt of each block of a description, or nothing if none has one."""
    return text.contexts if isinstance(text, Contextual) else ()


def drop_contexts(text: str) -> str:
    """Return a description with its syntax, but without contexts."""
    if not isinstance(text, Contextual):
        return text
    return CommonMark(text) if isinstance(text, CommonMark) else str(text)
