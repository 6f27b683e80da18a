"""What each sort of difference means: the one registry of rules, and the docs page that comes out of it.

In: rules.yaml beside this module, audited by tests. Out: every rule by its id, in the order of the docs, and the text
of their page. A rule gives a change a level that depends on how stable the version is, and the sentence that reports
it.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import msgspec

from apiglot.changes.change import Level
from apiglot.model.record import Record

Levels = tuple[Level, ...]
"""The level of a difference in a GA, a beta and an alpha version; what is left out is the one before it."""


class Variant(Record, frozen=True, kw_only=True):
    """A case of a rule that has levels of its own."""

    id: str
    levels: Levels
    docs: str
    """When it applies, as the rest of a sentence: `the field is required`."""
    sentence: str = ""
    """Empty: the rule's own."""


_PAIRS = {
    "-added": "-removed",
    "-required": "-optional",
    "-tightened": "-loosened",
    "-served": "-unserved",
    "enum-published": "enum-withdrawn",
    "list-type-stated": "list-type-withdrawn",
}
_OPPOSITES = _PAIRS | {other: end for end, other in _PAIRS.items()}
"""How the id of a rule ends, and how that of its mirror does."""


class ChangeRule(Record, frozen=True, kw_only=True):
    """One sort of difference."""

    id: str
    """Noun and verb: `field-removed`."""
    levels: Levels
    sentence: str
    """English with placeholders, a message of the `ui` domain: `{label} was removed (it was {base})`."""
    docs: str
    """What it means for a client or a reader; one or two sentences of Markdown."""
    of_text: bool = False
    """It concerns readers only: the page "What changed" counts it apart from changes of the API."""
    variants: tuple[Variant, ...] = ()

    @property
    def mirror(self) -> str:
        """The rule that the same difference has when base and revision change places; often the rule itself."""
        ends = (self.id.removesuffix(end) + other for end, other in _OPPOSITES.items() if self.id.endswith(end))
        return next(ends, self.id)

    def level(self, stage: int, variant: str = "") -> Level:
        """The level at a stage (0 GA, 1 beta, 2 alpha and beyond), under a variant or ''."""
        levels = next((each.levels for each in self.variants if each.id == variant), self.levels)
        return levels[min(stage, len(levels) - 1)]

    def text(self, variant: str = "") -> str:
        """The sentence with its placeholders, under a variant or ''."""
        return next((each.sentence for each in self.variants if each.id == variant), "") or self.sentence


_CHAPTERS = msgspec.yaml.decode(
    Path(__file__).with_suffix(".yaml").read_bytes(), type=dict[str, tuple[ChangeRule, ...]]
)
RULES: tuple[ChangeRule, ...] = tuple(rule for rules in _CHAPTERS.values() for rule in rules)
TEXT_RULES = frozenset(rule.id for rule in RULES if rule.of_text)
_BY_ID = {rule.id: rule for rule in RULES}


def get_rule(rule_id: str) -> ChangeRule:
    """The rule that has an id.

    Raises:
        KeyError: no rule has it.
    """
    return _BY_ID[rule_id]


def render_rules_page() -> str:
    """The docs page of the rules, in Markdown: a table of levels, then a definition of each rule with its anchor."""
    chapters = (line for title, rules in _CHAPTERS.items() for line in _chapter(title, rules))
    return "\n".join([*_INTRODUCTION, *_table(), *chapters])


_INTRODUCTION = (
    "# Rules of the diff",
    "",
    "Each difference between two models has one rule, and each rule a level that depends on how stable the version is:",
    "`v1` is GA, `v1beta1` beta, `v1alpha1` alpha. A field behind a feature gate counts one level lower. A *note*",
    "never fails a run; what is *hidden* stands in the JSON report only. What another change brings with it (the types",
    "and operations of a removed kind) is hidden too and names its cause.",
    "",
)


def _table() -> list[str]:
    rows = ["| rule | GA | beta | alpha |", "|---|---|---|---|"]
    for rule in RULES:
        rows.append(f"| [`{rule.id}`](#{rule.id}) | {' | '.join(_of_stages(rule))} |")
        rows += [f"| `{rule.id}`, {each.id} | {' | '.join(_of_stages(rule, each.id))} |" for each in rule.variants]
    return [*rows, ""]


def _chapter(title: str, rules: Sequence[ChangeRule]) -> list[str]:
    lines = [f"## {title}", ""]
    for rule in rules:
        lines += [f"### {rule.id} {{#{rule.id}}}", "", rule.docs, ""]
        lines += [f"- *{each.id}*: {each.docs}: {_in_words(rule, each.id)}." for each in rule.variants]
        lines += [""] if rule.variants else []
        mirrored = f"it is [`{rule.mirror}`](#{rule.mirror})"
        round_ = "The same the other way round" if rule.mirror == rule.id else f"The other way round {mirrored}"
        lines += [f"Level: {_in_words(rule)}. {round_}.", ""]
    return lines


def _of_stages(rule: ChangeRule, variant: str = "") -> tuple[Level, Level, Level]:
    return rule.level(0, variant), rule.level(1, variant), rule.level(2, variant)


def _in_words(rule: ChangeRule, variant: str = "") -> str:
    return "{} (GA), {} (beta), {} (alpha)".format(*_of_stages(rule, variant))


rule_of = get_rule  # TEMP-ALIAS
