"""An export puts a forwarding page in the place of an adopted one."""

import re
import shutil
import subprocess

import pytest
from apiglot import Project

from tests.support.host_engines import build_sphinx
from tests.support.operator_sources import wheel, write_sources
from tests.support.pottery import CRDOC, KILN_CRD, describe_object, describe_text, write_crd
from tests.support.small_sources import write


@pytest.fixture
def export(apiglot, tmp_path, monkeypatch):
    """Adopts docs/old/api.md, and returns a function that exports."""
    monkeypatch.chdir(write(tmp_path, {"kiln.json": KILN_CRD, "docs/old/api.md": CRDOC}))
    apiglot("adopt", "docs/old/api.md", "kiln.json")

    def run(folder="docs/api", *options, form="markdown"):
        result = apiglot("generate", "kiln.json", "--format", form, "--output", folder, *options)
        assert result.exit_code == 0, result.output
        return result.output

    return run


@pytest.fixture
def old_page(export, tmp_path):  # noqa: ARG001 - it writes the page
    (tmp_path / "docs/old/api.md").unlink()
    return tmp_path / "docs/old/api.md"


@pytest.mark.parametrize(
    ("form", "arguments", "link"),
    [
        ("markdown", ["docs/api"], "(../api/pottery/kiln-v1.md#Kiln.spec.door)"),
        ("markdown", ["docs/old"], "(pottery/kiln-v1.md#Kiln.spec.door)"),
        ("markdown", ["docs", "--single-file"], "(../reference.md#pottery-kiln-v1--Kiln.spec.door)"),
        ("hugo", ["docs/api"], 'ref "../api/pottery/kiln-v1#Kiln.spec.door"'),
    ],
)
def test_an_old_anchor_links_to_its_field(export, old_page, form, arguments, link):
    export(*arguments, form=form)
    second = export(*arguments, form=form)

    assert link in next(line for line in old_page.read_text().splitlines() if 'id="kilnspecdoor"' in line)
    assert "warning" not in second


def test_in_a_sphinx_site_the_script_adds_the_anchor(export, old_page, tmp_path):
    write(tmp_path, {"docs/conf.py": ""})

    export()

    assert 'forward="#Kiln.spec.door"></a>[kilnspecdoor](../api/pottery/kiln-v1.md)' in old_page.read_text()


def test_a_page_beside_the_sphinx_site_keeps_its_anchors(export, old_page, tmp_path):
    write(tmp_path, {"docs/website/conf.py": ""})

    export("docs/website/api")

    assert "(../website/api/pottery/kiln-v1.md#Kiln.spec.door)" in old_page.read_text()


@pytest.mark.slow
@pytest.mark.parametrize("by", ["kind", "all"])
def test_sphinx_accepts_the_page_beside_a_compact_export(export, old_page, tmp_path, by):
    write(tmp_path, {"docs/conf.py": ""})
    export("docs/api", "--layout", "compact", "--by", by)

    site = build_sphinx(old_page.parent.parent)

    assert 'id="kilnspecdoor"' in (site / "old/api.html").read_text()


@pytest.mark.parametrize(
    ("kinds", "target"),
    [
        (["Kiln"], "api/pottery/kiln-v1.md"),
        (["Kiln", "Pot"], "api/pottery/index.md"),
        (["Kiln", "Loom"], "api/index.md"),
    ],
)
def test_the_old_url_leads_to_what_the_page_described(apiglot, tmp_path, monkeypatch, kinds, target):
    groups = {"Kiln": "pottery.example.org", "Pot": "pottery.example.org", "Loom": "weaving.example.org"}
    spec = describe_object(size=describe_text())
    write(tmp_path, {f"crds/{kind}.json": write_crd(kind, spec, group) for kind, group in groups.items()})
    anchors = ", ".join(f"{kind}: {groups[kind]}/v1/{kind}.spec" for kind in kinds)
    monkeypatch.chdir(write(tmp_path, {"apiglot-adopted.yaml": f"format: 1\npages: {{old.md: {{{anchors}}}}}"}))

    apiglot("generate", "crds", "--format", "markdown", "--output", "docs/api")

    assert f"[API reference]({target})" in (tmp_path / "docs/old.md").read_text()


def test_an_anchor_follows_a_type_to_the_one_that_describes_its_fields(apiglot, tmp_path, monkeypatch):
    sources = write_sources(tmp_path / "crds", wheel())
    path = "studio.pottery.crossplane.io/v1/Wheel.spec.initProvider"
    anchors = f"init: {path}, brand: {path}.brand, policy: {path}.pedalRef.policy"
    monkeypatch.chdir(write(tmp_path, {"apiglot-adopted.yaml": f"format: 1\npages: {{old.md: {{{anchors}}}}}"}))

    apiglot("generate", sources, "--format", "markdown", "--output", "docs/api", "--layout", "compact")

    page = (tmp_path / "docs/old.md").read_text()
    for anchor in ("initProvider", "forProvider-brand", "forProvider.motorRef.policy"):
        assert f"#Wheel.spec.{anchor})" in page


def test_the_old_page_is_never_overwritten(export, tmp_path):
    output = export()

    assert "docs/old/api.md: its links are not forwarded, because the old page is still there" in output
    assert (tmp_path / "docs/old/api.md").read_text() == CRDOC


@pytest.mark.parametrize("form", ["markdown", "hugo"])
@pytest.mark.parametrize("was_index", [False, True])
def test_an_export_at_the_old_url_carries_the_anchors(export, old_page, tmp_path, form, was_index):
    index = "_index.md" if form == "hugo" else "index.md"
    adopted = tmp_path / "apiglot-adopted.yaml"
    if was_index:
        adopted.write_text(adopted.read_text().replace("old/api.md", f"old/api/{index}"))

    output = export("docs/old/api", form=form) + export("docs/old/api", "--check", form=form)

    assert "#Kiln.spec.door" in read_door_link(tmp_path / "docs/old/api" / index)
    assert "warning" not in output
    assert not old_page.exists()


@pytest.mark.parametrize("folder", ["docs/old", "docs/old/kinds"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_a_hugo_section_keeps_its_front_matter_as_the_warning_advises(export, old_page, tmp_path, folder, newline):
    adopted, index = tmp_path / "apiglot-adopted.yaml", old_page.with_name("_index.md")
    adopted.write_text(adopted.read_text().replace("old/api.md", "old/_index.md"))
    own = "---\ntitle: Our kilns\nweight: 36  # After the guides.\n"
    index.write_text(f"{own}---\nOld text.\n")
    advised = "\n".join(re.findall(r"`(\w+: \w+)`", export(folder, form="hugo")))
    index.write_text(f"{own}{advised}\n---\nOld text.\n", newline=newline)

    output = export(folder, form="hugo") + export(folder, "--check", form="hugo")

    assert "warning" not in output
    assert index.read_text().startswith(f"{own}{advised}\n---\n")
    assert index.read_text().count("title:") == 1
    assert "Old text." not in index.read_text()
    assert "#Kiln.spec.door" in read_door_link(index)


@pytest.mark.parametrize(
    ("value", "is_kept"),
    [
        *((value, True) for value in ("True", "TRUE", "yes", "On", "y", "  true  # Ours.", "!!bool true", "\n  true")),
        *((value, False) for value in ("false", "no", "yesterday", "# true", "")),
    ],
)
def test_front_matter_is_kept_for_any_spelling_of_true(export, tmp_path, value, is_kept):
    own = f"---\ntitle: Mine\nweight: 77\ngenerated_by: apiglot\nkeep_front_matter: {value}\n---\n"
    write(tmp_path, {"docs/api/_index.md": own})

    export(form="hugo")

    assert is_kept == (tmp_path / "docs/api/_index.md").read_text().startswith(own)


def read_door_link(page):
    return next(line for line in page.read_text().splitlines() if 'id="kilnspecdoor"' in line)


@pytest.mark.parametrize(("folder", "is_hidden"), [("docs/old/kinds", False), ("docs/kinds", True)])
def test_a_hugo_section_stays_in_the_sidebar_if_it_has_pages(export, old_page, tmp_path, folder, is_hidden):
    adopted = tmp_path / "apiglot-adopted.yaml"
    adopted.write_text(adopted.read_text().replace("old/api.md", "old/_index.md"))

    export(folder, form="hugo")

    assert is_hidden == ("toc_hide" in old_page.with_name("_index.md").read_text())


@pytest.mark.parametrize("docs", ["docs", "docs/content"])
@pytest.mark.parametrize("has_project", [True, False])
def test_languages_in_one_folder_forward_to_their_own_export(apiglot, tmp_path, monkeypatch, docs, has_project):
    pages = {code: f"{docs}/{code}/api.md" for code in ("en", "de")}
    monkeypatch.chdir(write(tmp_path, {"kiln.json": KILN_CRD}))
    if has_project:
        Project.create(tmp_path, tmp_path / "kiln.json", locales=list(pages), site=False)
        with (tmp_path / "apiglot.yml").open("a") as settings:
            settings.write(f'outputs: [{{format: markdown, folder: "{docs}/{{locale}}/kinds"}}]\n')
    write(tmp_path, dict.fromkeys(pages.values(), CRDOC))
    apiglot("adopt", *pages.values(), *([] if has_project else ["kiln.json"]))
    for page in pages.values():
        (tmp_path / page).unlink()

    for options in ([], ["--check"]):
        for code in pages:
            source = [] if has_project else ["kiln.json", "--format", "markdown", "--output", f"{docs}/{code}/kinds"]
            result = apiglot("generate", *source, "--locale", code, *options)
            assert result.exit_code == 0, result.output

    assert all("](kinds/pottery/" in read_door_link(tmp_path / page) for page in pages.values())
    assert "Referenz" in (tmp_path / pages["de"]).read_text()


@pytest.mark.skipif(not shutil.which("node"), reason="Node.js is not installed")
def test_the_script_runs_outside_a_browser_as_in_a_vitepress_build(export, old_page):
    export()
    (script,) = re.findall("<script>(.*)</script>", old_page.read_text())

    result = subprocess.run(["node", "-e", script], capture_output=True, text=True, check=False)

    assert (0, "") == (result.returncode, result.stderr)


def test_an_export_outside_the_docs_leaves_them_alone(export, old_page):
    export("preview")

    assert not old_page.exists()


def test_the_page_goes_when_the_adoption_does(export, old_page, tmp_path):
    export()
    (tmp_path / "apiglot-adopted.yaml").unlink()
    export()

    assert not old_page.exists()
    assert not (tmp_path / "docs/.apiglot-forwarding").exists()


def test_each_language_of_a_project_forwards_and_is_checked(tmp_path):
    page = "content/en/docs/api.md"
    write(tmp_path, {"kiln.json": KILN_CRD, page: CRDOC})
    project = Project.create(tmp_path / "api", tmp_path / "kiln.json", locales=["en", "de"], site=False)
    with (tmp_path / "api/apiglot.yml").open("a") as settings:
        settings.write('outputs: [{format: hugo, folder: "../content/{locale}/docs/reference"}]\n')
    project.reload()
    project.adopt(tmp_path / page)
    (tmp_path / page).unlink()

    project.generate()
    assert "Referenz" in (tmp_path / "content/de/docs/api.md").read_text()
    (tmp_path / page).unlink()

    findings = project.check(only=["pages"])
    assert [(each.check, each.file) for each in findings] == [("page-missing", f"../{page}")]
