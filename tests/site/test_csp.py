from base64 import b64encode
from hashlib import sha256

import pytest
from apiglot.site.csp import hash_scripts


@pytest.mark.parametrize(
    ("page", "scripts"),
    [
        ("<p>No script</p>", []),
        ("<script>a()\nb()</script><p></p><script>c()</script>", ["a()\nb()", "c()"]),
        ('<script src="a.js"></script><script type="application/json">{}</script><script>a()</script>', ["a()"]),
        ('<script>write("<script>")</script>', ['write("<script>")']),
        ("</script><script>a()</script><script>unfinished()", ["a()"]),
    ],
)
def test_only_whole_inline_scripts_get_a_hash(page, scripts):
    expected = {f"sha256-{b64encode(sha256(script.encode()).digest()).decode()}" for script in scripts}

    assert expected == set(hash_scripts(page))
