"""`apiglot adopt` keeps the comment on a Go type where the CRD lacks it, and reads headings with a dotted prefix."""

import re
from pathlib import Path

import polib
import pytest
import yaml
from apiglot import Output, Project

from tests.commands.publishing.exports.engines import read
from tests.support.pottery import GROUP, KILN, describe_object, describe_text, write_crd
from tests.support.small_sources import write

FILE = "apiglot-adopted.yaml"
WARNING = "Never stop it during a gas firing: fumes would fill the room."
FIELDS = {"Kiln": {"spec": "KilnSpec"}, "KilnSpec": {"vent": "Vent", "spare": "Vent", "fuel": "Fuel"}, "Fuel": {}}
VENT = describe_object(speed=describe_text())


def write_kiln(vent="Configures the vent.", spare="Takes over from the vent."):
    fields = {"vent": VENT | {"description": vent}, "spare": VENT | {"description": spare}}
    return write_crd("Kiln", describe_object(**fields, fuel=describe_text("What it burns.")))


def write_page(**comments):
    """Return a page of crd-ref-docs. `Vent` embeds the struct `Fan`."""
    page = f"# API Reference\n\n## {GROUP}/v1\n\n"
    for name, fields in (FIELDS | {"Vent": {"speed": ""}, "Fan": {"speed": ""}, "KilnList": {}}).items():
        page += f"#### {name}\n\n{comments.get(name, '')}\n\n"
        page += "_Appears in:_\n- [Vent](#vent)\n\n" if name == "Fan" else "_Validation:_\n- Required: {}\n\n"
        if fields:
            page += "| Field | Description |\n| --- | --- |\n"
        for field, type_ in fields.items():
            page += f"| `{field}` _{f'[{type_}](#{type_.lower()})' if type_ else 'string'}_ | Text. |\n"
        page += "\n"
    return page


@pytest.fixture
def adopt(apiglot, tmp_path, monkeypatch):
    """Adopts a page, and returns the output."""
    monkeypatch.chdir(tmp_path)

    def run(page, crd=None):
        write(tmp_path, {"kiln.json": crd or write_kiln(), "old.md": page})
        result = apiglot("adopt", "old.md", "kiln.json")
        assert result.exit_code == 0, result.output
        return result.output

    return run


def export(**settings):
    project = Project.from_sources("kiln.json", settings={"layout": "compact", **settings})
    project.generate(output=Output(format="markdown", folder="out/api.md", by="all"))
    return read(Path("out/api.md").read_text())


def read_types():
    return {name.rpartition(".")[2]: entry for name, entry in yaml.safe_load(Path(FILE).read_text())["types"].items()}


def test_the_comment_is_in_the_section_of_its_type(adopt):
    output = adopt(write_page(Vent=WARNING))

    (paragraph,) = export().xpath("//p[. = $text]", text=WARNING)
    assert paragraph.xpath("string(following::table[1]//code)") == "speed"
    assert "kept the comments on 1 type, which the CRDs lack; the copies will not follow later edits in Go" in output
    assert yaml.safe_load(Path(FILE).read_text())["format"] == 2


@pytest.mark.parametrize("name", ["Kiln", "KilnSpec", "Fuel", "Fan"], ids=["kind", "spec", "string", "embedded"])
def test_every_sort_of_type_keeps_its_comment(adopt, name):
    adopt(write_page(**{name: WARNING}))

    text = export().text_content()

    assert text.count(WARNING) == 1
    assert "What it burns." in text
    assert "Go type: Fan" not in text


def test_only_the_paragraphs_that_the_crd_lacks_are_stored(adopt):
    known = "Vent is a *powered* fan."
    adopt(write_page(Vent=f"Vent is a _powered_\nfan.\n\n{WARNING}"), write_kiln(known, known))

    assert read_types()["Vent"]["description"] == WARNING


def test_a_comment_that_the_crd_has_is_not_stored(adopt):
    page = write_page(Vent=WARNING, KilnList="KilnList contains a list of Kiln.")

    assert "comments" not in adopt(page, write_kiln(WARNING, WARNING))
    assert not any("description" in entry for entry in read_types().values())


def test_a_comment_that_the_items_of_a_list_have_is_neither_stored_nor_lost(adopt):
    fuels = {"type": "array", "description": "What it burns.", "items": describe_text(WARNING)}

    assert "comments" not in adopt(write_page(Fuel=WARNING), write_crd("Kiln", describe_object(fuel=fuels)))


def test_a_comment_is_kept_if_one_of_its_fields_lacks_it(adopt):
    adopt(write_page(Vent=WARNING), write_kiln(vent=WARNING))

    assert len(export().xpath("//p[. = $text]", text=WARNING)) == 1


def test_a_copy_is_not_shown_once_the_crd_has_the_text(adopt):
    adopt(write_page(Vent=WARNING))
    Path("kiln.json").write_text(write_kiln(WARNING, WARNING))

    assert not export().xpath("//p[. = $text]", text=WARNING)


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_examples_steps_and_tables_keep_their_form(adopt, newline):
    example = "vent:\n  # Quiet.\n  stages:\n    - speed: <rpm>"
    indented = re.sub("(?m)^", "\t", example)
    table = "| Speed | Noise |\n| --- | --- |\n| low | none |"
    comment = f"Example:\n\n{indented}\n\nSteps:\n\n1. Open it.\n2. See [Fuel](#fuel).\n\n{table}\n\n```\na\n\nb\n```"
    adopt(write_page(Vent=f"{comment}\n\n[Back to top](#api-reference)").replace("\n", newline))

    page = export()

    assert {example, "a\n\nb"} <= set(page.xpath("//pre/code/text()"))
    assert ["Open it.", "See Fuel."] == [item.text_content() for item in page.xpath("//ol/li")]
    assert page.xpath("//table[.//th = 'Noise']//td[. = 'low']")
    assert not re.search("Back to top|Required: {}", page.text_content())


@pytest.mark.parametrize(
    ("last", "footer"), [("Vent", "Generated by a tool."), ("Fuel", "<hr/>\n<p><em>Generated by a tool.</em></p>")]
)
def test_the_footer_of_the_page_is_no_comment(adopt, last, footer):
    page = write_page(**{last: WARNING})
    (section,) = re.findall(rf"#### {last}\n.*?(?=####)", page, re.DOTALL)

    adopt(f"{page.replace(section, '')}{section}{footer}\n")

    assert read_types()[last]["description"] == WARNING


def test_a_comment_that_no_page_shows_is_reported(adopt):
    adopt(write_page())
    project = Project.from_sources("kiln.json", settings={"hide": ["*.fuel"]})
    Path("old.md").write_text(write_page(Vent=WARNING, Fuel="Fuel is gas or wood."))

    result = project.adopt("old.md")

    assert (("Vent",), ("Fuel",)) == (result.kept_comments, result.lost_comments)


def test_a_file_of_format_1_changes_only_to_gain_comments(adopt):
    adopt(write_page())
    earlier = Path(FILE).read_text().replace("format: 2", "format: 1") + "# Ours.\n"
    Path(FILE).write_text(earlier)

    assert "Go type: Vent" in export().text_content()
    adopt(write_page())
    assert Path(FILE).read_text() == earlier
    adopt(write_page(Vent=WARNING))
    assert read_types()["Vent"]["description"] == WARNING
    assert all(line in Path(FILE).read_text() for line in ("format: 2", "# Ours."))


@pytest.mark.parametrize("own", ["My own words.", '""'])
def test_a_second_run_keeps_an_edited_description(adopt, own):
    adopt(write_page(Vent="Vent is a fan."))
    edited = Path(FILE).read_text().replace("Vent is a fan.", own)
    Path(FILE).write_text(edited)

    adopt(write_page(Vent="Vent is a fan."))

    assert Path(FILE).read_text() == edited


@pytest.fixture
def project(tmp_path):
    write(tmp_path, {"kiln.json": write_kiln(), "old.md": write_page(Vent=WARNING, Fuel="Fuel is gas or wood.")})
    Project.create(tmp_path, tmp_path / "kiln.json", locales=["en", "uk"]).adopt(tmp_path / "old.md")
    return tmp_path


def test_the_comment_is_translatable(project):
    Project.load(project).update_catalogs()
    catalog = polib.pofile(str(project / "locales/uk/LC_MESSAGES/pottery.po"))
    catalog.find(WARNING).msgstr = "Не вимикайте його під час випалу."
    catalog.save()

    Project.load(project).generate()

    assert "Не вимикайте його" in (project / "docs/uk/reference/pottery/kiln-v1.md").read_text(encoding="utf-8")
    assert catalog.find("What it burns.")


def test_the_description_in_an_overlay_wins(project):
    fuel = {"fields": {"fuel": {"description": "My own words."}}}
    overlay = {"patch": {"definitions": {"org.example.pottery.v1.Kiln.spec": fuel}}}
    write(project, {"model/overlay/pottery/kiln-v1.yaml": yaml.safe_dump(overlay)})

    Project.load(project).generate(locales=["en"])

    text = (project / "docs/en/reference/pottery/kiln-v1.md").read_text(encoding="utf-8")
    assert ("My own words." in text, "gas or wood" in text, "fumes" in text) == (True, False, True)


def add_prefix(page, prefix="api.v1."):
    slug = prefix.replace(".", "")
    return re.sub(r"\[(\w+)\]\(#", rf"[{prefix}\1](#{slug}", page.replace("#### ", f"#### {prefix}"))


def test_headings_with_a_dotted_prefix_are_matched(adopt):
    output = adopt(add_prefix(write_page(Vent=WARNING)))

    assert "matched 6 of 6 types" in output
    assert re.search(r"placed \d of 8 anchors", output)
    assert yaml.safe_load(Path(FILE).read_text())["pages"]["old.md"]["apiv1fuel"] == f"{KILN}.spec.fuel"
    assert read_types()["Vent"]["description"] == WARNING


@pytest.mark.parametrize("package", [f"## {GROUP}/config\n\n", ""], ids=["own-package", "same-package"])
def test_types_of_one_name_are_told_apart(adopt, package):
    page = add_prefix(write_page(Vent=WARNING)).replace("[api.v1.Fuel](#apiv1fuel)", "[gas.Vent](#gasvent)")

    adopt(f"{page}{package}#### gas.Vent\n\nVent is a valve.\n")

    types = yaml.safe_load(Path(FILE).read_text())["types"].values()
    described = {entry["description"]: entry["paths"][-1] for entry in types if "description" in entry}
    assert {WARNING: f"{KILN}.spec.vent", "Vent is a valve.": f"{KILN}.spec.fuel"} == described


def test_the_anchors_of_a_page_without_kinds_are_counted_too(adopt):
    assert "placed 0 of 2 anchors" in adopt("# Notes\n\n## More notes\n")
