"""What is changed is a message of the API that one page shows, and it is as it was afterwards."""

from pathlib import Path

import pytest

from tests.site.projects import write_files
from tools.bench.edits import find_edits
from tools.bench.measure import BenchError

ONE = 'msgid "A text that one page shows."\nmsgstr ""\n'
BOTH = 'msgid "A text that two pages show."\nmsgstr ""\n'
SHARED = 'msgid "A text that stands in a partial."\nmsgstr ""\n'
CODE = 'msgid "A text with `code`, which pages escape."\nmsgstr ""\n'


@pytest.fixture
def project(tmp_path: Path) -> Path:
    write_files(
        tmp_path,
        {
            "locales/uk/LC_MESSAGES/apps.po": f'msgid ""\nmsgstr ""\n\n{CODE}\n{SHARED}\n{BOTH}\n{ONE}',
            "docs/en/reference/apps/index.md": "A text that two pages show.\n",
            "docs/en/reference/apps/one-v1.md": "A text that two pages show.\n\nA text that one page shows.\n",
            "docs/en/_partials/limit.md": ":   A text that stands in a partial.\n",
        },
    )
    return tmp_path


def test_message_stands_on_one_page(project: Path):
    (edit,) = find_edits(project, 1)

    assert ONE == edit.message


def test_only_the_translation_changes_and_comes_back(project: Path):
    (edit,) = find_edits(project, 1)
    before = edit.catalog.read_text(encoding="utf-8")
    with edit.apply("Новий текст."):
        assert before.replace(ONE, ONE.replace('""', '"Новий текст."')) == edit.catalog.read_text(encoding="utf-8")
    assert before == edit.catalog.read_text(encoding="utf-8")


def test_too_few_messages_are_an_error(project: Path):
    with pytest.raises(BenchError, match=r"1 messages of .* not 2"):
        find_edits(project, 2)
