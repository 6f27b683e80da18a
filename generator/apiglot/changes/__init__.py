"""Compare two models and judge the effect of each difference on clients. Nothing here reads a project or git.

`diff.find_changes` is the entry point. It walks both models, and each difference gets a rule from rules.yaml.

    resources.py      groups, versions and kinds; conversion.py compares the versions of one CRD
    schemas/          types, fields and constraints
    rest/             operations
    rules.py          loads the rules; change.py, pages.py and notices.py have the records of the results
    naming.py         gives places the names that pages show, and wording.py spells types
    labels.py         takes apart the label of a change to operations, for reports, pages and the release filter
    verdicts/         corrects a rule's verdict for its context, and applies the project's settings
    counterexamples/  looks for proof of a breaking change
    unreleased.py     finds the changes to fields, versions and operations that are not yet released
    reports/          says whether the run passes, and formats the result

Each comparison is a table with a row for each attribute (tables.py). A difference that no rule knows is reported as
`unclassified`. Only a row whose function is `None` skips its attributes: those are compared elsewhere, like `xml`, or
are no API change, like `go_type`.

A level is lowered only on positive evidence, because a false pass is worse than a false block. CONTRIBUTING.md has the
steps for a new rule.
"""
