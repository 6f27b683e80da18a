"""Attach message contexts to the texts of a model, so that the blocks on every page carry their msgctxt.

Two fields can both say "The key." and need different translations. Each occurrence becomes a `Contextual`: a `str` that
also carries the contexts of its blocks, so that the code which builds pages need not pass them along.
"""

from collections.abc import Callable, Container, Iterator, Mapping
from typing import Any

from msgspec.structs import replace

from apiglot.i18n.extraction.contexts import Contexts
from apiglot.i18n.extraction.messages import list_msgids
from apiglot.i18n.extraction.texts import (
    find_untrimmed_descriptions,
    is_tag_title,
    iter_descriptions,
    iter_parameter_use,
)
from apiglot.model.api import Api, Definition, Link, Operation, Parameter, Source, Tag, TagGroup
from apiglot.record import Record
from apiglot.text.contexts import create_contextual, read_contexts

_TEXTS = frozenset({"description", "summary", "message", "deprecation_warning"})


def attach_contexts(api: Api, contexts: Contexts) -> Api:
    """Return a model whose texts carry their contexts, except the titles of tags. See `list_tag_titles`."""

    def iter_texts(model: Api) -> Iterator[tuple[str, tuple[str, ...]]]:
        untrimmed = find_untrimmed_descriptions(model)
        for prose in iter_descriptions(model):
            if not is_tag_title(prose.path):
                # A message can be a description without its boilerplate, but the model has the whole text.
                stored_text = untrimmed.get(prose.path, prose.text)
                yield stored_text, contexts.list_for(prose.path, list_msgids(prose.text))

    return _attach(api, iter_texts) if contexts else api


def attach_parameter_contexts(parameter: Parameter, operation: Operation, contexts: Contexts) -> Parameter:
    """Return a parameter with the message contexts that it has in one REST operation.

    The model stores equal parameters once, but `harvest` can find a different translation for each use.
    """

    def iter_texts(node: Parameter) -> Iterator[tuple[str, tuple[str, ...]]]:
        for prose, use in iter_parameter_use(node, operation):
            msgids = list_msgids(prose.text)
            if any(contexts.list_harvested([use], msgids)):
                yield prose.text, contexts.list_for(prose.path, msgids, use)
            else:
                yield prose.text, read_contexts(prose.text)

    return _attach(parameter, iter_texts) if contexts.harvested and operation.is_rest else parameter


def list_tag_titles(api: Api, contexts: Contexts, *, of_groups: bool) -> tuple[str, ...]:
    """Return the tag titles that have a message context, each carrying it. `of_groups` selects those of tag groups.

    `attach_contexts` leaves these titles out, because pages keep them as plain strings.
    """
    if not contexts:
        return ()
    titles = []
    for prose in iter_descriptions(Api(sources=api.sources, standalone_operations=api.standalone_operations)):
        if not is_tag_title(prose.path):
            continue
        is_of_group = prose.path.part.startswith("tag-group.")
        if is_of_group == of_groups:
            title_contexts = contexts.list_for(prose.path, list_msgids(prose.text))
            if any(title_contexts):
                titles.append(create_contextual(prose.text, title_contexts))
    return tuple(titles)


def _attach[NodeT: (Api, Parameter)](
    node: NodeT, iter_texts: Callable[[NodeT], Iterator[tuple[str, tuple[str, ...]]]]
) -> NodeT:
    """Return a copy of a node whose texts carry the contexts that `iter_texts` yields for them.

    Equal strings can be one object, so a first copy gives each occurrence an object of its own. `iter_texts` visits
    those with their paths, and a second copy replaces each by one that has its contexts.
    """
    affected = {str(text) for text, contexts in iter_texts(node) if any(contexts)}
    if not affected:
        return node
    distinct: NodeT = _copy_texts(node, affected, {})
    contexts_by_id = {id(text): contexts for text, contexts in iter_texts(distinct) if any(contexts)}
    copy: NodeT = _copy_texts(distinct, affected, contexts_by_id)
    return copy


def _copy_texts(value: Any, affected: Container[str], contexts_by_id: Mapping[int, tuple[str, ...]]) -> Any:
    if isinstance(value, tuple):
        return tuple(_copy_texts(item, affected, contexts_by_id) for item in value)
    if not isinstance(value, Record) or isinstance(value, TagGroup):
        return value

    changes: dict[str, Any] = {}
    for name in value.__struct_fields__:
        child = getattr(value, name)
        if not isinstance(child, str):
            changes[name] = _copy_texts(child, affected, contexts_by_id)
        elif _is_message(value, name) and str(child) in affected:
            changes[name] = create_contextual(child, contexts_by_id.get(id(child), read_contexts(child)))
    return replace(value, **changes)


def _is_message(owner: Record, name: str) -> bool:
    """Return whether an attribute can carry contexts. Those that become the titles of pages stay plain strings."""
    if name == "text":
        return isinstance(owner, Link)
    if name == "title":
        return not isinstance(owner, Api | Tag | Source)
    if name == "label":
        return not isinstance(owner, Definition)
    return name in _TEXTS
