"""The outline as a value: it compares and hashes."""

from apiglot.document.nodes import Link, TypeText

from tests.document.builders import orchard, outline_of


def test_the_same_api_gives_the_same_outline():
    assert outline_of("orchard.yaml") == orchard()
    assert hash(outline_of("orchard.yaml")) == hash(orchard())


def test_a_type_prints_as_a_reader_sees_it():
    assert "A | B" == str(TypeText(parts=(Link(text="A"), Link(text=" | "), Link(text="B"))))
