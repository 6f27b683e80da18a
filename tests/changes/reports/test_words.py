"""The word diff, in the scripts that projects translate into."""

import random

import pytest
from apiglot.changes.pages import TextRun, join_runs
from apiglot.changes.reports.words import compare_words


def list_changes(before, after):
    segments = compare_words((TextRun(before),), (TextRun(after),))
    return [(join_runs(each.before), join_runs(each.after)) for each in segments if each.is_changed]


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ("Defaults to 5, at most.", "Defaults to 10, at most.", [("5", "10")]),
        ("Назва об'єкта в кластері.", "Назва обʼєкта в кластері.", [("об'єкта", "обʼєкта")]),
        ("파드를 삭제한 뒤 기다린다.", "파드가 삭제된 뒤 기다린다.", [("파드를 삭제한", "파드가 삭제된")]),
        ("값을 바꿀수 없다.", "값을 바꿀 수 없다.", [("바꿀수", "바꿀 수")]),
        ("删除容器的时间。", "创建容器的时间。", [("删除", "创建")]),
        ("यह नाम सही है", "यह नामों सही है", [("नाम", "नामों")]),
        ("The light in percent.", "Яскравість у відсотках.", [("The light in percent.", "Яскравість у відсотках.")]),
    ],
)
def test_marks_whole_words(before, after, expected):
    assert expected == list_changes(before, after)


def test_word_that_becomes_code_is_a_change():
    segments = compare_words((TextRun("Set it to true"),), (TextRun("Set it to "), TextRun("true", is_code=True)))

    assert [((TextRun("true"),), (TextRun("true", is_code=True),))] == [each for each in segments if each.is_changed]


def test_segments_add_up_to_both_texts():
    rng = random.Random(1)
    for _ in range(300):
        before, after = ("".join(rng.choices(["a", "б", "값", " ", ".", "\n", "'"], k=rng.randrange(30))) for _ in "ab")

        segments = compare_words((TextRun(before),), (TextRun(after),))

        assert before == "".join(join_runs(each.before) for each in segments)
        assert after == "".join(join_runs(each.after) for each in segments)
