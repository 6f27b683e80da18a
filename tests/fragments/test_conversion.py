"""The fast route and Python-Markdown give the same DOM, contents, anchors and links."""

import random
from pathlib import Path

import markdown
import pytest
from apiglot.cli import main
from apiglot.fragments.conversion.attributes import UnsupportedSyntaxError
from apiglot.fragments.conversion.blocks import convert_blocks
from apiglot.fragments.conversion.page import supports_config
from apiglot.site.locale.worker import build_locale
from click.testing import CliRunner

from tests.fragments.conversion import assert_routes_agree, configured, dom, inside
from tests.site.projects import new_project, write_files

MARK = "---\ntitle: T\ngenerated_by: apiglot\n---\n\n"
LIMIT = ':   ??? more "*A limit.*{ lang=en }"\n\n        More `code` of it.\n        { lang=en }\n'
AGAIN = "[More: Create](#An){ .again }"
PARTIALS = {
    "limit": LIMIT,
    "escaped": ":   Text &lt;b> *and* <https://example.org/a>.\n",
    "bracket": ":   Text \\<b>.\n",
    "local": ":   See [it](other.md#Other) and [here](#An).\n",
    "named": ":   See [it][ref].\n",
    "anchored": ":   Text.\n    { #An }\n",
    "raw": ":   Text <!-- and\n",
    "defining": ":   Text.\n\n    [ref]: https://example.org/ref\n",
    "longer": ":   One.\n\nText at the margin.\n",
    "undefined": "Text.\n",
    "fenced": ":   One.\n\n    ```yaml\n    open\n",
    "code": ":   One.\n\n    ```yaml\n    a: 1\n    ```\n",
    "headed": ":   One.\n\n    ## Heading\n",
    "nested": ':   One.\n\n    --8<-- "en/_partials/undefined.md"\n',
    "empty": "",
    "unclosed": ":   One `and [two\n",
}
LABEL = "Query Parameters\n{ .label }"
PARAMETERS = (
    "[`a`](#get-a) `string` {#get-a .param}\n:   One.\n\n    Two.",
    "[`b`](#get-b) [`T`](other.md#Other) {#get-b .param}\n:   Leads elsewhere.",
    '[`c`](#get-c) `string` {#get-c .param}\n--8<-- "en/_partials/limit.md"',
    f'[`d`](#get-d) `string` {{#get-d .param}}\n--8<-- "en/_partials/escaped.md:1:1"\n    {AGAIN}',
    '[`e`](#get-e) `string` {#get-e .param}\n--8<-- "en/_partials/code.md"',
    '[`f`](#get-f) `string` {#get-f .param}\n:   ??? more "Fold"\n\n        ```\n        x\n        ```',
)


def indented(text: str) -> str:
    return "\n".join(f"    {line}" if line else "" for line in text.split("\n"))


GROUPS = tuple("\n\n".join((LABEL, *chosen)) for chosen in (PARAMETERS[:1], PARAMETERS[1:], PARAMETERS))
BLOCKS = (
    *GROUPS,
    *PARAMETERS,
    *(f'??? more avoided "Deprecated"\n\n{indented(group)}\n\n    After it.' for group in GROUPS),
    *(f"```text\n{group}\n```" for group in GROUPS),
    f"- item\n\n{indented(GROUPS[0])}",
    f"{GROUPS[0]}\n\nname\n:   A definition in the same list.",
    f"{GROUPS[0]}\n    Lazy.",
    "# Title",
    "# Title *v1*",
    "# An",
    "## An {#An}",
    "### Under *v1* {#An.under .warn}",
    "- [*breaking*{ .warn .breaking }](#Badges-breaking) `a` was removed\n    {#release-1-a .change}",
    "#### Deep {#deep}",
    "Text, *so*, **so**, `so <b>`, a\\_b and <https://example.org/a_b>.\n{ .summary lang=en }",
    "[there](other.md#Other), [here](#an), [nowhere](#nowhere), [self](page.md#An)",
    'A line\nand <b id="raw">another</b>.',
    "`a` [`T`](other.md#Other) **required** {#An-a}\n:   One.\n    { lang=en }\n\n    - b\n    - c",
    "[`b`](#An-b) `string` {#An-b .param}\n:   <!-- -->",
    '`limit` {#An-limit}\n--8<-- "en/_partials/limit.md"',
    '`limit`\n--8<-- "en/_partials/limit.md"',
    *(f'`{name}` {{#An-{name}}}\n--8<-- "en/_partials/{name}.md"' for name in PARTIALS),
    *(f'`{name}` {{#An-{name}}}\n--8<-- "en/_partials/{name}.md:1:1"\n    {AGAIN}' for name in PARTIALS),
    f'`again`\n--8<-- "en/_partials/escaped.md:1:1"\n    {AGAIN}\n    Text.',
    '??? more "Fold"\n\n    `a`\n    --8<-- "en/_partials/limit.md"\n\n    `b`\n    --8<-- "en/_partials/limit.md"',
    f'??? more "Fold"\n\n    `a`\n    --8<-- "en/_partials/escaped.md:1:1"\n        {AGAIN}\n\n    Text.',
    '`ranged`\n--8<-- "en/_partials/limit.md:1:1"',
    '`ranged`\n--8<-- "en/_partials/limit.md::1"',
    '`ranged`\n--8<-- "en/_partials/limit.md:3"',
    '`after`\n--8<-- "en/_partials/limit.md"\nText.',
    '`after`\n--8<-- "en/_partials/escaped.md"\n\n    More of it.',
    '`after`\n--8<-- "en/_partials/escaped.md"\n\n:   Another.',
    '```\n\n`code`\n--8<-- "en/_partials/escaped.md"\n\n```',
    '<dl><dd>\n\n`raw`\n--8<-- "en/_partials/escaped.md"\n\n</dd></dl>',
    '- `item`\n\n`term`\n--8<-- "en/_partials/escaped.md"',
    '[`b`](#An-b)\n\n--8<-- "en/_partials/escaped.md"',
    "`own`\n:   One.\n\n    ```\n    a\n    ```",
    "term\nand another\n:   One.\n\n    ```sh\n    a\n\n    b\n    ```",
    "term\n\n:   loose",
    ":   of nothing",
    "- a\n- b\n\n- c",
    "* a\n\n    b",
    "1. a\n2. b",
    "> a",
    "| A | B |\n|---|---|\n| [200](#c) {#c} | `x \\| y` |\n| | |",
    "```yaml\na: 1\n\n# b\n<c>\n```",
    "```\nopen",
    '??? cmd "With *kubectl*"\n\n    ```sh\n    a\n    ```\n\n    b',
    "!!! warning\n    Text.",
    "    code\n\n    more",
    "---",
    "Setext\n------",
    "<div>\n\n*a*\n\n</div>",
    "[ref]: http://example.org",
    "[ref]",
    "<an",
    "{ .lonely }",
    "| a |\n|---|\n| b { .c } `d` |",
    "한국어 **굵게**를 і “лапки”.",
)


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("pages")
    new_project(folder, {"other.md": f"{MARK}# Other\n\n## Other {{#Other}}\n"})
    write_files(folder, {f"docs/en/_partials/{name}.md": text for name, text in PARTIALS.items()})
    return folder


@pytest.fixture(scope="module")
def config(project):
    with inside(project):
        return configured(project, "en")


def check_page(project, config, text, **options):
    write_files(project, {"docs/en/page.md": f"{MARK}{text}\n"})
    with inside(project):
        assert_routes_agree(config, "page.md", **options)


@pytest.mark.slow
def test_routes_agree_on_any_sequence_of_blocks(project, config):
    rng = random.Random(1)
    for _ in range(200):
        gap = rng.choice(("\n\n", "\n\n", "\n\n\n", "\n"))
        check_page(project, config, gap.join(rng.choices(BLOCKS, k=rng.randrange(5))))


@pytest.mark.parametrize("block", BLOCKS)
def test_routes_agree_on_one_block(project, config, block):
    check_page(project, config, f"# Title\n\n{block}")


PIECES = (
    *"*_`\\[](){}<>&!|#:\"'-. aя한",
    *(
        " ",
        " ",
        "word",
        "**",
        "`a`",
        "`<b>`",
        "` a`",
        "`a\\`",
        "``a`b``",
        " *a*",
        " **b** ",
        "*“a”*",
        "a_b",
        "\\*",
        "\\{",
    ),
    *("[a](#b)", "[`a`](b.md)", "[a](я)", "<https://e.org/a_b_>", "<a@e.org>", "&lt;", "&copy;", "&#58;", "&amp;"),
    *("{ .a }", "{#a}", '{ title="a b" }', "{ onclick=a }", "<script>", "\N{NO-BREAK SPACE}", "[a]", "1. ", "<= 1"),
)
FRAMES = (
    "{}",
    "## {} {{#a}}",
    "{}\n:   a",
    "a\n:   {}\n    {{ lang=en }}",
    "- {}",
    "| a |\n|---|\n| {} |",
    '??? a "{}"',
)


def hostile_line(rng):
    return rng.choice(FRAMES).format("".join(rng.choices(PIECES, k=rng.randint(1, 6))))


def nested_blocks(rng, depth=3):
    leaves = (
        "a",
        "a\n{ .b }",
        "<!-- -->",
        "```\na\n\n  b\n```",
        "| a |\n|---|\n| b |",
        "- a\n- b",
        "1. a\n    - b",
        "## a",
    )
    heads = ("t\n:   ", "t\n:   a\n\n    ", "- ", "- a\n\n    ", '??? a "t"\n\n    ', '!!! a "t"\n\n    ')
    return "\n\n".join(
        rng.choice(heads) + indented(nested_blocks(rng, depth - 1))[4:]
        if depth and rng.random() < 0.5
        else rng.choice(leaves)
        for _ in range(rng.randint(1, 2))
    )


@pytest.mark.slow
@pytest.mark.parametrize("generate", [hostile_line, nested_blocks])
def test_fast_route_agrees_or_declines(config, generate):
    reference = markdown.Markdown(extensions=[name for name in config.markdown_extensions if name != "toc"])
    rng, accepted = random.Random(1), 0
    for _ in range(1500):
        text = generate(rng)
        try:
            html = convert_blocks(text)
        except UnsupportedSyntaxError:
            continue
        accepted += 1
        assert dom(reference.reset().convert(text)) == dom(html), text
    assert accepted > 500


@pytest.mark.parametrize(
    ("extension", "text"),
    [
        ("footnotes", "Text[^1].\n\n[^1]: A note."),
        ("abbr", "A limit.\n\n*[limit]: most"),
        ("pymdownx.tabbed", '=== "Tab"\n\n    Text'),
        ("md_in_html", '<div markdown="1">\n*a*\n</div>'),
    ],
)
def test_override_may_use_the_syntax_of_another_extension(project, extension, text):
    with inside(project):
        config = configured(project, "en")
    config.markdown_extensions.append(extension)

    check_page(project, config, text)


@pytest.mark.parametrize(
    ("extension", "options"),
    [("smarty", {}), ("nl2br", {}), ("pymdownx.highlight", {"linenums": True}), ("toc", {"baselevel": 2})],
)
def test_extension_that_changes_ordinary_text_turns_the_fast_route_off(project, extension, options):
    with inside(project):
        config = configured(project, "en")
    config.markdown_extensions.append(extension)
    config.mdx_configs[extension] = options

    assert not supports_config(config)


@pytest.mark.slow
def test_nav_setting_names_a_generated_page_and_broken_links_are_reported(tmp_path):
    pages = {"reference/a.md": f"{MARK}[a](#none)\n", "reference/b.md": f"{MARK}[b](none.md)\n"}
    new_project(tmp_path, pages, ("en",))
    with (tmp_path / "mkdocs.yml").open("a") as settings:
        settings.write("nav: [{API: [{Renamed: reference/a.md}]}]\n")

    with inside(tmp_path):
        built = build_locale(tmp_path, "en", tmp_path / "site")

    assert "Renamed" in {page.title for page in built.pages}
    assert pages.keys() <= {finding.page for finding in built.findings}


@pytest.mark.slow
def test_sample_pages_take_the_fast_route(sample):
    with inside(sample):
        assert_routes_agree(configured(sample, "ko"), "reference/", without_fallback=True)


@pytest.mark.parametrize(
    "source",
    [
        "openapi/kubernetes-1.36-swagger.json --only apps --only certificates.k8s.io",
        "crds/gateway-api_httproutes_standard.yaml",
    ],
)
@pytest.mark.ci_cases(source=["crds/gateway-api_httproutes_standard.yaml"])
def test_real_documents_take_the_fast_route(data, tmp_path, source):
    document, *options = source.split()
    assert_import_takes_the_fast_route(tmp_path, data / document, *options)


@pytest.mark.slow
def test_markup_in_descriptions_takes_the_fast_route(root, tmp_path):
    assert_import_takes_the_fast_route(tmp_path, root / "tests/specs/markup.yaml")


def assert_import_takes_the_fast_route(tmp_path, *arguments):
    for words in (
        ("init", tmp_path, "--locales", "en,uk"),
        ("--project", tmp_path, "import", *arguments),
        ("--project", tmp_path, "generate"),
    ):
        assert 0 == CliRunner().invoke(main, [str(word) for word in words]).exit_code
    with inside(tmp_path):
        assert_routes_agree(configured(tmp_path, "uk"), "reference/", without_fallback=True)
