"""Say how two security requirements differ, without what they have in common.

From "key, or OAuth with the scope read" to "key, or OAuth with the scopes read and orders", the sentence is
"Authentication with `oauth2` now also needs `scope orders`".
"""

from collections.abc import Iterable

from msgspec.structs import replace

from apiglot.changes.change import Wording

Requirement = frozenset[str]
"""One way to get access: descriptions of credentials, and scopes such as `scope read`."""
SCOPE = "scope "


def format_requirements(requirements: Iterable[Requirement]) -> str:
    """Return `a + b or c`. Fingerprints depend on this text."""
    alternatives = [" + ".join(sorted(needed)) or "anonymous" for needed in requirements]
    return " or ".join(sorted(alternatives))


def describe_difference(old: set[Requirement], new: set[Requirement]) -> Wording:
    """Return the wording of a change between two sets of alternatives."""
    old_parts, new_parts = frozenset().union(*old), frozenset().union(*new)
    # Two schemes with the same flow can be told apart only by their URLs.
    if any(len(_drop_urls(parts)) < len(parts) for parts in (old_parts, new_parts)):
        return _describe_alternatives(old, new)

    old, new = set(map(_drop_urls, old)), set(map(_drop_urls, new))
    moved_flows = _drop_urls(old_parts - new_parts) & _drop_urls(new_parts - old_parts)
    if not moved_flows:
        return _describe_alternatives(old, new)
    flows = " or ".join(sorted(moved_flows))
    old_urls, new_urls = _list_urls(old_parts, moved_flows), _list_urls(new_parts, moved_flows)
    lost_urls, gained_urls = _join_differing(old_urls, new_urls), _join_differing(new_urls, old_urls)
    if old != new:
        return replace(_describe_alternatives(old, new), reason=f"the flow also moved to {gained_urls}")
    sentence = "Authentication with {type} now uses {revision} instead of {base}"
    return Wording(sentence=sentence, type=flows, base=lost_urls, revision=gained_urls)


def _list_urls(parts: Requirement, flows: Requirement) -> list[str]:
    urls = []
    for part in sorted(parts):
        if _drop_urls(frozenset({part})) <= flows:
            urls += part.split()[2:]
    return list(dict.fromkeys(urls))


def _join_differing(urls: list[str], others: list[str]) -> str:
    """Return the URLs that `others` lacks. If there are none, as when a flow only lost a URL, return all."""
    differing = [url for url in urls if url not in others]
    return ", ".join(differing or urls) or "no URL"


def _describe_alternatives(old: set[Requirement], new: set[Requirement]) -> Wording:
    lost, gained = old - new, new - old
    if not (lost and gained):
        base, revision = format_requirements(lost), format_requirements(gained)
        ending = "no longer accepts {base}" if lost else "now also accepts {revision}"
        return Wording(sentence=f"Authentication {ending}", base=base, revision=revision)
    return _describe_edit(lost, gained) or Wording(base=format_requirements(lost), revision=format_requirements(gained))


def _describe_edit(lost: set[Requirement], gained: set[Requirement]) -> Wording | None:
    """Describe alternatives that all lost and gained the same parts, as the flows of one OAuth scheme do."""
    removed = frozenset.union(*lost) - frozenset.union(*gained)
    added = frozenset.union(*gained) - frozenset.union(*lost)
    kept = {needed - removed for needed in lost}
    before = {needed | removed for needed in kept}
    after = {needed | added for needed in kept}
    is_same_edit = before == lost and after == gained
    credentials = {frozenset(part for part in needed if not part.startswith(SCOPE)) for needed in kept}
    if not is_same_edit or not all(credentials):
        return None
    if removed and added:
        ending = "now needs {revision} instead of {base}"
    else:
        ending = "now also needs {revision}" if added else "no longer needs {base}"
    return Wording(
        sentence="Authentication with {type} " + ending,
        type=format_requirements(credentials),
        base=" + ".join(sorted(removed)),
        revision=" + ".join(sorted(added)),
    )


def _drop_urls(requirement: Requirement) -> Requirement:
    """Keep only the type and the flow of an OAuth credential. A scope can be a URL too, and stays."""
    return frozenset(" ".join(part.split()[:2]) if part.startswith("oauth2 ") else part for part in requirement)
