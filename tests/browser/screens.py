"""Screen sizes, and scripts that find what does not fit them."""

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


_FOCUS_IN_DRAWER = """async () => {
  await Promise.allSettled(document.getAnimations().map((animation) => animation.finished));
  const link = document.activeElement, box = link.getBoundingClientRect();
  if (!link.closest(".md-sidebar--primary")) return null;
  const isOnTop = link.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
  return [link.textContent.trim(), isOnTop && link.checkVisibility({ opacityProperty: true })];
}"""


def list_unseen_drawer_stops(page):
    """Press Tab until the focus leaves the drawer. Return the stops that were off screen, covered or transparent."""
    page.locator(".md-sidebar--primary a:visible").first.focus()
    page.keyboard.press("Tab")
    stops = []
    while stop := page.evaluate(_FOCUS_IN_DRAWER):
        stops.append(stop)
        page.keyboard.press("Tab")
    assert stops
    return [text for text, is_seen in stops if not is_seen]
