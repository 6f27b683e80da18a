"""A CommonMark description becomes blocks whose texts are whole paragraphs, items and cells."""

import pytest
from apiglot.text.blocks import CodeBlock, Divider, Fold, ListBlock, Paragraph, Quote, Table, iter_texts
from apiglot.text.commonmark import CommonMark
from apiglot.text.description import parse_description
from apiglot.text.translated.replacing import replace_texts


def parse(description):
    return parse_description(CommonMark(description)).blocks


def outline(blocks):
    """Return blocks as nested lists of their texts."""
    found = []
    for block in blocks:
        match block:
            case Paragraph():
                found.append(block.text)
            case ListBlock():
                items = [[item.text, *outline(item.blocks)] if item.blocks else item.text for item in block.items]
                found.append({"ol" if block.ordered else "ul": items})
            case Table():
                found.append({"table": [[cell.text for cell in row] for row in block.rows]})
            case CodeBlock():
                found.append({"code": block.text})
            case Quote():
                found.append({"quote": outline(block.blocks)})
            case Fold():
                found.append({"fold": [block.summary.text, *outline(block.blocks)]})
            case Divider():
                found.append("RULE")
    return found


@pytest.mark.parametrize(
    ("description", "expected"),
    [
        ("> Before:\n>\n> 1. Renew.\n> 2. Drop.", [{"quote": ["> Before:", {"ol": ["Renew.", "Drop."]}]}]),
        ("> One.\n> > Two.", [{"quote": ["> One.", {"quote": ["> > Two."]}]}]),
        ("- One\n\n  ```\n  x = 1\n  ```\n- Two", [{"ul": [["One", {"code": "x = 1"}], "Two"]}]),
        ("One.\n\n***\n\nTwo.<hr>", ["One.", "RULE", "Two.", "RULE"]),
        ("Title\n=====\n\n<h3>Other</h3>", ["# Title", "### Other"]),
        ("<ul>\n<li>One\n<li>Two<ol><li>Three</li></ol></ul>", [{"ul": ["One", ["Two", {"ol": ["Three"]}]]}]),
        ("<table><tr><th>A<th>B<tr><td colspan=2>Wide</table>", [{"table": [["A", "B"], ["Wide", ""]]}]),
        ("<table><tr><td>400</td><td>Bad</td></tr></table>", [{"table": [["", ""], ["400", "Bad"]]}]),
        ('<pre><code>{\n  "a": &lt;1&gt;\n\n}</code></pre>After.', [{"code": '{\n  "a": <1>\n\n}'}, "After."]),
        ("<details><summary>More</summary>\n\n- One\n\n</details>", [{"fold": ["More", {"ul": ["One"]}]}]),
        ("See [it][1] and [that].\n\n[1]: https://a.org\n[that]: /b", ["See [it](https://a.org) and [that](/b)."]),
        ("For example:\n\n    The image was not found.", ["For example:", {"code": "The image was not found."}]),
    ],
)  # fmt: skip
def test_structure(description, expected):
    assert outline(parse(description)) == expected


@pytest.mark.parametrize(
    ("description", "expected"),
    [
        ("<!-- theme: warning -->\n\nOne.", ["One."]),
        ("One <!-- private -->word.", ["One word."]),
        ("One. <!-- private\n\nand long -->", ["One."]),
        ("<!-- private <!-- nested --> One <!-- a <!-- b -->word.", ["One word."]),
        ("Open with <!-- this.\n\nOne. <!-- private -->", ["Open with <!-- this.", "One."]),
        ("| a |\n|---|\n| b |\n<!-- | c | -->\n| d |", [{"table": [["a"], ["b"], ["d"]]}]),
        ("Write `<!-- this -->`.", ["Write `<!-- this -->`."]),
        ("```\n<!-- this -->\n```", [{"code": "<!-- this -->"}]),
    ],
)
def test_a_comment_is_dropped_unless_it_is_code(description, expected):
    assert outline(parse(description)) == expected


@pytest.mark.parametrize(
    ("description", "expected"),
    [
        ("Hot, but not cooling,<br/>loading or off.", ["Hot, but not cooling,<br/>loading or off."]),
        ("One sentence.<br/>Another one.", ["One sentence.", "Another one."]),
        ("One  \nline.", ["One line."]),
        ("A clay, e.g.<br/>porcelain.", ["A clay, e.g.<br/>porcelain."]),
        ("Modes:<br/>- a: one that<br/>wraps.<br/>- b: two", ["Modes:", {"ul": ["a: one that<br/>wraps.", "b: two"]}]),
        ("Steps:<br>1. Load.<br>2. Fire.", ["Steps:", {"ol": ["Load.", "Fire."]}]),
        ("1. Load<br>2. Fire<br>3. Cool", [{"ol": ["Load", "Fire", "Cool"]}]),
        ("- One<br>- Two<br>- Three\n- Four", [{"ul": ["One", "Two", "Three", "Four"]}]),
        ("- Clays:<br>- Red<br>- White", [{"ul": [["Clays:", {"ul": ["Red", "White"]}]]}]),
    ],
)
def test_a_line_break_ends_a_message_only_after_a_sentence(description, expected):
    assert outline(parse(description)) == expected


@pytest.mark.parametrize(
    ("description", "expected"),
    [
        ("Add a kiln.\n\n    It must be new.\n\n    - One\n    ", ["Add a kiln.", "It must be new.", {"ul": ["One"]}]),
        (
            "Add.\n\nArgs:\n    kiln: A kiln. It must be\n        new.\n    size: Its size.\n\nReturns:\n    A kiln.",
            ["Add.", "Args:", {"ul": ["kiln: A kiln. It must be new.", "size: Its size."]}, "Returns:", "A kiln."],
        ),
        ("Modes: - All: each one - None: no one\n\nOK", ["Modes:", {"ul": ["All: each one", "None: no one"]}, "OK"]),
        ("<table> is the name.\n\nUse <host>:<p>.", ["<table> is the name.", "Use <host>:<p>."]),
        ("Signs:\n\n> 0 turns it on", ["Signs:", "> 0 turns it on"]),
        ("> [!NOTE]\n> Hot.", ["> [!NOTE]", "> Hot."]),
    ],
)  # fmt: skip
def test_a_repair_reads_what_the_author_meant(description, expected):
    assert outline(parse(description)) == expected


@pytest.mark.parametrize(
    ("description", "expected"),
    [
        (
            "Note:\n    Run:\n\n        fire -a\n          -b\n\n    Wait.",
            ["Note:", "Run:", {"code": "fire -a\n  -b"}, "Wait."],
        ),
        (
            "Returns:\n    A map:\n    ```\n    a:\n\n      b\n    ```\n    or nothing",
            ["Returns:", "A map:", {"code": "a:\n\n  b"}, "or nothing"],
        ),
        ("Note:\n  Run:\n```\n  a\nb\n```", ["Note:", "Run:", {"code": "  a\nb"}]),
        ("Returns:\n\n    HTTP/1.1 200 OK\n    Age: 1", ["Returns:", {"code": "HTTP/1.1 200 OK\nAge: 1"}]),
        ("Args:\n\n    kiln: a kiln", ["Args:", "kiln: a kiln"]),
        ("Files:\n\n    ├── a\n    └── b", ["Files:", {"code": "├── a\n└── b"}]),
        ("設定:\n\n    温度 = 1\n    x = 2", ["設定:", {"code": "温度 = 1\nx = 2"}]),
        ("<details>\n<summary>More</summary>\n```\na\n  b\n```\n</details>", [{"fold": ["More", {"code": "a\n  b"}]}]),
    ],
)
def test_no_repair_makes_prose_of_code(description, expected):
    assert outline(parse(description)) == expected


@pytest.mark.parametrize(
    ("description", "expected"),
    [
        ("[Beta]: Experimental.", ["[Beta]: Experimental."]),
        ("Old[^1].\n\n[^1]: Deprecated", ["Old[^1].", "[^1]: Deprecated"]),
        ("See [it].\n\n[it]: guide\n[//]: # (private)", ["See [it](guide)."]),
        ("| a | b |\n|---|---|\n| `x|y` | z |", [{"table": [["a", "b"], ["`x|y`", "z"]]}]),
        ("a | b\n--|--\nsort | up | down\nc | d | |", [{"table": [["a", "b"], ["sort", "up | down"], ["c", "d"]]}]),
        ("```json\n[1]```\nOne.\n```json\n[2]```\nTwo.", [{"code": "[1]"}, "One.", {"code": "[2]"}, "Two."]),
        ("```\nfire\n\nThe kiln is now too hot to open.", [{"code": "fire"}, "The kiln is now too hot to open."]),
        ('```{\n  "a": 1\n}\n```', [{"code": '{\n  "a": 1\n}'}]),
        ("```curl -X POST\n  /kilns\n```", [{"code": "curl -X POST\n  /kilns"}]),
        ('```json title="A kiln"\nsay ```\n```', [{"code": "say ```"}]),
    ],
)  # fmt: skip
def test_a_slip_in_the_markup_loses_no_words(description, expected):
    texts = [text.replace("e", "a") for text in iter_texts(parse(description))]

    assert outline(parse(description)) == expected
    assert list(iter_texts(parse(replace_texts(CommonMark(description), texts)))) == texts


@pytest.mark.parametrize(
    ("description", "expected"),
    [
        ("> Ärger:\r\n>\r\n> 1. one\r\n>    two\r\n", "> ÄRGER:\r\n>\r\n> 1. ONE TWO\r\n"),
        ("<!-- note -->\nsize\n\n<pre>\n  size\n</pre>", "<!-- note -->\nSIZE\n\n<pre>\n  size\n</pre>"),
        ("<table>\n <tr><td>a | b</td></tr>\n</table>", "<table>\n <tr><td>A | B</td></tr>\n</table>"),
        ("| a |\n|---|\n| b \\| c |", "| A |\n|---|\n| B \\| C |"),
        ("title\n---\n\n<h2 id=x>other</h2>", "TITLE\n---\n\n<h2 id=x>OTHER</h2>"),
        ("One.  \nTwo.", "ONE.  \nTWO."),
        ("> one\\\n> two `a\\ b`\\\n> *three*", "> ONE\\\n> TWO `A\\ B`<br>*THREE*"),
        ("Add.\n\n    Args:\n        kiln: A kiln.\n    ", "ADD.\n\n    ARGS:\n        KILN: A KILN.\n    "),
        ("see [it][1]\n\n[1]: /x", "SEE [IT](/X)\n\n[1]: /x"),
    ],
)
def test_a_text_is_replaced_where_the_parser_found_it(description, expected):
    texts = list(iter_texts(parse(description)))

    assert replace_texts(CommonMark(description), [text.upper() for text in texts]) == expected
    assert replace_texts(CommonMark(description), texts) == description


def test_a_go_comment_keeps_its_parser():
    description = "Hot, but not cooling,<br/>loading or off."

    assert list(iter_texts(parse_description(description).blocks)) == ["Hot, but not cooling,", "loading or off."]
