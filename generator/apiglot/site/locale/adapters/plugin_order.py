"""Make the site independent of the position of `apiglot` in `plugins`.

MkDocs orders the handlers of an event by priority, and then by position. So none of Apiglot's handlers has a priority
that other plugins use.
"""

from apiglot.site.locale.adapters.private_api import set_default_priority

FIRST = 1000
"""Beyond the priorities that MkDocs recommends, which range from 100 to -100."""
LAST = -1000
_BEFORE_DEFAULT = 0.5
"""Other plugins then finish our output, as minify does. A handler that asks to run early still runs before ours."""


def runs_before_other_plugins[PluginT: type](plugin: PluginT) -> PluginT:
    """Decorate a plugin class, so that its handlers without a priority run as if it were first in the list."""
    events = [member for name, member in vars(plugin).items() if name.startswith("on_")]
    for event in events:
        set_default_priority(event, _BEFORE_DEFAULT)
    return plugin
