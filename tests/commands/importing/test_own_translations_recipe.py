"""A team follows the manual from its pages on kubernetes.io to a site, makes the README's edits, and upgrades."""

import json
import re
import shutil

import polib
import pytest

from tests.support.data_folder import require_data
from tests.support.guide_runner import ROOT, Block, Reader, read_blocks, read_section

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("data")]
FOLDERS = {"1.35": "openapi", "1.36": "openapi", "1.37": "kubernetes/upstream", "1.38": "kubernetes/upstream"}
STORAGE_CLASS = "model/storage/storage-class-v1.yaml"
SELECTOR = "Lists only the objects whose labels match this selector."


def find_command(word):
    """Return the command with a word that the recipe shows in its prose."""
    recipe = (ROOT / "docs/en/guides/growing.md").read_text("utf-8").partition("{#own-translations}")[2]
    (command,) = re.findall(rf"`(apiglot [^`]*{word}[^`]*)`", recipe)
    return command


def read(reader, path):
    return (reader.folder / path).read_text("utf-8")


def translate(folder, catalog, english, text):
    file = polib.pofile(str(folder / "locales" / catalog), wrapwidth=0)
    entry = file.find(english)
    entry.msgstr, entry.fuzzy = text, False
    file.save()


def list_reviewed(reader):
    files = (polib.pofile(str(path)) for path in reader.folder.glob("locales/uk/*/*.po") if path.stem != "archive")
    return {(entry.msgctxt, entry.msgid): entry.msgstr for file in files for entry in file.translated_entries()}


def create_clone(folder):
    """Add the manual's Lamp to a copy of this site, and translate its description."""
    for name in ("model", "locales"):
        shutil.copytree(ROOT / name, folder / name)
    shutil.copy(ROOT / "apiglot.yml", folder)
    clone = Reader(folder, in_process=True)
    _, lamp, *_ = read_section("model", "write-a-model-from-scratch")
    clone.follow(lamp)
    clone.run("apiglot update")
    english = polib.pofile(str(folder / "locales/uk/LC_MESSAGES/light.po"))[0].msgid
    translate(folder, "uk/LC_MESSAGES/light.po", english, "Lamp освітлює одну кімнату.")


@pytest.fixture
def team(tmp_path):
    """A shell in the project that the recipe makes."""
    for release, folder in FOLDERS.items():
        document = require_data(f"{folder}/kubernetes-{release}-swagger.json")
        shutil.copyfile(document, tmp_path / f"kubernetes-{release}.json")
    (tmp_path / "website").symlink_to(require_data("website/uk").parent)
    create_clone(tmp_path / "apiglot")
    reader = Reader(tmp_path, in_process=True)
    for block in read_section("growing", "own-translations"):
        reader.follow(block)
    reader.commit()
    return reader


def check_the_teams_site(team, share):
    team.run("apiglot check")
    team.run("git ls-files docs/uk/reference")
    assert "" == team.output
    team.run("apiglot stats --locale uk --format json")
    (stats,) = json.loads(team.output)["locales"]
    assert stats["total"]["reviewed"] > share * stats["total"]["messages"]
    assert "Lamp освітлює одну кімнату." in read(team, "docs/uk/reference/light/lamp-v1.md")
    # The page of the kind TokenRequest describes another type than that of CSIDriver.
    assert "token-request-v1.md" not in read(team, "locales/uk/LC_MESSAGES/storage.po")


def make_the_readmes_edits(team):
    parameters = read(team, "model/parameters.yaml")
    parameters, count = re.subn(
        r"A selector to restrict .* by their labels\. Defaults to\s+everything\.", SELECTOR, parameters
    )
    assert 1 == count
    team.follow(Block("yaml", "model/parameters.yaml", parameters))
    edits = {block.title: block for block in read_blocks(ROOT / "README.md") if block.language == "diff"}
    team.follow(edits[STORAGE_CLASS])
    team.run(find_command("--keep-edits"))
    translate(team.folder, "ko/LC_MESSAGES/common.po", SELECTOR, "레이블이 이 셀렉터와 일치하는 오브젝트만 나열한다.")
    team.run(find_command("--copy"))
    team.follow(edits["templates/resource.md.j2"])
    team.run("apiglot sync\napiglot check")


def check_the_readmes_edits(team):
    page = read(team, "docs/en/reference/storage/storage-class-v1.md")
    assert "Whether new volumes are encrypted." in page
    assert "Questions? Ask the API team." in page
    assert SELECTOR in read(team, "docs/en/_partials/open/labelSelector.md")
    assert "오브젝트만 나열한다" in read(team, "docs/ko/_partials/open/labelSelector.md")


def take_in_newer_pages(team):
    before = list_reviewed(team)
    website = team.folder.parent / "website"
    website.unlink()
    website.symlink_to(require_data("website-1.38/uk").parent)
    team.run(find_command("harvest"))
    assert before.items() < list_reviewed(team).items()


def take_in_a_release(team):
    document = json.loads(read(team, "kubernetes-1.38.json"))
    document["info"]["version"] = "v1.39.0"
    fields = document["definitions"]["io.k8s.api.storage.v1.StorageClass"]["properties"]
    fields["tier"] = {"type": "string", "description": "The tier of new volumes."}
    del fields["allowVolumeExpansion"]
    team.follow(Block("json", "kubernetes-1.39.json", json.dumps(document)))
    team.run(find_command("1.39"))


@pytest.mark.exhaustive
def test_the_recipe_gives_a_site_that_takes_the_readmes_edits_and_another_release(team):
    check_the_teams_site(team, share=0.7)

    make_the_readmes_edits(team)
    check_the_readmes_edits(team)
    team.run(find_command("diff"))
    assert "StorageClass.encrypted is new: boolean; made by an overlay" in team.output
    assert "{+Questions? Ask the API team.+}" in team.output
    take_in_newer_pages(team)
    team.run(find_command("history"))
    team.run("apiglot sync")
    assert "CSINode" in read(team, "docs/uk/reference/changes.md")
    team.commit()
    reviewed = list_reviewed(team)

    take_in_a_release(team)
    check_the_readmes_edits(team)
    check_the_teams_site(team, share=0.85)
    assert "The tier of new volumes." in read(team, "docs/uk/reference/storage/storage-class-v1.md")
    (dropped,) = reviewed.items() - list_reviewed(team).items()
    assert "allowVolumeExpansion" in dropped[1]
    team.run(find_command("diff"), exit_code=1)
    assert re.search(r"error .*allowVolumeExpansion", team.output)
