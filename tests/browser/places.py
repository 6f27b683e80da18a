"""Scroll as a reader does, and wait for an element to be at a place on the screen."""

from __future__ import annotations

from playwright.sync_api import Locator, Page

_STAYS_AT = """async (element, [wanted, tolerance]) => {
  const findTop = () => element.getBoundingClientRect().top;
  const deadline = performance.now() + 20000;
  for (let frames = 0; frames < 12; ) {
    await new Promise(requestAnimationFrame);
    if (!element.isConnected || performance.now() > deadline) break;
    frames = document.readyState === "complete" && Math.abs(findTop() - wanted) <= tolerance ? frames + 1 : 0;
  }
  return findTop();
}"""
_SCROLL_TO = """async (element, wanted) => {
  // What comes into view can change the page, and a move that is made once would then miss.
  for (let frame = 0; frame < 12; frame += 1) {
    dispatchEvent(new WheelEvent("wheel"));
    scrollBy({top: element.getBoundingClientRect().top - wanted, behavior: "instant"});
    await new Promise(requestAnimationFrame);
  }
  return element.getBoundingClientRect().top;
}"""


def scroll_to(element: Locator, top: float) -> float:
    """Bring an element to a distance from the top of the window, and return the distance that it got."""
    return float(element.evaluate(_SCROLL_TO, top))


def expect_at(element: Locator, top: float, tolerance: float = 3) -> None:
    """Wait until an element stays at a distance from the top of the window."""
    element.wait_for()
    found = element.evaluate(_STAYS_AT, [top, tolerance])
    assert abs(found - top) <= tolerance, f"the element is at {found} px, not at {top} px"


def switch_language(page: Page, locale: str) -> None:
    """Use the switcher. Playwright's own click would scroll the page to reach the sticky header."""
    page.locator(f".md-select__link[hreflang={locale}]").evaluate("link => link.click()")
    page.wait_for_url(f"**/{locale}/**")
