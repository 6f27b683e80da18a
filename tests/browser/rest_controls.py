"""Read and operate the tabs and menus of a REST operation."""

PHONE = {"width": 360, "height": 740}


def read(locator):
    """Return the text that a reader sees."""
    return " ".join(locator.inner_text().split())


def choose(scope, name):
    scope.get_by_role("tab", name=name, exact=True).click()
