"""Cut pictures from the pages of a site, and frame them."""

import base64
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from playwright.sync_api import Browser, FloatRect, Page, ViewportSize
from pygments import highlight
from pygments.formatters import HtmlFormatter
from pygments.lexers import get_lexer_by_name

from tests.browser.chromium import Tab, serving

MARGIN = 16
TALL = 4000
"""The height of a window in which a picture is cut without scrolling."""
STYLE = """
main { display: flex; gap: 20px; width: max-content; font: bold 16px monospace }
section { display: grid; gap: 20px }
figure { display: flex; flex-direction: column; margin: 0; border: 1px solid #9aa3af }
figcaption { padding: 8px 16px; background: #23334d; color: white }
pre { margin: 16px; font: 17px monospace; line-height: 1.75 !important }
img { display: block; align-self: start }
hr { width: 100%; margin: 0; border: 0; border-top: 1px dashed #9aa3af }
"""


@contextmanager
def open_page(browser: Browser, site: Path, url: str, width: int, height: int = TALL) -> Iterator[Page]:
    """Open a page of a site at its top, and stop if it is missing or a script fails."""
    viewport: ViewportSize = {"width": width, "height": height}
    with serving(site) as host, browser.new_context(viewport=viewport, reduced_motion="reduce") as context:
        tab = Tab(context.new_page(), host)
        page = tab.open(url, "networkidle")
        if tab.troubles:
            sys.exit(f"{url}: {'; '.join(tab.troubles)}")
        page.evaluate("scrollTo(0, 0)")
        yield page


def measure(page: Page, selector: str) -> FloatRect:
    """Return the smallest rectangle around the visible elements that a selector finds. Stop if there are none."""
    boxes = [box for element in page.locator(selector).all() if (box := element.bounding_box())]
    if not boxes:
        sys.exit(f"{page.url}: {selector} is not visible")

    left = min(box["x"] for box in boxes)
    top = min(box["y"] for box in boxes)
    right = max(box["x"] + box["width"] for box in boxes)
    bottom = max(box["y"] + box["height"] for box in boxes)
    return {"x": left, "y": top, "width": right - left, "height": bottom - top}


def widen(box: FloatRect, x: float, y: float) -> FloatRect:
    """Return a rectangle with a margin at its sides, and another above and below it."""
    return {"x": box["x"] - x, "y": box["y"] - y, "width": box["width"] + 2 * x, "height": box["height"] + 2 * y}


def cut_around(page: Page, selector: str, margin_y: int = MARGIN) -> bytes:
    """Return a PNG of the elements that a selector finds, and of everything between them."""
    return page.screenshot(clip=widen(measure(page, selector), MARGIN, margin_y))


def cut_article(page: Page, start: str, max_height: int) -> bytes:
    """Return a PNG of a page's article without the sidebars, from the first element that the selector `start` finds."""
    article = measure(page, "article >> nth=0")
    heading = measure(page, f"{start} >> nth=0")

    rest_of_article = article["y"] + article["height"] - heading["y"]
    area: FloatRect = {
        "x": article["x"] - MARGIN,
        "y": heading["y"] - MARGIN,
        "width": article["width"] + 2 * MARGIN,
        "height": min(max_height, rest_of_article + MARGIN),
    }
    return page.screenshot(clip=area)


def encode(picture: bytes) -> str:
    """Return the data URL of a PNG."""
    return f"data:image/png;base64,{base64.b64encode(picture).decode()}"


def frame(*pictures: bytes, caption: str = "") -> str:
    """Return the HTML of a frame, which sets pictures apart from the page. A dashed line separates them."""
    title = f"<figcaption>{caption}</figcaption>" if caption else ""
    images = "<hr>".join(f'<img src="{encode(picture)}">' for picture in pictures)
    return f"<figure>{title}{images}</figure>"


def frame_code(text: str, language: str, caption: str) -> str:
    """Return the HTML of a frame around highlighted code."""
    code = highlight(text, get_lexer_by_name(language), HtmlFormatter(noclasses=True, nobackground=True))
    return f"<figure><figcaption>{caption}</figcaption>{code}</figure>"


def stack(*frames: str) -> str:
    """Return the HTML of a column of frames."""
    return f"<section>{''.join(frames)}</section>"


def print_row(browser: Browser, *frames: str) -> bytes:
    """Return one PNG with the frames in a row."""
    with browser.new_context() as context:
        page = context.new_page()
        page.set_content(f"<style>{STYLE}</style><main>{''.join(frames)}</main>")
        return page.locator("main").screenshot()
