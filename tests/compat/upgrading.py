"""Run today's commands in a copy of a frozen project, and read the results."""

import json
import re
import subprocess

import polib
import yaml

from tests.compat.archives import RELEASES, has_file
from tests.compat.freeze import list_anchors, read_page
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git

STEPS = ("update", "import", "update", "generate", "check")
"""The steps of the upgrading guide."""
WITH_LAMPS = [release for release in RELEASES if has_file(f"{release}/project/crd.yaml")]
"""The releases up to 0.5.0, whose projects have the same API. Each later project has tests of its own."""
DOCUMENT = "translated/uk/api.yaml"


def run(project, command, exit_code=0):
    return run_apiglot(*command.split(), exit_code=exit_code, cwd=project).stdout


def follow_redirect(path):
    page = read_page(path)
    for content in page.xpath("//meta[@http-equiv='refresh']/@content"):
        target = path.parent / re.search(r"url=([^#]*)", content)[1]
        return follow_redirect(target / "index.html" if target.is_dir() else target)
    return page


def commit_sources_then_edit(project):
    """Give a frozen project its history. Format 1 has no other record of which text is the user's own."""
    git = ["git", "-C", project, "-c", "user.name=Test", "-c", "user.email=test@example.com"]
    file = project / "model/stock/bulb-v1.yaml"
    edited = file.read_text(encoding="utf-8")
    source = json.loads((project / "api.json").read_bytes())["definitions"]["com.example.stock.v1.Bulb"]
    file.write_text(edited.replace("An edit of the model.", source["description"]), encoding="utf-8")
    for command in ("init -q", "add -A", "commit -qm Import"):
        subprocess.run([*git, *command.split()], check=True)
    file.write_text(edited, encoding="utf-8")
    subprocess.run([*git, "commit", "-qam", "Edit"], check=True)


def records_imports(project):
    return (project / "model/.imported.json").exists()


def commit(project):
    git(project, "add", "-A")
    git(project, "commit", "-q", "-m", "Change")


def find_article(project, url):
    page = read_page(project / "site/uk/reference" / url / "index.html")
    return page.find(".//article")


def read_article(project, url):
    return find_article(project, url).text_content()


def read_document(project):
    return yaml.safe_load((project / DOCUMENT).read_bytes())


def has_model_notice(text):
    return "мовна модель" in text


def read_entries(project):
    paths = [path for path in project.glob("locales/*/LC_MESSAGES/*.po") if path.stem != "archive"]
    return [entry for path in paths for entry in polib.pofile(str(path))]


def list_reviewed(project):
    return {(entry.msgid, entry.msgstr) for entry in read_entries(project) if entry.translated() and entry.msgstr}


def read_text(folder, pattern):
    return "".join(path.read_text(encoding="utf-8") for path in folder.rglob(pattern))


def assert_urls_are_kept(urls, site):
    """Check a site against a release's record of the anchors at each URL."""
    assert any(urls.values())
    for url, anchors in urls.items():
        assert (site / url).is_file(), url
        if anchors:
            assert set(anchors.split()) <= set(list_anchors(follow_redirect(site / url))), url
