"""Screen sizes, how to change them, and scripts that find what does not fit them."""

PHONE = {"width": 360, "height": 760}


BROKEN_WORDS = """(list) => {
  const texts = document.createTreeWalker(list, NodeFilter.SHOW_TEXT), range = new Range(), broken = [];
  while (texts.nextNode()) for (const word of texts.currentNode.data.matchAll(/[\\p{L}\\d]+/gu)) {
    range.setStart(texts.currentNode, word.index);
    range.setEnd(texts.currentNode, word.index + word[0].length);
    const boxes = range.getClientRects();
    if (boxes.length > 1 || boxes[0]?.right > list.getBoundingClientRect().right + 1) broken.push(word[0]);
  }
  return broken;
}"""


UNFOLD = "for (const fold of document.querySelectorAll('details')) fold.open = true"
WIDER = """() => [...document.querySelectorAll('article *')].filter((each) => {
  if (each.closest('.md-nav, [hidden]')) return false;
  for (let box = each.parentElement; box; box = box.parentElement)
    if (/auto|scroll|hidden/.test(getComputedStyle(box).overflowX)) return false;
  return each.getBoundingClientRect().right > document.documentElement.clientWidth + 1;
}).map((each) => each.outerHTML.slice(0, 120))"""


_FOCUS_IN_DRAWER = """() => {
  const link = document.activeElement, box = link.getBoundingClientRect();
  if (!link.closest(".md-sidebar--primary")) return null;
  const isOnTop = link.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
  return [link.textContent.trim(), isOnTop && link.checkVisibility({ opacityProperty: true })];
}"""


# An inherited colour can start another transition when its parent's ends, hence the loop.
_FINISH_ANIMATIONS = """() => {
  const canFinish = (each) => each.playState === "running" && each.effect.getComputedTiming().endTime < Infinity;
  for (let left; (left = document.getAnimations().filter(canFinish)).length; ) left.forEach((each) => each.finish());
}"""


def finish_animations(page):
    """Skip to the end of each transition, so that a measurement does not depend on the machine's speed."""
    page.evaluate(_FINISH_ANIMATIONS)


def resize(page, viewport):
    """Resize an open page. At its breakpoints the theme slides and fades the navigation and the search."""
    page.set_viewport_size(viewport)
    finish_animations(page)


def _tab_in_drawer(page):
    page.keyboard.press("Tab")
    finish_animations(page)
    return page.evaluate(_FOCUS_IN_DRAWER)


def list_unseen_drawer_stops(page):
    """Press Tab until the focus leaves the drawer. Return the stops that were off screen, covered or transparent."""
    page.locator(".md-sidebar--primary a:visible").first.focus()
    stops = []
    while stop := _tab_in_drawer(page):
        stops.append(stop)
    assert stops
    return [text for text, is_seen in stops if not is_seen]
