"""Merge Apiglot's labels, and the descriptions of the built-in model, into the catalogs that ship with it."""

from collections.abc import Iterator

from apiglot.bundled import PACKAGE_DIR, bundled_path
from apiglot.changes.rules import read_rules
from apiglot.files.plan import read_tree
from apiglot.i18n.catalogs.folder import Layout, read_catalogs
from apiglot.i18n.extraction.messages import PLACEHOLDER_FLAG, Message, extract_ui_messages
from apiglot.i18n.extraction.texts import UI, TextPath
from apiglot.i18n.merging.merge import merge_catalogs
from apiglot.i18n.migrations.msgids import migrate_catalogs
from apiglot.i18n.po.files import format_po
from apiglot.i18n.po.updating import update_po
from apiglot.kubernetes.examples.choosing import COMMENT_CONTEXT, list_built_in_comments
from apiglot.workspace.state import ProjectState

_ROOT = PACKAGE_DIR.parents[1]
_MODULES = (
    "generator/apiglot/document/phrases.py",
    "generator/apiglot/document/console_phrases.py",
    "generator/apiglot/fragments/theme_strings.py",
    "generator/apiglot/listing/copy_labels.py",
)


def format_catalogs() -> dict[str, bytes]:
    """Return the up-to-date content of each POT and PO file, by its path in the `bundled` package."""
    model = ProjectState(bundled_path())
    layout = Layout(locales=model.languages.targets, title=model.config.title)
    stored = migrate_catalogs(read_catalogs(model.root, layout).readable(), lambda: model.api, {})
    labels = extract_labels()
    # ui.pot is offered to every project, so it says nothing about this model.
    keys = {label.key for label in labels}
    descriptions = [message for message in model.languages.api_messages if message.key not in keys]
    merged = merge_catalogs(stored.pots, stored.catalogs, (*labels, *descriptions), layout)
    existing = dict(stored.contents)
    pots = {pot.where: format_po(pot).encode() for pot in merged.pots}
    return pots | {catalog.where: update_po(existing.get(catalog.where), catalog) for catalog in merged.catalogs}


def extract_labels() -> tuple[Message, ...]:
    """Return the UI strings of the templates, the code, the diff rules and the built-in examples."""
    files = read_tree(_ROOT, "templates", suffixes=(".j2", ".jinja", ".html"))
    templates = [(name, content.decode()) for name, content in files.items()]
    modules = [(name, (_ROOT / name).read_text(encoding="utf-8")) for name in _MODULES]
    return (*extract_ui_messages(templates, modules), *_extract_rule_sentences(), *_extract_example_comments())


def _extract_rule_sentences() -> Iterator[Message]:
    """Yield the sentences of the diff rules, which appear on the "What changed" page."""
    file = "generator/apiglot/changes/rules.yaml"
    rules = read_rules(_ROOT / file)
    sentences = (text for rule in rules for text in (rule.sentence, *(each.sentence for each in rule.variants)))
    for sentence in dict.fromkeys(filter(None, sentences)):
        yield Message(
            msgid=sentence,
            domain=UI,
            comment="On the page of changes. {label} is the changed item, {base} its old value, {revision} its new one",
            paths=(TextPath(owner=file),),
            file=file,
            flags=(PLACEHOLDER_FLAG,) if "{" in sentence else (),
        )


def _extract_example_comments() -> Iterator[Message]:
    file = "generator/apiglot/kubernetes/examples/built_in.yaml"
    for comment, kind in list_built_in_comments(_ROOT / file).items():
        yield Message(
            msgid=comment,
            msgctxt=COMMENT_CONTEXT,
            domain=UI,
            comment=f"A comment in the example of the kind {kind}",
            paths=(TextPath(owner=file),),
            file=file,
        )


if __name__ == "__main__":
    for path, data in format_catalogs().items():
        bundled_path(path).write_bytes(data)
