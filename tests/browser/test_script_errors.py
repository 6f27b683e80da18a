"""An uncaught exception fails a browser test, with the file that an owner has to correct."""

import pytest

from tests.browser.chromium import serving
from tests.support.small_sources import write


@pytest.mark.parametrize(
    "code", ["start(() => {", "null.click()", "document.querySelector('#')", "Promise.reject(new Error('No.'))"]
)
def test_a_script_error_is_reported_once_with_its_file_and_line(tabs, tmp_path, code):
    html = '<link rel="icon" href="data:,"><script src="assets/feedback.js"></script>'
    write(tmp_path, {"index.html": html, "assets/feedback.js": f"// Feedback\n{code}"})

    with serving(tmp_path) as address, tabs.lent(address) as tab:
        for _ in range(2):
            with tab.page.expect_event("pageerror"):
                tab.open("")
        (error,) = tab.take_unexpected_errors()

    assert error.endswith(" (assets/feedback.js:2)")
