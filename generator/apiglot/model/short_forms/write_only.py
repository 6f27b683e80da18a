"""`write_only: true`, which stands for `other_rules: [{writeOnly: true}]`: the form in which an import stores it."""

from apiglot.model.api import Keywords
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.storage.written_keys import iter_written_records
from apiglot.record import Record

KEY = "write_only"
HINT = "A client sends the value, and the server never returns it."
"""The help that editors show."""


def expand_write_only(file: WrittenEntry, record: type[Record]) -> None:
    """Rewrite each `write_only` in the data of a file in the long form.

    Raises:
        ModelError: Its value is not a boolean.
    """
    if KEY not in file.text:
        return
    for schema, struct in iter_written_records(file, record):
        if not issubclass(struct.cls, Keywords) or KEY not in schema.value:
            continue
        if not isinstance(schema.value[KEY], bool):
            raise schema.get(KEY).error("expected true or false")
        rules = schema.value.get("other_rules", [])
        rule = {"writeOnly": True}
        # If the rules are no list, converting the file reports that.
        if schema.value.pop(KEY) and isinstance(rules, list) and rule not in rules:
            schema.value["other_rules"] = [*rules, rule]
