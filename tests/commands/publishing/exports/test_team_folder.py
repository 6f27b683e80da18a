"""An export shares its folder with a team's own pages, replaces the harvested ones on request, and credits them."""

import json
import shutil

import polib
import pytest
from apiglot.bundled import bundled_path

from tests.support.data_folder import require_data
from tests.support.guide_runner import Reader, blocks
from tests.support.small_sources import LAMP, snapshot, write

ENGLISH = "A lamp gives light."
UKRAINIAN = "Лампа дає світло."
INDEX = "---\ntitle: Ours\n---\n"
OUTPUTS = "outputs: [{format: hugo, folder: 'site/{locale}', locales: [uk]}]\n"


def page(text, kind="Lamp"):
    return f"---\napi_metadata:\n  kind: {kind}\n---\n\n## {kind} {{#{kind}}}\n\n{text}\n"


@pytest.fixture
def team(tmp_path, apiglot):
    """Return a function that runs a command in a project whose Hugo site has an English and a Ukrainian page."""
    settings = f"locales: [en, uk, ko]\nsite: false\n{OUTPUTS}"
    pages = {"site/en/light/lamp-v1.md": page(ENGLISH), "site/uk/light/lamp-v1.md": page(UKRAINIAN)}
    write(tmp_path, {"apiglot.yml": settings, "lamp.yaml": LAMP, "site/uk/_index.md": INDEX, **pages})

    def run(*words, code=0):
        result = apiglot("--project", tmp_path, *words)
        assert code == result.exit_code, result.output
        return result

    run("import", tmp_path / "lamp.yaml")
    return run


def harvest(team, root, *options, locale="uk"):
    return team("harvest", "--locale", locale, root / "site/uk", "--source-pages", root / "site/en", *options)


def test_a_harvested_page_is_replaced_only_on_request_and_is_listed(team, tmp_path):
    harvest(team, tmp_path, "--accept")
    english = snapshot(tmp_path / "site/en")

    assert "--replace-harvested" in team("generate", code=3).stderr
    assert "replaced the hand-edited site/uk/light/lamp-v1.md" in team("generate", "--replace-harvested").stdout

    exported = (tmp_path / "site/uk/light/lamp-v1.md").read_text(encoding="utf-8")
    assert UKRAINIAN in exported
    assert "generated_by: apiglot" in exported
    assert INDEX == (tmp_path / "site/uk/_index.md").read_text(encoding="utf-8")
    assert english == snapshot(tmp_path / "site/en")
    assert not (tmp_path / "site/ko").exists()


def read_catalogs(root):
    return [entry for file in sorted(root.glob("locales/uk/LC_MESSAGES/*.po")) for entry in polib.pofile(str(file))]


def test_an_unreviewed_harvest_is_archived_when_its_english_is_gone(team, tmp_path):
    harvest(team, tmp_path)
    team("generate", "--replace-harvested")
    write(tmp_path, {"lamp.yaml": LAMP.replace(ENGLISH, '""')})

    team("import", "--update")

    archived = polib.pofile(str(tmp_path / "locales/uk/LC_MESSAGES/archive.po")).find(ENGLISH)
    assert (archived.msgstr, archived.fuzzy) == (UKRAINIAN, True)


def test_a_harvested_text_becomes_an_alternative_if_the_entry_has_another(team, tmp_path):
    team("update")
    catalog = polib.pofile(str(tmp_path / "locales/uk/LC_MESSAGES/light.po"))
    catalog.find(ENGLISH).msgstr = "Лампа світить."
    catalog.save()

    harvest(team, tmp_path, "--accept")
    harvest(team, tmp_path, "--accept")
    team("generate", "--replace-harvested")

    (entry,) = (entry for entry in read_catalogs(tmp_path) if entry.msgstr)
    assert (entry.msgstr, entry.tcomment) == ("Лампа світить.", f"Also translated as: {UKRAINIAN}")


def test_text_that_the_harvest_did_not_take_is_archived_before_its_page_is_replaced(team, tmp_path):
    advice = "Наша порада: не вмикайте `Lamp` [удень](https://example.org/day)."
    write(tmp_path, {"site/uk/light/lamp-v1.md": f"{page(UKRAINIAN)}\n## Поради\n\n{advice}\n"})
    harvest(team, tmp_path, "--accept")

    result = team("generate", "--replace-harvested")

    assert "locales/uk/LC_MESSAGES/archive.po now has the text of the replaced files" in result.output
    team("update")
    archive = polib.pofile(str(tmp_path / "locales/uk/LC_MESSAGES/archive.po"))
    assert [(entry.msgid, entry.msgstr) for entry in archive] == [("light/lamp-v1.md", f"## Поради\n{advice}")]


def test_a_harvest_that_was_undone_does_not_cost_the_text_of_its_page(team, tmp_path):
    harvest(team, tmp_path)
    shutil.rmtree(tmp_path / "locales/uk/LC_MESSAGES")

    team("generate", "--replace-harvested")

    assert [entry.msgstr for entry in read_catalogs(tmp_path)] == [UKRAINIAN]


def test_check_guards_only_the_languages_of_an_output(team, tmp_path):
    harvest(team, tmp_path)
    team("generate", "--replace-harvested")
    team("check", "--only", "pages")

    (tmp_path / "site/uk/light/lamp-v1.md").unlink()

    assert "site/uk/light/lamp-v1.md: is missing" in team("check", "--only", "pages", code=1).stdout


def test_a_page_that_changed_after_the_harvest_is_not_replaced(team, tmp_path):
    harvest(team, tmp_path)
    write(tmp_path, {"site/uk/light/lamp-v1.md": page("Лампа світить.")})
    before = snapshot(tmp_path / "site")

    assert "run `apiglot harvest` on it" in team("generate", "--replace-harvested", code=3).stderr
    assert before == snapshot(tmp_path / "site")


def test_harvesting_a_changed_page_warns_of_the_edits_that_the_catalog_does_not_take(team, tmp_path):
    assert "warning" not in harvest(team, tmp_path, "--accept").stderr
    write(tmp_path, {"site/uk/light/lamp-v1.md": page("Лампа яскраво світить.")})

    result = harvest(team, tmp_path, "--accept")

    assert "warning: light/lamp-v1.md: Lamp: the catalog keeps its own translation; " in result.stderr


@pytest.mark.parametrize(("folder", "options"), [("site/uk", ()), ("site/uk", ("--accept",)), ("copy", ("--accept",))])
def test_an_export_is_not_harvested_as_the_work_of_the_team(team, tmp_path, folder, options):
    (tmp_path / "site/uk/light/lamp-v1.md").unlink()
    team("update")
    team("generate")
    team("generate", "--format", "hugo", "--output", "english", "--locale", "en")
    shutil.copytree(tmp_path / "site/uk", tmp_path / "copy")
    before = snapshot(tmp_path / "locales/uk/LC_MESSAGES")

    result = team("harvest", "--locale", "uk", tmp_path / folder, "--source-pages", tmp_path / "english", *options)

    assert before == snapshot(tmp_path / "locales/uk/LC_MESSAGES")
    assert "skipped 2 pages that Apiglot generated" in result.stderr


def test_an_import_with_update_warns_of_hand_edited_pages(team, tmp_path):
    (tmp_path / "site/uk/light/lamp-v1.md").rename(tmp_path / "site/uk/lamp.md")

    result = team("import", tmp_path / "lamp.yaml", "--update")

    assert "warning: site/uk still has hand-edited reference pages (lamp.md)" in result.stderr


def test_the_record_survives_other_line_endings_and_a_merge_conflict(team, tmp_path):
    harvest(team, tmp_path)
    for file in (tmp_path / "site/uk/light/lamp-v1.md", tmp_path / "locales/uk/harvested.txt"):
        file.write_bytes(file.read_bytes().replace(b"\n", b"\r\n"))
    record = tmp_path / "locales/uk/harvested.txt"
    record.write_bytes(b"<<<<<<< ours\n=======\n" + record.read_bytes() + b">>>>>>> theirs\n")

    assert "replaced the hand-edited" in team("generate", "--replace-harvested").stdout


def test_a_record_of_a_newer_release_is_refused(team, tmp_path):
    write(tmp_path, {"locales/uk/harvested.txt": "# Pages. Format 2\n"})

    assert "upgrade Apiglot" in team("generate", "--replace-harvested", code=3).stderr


def test_only_reference_pages_and_their_empty_sections_are_removed(team, tmp_path):
    (tmp_path / "site/uk/light/lamp-v1.md").unlink()
    removed = {"old/lamp.md": page(UKRAINIAN), "old/_index.md": INDEX, "told/lamp.md": page(f"{UKRAINIAN}\n")}
    kept = {
        "told/_index.md": f"{INDEX}\nНаш вступ.\n",
        "gone/kettle.md": page("Kettle гріє воду.", "Kettle"),
        "gone/_index.md": INDEX,
        "advice.md": "---\ntitle: Поради\n---\n\n## Lamp\n\nВимикайте світло.\n",
    }
    write(tmp_path / "site/uk", removed | kept)
    harvest(team, tmp_path)

    result = team("generate", "--replace-harvested")

    assert kept.keys() == (removed | kept).keys() & snapshot(tmp_path / "site/uk").keys()
    assert [f"removed the hand-edited site/uk/{path}" for path in sorted(removed)] == [
        line for line in result.stdout.splitlines() if "hand-edited" in line
    ]
    assert "still has hand-edited reference pages (gone/kettle.md)" in result.stderr


@pytest.mark.parametrize(("form", "index"), [("hugo", "_index.md"), ("markdown", "light/index.md")])
def test_an_index_that_is_written_after_an_export_is_kept(team, tmp_path, form, index):
    export = ("generate", "--format", form, "--output", "out", "--locale", "uk")
    team(*export)
    write(tmp_path / "out", {index: INDEX})

    team(*export)

    assert INDEX == (tmp_path / "out" / index).read_text(encoding="utf-8")
    assert f"./{index}\n" not in (tmp_path / "out/.apiglot-export").read_text(encoding="utf-8")


def test_accepting_a_harvest_leaves_other_languages_alone(team, tmp_path):
    write(tmp_path, {"korean/light/lamp-v1.md": page("램프는 빛을 낸다.")})
    team("harvest", "--locale", "ko", tmp_path / "korean", "--source-pages", tmp_path / "site/en")

    assert "uk: 1 message accepted, 0 left for review" in harvest(team, tmp_path, "--accept").stderr

    entries = (polib.pofile(tmp_path / f"locales/{code}/LC_MESSAGES/light.po").find(ENGLISH) for code in ("uk", "ko"))
    assert [False, True] == [entry.fuzzy for entry in entries]


def test_a_translation_of_unknown_english_is_not_accepted(team, tmp_path):
    result = team("harvest", "--locale", "uk", tmp_path / "site/uk", "--accept")

    assert "uk: 0 messages accepted, 1 left for review" in result.stderr


@pytest.mark.parametrize(
    ("outputs", "message"),
    [
        ("[{format: hugo, folder: out, locales: [de]}]", "the project has no locale 'de'"),
        ("[{format: hugo, folder: out, locales: [en, uk]}]", "each language needs its own folder"),
    ],
)
def test_the_languages_of_an_output_are_validated(team, tmp_path, outputs, message):
    write(tmp_path, {"apiglot.yml": f"locales: [en, uk]\noutputs: {outputs}\n"})

    assert message in team("generate", code=3).stderr


@pytest.mark.parametrize("layout", ["hugo --by kind", "markdown --by kind", "markdown --by all"])
def test_every_translated_file_has_the_credits(team, tmp_path, layout):
    url = "https://example.org/{{x}}"
    harvest(team, tmp_path, "--credit", "A <b> {{< team >}}", "--source-url", url, "--license", "CC-BY-4.0")

    team("generate", "--format", *layout.split(), "--output", "out/{locale}")

    for path in (tmp_path / "out").rglob("*.md"):
        text = path.read_text(encoding="utf-8")
        credit = '<a href="https://example.org/%7B%7Bx}}">A &lt;b&gt; &#123;&#123;&lt; team &gt;&#125;&#125;</a> (<a '
        assert path.is_relative_to(tmp_path / "out/uk") == (credit in text), path


def test_editor_schemas_name_the_origin_of_their_translations(tmp_path, apiglot):
    shutil.copytree(bundled_path("model"), tmp_path / "model", ignore=shutil.ignore_patterns("overlay", "changes.yaml"))
    credit = "- {credit: A team, url: 'https://example.org/t', license: MIT}"
    write(tmp_path, {"apiglot.yml": "locales: [en, uk]\n", "locales/uk/attribution.yaml": credit})

    assert 0 == apiglot("--project", tmp_path, "schemas", tmp_path / "out").exit_code

    files = (tmp_path / "out" / code / "storage.k8s.io/csinode_v1.json" for code in ("en", "uk"))
    english, ukrainian = (json.loads(file.read_bytes()) for file in files)
    notice, credit_line = ukrainian["$comment"].splitlines()
    assert "мовна модель" in notice
    assert credit_line.endswith("A team https://example.org/t (MIT)")
    assert "$comment" not in english


def test_the_schema_of_a_custom_resource_has_the_notice_for_its_built_in_metadata(team, tmp_path):
    team("schemas", tmp_path / "out")

    assert "мовна модель" in json.loads((tmp_path / "out/uk/light.example.com/lamp_v1.json").read_bytes())["$comment"]


@pytest.mark.slow
def test_the_guide_leads_from_hand_edited_pages_to_an_export_in_four_commands(data, tmp_path):
    folder = "docs/reference/kubernetes-api"
    for locale in ("en", "uk"):
        source = require_data(f"website/{locale}/cluster-resources")
        target = tmp_path / "website/content" / locale / folder / source.name
        shutil.copytree(source, target, copy_function=shutil.copyfile)
        target.chmod(0o755)
    document = (data / "openapi/kubernetes-1.36-swagger.json").read_text(encoding="utf-8")
    write(tmp_path, {"reference-docs/gen-apidocs/config/v1_36/swagger.json": document})
    start, settings, harvesting, exporting, _ = (block.text for block in blocks("kubernetes-io"))
    script = f"{start}cat >> apiglot.yml <<'END'\n{settings}END\n{harvesting}{exporting}"

    Reader(tmp_path).run(script)

    pages = tmp_path / "website/content/uk" / folder
    assert 4 == sum(line.startswith("apiglot ") for line in script.splitlines())
    assert not (pages / "cluster-resources").exists()
    assert "The Kubernetes Authors</a> (<a " in (pages / "coordination/lease-v1.md").read_text(encoding="utf-8")
