"""List the pictures: the page that each one shows, and the path where it belongs."""

from collections.abc import Iterator
from pathlib import Path

import polib
from playwright.sync_api import Browser, Page

from tests.support.own_site import make_site_yours
from tools.pictures import sites
from tools.pictures.camera import (
    MARGIN,
    cut_around,
    cut_article,
    frame,
    frame_code,
    measure,
    open_page,
    print_row,
    stack,
    widen,
)
from tools.pictures.labels import label_field

Pictures = Iterator[tuple[Path, bytes]]

LOCALES = ("en", "uk", "ko")
README_PICTURE = sites.ROOT / "docs/page.png"

# The widths of the window.
PHONE = 360
NARROW = 440
COLUMN = 560
COMMENT = 780
REPORT = 960
DESKTOP = 1280
WIDE = 1440
"""Wide enough for the two columns of a REST operation, and for the Ukrainian header of a kind."""

GREENHOUSE_URL = "reference/garden/greenhouse-v1/"
LAMP_URL = "en/reference/light/lamp-v1/"
SPRINKLER_URL = "en/reference/garden/sprinkler-v1/"


def locate(name: str, locale: str = "en") -> Path:
    """Return the path of a picture of the manual."""
    return sites.ROOT / "docs" / locale / "guides/images" / f"{name}.png"


def select_fields(first: str, last: str) -> str:
    """Return a selector for the fields from one anchor to another."""
    return f'[id="{first}"], [id="{last}"] + dd'


def cut_first_parameter(page: Page, anchor: str) -> bytes:
    """Return a PNG of a REST operation from its heading to its first parameter, without the samples beside it."""
    heading = f"//*[@id='{anchor}']"
    parameter = f"{heading}/following::dd[1]"
    area = measure(page, f"xpath={heading} | {parameter}")
    area["width"] = measure(page, f"xpath={parameter}")["width"]
    return page.screenshot(clip=widen(area, MARGIN, -1))


def photograph_model(browser: Browser, scratch: Path) -> Pictures:
    """Yield the picture of the README: a hand-written model, and its page in each language."""
    project = scratch / "hand-written"
    model = sites.write_lamp(project)
    site = sites.build_project(project)

    pages = []
    for locale in LOCALES:
        with open_page(browser, site, LAMP_URL.replace("en/", f"{locale}/"), PHONE, height=770) as page:
            pages.append(frame(page.screenshot()))
    source = frame_code(model.text.partition("\n")[2], "yaml", caption=model.title)  # The first line is for editors.
    yield README_PICTURE, print_row(browser, source, *pages)


def photograph_parameter(browser: Browser, scratch: Path) -> Pictures:
    """Yield a shared parameter's definition, translation and partial, beside two operations that include it."""
    project = sites.share_parameter(scratch)
    model, catalog, partial = "model/parameters.yaml", "locales/uk/LC_MESSAGES/common.po", "docs/uk/_partials/limit.md"
    definition = (project / model).read_text("utf-8").partition("\n")[2]  # The first line is for editors.
    (entry,) = polib.pofile(str(project / catalog)).translated_entries()
    files = stack(
        frame_code(definition, "yaml", f"1. Define: {model}"),
        frame_code(f'msgid "{entry.msgid}"\nmsgstr "{entry.msgstr}"', "po", f"2. Translate: {catalog}"),
        frame_code((project / partial).read_text("utf-8"), "text", f"3. Sync: {partial}"),
    )

    with open_page(browser, sites.build_project(project), "uk/reference/operations/books/", WIDE) as page:
        operations = [cut_first_parameter(page, anchor) for anchor in ("get-books-new", "get-books-popular")]
    yield locate("shared-parameter"), print_row(browser, files, frame(*operations, caption="4. Build: site/uk/"))


def photograph_sample(browser: Browser, scratch: Path) -> Pictures:
    """Yield the field tree in each language, and then the pictures that need edits of the same project."""
    project = scratch / "sample"
    sites.copy_sample(project)
    site = sites.build_project(project)

    for locale in LOCALES:
        with open_page(browser, site, f"{locale}/reference/storage/storage-class-v1/#path=reclaimPolicy", WIDE) as page:
            tree = cut_around(page, ".fields-layout", margin_y=10)
        yield locate("tree", locale), print_row(browser, frame(tree))
    yield from photograph_own_site(browser, project)


def photograph_own_site(browser: Browser, project: Path) -> Pictures:
    """Yield the built sample's home page before and after "Make this site yours", and its fields in two columns."""
    site = project / "site"
    with open_page(browser, site, "en/", DESKTOP, height=340) as page:
        before = page.screenshot()

    make_site_yours(project)
    sites.run_apiglot(project, "build", "--locale", "en")
    with open_page(browser, site, "en/", DESKTOP, height=340) as page:
        after = page.screenshot()
    yield locate("own-site"), print_row(browser, frame(before, after))

    with open_page(browser, site, "en/reference/storage/storage-class-v1/", DESKTOP) as page:
        fields = cut_around(page, select_fields("StorageClass-parameters", "StorageClass-reclaimPolicy"), -1)
    yield locate("own-site-columns"), print_row(browser, frame(fields))


def photograph_tutorial(browser: Browser, scratch: Path) -> Pictures:
    """Yield the tutorial's project after its first build, after its translation, and after a change."""
    project = scratch / "tutorial/garden"
    sites.start_garden(project)
    site = sites.build_project(project)
    for locale in LOCALES:
        with open_page(browser, site, f"{locale}/{GREENHOUSE_URL}", WIDE, height=1040) as page:
            screen = page.screenshot()
        yield locate("tutorial-page", locale), print_row(browser, frame(screen))

    sites.translate_as_in_the_tutorial(project)
    site = sites.build_project(project)
    # The English tutorial translates into Ukrainian.
    for guide_locale, page_locale in (("en", "uk"), ("uk", "uk"), ("ko", "ko")):
        with open_page(browser, site, f"{page_locale}/{GREENHOUSE_URL}", COLUMN) as page:
            fields = cut_around(page, select_fields("Greenhouse.spec-robots", "Greenhouse.spec-settings"), margin_y=-1)
        yield locate("tutorial-translation", guide_locale), print_row(browser, frame(fields))

    for locale in LOCALES:
        with open_page(browser, site, f"{locale}/coverage/", COLUMN) as page:
            status = cut_around(page, "xpath=//article//h1 | (//article//table)[2]")
        yield locate("status", locale), print_row(browser, frame(status))

    with open_page(browser, sites.write_page_diff(project), "", REPORT, height=1260) as page:
        report = page.screenshot()
    yield locate("page-diff"), print_row(browser, frame(report))

    with open_page(browser, sites.write_comment(project), "", COMMENT) as page:
        comment = cut_around(page, "body")
    yield locate("comment"), print_row(browser, frame(comment))


def photograph_layouts(browser: Browser, scratch: Path) -> Pictures:
    """Yield the fields and the table of contents of one kind, in both layouts."""
    frames = []
    for layout in ("full", "compact"):
        site = sites.build_source(scratch / layout, sites.SPRINKLER, "--layout", layout)
        with open_page(browser, site, SPRINKLER_URL, PHONE) as page:
            fields = cut_around(page, select_fields("Sprinkler.spec", "Sprinkler.spec-log"))
        with open_page(browser, site, SPRINKLER_URL, DESKTOP, height=1200) as page:
            contents = cut_around(page, ".md-sidebar--secondary nav >> nth=0")
        frames.append(frame(fields, contents, caption=f"layout: {layout}"))
    yield locate("layouts"), print_row(browser, *frames)


def photograph_lamp(browser: Browser, scratch: Path) -> Pictures:
    """Yield the labelled field, and the badges before and after their correction."""
    project = scratch / "lamps"
    sites.start_lamps(project)
    site = sites.build_project(project)
    with open_page(browser, site, LAMP_URL, COLUMN) as page:
        badges = cut_around(page, select_fields("Lamp.spec-bulbs", "Lamp.spec-watts"), margin_y=-1)
    yield locate("badges"), print_row(browser, frame(badges))

    with open_page(browser, site, LAMP_URL, NARROW) as page:
        drawing = label_field(page)
    yield locate("field-templates"), print_row(browser, drawing)

    sites.correct_badges(project)
    site = sites.build_project(project)
    with open_page(browser, site, LAMP_URL, COLUMN) as page:
        title = cut_around(page, "article h1", margin_y=8)
        fields = cut_around(page, select_fields("Lamp.spec-pauseSeconds", "Lamp.spec-socket"), margin_y=-1)
    yield locate("badges-corrected"), print_row(browser, frame(title, fields))


def photograph_operation(browser: Browser, scratch: Path) -> Pictures:
    """Yield an operation of the example REST API."""
    site = sites.build_source(scratch / "rest", sites.REST_API)
    with open_page(browser, site, "en/reference/operations/orders/", WIDE) as page:
        operation = cut_article(page, "#post-orders", max_height=1100)
    yield locate("rest-operation"), print_row(browser, frame(operation))


def photograph_console(browser: Browser, scratch: Path) -> Pictures:
    """Yield the open form of an operation. It sends nothing."""
    settings = scratch / "console.yml"
    settings.write_text("console: true\n", encoding="utf-8")
    site = sites.build_source(scratch / "console", sites.REST_API, "--settings", str(settings))
    with open_page(browser, site, "en/reference/operations/orders/", WIDE) as page:
        page.locator("button.try[value=post-orders]").click()
        page.locator("form.console").wait_for()
        height = measure(page, "#post-orders, form.console")["height"]
        operation = cut_article(page, "#post-orders", max_height=int(height) + 2 * MARGIN)
    yield locate("rest-console"), print_row(browser, frame(operation))


def take_pictures(browser: Browser, scratch: Path) -> dict[Path, bytes]:
    """Build the sites in an empty folder, and return each PNG by the path where it belongs."""
    pictures: dict[Path, bytes] = {}
    for photograph in (
        photograph_model,
        photograph_parameter,
        photograph_sample,
        photograph_tutorial,
        photograph_layouts,
        photograph_lamp,
        photograph_operation,
        photograph_console,
    ):
        pictures.update(photograph(browser, scratch))
    return pictures
