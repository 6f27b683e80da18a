"""Add a template to the theme's environment, or wrap one of the theme's."""

from collections.abc import Callable

import jinja2


class _NamedLoader(jinja2.DictLoader):
    """Gives each template a file name. Plugins that rewrite templates, such as section-index, fail without one."""

    def get_source(self, environment: jinja2.Environment, template: str) -> tuple[str, str, Callable[[], bool]]:  # type: ignore[override]
        source, _, is_up_to_date = super().get_source(environment, template)
        return source, template, is_up_to_date


def add_template(env: jinja2.Environment, name: str, source: str, *, prefix: str = "") -> None:
    """Make `name` load `source`. The template that it hides stays available as `prefix/name`.

    Each wrapper needs a prefix of its own: through a shared one, the first wrapper would include itself.
    """
    if env.loader:
        hidden = jinja2.PrefixLoader({prefix: env.loader} if prefix else {})
        env.loader = jinja2.ChoiceLoader([_NamedLoader({name: source}), hidden, env.loader])
