"""Advice on fixing a failed run or a lax policy, worded for the command, the action or the generated workflow.

Like the explanation of a notice, advice is Apiglot's own text with `code` in backticks.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

from apiglot.changes.change import LEVELS, Change
from apiglot.changes.pages import PageDiff
from apiglot.changes.reports.content import Caller, ReleaseCheck, Report, format_location, list_failing_levels
from apiglot.changes.rules import SUBTYPE_ADDED, SUBTYPE_ADDED_KEY
from apiglot.changes.shared_changes import select_operations, split_by_operation
from apiglot.changes.verdicts.acknowledgements import fingerprint_subtree, format_entry
from apiglot.output import format_count, format_list, sanitize_value

_NEW_FILE: dict[Caller, str] = {
    "command": "add this to a file that you pass with --ack",
    "action": "save this as `acknowledgements.yml`, and add `ack: acknowledgements.yml` under `with` in the workflow",
    "generated-workflow": (
        "save this as `acknowledgements.yml`, and set `APIGLOT_ACK: acknowledgements.yml` in the workflow"
    ),
}
_STABLE: dict[Caller, str] = {
    "command": "pass `--stability stable`",
    "action": "add `stability: stable` under `with` in the workflow",
    "generated-workflow": "set `diff: {stability: stable}` in apiglot.yml",
}
_COMPLETE_CLONE: dict[Caller, str] = {
    "command": "Use a full clone with all branches and tags, or name the release with `--released`.",
    "action": "Check out with `fetch-depth: 0` and no filter, or add `released: TAG` under `with` in the workflow.",
    "generated-workflow": "Tag your releases and check out all of them, or add `--released TAG` to the `diff` command.",
}
_NAME_RELEASE: dict[Caller, str] = {
    "command": "name it with `--released`",
    "action": "add `released: TAG` under `with` in the workflow",
    "generated-workflow": "add `--released TAG` to the workflow's `diff` command",
}
_SETTINGS_FILE: dict[Caller, str] = {
    "command": "in apiglot.yml, or in a file that you pass with `--settings`",
    "action": "in apiglot.yml, or in the file that the input `settings` names",
    "generated-workflow": "in apiglot.yml",
}
_KEEP_LEVELS = {caller: f"set `diff: {{unreleased: error}}` {place}" for caller, place in _SETTINGS_FILE.items()}
_NAMED_TAGS = 3
_MAX_OPERATION_ENTRIES = 10
_SERVER_RULES = ("server-removed", "server-added")
_MIN_SUBTREE_CHANGES = 5
_MIN_SUBTREE_DEPTH = 3
"""`Oven.spec.gateway`. A shorter path says too little about what is accepted."""


def list_advice(report: Report) -> list[str]:
    """Return the sentences that say why the diff is as lenient or as strict as it is, and how to change that."""
    advice = []
    if report.lacks_stable_version:
        advice.append(advise_on_stability(report))
    for advise in (_advise_on_generator, _advise_on_subtypes, _advise_on_announcements, _advise_on_release):
        advice += advise(report)
    return [*advice, *_advise_on_deletions(report)]


def _advise_on_deletions(report: Report) -> Iterator[str]:
    pages = report.pages or PageDiff()
    failing = {problem.path for problem in pages.open_problems if problem.level in list_failing_levels(report.fail_on)}
    deleted = [change.before for change in pages.translations if change.is_deleted and change.problem_path in failing]
    if deleted:
        yield (
            "A published translation was deleted. If that was an accident, restore it from git. If the text is wrong, "
            "restore it, and give it the `fuzzy` flag and a comment such as `# Doubtful: this says the opposite`. "
            "That takes it off its pages, and passes unless `diff.levels` sets `translation-lost`. "
            "To keep the source text on purpose, copy it, with the comment `# apiglot-ignore: text-untranslated`."
        )
    # Pages show a model-written entry as built in.
    if any(wording and (wording.is_draft or wording.origin == "built-in") for wording in deleted):
        yield (
            "To revert many drafts at once, set `translation-lost: note` under `diff.levels` "
            f"{_SETTINGS_FILE[report.caller]}, and remove it after the merge."
        )


def _advise_on_subtypes(report: Report) -> Iterator[str]:
    failing = list_failing_levels(report.fail_on)
    in_responses = (change for change in report.changes if change.adjustment == "breaks-readers")
    if any(change.variant == SUBTYPE_ADDED and change.level in failing for change in in_responses):
        passing = LEVELS[len(failing)]
        keys = f"`{SUBTYPE_ADDED_KEY}: {passing}`"
        if "warning" in failing:  # The value that selects the subtype is a warning of its own.
            keys += f" and `discriminator-value-added: {passing}`"
        yield f"If clients handle unknown subtypes, set {keys} under `diff.levels` {_SETTINGS_FILE[report.caller]}."


def _advise_on_generator(report: Report) -> Iterator[str]:
    failing = list_failing_levels(report.fail_on)
    from_generator = [change for change in report.changes if change.group and not change.embedded]
    if any(change.level in failing for change in from_generator):
        yield (
            "Embedded Kubernetes types now have the defaults, list types or map types that Kubernetes has, but their "
            "fields do not show the update that brought them. A newer generator, such as controller-gen, has this "
            "effect, and so does a lost patch. If you lost no patch, one acknowledgement accepts all of these changes."
        )


def _advise_on_announcements(report: Report) -> Iterator[str]:
    failing = list_failing_levels(report.fail_on)
    if report.unannounced and any(change.level in failing for change in report.changes):
        yield (
            f"A deprecation, a sunset date or an unstable tag counts only once it is released, and "
            f"{report.unannounced}. If users get the API before it is released, {_KEEP_LEVELS[report.caller]}."
        )


def _advise_on_release(report: Report) -> Iterator[str]:
    """Yield why a change does not count as unreleased, and on what evidence another one does."""
    failing = list_failing_levels(report.fail_on)
    fails = any(change.level in failing and change.effect != "compatible" for change in report.changes)
    if report.unknown_release and fails:
        naming = f"If one release has everything that you have shipped, {_NAME_RELEASE[report.caller]}."
        remedy = _COMPLETE_CLONE[report.caller] if report.is_clone_incomplete else naming
        yield f"Breaking changes to unreleased fields fail too, because {report.unknown_release}. {remedy}"
    release = report.release
    if not release:
        return

    name = quote_tag(release.name)
    if fails:
        for reason in _explain_kept_levels(release):
            yield f"A field or operation that {name} lacks counts as released, because {reason}."
    if any(change.unreleased and change.lowered_from for change in report.changes):
        age = "" if release.age_days is None else f", which is {format_count(release.age_days, 'day')} old"
        yield (
            f"Changes to unreleased fields and operations have a lower level. The last release is {name}{age}. "
            f"If users get the API before it is released, {_KEEP_LEVELS[report.caller]}."
        )


def _explain_kept_levels(release: ReleaseCheck) -> Iterator[str]:
    if tags := [quote_tag(tag) for tag in release.other_tags]:
        yield f"it is in {format_list(tags, _NAMED_TAGS)}"
    if tags := [quote_tag(tag) for tag in release.suspected_tags]:
        yield f"a document outside the sources may have it in {format_list(tags, _NAMED_TAGS)}"
    if release.exceeded_days:
        yield f"it was added more than {release.exceeded_days} days ago"


def quote_tag(name: str) -> str:
    """Return a tag's name as a code span of the advice."""
    return f"`{sanitize_value(name).replace('`', '')}`"


def advise_on_stability(report: Report) -> str:
    """Return the advice for an API that has only alpha and beta versions."""
    problem = "This API has no stable version, so the gate blocks almost nothing."
    return f"{problem} To protect alpha and beta versions, {_STABLE[report.caller]}."


def advise_on_acknowledgements(report: Report) -> str:
    """Return where the lines of `format_acknowledgements` go, as a clause without a full stop."""
    if not report.ack_file:
        return _NEW_FILE[report.caller]
    file = sanitize_value(report.ack_file).replace("`", "'")
    return f"add this to `{file}`" if _has_entries(report) else f"replace the content of `{file}` with this"


def format_acknowledgements(report: Report) -> list[str]:
    """Return the YAML lines that acknowledge every failing change.

    A `Change.group` gets one entry, and so does a subtree with many changes. If the run already read an
    acknowledgement file with entries, the lines continue its list.
    """
    failing = list_failing_levels(report.fail_on)
    unchecked = {notice.fingerprint for notice in report.notices if notice.level in failing}
    changes = [change for change in report.changes if change.level in failing or change.fingerprint in unchecked]
    ungrouped = [change for change in changes if not change.group]
    # The entries of subtrees come first. All others are collected in `subjects`, by fingerprint.
    lines: list[str] = []
    subjects = {change.group: _name_group(change) for change in changes if change.group}
    for subtree, members in _group_by_subtree(ungrouped):
        if subtree:
            fingerprint = fingerprint_subtree(subtree, report.all_changes)
            lines += format_entry(fingerprint, f"{format_count(len(members), 'change')} in {subtree}", subtree)
        else:
            subjects |= dict(_name_changes(members))
    problems = report.pages.open_problems if report.pages else ()
    for problem in problems:
        if problem.level in failing:
            subjects[problem.fingerprint] = f"{problem.rule} {problem.path}"

    for fingerprint, subject in subjects.items():
        lines += format_entry(fingerprint, subject)
    if lines and not _has_entries(report):
        lines.insert(0, "acknowledgements:")
    return lines


def _name_group(change: Change) -> str:
    return f"Kubernetes changed {change.embedded}" if change.embedded else "a newer generator changed embedded types"


def _name_changes(changes: Sequence[Change]) -> Iterator[tuple[str, str]]:
    """Yield the fingerprint and the name of each change. Each of a few operations gets an entry of its own."""
    for reported in changes:
        change = reported
        if reported.replacement and reported.effect != "compatible":
            # The fingerprint of a replaced type stands for exactly the breaks inside it.
            change = select_operations(reported.replacement, reported.operations)
        # A server moves for all of its operations at once, so there is nothing to decide for each.
        is_one_entry = change.rule in _SERVER_RULES or len(change.operations) > _MAX_OPERATION_ENTRIES
        parts = [change] if is_one_entry else split_by_operation(change)
        for part in parts:
            yield part.fingerprint, f"{part.rule} {format_location(part)}"


def _has_entries(report: Report) -> bool:
    """Return whether the run read an acknowledgement file with at least one entry."""
    problems = report.pages.problems if report.pages else ()
    has_accepted_problem = any(problem.is_accepted for problem in problems)
    return bool(report.ack_count or report.acknowledged or report.unused or has_accepted_problem)


def _group_by_subtree(changes: Sequence[Change]) -> Iterator[tuple[str, list[Change]]]:
    """Yield each subtree that has many changes with those changes, and the others with an empty name.

    Changes are grouped by the first three steps of their label, such as `Oven.spec.gateway`. The subtree is the longest
    common prefix of the group.
    """
    groups: defaultdict[tuple[str, ...], list[Change]] = defaultdict(list)
    for change in changes:
        steps = _split_label(change)
        is_deep = change.gvk and len(steps) > _MIN_SUBTREE_DEPTH
        start = steps[:_MIN_SUBTREE_DEPTH] if is_deep else ()
        groups[start].append(change)
    for start, members in groups.items():
        if start and len(members) >= _MIN_SUBTREE_CHANGES:
            yield _find_common_label(members), members
        else:
            yield "", members


def _find_common_label(changes: Sequence[Change]) -> str:
    common = []
    for steps in zip(*map(_split_label, changes), strict=False):
        if len(set(steps)) > 1:
            break
        common.append(steps[0])
    return ".".join(common)


def _split_label(change: Change) -> tuple[str, ...]:
    """Split a label into names, without a final `[]` or keyword: `Oven.racks[]` gives `("Oven", "racks")`."""
    dotted_name = re.sub(r"(\[\])*( .*)?\Z", "", change.label)  # Removes `[][]`, ` maximum` or both.
    return tuple(dotted_name.split("."))
