"""Read the names that a version of the guide to templates documents."""

import re


def list_helpers(guide):
    """Return the methods of `md` on the site, and those in exports."""
    site, exports = (set(re.findall(r"`(\w+)\(", part)) for part in guide.split("{#exports}"))
    return site, exports


def list_attributes(guide):
    """Return the attributes of each node."""
    rows = re.findall(r"^\| (\w+) \|(.*`.*)", guide.split("{#nodes}")[1].split("{#helpers}")[0], re.MULTILINE)
    assert rows
    return {name: set(re.findall(r"`(\w+)`", row)) for name, row in rows}
