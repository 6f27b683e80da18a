"""The type of the `golden` fixture."""

from collections.abc import Callable

Golden = Callable[[str, str], None]
