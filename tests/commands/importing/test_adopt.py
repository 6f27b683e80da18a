"""`apiglot adopt` brings along the anchors, type names and enum descriptions of another generator's page."""

import re
import shutil
from pathlib import Path

import lxml.html
import markdown
import polib
import pytest
import yaml
from apiglot import Project

LAMPS = Path(__file__).parents[2] / "harvest/lamps"
CRDS, CRD_REF_DOCS, GEN_CRD = LAMPS / "crds.yaml", LAMPS / "crd-ref-docs.md", LAMPS / "gen-crd.md"
FILE = "model/overlay/adopted.yaml"
PACKAGE = "lights.example.org/v1"
LAMP = f"{PACKAGE}/Lamp"
each_page = pytest.mark.parametrize("page", [CRD_REF_DOCS, GEN_CRD], ids=["crd-ref-docs", "gen-crd"])


@pytest.fixture
def lamps(project):
    Project.load(project).import_sources(CRDS)
    return project


@pytest.fixture
def adopted(lamps):
    Project.load(lamps).adopt(CRD_REF_DOCS, path="api/spec.md")
    return lamps


def read(project, name=FILE):
    return (project / name).read_text(encoding="utf-8")


def edit(project, old, new):
    assert old in read(project)
    (project / FILE).write_text(read(project).replace(old, new), encoding="utf-8")


def render_lamp(project):
    Project.load(project).generate()
    return read(project, "docs/en/reference/lights/lamp-v1.md")


def list_forwards(project):
    Project.load(project).generate()
    return dict(re.findall(r'id="(.*?)" data-apiglot-forward></a>\[.*\]\((.*)\)', read(project, "docs/en/api/spec.md")))


def test_maps_the_anchors_of_crd_ref_docs(adopted):
    assert yaml.safe_load(read(adopted))["pages"]["api/spec.md"] == {
        "api-reference": "index",
        "packages": "index",
        "lightsexampleorgv1": "index",
        "resource-types": "index",
        "lightsexampleorgv1beta1": "index",
        "example": f"{LAMP}.spec",
        "bulbstate": f"{LAMP}.status.bulbs",
        "lamp": LAMP,
        "lampspec": f"{LAMP}.spec",
        "lampstatus": f"{LAMP}.status",
        "level": f"{LAMP}.spec.level",
        "mode": f"{LAMP}.spec.fallbacks",
        "secretref": f"{LAMP}.spec.tls",
        "tlsconfig": f"{LAMP}.spec.tls",
        "wick": None,
        "lamp_1": LAMP,
        "lamp-1": LAMP,
        "lampspec_1": f"{LAMP}.spec",
        "lampspec-1": f"{LAMP}.spec",
    }


def test_maps_the_anchors_of_gen_crd_api_reference_docs(lamps):
    Project.load(lamps).adopt(GEN_CRD)

    assert yaml.safe_load(read(lamps))["pages"]["gen-crd.md"] == {
        PACKAGE: "index",
        f"{PACKAGE}.Lamp": LAMP,
        f"{PACKAGE}.LampSpec": f"{LAMP}.spec",
        f"{PACKAGE}.Level": f"{LAMP}.spec.level",
        f"{PACKAGE}.Mode": f"{LAMP}.spec.fallbacks",
        f"{PACKAGE}.Modes": f"{LAMP}.spec.fallbacks",
        f"{PACKAGE}.SecretRef": f"{LAMP}.spec.tls",
        f"{PACKAGE}.Switch": None,
        f"{PACKAGE}.TLSConfig": f"{LAMP}.spec.tls",
    }


def test_reads_the_published_html_of_a_page(adopted, tmp_path):
    expected = yaml.safe_load(read(adopted))["types"]
    (adopted / FILE).unlink()
    options = {"extensions": ["meta", "tables", "toc"], "extension_configs": {"toc": {"permalink": True}}}
    (tmp_path / "spec.html").write_text("<!doctype html>" + markdown.markdown(read(LAMPS, CRD_REF_DOCS), **options))

    assert "spec.md" == Project.load(adopted).adopt(tmp_path / "spec.html").path
    assert expected == yaml.safe_load(read(adopted))["types"]


@each_page
def test_pages_and_catalogs_get_the_names_and_descriptions(lamps, page):
    project = Project.load(lamps)
    project.adopt(page)
    project.update_catalogs()

    text = render_lamp(lamps)
    names = [name for name in re.findall(r"Go type: `(\w+)`", text) if name != "LampStatus"]
    assert ["LampSpec", "Mode", "Level", "Mode", "TLSConfig"] == names
    messages = {entry.msgid for entry in polib.pofile(str(lamps / "locales/uk/LC_MESSAGES/lights.po"))}
    for description in ("Yellow light for the evening.", "Blue light.", "The lamp is dark."):
        assert description in text
        assert description in messages
    assert "Disco" not in text
    assert "SecretRef" not in text


def test_the_keys_of_a_map_are_listed_below_its_description(adopted):
    assert re.search(r"The bulbs in each state\.\s+[-*] +`lit`: The bulb is on\.", render_lamp(adopted))


def test_lists_what_it_could_not_match(lamps, apiglot):
    result = apiglot("--project", lamps, "adopt", CRD_REF_DOCS)

    assert f"not matched: {PACKAGE}.Wick: the model has no field of this type\n" in result.stdout
    assert "matched 8 of 11 types, with 5 enum descriptions\n2 types of versions that the model lacks" in result.stderr


def test_a_field_whose_type_was_replaced_is_not_matched(lamps, tmp_path):
    page = tmp_path / "old.md"
    page.write_text(read(LAMPS, CRD_REF_DOCS).replace("`tls` _[TLSConfig](#tlsconfig)", "`tls` _[Wick](#wick)"))

    assert f"{PACKAGE}.Wick" in [each.name for each in Project.load(lamps).adopt(page).unmatched]


def test_a_second_run_keeps_edits_and_comments(adopted):
    edit(adopted, "Blue light.", "Daylight.  # Agreed with design.")
    edit(adopted, "wick: null", f"wick: {LAMP}.spec")
    before = read(adopted)
    project = Project.load(adopted)

    assert not project.adopt(CRD_REF_DOCS, path="api/spec.md").plan
    assert before == read(adopted)
    project.adopt(GEN_CRD)
    assert all(line in read(adopted) for line in before.splitlines())


def test_a_value_can_be_left_without_a_description(adopted):
    edit(adopted, "Cold: Blue light.", "Cold:")
    edit(adopted, "'0':", "0:")

    text = render_lamp(adopted)

    assert ("Blue light." in text, "The lamp is dark." in text) == (False, True)


def test_an_overlay_wins(adopted):
    values = {"values": [{"value": "Cold", "description": "My own words."}], "go_type": "Colour"}
    overlay = {"patch": {"definitions": {"org.example.lights.v1.Lamp.spec": {"fields": {"mode": values}}}}}
    (adopted / "model/overlay/lights").mkdir()
    (adopted / "model/overlay/lights/lamp-v1.yaml").write_text(yaml.safe_dump(overlay))

    mode = render_lamp(adopted).partition("The colour of the light.")[2].partition("Secures")[0]

    assert all(text in mode for text in ("My own words.", "Yellow light", "`Colour`"))
    assert "Blue light." not in mode


def test_a_removed_field_is_a_warning_and_its_anchor_leads_to_its_parent(adopted, tmp_path):
    crds = tmp_path / "crds.yaml"
    crds.write_text(re.sub(r" +level: .*\n", "", read(LAMPS, CRDS)))
    Project.load(adopted).import_sources(crds, name="crds")

    assert "../reference/lights/lamp-v1.md#Lamp.spec" == list_forwards(adopted)["level"]
    findings = [each for each in Project.load(adopted).check() if each.check == "adopted-path-unknown"]
    assert [True, True] == ["spec.level" in read(adopted).splitlines()[each.line - 1] for each in findings]


def test_check_accepts_links_to_old_anchors_only(adopted):
    (adopted / "docs/en/guide.md").write_text("[a](api/spec.md#mode) [b](api/spec.md#wick) [c](api/spec.md#typo)\n")
    Project.load(adopted).generate()

    (finding,) = Project.load(adopted).check(only=["links"])

    assert "#typo" in finding.advice


def test_the_forwarding_page_is_removed_with_its_entry(adopted):
    assert list_forwards(adopted)
    (adopted / FILE).unlink()

    Project.load(adopted).generate()

    assert not (adopted / "docs/en/api").exists()


def test_the_old_page_is_never_overwritten(lamps, apiglot):
    page = Path(shutil.copy(CRD_REF_DOCS, lamps / "docs/en/api.md"))

    assert re.search(r"delete \S*docs/en/api.md", apiglot("--project", lamps, "adopt", page).stderr)
    assert "api.md: already exists" in apiglot("--project", lamps, "generate").stderr
    assert page.read_bytes() == CRD_REF_DOCS.read_bytes()


@pytest.mark.parametrize(
    ("text", "arguments", "message"),
    [
        (None, (), "old.md: no such file"),
        ("## other.example.org/v1\n\n#### Lamp\n", (), "import the CRDs of other.example.org/v1 first"),
        (f"## {PACKAGE}\n\n#### Lamp\n", ("--path", "../api.md"), "'../api.md' is not the path of a page"),
    ],
)
def test_bad_input_is_one_line_and_writes_nothing(lamps, apiglot, text, arguments, message):
    if text is not None:
        (lamps / "old.md").write_text(text)

    result = apiglot("--project", lamps, "adopt", lamps / "old.md", *arguments)

    assert (3, 1) == (result.exit_code, result.stderr.count("\n"))
    assert message in result.stderr
    assert not (lamps / FILE).exists()


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("format: 2", "format: 3", "upgrade Apiglot"),
        ("    paths:", "    path:", "unknown key 'path'; did you mean paths?"),
        ("wick: null", "wick: Lamp.spec", "'Lamp.spec' is not a path"),
        ("wick: null", "'\"><script>': null", "an anchor can have only"),
        ("api/spec.md:", "../spec.md:", "expected a page's path"),
        ("api/spec.md:", "reference.md:", "same URL as a page of the reference"),
    ],
)
def test_a_mistake_in_the_file_is_one_line(adopted, apiglot, old, new, message):
    edit(adopted, old, new)

    result = apiglot("--project", adopted, "generate")

    assert (3, 1) == (result.exit_code, result.stderr.count("\n"))
    assert message in result.stderr
    assert "adopted.yaml" in result.stderr


@pytest.mark.slow
def test_two_commands_build_a_site_that_keeps_the_old_url(tmp_path, monkeypatch, apiglot):
    monkeypatch.chdir(tmp_path)

    assert 0 == apiglot("adopt", GEN_CRD, CRDS, "--path", "api/spec.md").exit_code
    assert 0 == apiglot("build", CRDS, "--strict").exit_code

    assert 'href="../../en/api/spec/"' in read(tmp_path, "site/api/spec/index.html")
    assert f'id="{PACKAGE}.Mode"' in read(tmp_path, "site/en/api/spec/index.html")
    assert "api/spec" not in read(tmp_path, "site/en/index.html") + read(tmp_path, "site/en/llms.txt")


def list_old_types(text):
    """Return the field names of each type by its anchor, without the reader under test."""
    found = {}
    for anchor, body in re.findall(r'<h3 id="([^"]*/v[^"]*)">(.*?)(?=<h3 id="[^"]*/v|\Z)', text, re.DOTALL):
        table = lxml.html.fromstring(f"<div>{body}</div>").xpath("(//table)[1]/tbody/tr/td[1]/code/text()")
        found[anchor] = set(table)
    for name, body in re.findall(r"^#### (\w+)$(.*?)(?=^#### |\Z)", text, re.DOTALL | re.MULTILINE):
        found[name.lower()] = set(re.findall(r"^\| `(\w+)` _", body, re.MULTILINE))
    return found


@pytest.mark.parametrize(
    ("page", "crds", "matched", "descriptions"),
    [("cnpg.md", "cnpg/crds", 151, 40), ("external-secrets.md", "bench/external-secrets", 332, 94)],
)
@pytest.mark.repeats("test_maps_the_anchors_of_crd_ref_docs", "test_maps_the_anchors_of_gen_crd_api_reference_docs")
def test_real_anchors_lead_to_types_with_the_same_fields(data, project, page, crds, matched, descriptions):  # noqa: PLR0913, PLR0917
    loaded = Project.load(project)
    loaded.import_sources(data / crds)

    result = loaded.adopt(data / "old-pages" / page)

    assert (matched, descriptions) == (result.matched, result.descriptions)
    sections = {
        (each.src_uri, "" if hasattr(each, "gvk") and section is each.sections[0] else section.anchor): section
        for each in loaded.outline.pages
        for section in getattr(each, "sections", ())
    }
    targets = {link.text: (link.src_uri, link.anchor) for link in loaded.forwarding_pages[0].links}
    old = list_old_types(read(data, f"old-pages/{page}"))
    structs = {anchor: names for anchor, names in old.items() if names and anchor in targets}
    wrong = [
        anchor
        for anchor, names in structs.items()
        if "v1beta1" not in anchor
        and not {name for name in names if name[0].islower()}
        <= {each.name for each in sections[targets[anchor]].fields}
    ]
    assert len(structs) > 100
    assert [] == wrong
    loaded.update_catalogs()
    loaded.generate(locales=["en"])
    catalogs = " ".join(entry.msgid for path in project.glob("locales/uk/*/*.po") for entry in polib.pofile(str(path)))
    pages = "".join(path.read_text(encoding="utf-8") for path in project.glob("docs/en/reference/**/*.md"))
    starts = [" ".join(text.split()[:2]) for each in loaded.adoption.types.values() for text in each.values.values()]
    assert [] == [start for start in starts if start not in catalogs or start not in pages.replace("`", "")]
