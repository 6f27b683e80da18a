"""Compare the generated parts of hand-written pages: the kinds on a home page, and the types that a host embeds."""

from collections.abc import Callable, Iterable, Sequence

from apiglot.changes.pages import PageChange, PassageChange, PassagePosition, is_from_model, sort_causes
from apiglot.commands.comparing.pages.editions import EditionStep
from apiglot.commands.comparing.pages.locales import blame_hunks
from apiglot.commands.comparing.pages.passages import Hunk, split_versions
from apiglot.commands.comparing.pages.reading import PageReader
from apiglot.commands.comparing.pages.sites import MixedPage


def compare_mixed_pages(
    pages: Iterable[MixedPage],
    locale: str,
    steps: Sequence[EditionStep],
    finders: Sequence[Callable[[str], PageReader]],
) -> tuple[list[PageChange], list[PassageChange], dict[str, list[Hunk]]]:
    """Return the pages whose generated part differs, its changed passages, and by page those that the model caused.

    Args:
        pages: The revision's pages, whose directives apply to every step.
        locale: Their language.
        steps: The editions, from the base to the revision.
        finders: For each step, a function that returns its reader for a locale.
    """
    changed_pages, passages, model_hunks = [], [], {}
    for page in pages:
        src_uri, url = page.location
        versions = split_versions([page.render(finder) for finder in finders])
        hunks = list(blame_hunks(steps, versions))
        model_hunks[src_uri] = [hunk for hunk, causes in hunks if is_from_model(causes)]
        for hunk, causes in hunks:
            first = (hunk.after or hunk.before)[0]
            place = PassagePosition(src_uri=src_uri, anchor=first.anchor, label=first.label)
            before, after = hunk.texts
            passages.append(PassageChange(locale=locale, before=before, after=after, causes=causes, places=(place,)))
        if hunks:
            page_causes = sort_causes(cause for _, causes in hunks for cause in causes)
            changed_pages.append(
                PageChange(
                    locale=locale, src_uri=src_uri, url=url, title=page.title, state="changed", causes=page_causes
                )
            )
    return changed_pages, passages, model_hunks
