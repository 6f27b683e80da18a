"""Name the inputs of the checks of one text, so that a caller can reuse their hits while those inputs stay the same.

A check of a translation may read its `Pair`, the context's shared data, and the paths and the schema of its own
message. One that reads more, such as another message or a line number, must run outside `Recall`.

This is memoization: the inputs are the key of a cache, and a `Recall` looks them up.
"""

from collections.abc import Callable

from msgspec.structs import replace

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit
from apiglot.i18n.checks.pair import Pair

Hits = tuple[Hit, ...]
Recall = Callable[[object, Callable[[], Hits]], Hits]
"""Takes the inputs of a check, and the check. Returns the earlier hits for those inputs, or else runs the check."""


def check_anew(_inputs: object, check: Callable[[], Hits]) -> Hits:
    """The `Recall` of a caller without earlier hits."""
    return check()


def select_shared_inputs(context: CheckContext) -> CheckContext:
    """Return a context without its data about single messages, which changes with any edit of a description."""
    return replace(context, paths={}, guide_lines={}, schemas={}, commonmark=frozenset())


def list_pair_inputs(pair: Pair, context: CheckContext) -> tuple[object, ...]:
    """Return the inputs of the checks of one translation, apart from those of `select_shared_inputs`."""
    entry = replace(pair.entry, lineno=0)
    paths = context.paths.get(pair.key)
    schema = context.schemas.get(pair.key)
    return entry, pair.ui, pair.implies_count, pair.is_markdown, paths, schema
