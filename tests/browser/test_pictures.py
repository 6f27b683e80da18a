"""`make pictures` still finds its pages, and takes exactly the pictures that the documents show."""

from pathlib import Path

import pytest
from playwright.sync_api import Browser

from tests.support.guide_pictures import SIZE_LIMIT, list_shown_pictures
from tools.pictures.album import take_pictures

pytestmark = [pytest.mark.browser, pytest.mark.slow, pytest.mark.maintainer]


@pytest.mark.exhaustive
def test_each_picture_of_the_documents_is_taken_and_small(browser: Browser, tmp_path: Path):
    shown = {picture.path for picture in list_shown_pictures()}

    pictures = take_pictures(browser, tmp_path)

    assert shown == {path.resolve() for path in pictures}
    assert [] == [path.name for path, picture in pictures.items() if len(picture) > SIZE_LIMIT]
