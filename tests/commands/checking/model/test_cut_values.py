"""An unquoted `#` that cuts a value is a warning at its line, and an ordinary comment is not."""

from pathlib import Path

import pytest
from apiglot.commands.checking.model.handwritten import check_handwritten_files
from apiglot.workspace.state import ProjectState

from tests.model.short_forms.lamp import LAMP, PAGE
from tests.support.small_sources import write

FIELD = f"{LAMP}  - name: note\n    type: string\n"
"""The next line is the 18th."""


def check(folder: Path, files: dict[str, str]) -> list[tuple[str, int, str]]:
    write(folder, {"apiglot.yml": "locales: [en]\n", f"model/{PAGE}": LAMP} | files)
    findings = [finding for finding in check_handwritten_files(ProjectState(folder)) if "comment" in finding.advice]
    assert all((finding.check, finding.severity) == ("model-invalid", "warning") for finding in findings)
    return [(finding.file, finding.line, finding.advice) for finding in findings]


@pytest.mark.parametrize(
    ("text", "line", "lost"),
    [
        ("description: See ticket #12. No passwords.", 18, "#12. No passwords."),
        ("description: The # of the color.", 18, "# of the color."),
        ("description: Колір 🎨 лампи,\n      як-от #fff.", 19, "#fff."),
        ("description: The # API calls per hour.", 18, "# API calls per hour."),
        ("description: Press the # Key.", 18, "# Key."),
        ("description: It starts. The # Key.", 18, "# Key."),
        ("title: Max # retries", 18, "# retries"),
        ("title: Номер # замовлення", 18, "# замовлення"),
        ("description: Ticket # or name.", 18, "# or name."),
        ("title: The # sign", 18, "# sign"),
        ("title: Total # of lamps", 18, "# of lamps"),
        ("title: Lamp # 2", 18, "# 2"),
        ("pattern: ^a # B$", 18, "# B$"),
        ("pattern: ^a #b$", 18, "#b$"),
        ("description: A color, e.g. #fff.", 18, "#fff."),
        ("validations:\n    - rule: self != 'a # b'", 19, "# b'"),
        ("default: #ff0000", 18, "#ff0000"),
        ("enum:\n    - red\n    - #fff", 20, "#fff"),
        ("validations:\n    - {rule: 'true', message: Not #1\n      }", 19, "#1"),
    ],
)
def test_a_cut_value_is_reported_with_both_ways_out(tmp_path: Path, text: str, line: int, lost: str):
    advice = f"YAML drops {lost!r} as a comment; put the whole value in quotes, or two spaces before a real comment"

    assert [(f"model/{PAGE}", line, advice)] == check(tmp_path, {f"model/{PAGE}": f"{FIELD}    {text}\n"})


def test_a_file_from_windows_has_the_same_line(tmp_path: Path):
    text = f"\ufeff{FIELD}    default: #fff\n".replace("\n", "\r\n")

    ((_, line, advice),) = check(tmp_path, {f"model/{PAGE}": text})

    assert 18 == line
    assert "'#fff'" in advice


@pytest.mark.parametrize(
    "text",
    [
        "description: A note. # TODO",
        'description: A note (see "Notes.") # TODO',
        "description: 备注。 # TODO",
        "description: A note  # TODO",
        "description: A note # TODO",
        "title: Notes # Keep in step with apiglot.yml",
        "title: Нотатки # Узгодити з apiglot.yml",
        "title: Plan A # TODO",
        "description: A note in C#",
        "description: 'Ticket #12' # TODO",
        "description: > # folded\n      Ticket #12\n      # and more",
        "description: A note\n    # default: #fff",
        "pattern: ^[a-z]+$ # lower case",
        "validations:\n    - rule: self != 'a' # reserved",
        "default: red #blue",
        "default: # none",
        "enum: #sorted\n    - red # the first",
        "example:\n      title: Dune # a novel",
    ],
)
def test_an_ordinary_comment_is_not_reported(tmp_path: Path, text: str):
    assert [] == check(tmp_path, {f"model/{PAGE}": f"{FIELD}    {text}\n"})


def test_every_file_that_authors_write_is_checked(tmp_path: Path):
    files = {
        "model/api.yaml": "format: 10\ntitle: API #2\n",
        "model/discovery.yaml": "operations:\n- description: Lists #1\n  id: a\n  method: GET\n  path: /a\n",
        "model/operations.yaml": "sets:\n  mine: {extends: standard, all: {description: See #1\n    }}\n",
        "model/parameters.yaml": "parameters:\n- {key: a, name: a, in: query, type: string, description: No #1\n  }",
        f"model/overlay/{PAGE}": "texts:\n  LampSpec.watts: The # of watts.\n",
    }

    assert sorted((name, 2) for name in files) == sorted((name, line) for name, line, _ in check(tmp_path, files))
