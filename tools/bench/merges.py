"""Count the pairs of unrelated branches that git merges without a conflict, as a forge's merge button does.

    python -m tools.bench.merges site|museum [--apiglot COMMAND]

Each branch makes one edit. An author runs `apiglot sync`; a translator only saves the PO file with `msgcat`, and so did
the reviewer whose commit the branches start from. `git merge-tree` then merges every pair.
"""

import argparse
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from itertools import combinations
from pathlib import Path
from typing import NamedTuple

import polib

ROOT = Path(__file__).parents[2]
DATA = Path(os.environ.get("APIGLOT_DATA", ROOT / "build/data"))
_SITE = ("model", "locales", "docs", "templates", "apiglot.yml", "mkdocs.yml", ".gitignore")
_REVIEWED = {"site": "locales/uk/LC_MESSAGES/storage.po", "museum": "locales/de/LC_MESSAGES/common.po"}
_REWORDINGS = 5
_KIND = """\
group: {name}.example.com
version: v1
kind: {kind}
plural: {name}s
scope: Namespaced
operations: kubernetes
definitions: [{{name: {kind}, description: One {name} of the cluster.}}]
"""
_OPERATION = """\
  /{name}:
    get:
      operationId: list-{name}
      summary: List the {name}
      responses: {{'200': {{description: The {name} were found.}}}}
"""


class Edit(NamedTuple):
    """The change that one branch makes."""

    kind: str
    file: Path
    content: str


def run(folder: Path, *command: str) -> str:
    """Return the output of a command that must succeed."""
    return subprocess.run(command, cwd=folder, check=True, stdout=subprocess.PIPE, text=True).stdout


def commit(folder: Path, apiglot: str, edited: Path | None = None) -> str:
    """Save an edited PO file as an editor does, or else run `sync`. Return the commit of the result."""
    if edited and edited.suffix == ".po":
        run(folder, "msgcat", "--no-wrap", "--output-file", str(edited), str(edited))
    else:
        run(folder, apiglot, "--quiet", "sync")
    run(folder, "git", "add", "--all")
    run(folder, "git", "-c", "user.name=Bench", "-c", "user.email=bench@example.org", "commit", "-qm", "Change")
    return run(folder, "git", "rev-parse", "HEAD").strip()


def create_site(folder: Path) -> None:
    """Copy this repository's site."""
    for name in _SITE:
        (shutil.copytree if (ROOT / name).is_dir() else shutil.copy)(ROOT / name, folder / name)


def create_museum(folder: Path, apiglot: str) -> None:
    """Create a project of the Museum API with committed pages, and fill its German catalog with placeholders."""
    shutil.copy(DATA / "rest/museum.yaml", folder)
    run(folder, apiglot, "--quiet", "init", ".", "museum.yaml", "--locales", "en,de", "--commit-pages")
    catalog = polib.pofile(str(folder / "locales/de/LC_MESSAGES/common.po"), wrapwidth=0)
    for entry in catalog:
        entry.msgstr, entry.flags = f"Deutsch: {entry.msgid}", ["fuzzy"]
    catalog.save()


def approve_drafts(file: Path) -> None:
    """Remove the fuzzy flags of a PO file."""
    file.write_text(file.read_text(encoding="utf-8").replace("#, fuzzy\n", ""), encoding="utf-8")


def iter_text_edits(folder: Path, sources: list[Path], locale: str) -> Iterator[Edit]:
    """Yield five rewordings and two corrections of a translation, each of another sentence."""
    texts = {file: file.read_text(encoding="utf-8") for file in sources}
    candidates = {}
    for file in sorted(folder.glob(f"locales/{locale}/LC_MESSAGES/*.po")):
        for entry in polib.pofile(str(file)).translated_entries():
            homes = [source for source, text in texts.items() for _ in range(text.count(entry.msgid))]
            if len(homes) == 1 and re.fullmatch(r"[\w ,]{20,}\.", entry.msgid) and '"' not in entry.msgstr:
                candidates[entry.msgid] = (homes[0], file, entry.msgstr)

    for number, msgid in enumerate(random.Random(0).sample(sorted(candidates), _REWORDINGS + 2)):  # noqa: S311
        source, catalog, msgstr = candidates[msgid]
        if number < _REWORDINGS:
            yield Edit("rewording", source, texts[source].replace(msgid, f"{msgid[:-1]}, as a rule."))
        else:
            corrected = catalog.read_text(encoding="utf-8").replace(f'"{msgstr}"', f'"{msgstr[:-1]} ({number})."')
            yield Edit("translation", catalog, corrected)


def insert_line(file: Path, after: str, position: int, line: str) -> str:
    """Return a file's text with a line after one of the occurrences of another."""
    parts = file.read_text(encoding="utf-8").split(after)
    parts[position] = line + parts[position]
    return after.join(parts)


def iter_site_edits(folder: Path) -> Iterator[Edit]:
    """Yield the edits of the hand-written model."""
    yield from iter_text_edits(folder, sorted(folder.glob("model/[dfs]*/*.yaml")), "uk")
    for number, stem in enumerate(("storage/csi-node-v1", "flowcontrol/flow-schema-v1")):
        file = folder / f"model/{stem}.yaml"
        field = f"  - {{name: extra{number}, type: string, description: The extra value {number}.}}\n"
        yield Edit("field", file, insert_line(file, "\n  fields:\n", 1, field))
    for kind in ("Job", "Lease"):
        name = kind.lower()
        yield Edit("kind", folder / f"model/{name}/{name}-v1.yaml", _KIND.format(kind=kind, name=name))


def iter_museum_edits(folder: Path) -> Iterator[Edit]:
    """Yield the edits of the OpenAPI document."""
    file = folder / "museum.yaml"
    yield from iter_text_edits(folder, [file], "de")
    for number in (1, 3):
        field = f"        extra{number}: {{type: string, description: The extra value {number}.}}\n"
        yield Edit("field", file, insert_line(file, "\n      properties:\n", number, field))
    text = file.read_text(encoding="utf-8")
    for name, following in (("guides", "  /museum-hours:\n"), ("lockers", "  /tickets:\n")):
        yield Edit("operation", file, text.replace(following, _OPERATION.format(name=name) + following))


def report_pairs(folder: Path, branches: list[tuple[str, str]]) -> None:
    """Print the clean merges by the kinds of the two edits, and the files that conflict most often."""
    pairs: Counter[str] = Counter()
    clean: Counter[str] = Counter()
    files: Counter[str] = Counter()
    for (first_kind, first), (second_kind, second) in combinations(branches, 2):
        command = ("git", "merge-tree", "--write-tree", "--name-only", "--no-messages", first, second)
        result = subprocess.run(command, cwd=folder, check=False, stdout=subprocess.PIPE, text=True)
        for label in ("all", f"{first_kind} + {second_kind}"):
            pairs[label] += 1
            clean[label] += result.returncode == 0
        files.update({"pages" if path.startswith("docs/") else Path(path).name for path in result.stdout.split()[1:]})
    for label, count in pairs.items():
        print(f"{label}: {clean[label]} of {count} clean")
    print("conflicts:", ", ".join(f"{name} {count}" for name, count in files.most_common()))


def main() -> None:
    """Measure one project."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("project", choices=("site", "museum"))
    parser.add_argument("--apiglot", default=str(Path(sys.executable).with_name("apiglot")))
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        run(folder, "git", "init", "--quiet")
        if arguments.project == "site":
            create_site(folder)
        else:
            create_museum(folder, arguments.apiglot)
        commit(folder, arguments.apiglot)
        reviewed = folder / _REVIEWED[arguments.project]
        approve_drafts(reviewed)
        base = commit(folder, arguments.apiglot, reviewed)

        branches = []
        for edit in list(iter_site_edits(folder) if arguments.project == "site" else iter_museum_edits(folder)):
            run(folder, "git", "checkout", "--quiet", "--detach", base)
            edit.file.parent.mkdir(exist_ok=True)
            edit.file.write_text(edit.content, encoding="utf-8")
            branches.append((edit.kind, commit(folder, arguments.apiglot, edit.file)))
        report_pairs(folder, branches)


if __name__ == "__main__":
    main()
