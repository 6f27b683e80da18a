"""A wrapped line of Chinese or Japanese gains no space, in a description or in a translation."""

import pytest
from apiglot.text.blocks import iter_texts
from apiglot.text.commonmark import CommonMark
from apiglot.text.description import parse_description
from apiglot.text.translated.reading import read_translation
from apiglot.text.translated.replacing import replace_texts


@pytest.mark.parametrize("syntax", [str, CommonMark])
@pytest.mark.parametrize(
    ("description", "text"),
    [
        ("省略した場合は\n自動で決まります。", "省略した場合は自動で決まります。"),
        ("窑的温度。\r\n默认为\n“自动”。", "窑的温度。默认为“自动”。"),
        ("- 省略した場合は\n  自動です", "省略した場合は自動です"),
        ("<ul><li>省略した場合は\n自動です</li></ul>", "省略した場合は自動です"),
        ("> 省略した場合は\n> 自動です", "> 省略した場合は自動です"),
        ("注意 省略した\n場合", "注意 省略した場合"),
        ("省略した場合は\nPod です", "省略した場合は Pod です"),
        ("생략하면\n자동으로 정해진다.", "생략하면 자동으로 정해진다."),
        ("“One”\n“two”", "“One” “two”"),
        ("https://example.org/wiki/窯\n参照", "https://example.org/wiki/窯 参照"),
    ],
)
def test_lines_are_joined_as_their_script_needs(syntax, description, text):
    assert list(iter_texts(parse_description(syntax(description)).blocks)) == [text]


def test_a_wrapped_translation_gains_no_space_on_a_page_or_in_a_document():
    assert read_translation("自動で\n決まります。", "It is automatic.") == "自動で決まります。"
    assert replace_texts("It is automatic.", ["自動で\n決まります。"]) == "自動で決まります。"
