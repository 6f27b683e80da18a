"""Build and serve the site of a small OpenAPI document."""

import json
from contextlib import contextmanager

from tests.browser.chromium import serving
from tests.i18n.projects import invoke


@contextmanager
def serving_document(document, folder):
    """Yield the address of a document's site, which is built in a folder."""
    (folder / "api.json").write_text(json.dumps(document))
    invoke("build", folder / "api.json", "--site", folder / "site", "--strict")
    with serving(folder / "site") as address:
        yield address
