"""Make the site independent of the position of `apiglot` in `plugins`.

MkDocs orders the handlers of an event by priority, and then by position. So none of Apiglot's handlers has a priority
that other plugins use.
"""

from __future__ import annotations

from typing import TypeVar, cast

from mkdocs.config.base import Config
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import BasePlugin, CombinedEvent, event_priority

FIRST = 1000
"""Beyond the priorities that MkDocs recommends, which range from 100 to -100."""
LAST = -1000
_BEFORE_DEFAULT = 0.5
"""Other plugins then finish our output, as minify does. A handler that asks to run early still runs before ours."""

_Plugin = TypeVar("_Plugin", bound=type)


def runs_before_other_plugins(plugin: _Plugin) -> _Plugin:
    """Decorate a plugin class, so that its handlers without a priority run as if it were first in the list."""
    events = [member for name, member in vars(plugin).items() if name.startswith("on_")]
    for event in events:
        for handler in event.methods if isinstance(event, CombinedEvent) else [event]:
            if not hasattr(handler, "mkdocs_priority"):
                event_priority(_BEFORE_DEFAULT)(handler)
    return plugin


def list_apiglot_first(config: MkDocsConfig) -> None:
    """Move Apiglot to the start of the list, for plugins such as print-site, which warn unless they are the last."""
    others = {name: config.plugins.pop(name) for name in list(config.plugins) if name != "apiglot"}
    # Unlike an assignment, this does not register their handlers again.
    dict.update(config.plugins, others)


def add_unlisted_handlers(config: MkDocsConfig, handlers: object) -> None:
    """Register the `on_` attributes of an object, and leave the list of plugins as the user wrote it.

    Each needs the priority `FIRST` or `LAST`: Material's group plugin sorts handlers of equal priority by their
    plugin's position in the list, and these handlers have no position.
    """
    config.plugins["apiglot.unlisted"] = cast("BasePlugin[Config]", handlers)
    del config.plugins["apiglot.unlisted"]
