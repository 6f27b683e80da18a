"""Pages for other docs sites say what ours say, in each engine that is to take them."""

import json
import re
import shutil
from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Any

import lxml.html
import pytest
import yaml
from apiglot import ConfigError, Output, Project
from apiglot.document.nodes import DefinitionPage, ResourcePage
from apiglot.workspace.state import ProjectState
from mkdocs.commands.build import build
from mkdocs.config import load_config

from tests.commands.publishing.exports.engines import check_links, hugo, read
from tests.support.command_line import Apiglot

FORMS = [("markdown", "kind"), ("markdown", "group"), ("markdown", "all"), ("hugo", "kind")]
HOSTILE = """\
Marks: *a* _b_ `c` [x](javascript:alert(1)) <script>alert(2)</script> {{< ref "no" >}} {{% no %}} {% raw %} | a bar,
$x$, :smile:, ~~gone~~, &lt;b&gt;, www.example.org, {: #id }, --8<-- "no.md".

- {{< no >}}
- # no heading

```
{{< no >}}

<b>code</b>
```

End."""


def written(apiglot: Apiglot, project: Path, folder: Path, form: str, by: str = "kind") -> dict[str, str]:
    words = ("--format", form, "--by", by, "--output", folder, "--locale", "en")
    result = apiglot("generate", "--project", project, *words)
    assert 0 == result.exit_code, result.stderr
    return read_pages(folder)


def read_pages(folder: Path) -> dict[str, str]:
    return {path.relative_to(folder).as_posix(): path.read_text(encoding="utf-8") for path in folder.rglob("*.md")}


@pytest.fixture(scope="module")
def export_sample(
    apiglot: Apiglot, sample: Path, tmp_path_factory: pytest.TempPathFactory
) -> Callable[[str, str], Path]:
    """Returns the folder with the sample's export in a format and a division. Each is written once."""

    @cache
    def export(form: str, by: str) -> Path:
        folder = tmp_path_factory.mktemp(form)
        written(apiglot, sample, folder, form, by)
        return folder

    return export


def names(tree: lxml.html.HtmlElement) -> set[str]:
    return {" ".join(element.text_content().split()) for element in tree.iter("code")}


@pytest.mark.slow
@pytest.mark.parametrize(("form", "by"), FORMS)
def test_every_type_field_parameter_and_response_is_there(sample: Path, export_sample, form: str, by: str):
    trees = [read(text) for text in read_pages(export_sample(form, by)).values()]
    shown = "\n".join(tree.text_content() for tree in trees)
    codes = set().union(*map(names, trees))

    for page in ProjectState(sample).outline.pages:
        if isinstance(page, (ResourcePage, DefinitionPage)):
            assert {field.name for section in page.sections for field in section.fields} <= codes
            assert all(section.title in shown for section in page.sections)
            for operation in getattr(page, "operations", ()):
                assert operation.path in shown
                assert {entry.name for group in operation.groups for entry in group.entries} <= codes


@pytest.mark.slow
@pytest.mark.parametrize("by", ["kind", "group", "all"])
def test_every_link_and_anchor_of_plain_markdown_resolves(export_sample, by: str):
    check_links({path: read(text) for path, text in read_pages(export_sample("markdown", by)).items()})


@pytest.fixture
def heavy(imported: Path, spec: dict[str, Any], apiglot: Apiglot) -> Path:
    """A project with a kind whose page would be too heavy: the types of two fields stand on pages of their own."""
    for name in ("wick", "frame", "hook"):
        parts = {f"{name}{index}": {"type": "string", "description": f"Part {index}. " * 8_000} for index in range(4)}
        fields = spec["definitions"]["org.example.light.v1.LanternSpec"]["properties"]
        fields[name] = {"type": "object", "properties": parts}
    document = imported / "lanterns.json"
    document.write_text(json.dumps(spec), encoding="utf-8")
    assert 0 == apiglot("import", "--project", imported, document, "--source", "lanterns").exit_code
    return imported


@pytest.mark.parametrize("by", ["kind", "group", "all"])
def test_a_heavy_kind_is_whole_in_plain_markdown(heavy: Path, tmp_path: Path, apiglot: Apiglot, by: str):
    trees = {path: read(text) for path, text in written(apiglot, heavy, tmp_path / "out", "markdown", by).items()}

    check_links(trees)
    assert {"wick3", "frame3", "hook3"} <= set().union(*map(names, trees.values()))
    kind = trees.get("light/lantern-v1/index.md")
    assert kind is None or {"frame.md", "hook.md"} <= {link.get("href") for link in kind.iter("a")}


@pytest.mark.slow
def test_a_heavy_kind_is_whole_in_hugo(heavy: Path, tmp_path: Path, apiglot: Apiglot):
    written(apiglot, heavy, tmp_path / "content", "hugo")

    pages = hugo(tmp_path)

    assert "frame3" in names(pages["light/lantern-v1/frame/index.html"])


@pytest.mark.slow
def test_mkdocs_takes_plain_markdown_without_our_plugin(export_sample, tmp_path: Path):
    shutil.copytree(export_sample("markdown", "kind"), tmp_path / "docs/api")
    (tmp_path / "docs/index.md").write_text("# Home\n", encoding="utf-8")
    settings = {"site_name": "Mine", "validation": {"anchors": "warn"}, "markdown_extensions": ["tables"]}
    (tmp_path / "mkdocs.yml").write_text(yaml.safe_dump(settings), encoding="utf-8")

    build(load_config(str(tmp_path / "mkdocs.yml"), strict=True))

    page = (tmp_path / "site/api/storage/csi-driver-v1/index.html").read_text(encoding="utf-8")
    assert 'href="#CSIDriverSpec"' in page
    assert 'href="../../definitions/meta-object-meta-v1/"' in page


@pytest.mark.slow
def test_hugo_takes_its_pages_without_a_warning(export_sample, tmp_path: Path):
    shutil.copytree(export_sample("hugo", "kind"), tmp_path / "content")
    pages = hugo(tmp_path)

    fields = pages["storage/csi-driver-v1/index.html"]
    links = {link.text: link.get("href") for link in fields.iter("a")}
    assert links["CSIDriverSpec"].endswith("#CSIDriverSpec")
    assert links["ObjectMeta"].endswith("/definitions/object-meta-v1-meta/#ObjectMeta")


@pytest.fixture
def hostile(imported: Path, apiglot: Apiglot) -> Path:
    """A project in which a description holds marks of every engine."""
    page = next((imported / "model").rglob("lantern-v1.yaml"))
    document = yaml.safe_load(page.read_text(encoding="utf-8"))
    document["definitions"][0]["description"] = HOSTILE
    document["definitions"][1]["fields"][0]["description"] = HOSTILE
    page.write_text(yaml.safe_dump(document, sort_keys=False, allow_unicode=True), encoding="utf-8")
    assert 0 == apiglot("update", "--project", imported).exit_code
    return imported


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["gfm", "mkdocs", "hugo"])
def test_a_hostile_text_stays_text_in_each_engine(hostile: Path, tmp_path: Path, apiglot: Apiglot, engine: str):
    pages = written(apiglot, hostile, tmp_path / "content", "hugo" if engine == "hugo" else "markdown")
    if engine == "gfm":
        tree = read(pages["light/lantern-v1.md"])
    elif engine == "hugo":
        tree = hugo(tmp_path)["light/lantern-v1/index.html"]
    else:
        settings = {"site_name": "Mine", "docs_dir": "content", "markdown_extensions": ["tables"]}
        (tmp_path / "mkdocs.yml").write_text(yaml.safe_dump(settings), encoding="utf-8")
        build(load_config(str(tmp_path / "mkdocs.yml")))
        page = (tmp_path / "site/light/lantern-v1/index.html").read_text(encoding="utf-8")
        tree = lxml.html.document_fromstring(page).find(".//div[@role='main']")

    text = "".join(tree.text_content().split())
    for part in re.split(r"[*_`\n-]+", HOSTILE.partition("--8<")[0]):
        assert "".join(part.replace("&lt;", "<").split()) in text.replace("&lt;", "<"), part
    assert 2 == text.count("<b>code</b>")
    assert [] == [each for each in tree.iter("script", "b", "h6") if each.text and "alert" in each.text]
    assert [] == [link for link in tree.iter("a") if "javascript" in (link.get("href") or "")]


@pytest.mark.slow
def test_harvest_gives_every_translation_back(sample: Path, tmp_path: Path, apiglot: Apiglot):
    """What stands on the pages: those of kubernetes.io say nothing of an operation but its title."""
    assert (
        0 == apiglot("generate", "--project", sample, "--format", "hugo", "--output", tmp_path / "{locale}").exit_code
    )
    project = tmp_path / "project"
    assert 0 == apiglot("init", project, "--locales", "en,uk,ko").exit_code
    for path in (sample / "model").rglob("*.yaml"):
        copy = project / path.relative_to(sample)
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(path.read_bytes())
    assert 0 == apiglot("update", "--project", project).exit_code

    # The checks doubt one freely worded translation in each language.
    false_alarms = {
        "uk": "parameters/sendInitialEvents",
        "ko": "io.k8s.api.flowcontrol.v1.ResourcePolicyRule/clusterScope",
    }
    for locale in ("uk", "ko"):
        result = apiglot("harvest", "--project", project, "--locale", locale, "--format", "json", tmp_path / locale)
        assert 0 == result.exit_code, result.stdout
        report = json.loads(result.stdout)
        # A translation may omit the name that opens its English. A harvest cannot tell that from a translated name.
        nameless = [text for page in report["pages"] for text in page["texts"] if "placeholder replaces" in text["why"]]
        assert {"FlowSchemaCondition", "PriorityLevelConfigurationCondition"} == {text["label"] for text in nameless}
        texts = [text for page in report["pages"] for text in page["texts"]]
        imported = {text["path"] for text in texts if text["state"] in {"taken", "kept"}}
        doubted = {text["path"] for text in nameless} | {false_alarms[locale]}
        assert doubted >= {text["path"] for text in texts} - imported
        assert 0 == report["summary"]["missing"]


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (("--format", "hugo"), "--format and --output must be used together"),
        (("--output", "x"), "--format and --output"),
        (("--format", "hugo", "--output", "x"), "each language needs its own folder; use --output 'x/{locale}'"),
    ],
)
def test_half_a_wish_is_wrong_usage(sample: Path, apiglot: Apiglot, words: tuple[str, ...], said: str):
    result = apiglot("generate", "--project", sample, *words)

    assert (2, True) == (result.exit_code, said in result.stderr)


def test_python_refuses_one_folder_for_several_languages_before_it_writes(sample: Path, tmp_path: Path):
    output = Output(format="markdown", folder=str(tmp_path / "export"))

    with pytest.raises(ConfigError, match="each language needs its own folder"):
        Project.load(sample).generate(output=output)

    assert not (tmp_path / "export").exists()


def test_configured_pages_are_written_and_checked(repository: Path, apiglot: Apiglot):
    with (repository / "apiglot.yml").open("a", encoding="utf-8") as file:
        file.write("outputs: [{format: markdown, folder: 'elsewhere/{locale}', by: all}]\n")
    assert "elsewhere/uk/reference.md: is missing" in apiglot("check", "--project", repository).stdout

    assert 0 == apiglot("generate", "--project", repository).exit_code
    assert 0 == apiglot("check", "--project", repository).exit_code
    assert (repository / "elsewhere/uk/reference.md").is_file()


@pytest.mark.slow
def test_hugo_publishes_a_single_markdown_file_with_working_links(imported, tmp_path, apiglot):
    written(apiglot, imported, tmp_path / "content/api", "markdown", "all")

    page = hugo(tmp_path)["api/reference/index.html"]

    links = {href for href in page.xpath("//a/@href") if not href.startswith("https://")}
    assert links
    assert links <= {f"#{anchor}" for anchor in page.xpath("//@id")}


@pytest.mark.parametrize(("form", "by"), FORMS)
def test_warns_of_a_layout_that_hugo_cannot_publish(imported, apiglot, form, by):
    (imported / "hugo.yaml").touch()
    words = ("--format", form, "--by", by, "--output", "content/api", "--locale", "en")

    result = apiglot("generate", "--project", imported, *words)

    assert (form == "markdown" and by != "all") == ("warning: content/api: Hugo drops" in result.stderr)


def test_markdown_pages_ask_docusaurus_to_read_them_as_markdown(imported, tmp_path, apiglot):
    pages = written(apiglot, imported, tmp_path / "api", "markdown")

    assert {"md"} == {yaml.safe_load(text.split("---\n")[1])["mdx"]["format"] for text in pages.values()}
