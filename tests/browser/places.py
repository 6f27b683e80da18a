"""Scroll and point as a reader does, and wait for an element to be at a place on the screen."""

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
_FIND_POINT = """async (control) => {
  const deadline = performance.now() + 20000;
  let [point, earlier] = [];
  while (performance.now() < deadline) {
    await new Promise(requestAnimationFrame);
    const {left, top, width, height} = control.getClientRects()[0] ?? {left: -1, top: -1, width: 0, height: 0};
    [point, earlier] = [[left + width / 2, top + height / 2], point];
    const isSeen = control.checkVisibility({opacityProperty: true, visibilityProperty: true});
    if (isSeen && `${point}` === `${earlier}` && control.contains(document.elementFromPoint(...point))) return point;
  }
  return null;
}"""
"""Returns the middle of a control, once it is on the screen, at rest and not covered."""


def scroll_to(element: Locator, top: float) -> float:
    """Bring an element to a distance from the top of the window, and return the distance that it got."""
    return float(element.evaluate(_SCROLL_TO, top))


def expect_at(element: Locator, top: float, tolerance: float = 3) -> None:
    """Wait until an element stays at a distance from the top of the window."""
    element.wait_for()
    found = element.evaluate(_STAYS_AT, [top, tolerance])
    assert abs(found - top) <= tolerance, f"the element is at {found} px, not at {top} px"


def point_at(control: Locator) -> None:
    """Move the pointer to a control that the reader can see."""
    point = control.evaluate(_FIND_POINT)
    assert point, f"a reader cannot point at {control}"
    control.page.mouse.move(*point)


def click_in_place(control: Locator) -> None:
    """Click a control that the reader can see. Playwright's own click scrolls the page to reach a sticky header."""
    point_at(control)
    control.page.mouse.down()
    control.page.mouse.up()


def switch_version(page: Page, title: str) -> None:
    point_at(page.locator(".md-version__current"))
    click_in_place(page.locator(".md-version__link", has_text=title))


def switch_language(page: Page, locale: str) -> None:
    point_at(page.locator(".md-select button"))
    click_in_place(page.locator(f".md-select__link[hreflang={locale}]"))
    page.wait_for_url(f"**/{locale}/**")
