"""Find the UI strings that a change of the templates adds."""

from collections.abc import Iterator, Mapping
from contextlib import suppress

from apiglot.bundled import bundled_path
from apiglot.commands.comparing.sides.loading import Inputs, Side
from apiglot.errors import RenderError
from apiglot.files.plan import read_tree
from apiglot.i18n.extraction.messages import TEMPLATE_SUFFIXES, Message, extract_ui_messages


def find_new_labels(base: Side, revision: Side) -> list[Message]:
    """Return the labels of the revision's templates that no template of the base has, including the built-in ones."""
    if not (base.inputs and revision.inputs):
        return []
    old, new = _read_templates(base.inputs), _read_templates(revision.inputs)
    changed = {name: content for name, content in new.items() if content != old.get(name)}
    if not changed:
        return []
    built_in = read_tree(bundled_path("templates"), suffixes=TEMPLATE_SUFFIXES)
    # A base that has every template used no built-in one, and those may come from the revision itself.
    has_all_templates = all(name in old or name in changed for name in built_in)
    base_templates = old if has_all_templates else {**built_in, **old}
    known = {label.key for label in _iter_labels(base_templates)}
    new_labels = {label.key: label for label in _iter_labels(changed) if label.key not in known}
    return list(new_labels.values())


def _read_templates(inputs: Inputs) -> Mapping[str, bytes]:
    if not inputs.is_project:
        return {}
    folder = inputs.root / inputs.config.paths.templates
    inputs.tree.fetch(folder)
    return read_tree(folder, suffixes=TEMPLATE_SUFFIXES)


def _iter_labels(templates: Mapping[str, bytes]) -> Iterator[Message]:
    for name, content in templates.items():
        # The page diff reports a broken template.
        with suppress(RenderError):
            yield from extract_ui_messages([(name, content.decode(errors="replace"))])
