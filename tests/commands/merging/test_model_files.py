"""`sync` merges the imported model and its records, keeps a person's edit, and leaves people's own files to them."""

import shutil

import pytest
import yaml

from tests.commands.merging.team import Team
from tests.commands.merging.texts import DEPTH, LIGHT
from tests.support.small_sources import write

pytestmark = pytest.mark.slow
BUOY = "model/sea/buoy-v1.yaml"


def merge_commits(team, ours, theirs):
    """Like `Team.diverge`, for changes after which `sync` would stop."""
    team.git("checkout -qb other")
    theirs()
    team.commit()
    team.git("checkout -q main")
    ours()
    team.commit()
    with pytest.raises(Exception, match="merge"):
        team.git("merge other")


def reword_and_import(team, text):
    team.reword(DEPTH, text)
    team.run("sync")


def test_a_conflict_in_a_source_stops_everything_until_it_is_resolved(team):
    team.diverge(lambda: team.reword(DEPTH, "How deep."), lambda: team.reword(DEPTH, "How low."))
    before = team.read_files()

    line = team.read("crds/buoy.yaml").splitlines().index("<<<<<<< HEAD") + 1
    assert f"buoy.yaml:{line}: has a merge conflict; resolve it" in team.run("sync", status=3)
    assert team.read_files() == before

    team.git("checkout --ours api/crds/buoy.yaml")
    team.reword("How deep.", "How deep and low.")
    assert f"merged by value: model/.imported.json, {BUOY}" in team.finish()
    assert team.list_entries()["How deep and low."].state == "outdated"


def test_a_conflict_in_the_settings_is_called_a_conflict(team):
    def add_locale(locale):
        team.substitute("apiglot.yml", "[en, de]", f"[en, de, {locale}]")

    team.diverge(lambda: add_locale("fr"), lambda: add_locale("uk"))

    line = team.read("apiglot.yml").splitlines().index("<<<<<<< HEAD") + 1
    assert f"apiglot.yml:{line}: has a merge conflict; resolve it" in team.run("sync", status=3)


def test_a_conflict_in_a_json_source_is_called_a_conflict(team):
    write(team.folder, {"api.json": '{\n<<<<<<< HEAD\n"a": 1\n=======\n"a": 2\n>>>>>>> other\n}\n'})

    assert "api.json:2: has a merge conflict; resolve it" in team.run("import api.json", status=3)


def test_an_imported_file_may_be_resolved_by_taking_either_side(team):
    team.diverge(lambda: team.reword(DEPTH, "How deep."), lambda: team.reword(DEPTH, "How low."))
    team.git("checkout --ours api/crds/buoy.yaml")
    team.git(f"checkout --theirs api/{BUOY}")

    team.finish()

    assert "How deep." in team.read(BUOY)


@pytest.mark.parametrize("is_ours", [True, False])
def test_a_manual_edit_wins_over_an_imported_value(team, is_ours):
    def edit():
        team.substitute(BUOY, f"description: {DEPTH}", "description: My own words.  # Agreed with the harbour.")

    changes = (edit, lambda: reword_and_import(team, "How deep."))
    merge_commits(team, *(changes if is_ours else reversed(changes)))

    assert "would drop manual edits" in team.run("sync", status=3)
    team.run("import --keep-edits")
    team.finish()

    assert "My own words." in team.read("docs/en/reference/sea/buoy-v1.md")
    assert team.read(BUOY).count("Agreed with the harbour.") == 1


def test_two_manual_edits_of_one_value_are_left_to_a_person(team):
    merge_commits(team, lambda: team.substitute(BUOY, LIGHT, "Red."), lambda: team.substitute(BUOY, LIGHT, "Green."))
    line = team.read(BUOY).splitlines().index("<<<<<<< HEAD") + 1
    before = team.read_files()

    assert f"{BUOY}:{line}: has a merge conflict; resolve it" in team.run("sync", status=3)
    assert team.read_files() == before


def test_without_the_source_two_imported_values_are_left_to_a_person(team):
    team.diverge(lambda: team.reword(DEPTH, "How deep."), lambda: team.reword(DEPTH, "How low."))
    shutil.rmtree(team.folder / "crds")

    assert f"{BUOY}:" in team.run("sync", status=3)


def test_two_hand_written_kinds_in_new_groups_are_merged(team):
    assert team.diverge(lambda: team.write_kind("Lease"), lambda: team.write_kind("Job"))
    team.finish()

    assert all(kind in team.read("docs/en/reference/index.md") for kind in ("Lease", "Job"))


def test_a_conflict_outside_the_project_is_left_alone(team):
    def change(word):
        write(team.top, {"README.md": f"{word}\n"})
        team.add_kind(word, "sea", name=f"The {word}.")

    team.diverge(lambda: change("Raft"), lambda: change("Reef"))

    team.run("sync")

    assert "<<<<<<<" in (team.top / "README.md").read_text()
    team.run("check")


def test_exports_and_translated_documents_outside_the_project_are_generated_again(team):
    outputs = "outputs: [{format: markdown, folder: '../out/{locale}'}, {format: source, folder: '../src/{locale}'}]\n"
    write(team.folder, {"apiglot.yml": team.read("apiglot.yml") + outputs})
    team.save()
    team.git("config merge.conflictStyle diff3")
    team.diverge(
        lambda: team.add_kind("Raft", "river", a="A log."), lambda: team.add_kind("Reef", "river", a="A rock.")
    )

    assert "warning" not in team.finish()
    assert "Reef" in team.read("../out/de/index.md")


def test_two_new_operations_with_their_own_parameters_are_merged(tmp_path):
    def describe(*names):
        paths = {}
        for name in ("trips", *names):
            parameter = {
                "name": "limit",
                "in": "query",
                "description": f"The most {name}.",
                "schema": {"type": "integer"},
            }
            responses = {"200": {"description": f"The {name}."}}
            paths[f"/{name}"] = {"get": {"tags": [name], "parameters": [parameter], "responses": responses}}
        document = {"openapi": "3.0.3", "info": {"title": "Ferry", "version": "1"}, "paths": paths}
        write(tmp_path, {"api.yaml": yaml.safe_dump(document)})

    team = Team(tmp_path)
    team.git("init -qb main")
    describe()
    team.run("init . api.yaml --locales en,de --commit-pages")
    team.save()
    assert "model/discovery.yaml" in team.diverge(lambda: describe("boats"), lambda: describe("crews"))
    describe("boats", "crews")

    team.finish()

    for name in ("boats", "crews"):
        assert f"The most {name}." in team.read(f"docs/en/reference/operations/{name}.md")
