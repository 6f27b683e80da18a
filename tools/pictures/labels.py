"""Label each part of a field with the template or the method of `md` that prints it."""

from typing import NamedTuple

from playwright.sync_api import FloatRect, Page

from tools.pictures.camera import MARGIN, encode, measure, widen

FIELD = "Lamp.spec-location"
_TERM = f"//dt[@id='{FIELD}']"
_DEFINITION = f"{_TERM}/following-sibling::dd[1]"


class Label(NamedTuple):
    """A part of the field. tests/manual/test_guide_pictures.py checks that the call prints exactly these elements."""

    call: str
    """A method of `md`, or a macro that has the name of its file in `parts/`."""
    xpath: str

    @property
    def is_macro(self) -> bool:
        """Whether a project can override this part."""
        return not self.call.startswith("md.")

    @property
    def text(self) -> str:
        """The text of the label in the picture."""
        return f"parts/{self.call}.md.j2" if self.is_macro else self.call


ENTRY = Label("entry", f"{_TERM} | {_DEFINITION}")
WORDS = (
    Label("md.code_link", f"{_TERM}/a"),
    Label("md.type", f"{_TERM}/code"),
    Label("md.phrase", f"{_TERM}/strong"),
    Label("md.badges", f"{_TERM}/em"),
)
"""The parts of the first line, which are labelled from above."""
TERM = Label("term", _TERM)
BODY = Label("md.body", f"{_DEFINITION}/p[1]")
FACTS = Label("facts", f"{_DEFINITION}/p[@class='facts'] | {_DEFINITION}/details")
RULE = Label("rule", f"{_DEFINITION}/details")
LABELS = (ENTRY, *WORDS, TERM, BODY, FACTS, RULE)

MACRO_COLOUR = "#8a1fa8"
METHOD_COLOUR = "#0b6b5d"
ROOM_FOR_BOXES = """
dt, dd, dd > * { margin-block: 0 !important; padding-block: 0 !important; border: 0 !important }
dd > * { margin-top: 20px !important }
"""
ROOM_ABOVE = 56
ROOM_BESIDE = 220
ROOM_BELOW = 44
WORD_SPACING = 104
"""The distance between the centres of the labels above the field."""


def label_field(page: Page) -> str:
    """Return the HTML of a framed drawing: a photograph of the field, with a box and a label for each part."""
    page.add_style_tag(content=ROOM_FOR_BOXES)
    boxes = {label: measure(page, f"xpath={label.xpath}") for label in LABELS}
    entry = widen(boxes[ENTRY], 15, 15)
    label_x = entry["x"] + entry["width"] + MARGIN

    # The drawing uses the coordinates of the page.
    photograph = page.screenshot(clip=boxes[ENTRY])
    shapes = [f'<image href="{encode(photograph)}" x="{boxes[ENTRY]["x"]:.0f}" y="{boxes[ENTRY]["y"]:.0f}"/>']

    shapes.append(_draw_box(ENTRY, entry))
    shapes.append(_draw_text(ENTRY, entry["x"], entry["y"] + entry["height"] + MARGIN))

    for label, margin in ((TERM, 7), (BODY, 7), (FACTS, 7), (RULE, 1)):
        box = widen(boxes[label], margin, margin)
        y = box["y"] + 18
        shapes.append(_draw_box(label, box))
        shapes.append(_draw_line(label, box["x"] + box["width"], y, label_x, y))
        shapes.append(_draw_text(label, label_x + 6, y))

    for position, label in enumerate(WORDS):
        word = boxes[label]
        x = entry["x"] + (position + 0.5) * WORD_SPACING
        y = entry["y"] - ROOM_ABOVE + MARGIN + 4
        shapes.append(_draw_line(label, x, y + 10, word["x"] + word["width"] / 2, word["y"]))
        shapes.append(_draw_text(label, x, y, anchor="middle"))

    width = round(entry["width"]) + MARGIN + ROOM_BESIDE
    height = round(entry["height"]) + ROOM_ABOVE + ROOM_BELOW
    view = f"{entry['x'] - MARGIN:.0f} {entry['y'] - ROOM_ABOVE:.0f} {width} {height}"
    return f'<figure><svg width="{width}" height="{height}" viewBox="{view}">{"".join(shapes)}</svg></figure>'


def _choose_colour(label: Label) -> str:
    return MACRO_COLOUR if label.is_macro else METHOD_COLOUR


def _draw_box(label: Label, box: FloatRect) -> str:
    place = " ".join(f'{name}="{value}"' for name, value in box.items())
    return f'<rect {place} rx="4" fill="none" stroke="{_choose_colour(label)}" stroke-width="1.5"/>'


def _draw_line(label: Label, x1: float, y1: float, x2: float, y2: float) -> str:
    return f'<path d="M {x1} {y1} L {x2} {y2}" stroke="{_choose_colour(label)}" stroke-width="1.5"/>'


def _draw_text(label: Label, x: float, y: float, anchor: str = "start") -> str:
    style = f'fill="{_choose_colour(label)}" font-size="15" text-anchor="{anchor}" dominant-baseline="middle"'
    return f'<text x="{x}" y="{y}" {style}>{label.text}</text>'
