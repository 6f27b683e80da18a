"""Generate the manual's page of diff rules from rules.yaml, for reference_pages.py."""

from collections.abc import Iterator

from apiglot.changes.rules import ADJUSTMENTS, CATEGORIES, ChangeRule, RuleLevels

_INTRODUCTION = """\
# Diff rules

<span id="levels"></span>`apiglot diff` gives every difference a rule. Three levels apply, in order, to a stable version
(`v1`), a beta (`v1beta1`) and an alpha (`v1alpha1`). The context of a change can [adjust](#adjustments) them.

A rule without a fix needs no action. Instead of undoing a breaking change, you can make it in a new API version, or
[acknowledge it](diff.md#acknowledgements). You can also [override a level](diff.md#policy).
The page diff has [three rules of its own](page-diff.md#policy).
"""
_DIRECTIONS = {
    "both": "",
    "requests": " Harmless in REST responses.",
    "responses": " Breaks REST responses, not requests.",
    "strict-readers": " May break REST responses, not requests.",
}
_PARTS_OF_REQUESTS = ("parameter-", "security-", "body-")
"""The prefixes of the rules about things that no response has."""


def render_rules_page() -> str:
    """Return the documentation page of the rules, in Markdown."""
    lines = [_INTRODUCTION.rstrip()]
    for title, rules in CATEGORIES.items():
        lines += ["", f"## {title}"]
        for rule in rules:
            lines += _describe_rule(rule)
    lines += ["", "## Adjustments", "", *_tabulate_adjustments()]
    return "\n".join(lines) + "\n"


def _tabulate_adjustments() -> Iterator[str]:
    yield "| Adjustment | Applies when | Level: stable, beta, alpha |"
    yield "|---|---|---|"
    for adjustment in ADJUSTMENTS.values():
        yield f"| `{adjustment.id}` | {adjustment.trigger} | {_format_levels(adjustment)} |"


def _describe_rule(rule: ChangeRule) -> Iterator[str]:
    has_directions = not rule.id.startswith(_PARTS_OF_REQUESTS)
    direction = _DIRECTIONS[rule.affects] if has_directions else ""
    yield from ("", f"### {rule.id}", "", _describe_levels(rule), "", rule.trigger + direction)
    if rule.variants:
        yield ""
    for variant in rule.variants:
        own_direction = _DIRECTIONS[variant.affects] if has_directions and variant.affects != rule.affects else ""
        yield f"- *{variant.id}* ({_format_levels(variant)}): {variant.trigger}.{own_direction}"
    if rule.fix:
        yield from ("", f"**Fix:** {rule.fix}")


def _describe_levels(rule: ChangeRule) -> str:
    levels = _format_levels(rule)
    return f"[Levels](#levels): {levels}." if "," in levels else f"Level: {levels}."


def _format_levels(verdict: RuleLevels) -> str:
    """Return the levels of a stable, a beta and an alpha version, or one level if all three are the same."""
    levels = [verdict.get_level(stage) for stage in range(3)]
    return levels[0] if len(set(levels)) == 1 else ", ".join(levels)
