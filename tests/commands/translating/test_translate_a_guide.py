"""Following "Translate a guide" in the manual gives a complete translation, and later leads to what changed."""

import re
import shlex
from pathlib import Path

import lxml.html
import polib
import pytest

from tests.site.projects import write_files
from tests.support.command_line import Apiglot
from tests.support.git_commands import git

ORIGINAL = """\
# Fares

See [below](#refunds). ![](route.svg)

`limit` {#limit}
--8<-- "en/_partials/limit.md"

## Refunds

Cancel 10 minutes ahead to recieve a refund.
"""
FILES = {
    "model/parameters.yaml": "parameters: [{key: limit, name: limit, in: query, type: integer, description: A count.}]",
    "model/discovery.yaml": "operations: [{method: GET, path: /fares, parameters: [limit], responses: [{code: 204}]}]",
    "docs/en/route.svg": '<svg xmlns="http://www.w3.org/2000/svg"/>',
    "docs/en/fares.md": ORIGINAL,
}


@pytest.mark.slow
def test_the_steps_work(project: Path, apiglot: Apiglot, root: Path, monkeypatch):
    def run(*words: str) -> str:
        result = apiglot("--project", project.name, *words)
        assert 0 == result.exit_code, result.output
        return result.output

    def commit(files: dict[str, str]) -> None:
        write_files(project, files)
        git(project, "add", "-A")
        git(project, "commit", "-m", "Edit")

    monkeypatch.chdir(project.parent)
    git(project, "init")
    commit(FILES)
    run("sync")
    catalog = polib.pofile(str(project / "locales/uk/LC_MESSAGES/common.po"), wrapwidth=0)
    next(entry for entry in catalog if entry.msgid == "A count.").msgstr = "Кількість."
    catalog.save()
    run("build", "--locale", "uk")
    steps = (root / "docs/en/guides/translating.md").read_text("utf-8").partition("{#pages}")[2].partition("\n## ")[0]

    # Steps 1 and 2 alone leave two mistakes.
    text = ORIGINAL.replace("Fares", "Тарифи").replace("Refunds", "Повернення")
    write_files(project, {"docs/uk/fares.md": text})
    report = run("check", "--only", "links")
    assert "add `{ #refunds }`" in report
    assert "include uk/_partials/limit.md" in report

    for old, new in (("## Повернення", "## Повернення { #refunds }"), ("en/_partials/", "uk/_partials/")):
        assert f"`{new}`" in steps
        text = text.replace(old, new)
    status = lxml.html.parse(project / "site/uk/coverage/index.html")
    line = status.xpath("string(//tr[td='fares.md']/td[3])")
    commit({"docs/uk/fares.md": f"---\n{line!s}\n---\n{text}"})
    run("sync")
    assert "fares.md" not in run("check")
    run("build", "--strict")
    page = (project / "site/uk/fares/index.html").read_text("utf-8")
    assert all(part in page for part in ('id="refunds"', 'src="../route.svg"', "Кількість."))
    assert (project / "site/uk/route.svg").is_file()

    changed = ORIGINAL.replace("10 minutes", "2 hours")
    commit({"docs/en/fares.md": changed})
    commit({"docs/en/fares.md": changed.replace("recieve", "receive")})
    (command,) = re.findall(r"`git (.*?)`", run("check"))
    diff = git(Path.cwd(), *shlex.split(command))
    assert diff.endswith("-Cancel 10 minutes ahead to recieve a refund.\n+Cancel 2 hours ahead to receive a refund.\n")
