"""Generate the manual's page of checks from registry.yaml, for reference_pages.py."""

from apiglot.compat.check_ids import MERGED_CHECKS
from apiglot.diagnostics.registry import CATEGORIES, Check

_INTRODUCTION = """\
# Checks

`apiglot check` reports stale generated files, mistakes in translations and broken links. It changes none of your
files, and [skips the texts that it has already checked](building.md#check). Use `--only` with `model`, `catalogs`,
`pages` or `links` to run some of the checks.

Errors fail the run; warnings and notices do not. A translation gets an error only if it is malformed or certainly
changes a value. Drafts and imported translations are checked too, but get errors only once they are published.

The report shows one finding per glossary term; `--verbose` lists them all. If a check's name differs from its id, you
can write either.

## How reliable the checks of meaning are {#reliability}

These checks compare the texts sentence by sentence. They work from patterns, so they miss some mistakes, report
some correct translations, and cannot judge a choice of words. `tools/MEASUREMENTS.md` in Apiglot's repository has their
detection rates.

## Dismiss a finding {#dismiss}

If a translation is correct, add a comment to its PO entry. Separate several checks with commas. The reason is optional.

```po
# apiglot-ignore: number-different (60 seconds are 1 minute)
msgid "Waits for 60 seconds."
msgstr "Wartet 1 Minute."
```

To suppress any other finding, or many at once, use [`checks.ignore`](settings.md#checks).

## Make a warning fail {#levels}

Set a check's severity to `error`, `warning` or `notice` in apiglot.yml:

```yaml
checks:
  levels:
    type-undefined: error
```

`check` applies the level to all its findings, even in unpublished drafts. Levels also decide
what stops a build and what a guide refuses, but do not affect `harvest`, `translate` or `sync`'s warnings.
For the rules of `diff`, use [`diff.levels`](diff.md#policy).

## Turn on the house style {#house-style}

By default, terms are checked against [your own glossary](glossary.md) only. To also apply the built-in Ukrainian and
Korean glossaries and the checks marked "house style" below, set:

```yaml
checks:
  house_style: true
```

## All checks {#all}

Each entry starts with the check's default severity, and its text names any exception. Checks marked "English source"
read the words of the source text, so they skip a text in [another source language](source-language.md).
"""
_LANGUAGES = {"uk": "Ukrainian only", "ko": "Korean only"}


def render_checks_guide() -> str:
    """Return the Markdown guide that lists every check with its trigger and fix."""
    lines = [_INTRODUCTION.rstrip()]
    for title, category in CATEGORIES.items():
        lines += ["", f"## {title}"]
        for id_, check in category.items():
            heading = f"{check.name} {{#{id_}}}" if check.name else id_
            lines += ["", f"### {heading}", "", _summarize(id_, check), "", check.trigger]
            lines += ["", f"**Fix:** {check.fix}"]
    lines += ["", "## Former ids", "", "These ids are still accepted, and select the findings that replaced them."]
    for name, merged in MERGED_CHECKS.items():
        successors = ", ".join(f"[`{id_}`](#{id_})" for id_ in merged.ids)
        lines += ["", f"### {name}", "", f"Now part of {successors}."]
    return "\n".join([*lines, ""])


def _summarize(id_: str, check: Check) -> str:
    """Return the first line of a check's entry: its severity, the conditions under which it runs, and its id."""
    labels = [check.severity.capitalize()]
    if check.language:
        labels.append(_LANGUAGES[check.language])
    if check.needs_english:
        labels.append("English source")
    if check.house_style:
        labels.append("house style")
    return ", ".join(labels) + (f". Id: `{id_}`." if check.name else ".")
