"""An `expect` that waits for an element before it starts to assert.

After each failed attempt, Playwright prepares its error message with an ARIA snapshot. If the element is still missing
or hidden, that is a snapshot of the whole page, which takes up to a second. `Locator.wait_for` takes none.
"""

from functools import partial

from playwright.sync_api import Locator, TimeoutError, expect  # noqa: A004 - Playwright's name

TIMEOUT = 20_000
"""No test measures speed, and on a busy machine the largest pages need more than the default of five seconds."""
_NEEDED_STATES = {
    "to_be_attached": "attached",
    "to_be_focused": "attached",
    "to_be_in_viewport": "attached",
    "to_be_visible": "visible",
    "to_contain_text": "attached",
    "to_have_attribute": "attached",
    "to_have_css": "attached",
    "to_have_text": "attached",
    "to_have_value": "attached",
}
"""The state without which an assertion cannot pass."""


def expect_after_waiting(actual, message=None):
    """Return Playwright's assertions. They pass and fail as those of `expect` do."""
    assertions = expect(actual, message)
    if isinstance(actual, Locator):
        for name, state in _NEEDED_STATES.items():
            setattr(assertions, name, partial(_wait_and_assert, actual, state, getattr(assertions, name)))
    return assertions


def _wait_and_assert(locator, state, assertion, *expected, **options):
    # `to_have_text([])` and `to_be_visible(visible=False)` pass without an element.
    if expected != ([],) and not options:
        try:
            locator.first.wait_for(state=state, timeout=TIMEOUT)
        except TimeoutError:
            options["timeout"] = 1000  # The assertion has the better message, and need not wait again.
    assertion(*expected, **options)
