"""Replace the pictures of the README and the manual."""

import sys
import tempfile
from pathlib import Path

import click
from playwright.sync_api import sync_playwright

from tests.browser.chromium import ARGUMENTS, chromium_path
from tools.pictures.album import take_pictures
from tools.pictures.sites import ROOT

REPAINT_WHOLE_TILES = "--disable-partial-raster"
"""Otherwise a few pixels depend on the order in which the parts of a page were painted, and differ between runs."""


def main() -> None:
    """Replace the pictures, once all of them have been taken."""
    if not chromium_path():
        sys.exit("The pictures need Chromium. Install your distribution's package, such as chromium.")

    with tempfile.TemporaryDirectory() as scratch, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=chromium_path(), args=[*ARGUMENTS, REPAINT_WHOLE_TILES])
        pictures = take_pictures(browser, Path(scratch))
        browser.close()

    for path, picture in pictures.items():
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(picture)
        click.echo(f"{path.relative_to(ROOT)}: {len(picture) // 1000} kB")


if __name__ == "__main__":
    main()
