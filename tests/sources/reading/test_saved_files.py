"""Sources as editors and shells save them."""

import pytest
from apiglot.errors import SourceError

from tests.sources.build import SPECS, api, spec, text

LAMP = (SPECS / "edits/lamp.yaml").read_text().replace("A lamp", "Лампа")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"])
@pytest.mark.parametrize("mark", ["", "\ufeff"])
def test_every_unicode_encoding_gives_the_same_model(encoding, mark):
    for source in (LAMP, (SPECS / "one-kind.json").read_text()):
        assert api(text(source)) == api(text((mark + source.replace("\n", "\r\n")).encode(encoding)))


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (LAMP.encode("cp1251"), r"a.yaml:17: not UTF-8 \(byte 0xCB\).*save the file as UTF-8"),
        (LAMP.encode("utf-16")[:-1], "starts as UTF-16LE, but is truncated"),
        (LAMP.replace("Лампа", '"Лампа'), "a.yaml:17: .*never closed"),
        (LAMP.replace("  scope", "\tscope"), "replace the tab"),
    ],
    ids=["code-page", "truncated", "quote", "tab"],
)
def test_an_error_names_its_cause(data, message):
    with pytest.raises(SourceError, match=message):
        api(text(data))


def test_aliases_are_refused_before_they_expand():
    long_text = text(f"a: &a {'x' * 200_000}\nb: [{'*a, ' * 300}]")
    for document in (spec("edits/aliases-under-the-limit.yaml"), long_text):
        with pytest.raises(SourceError, match=r"`limits\.aliases` in apiglot\.yml"):
            api(document)
