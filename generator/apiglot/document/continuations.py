"""Find what one description adds to another, so that a page need not repeat the text that they have in common.

"A name. Patches need it." adds "Patches need it." to "A name."
"""

from msgspec.structs import replace

from apiglot.text.blocks import Block, Paragraph


def find_continuation(start: tuple[Block, ...], whole: tuple[Block, ...]) -> tuple[Block, ...]:
    """Return the sentences and blocks that follow `start` in `whole`; nothing if `whole` begins differently."""
    last = len(start) - 1
    if not start or len(whole) < len(start) or whole[:last] != start[:last]:
        return ()
    # The last block of `start` may have more sentences in `whole`.
    short, long = start[last], whole[last]
    following = whole[last + 1 :]
    if short == long:
        return following
    if not (isinstance(short, Paragraph) and isinstance(long, Paragraph)):
        return ()
    # Only whole sentences count: "A name of a manager" does not continue "A name".
    if short.text.endswith(".") and long.text.startswith(f"{short.text} "):
        return (replace(long, text=long.text.removeprefix(short.text).lstrip()), *following)
    return ()
