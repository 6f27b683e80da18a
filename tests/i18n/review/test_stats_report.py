"""The table of `apiglot stats` fits a screen, and leads with what is left to do."""

from apiglot.i18n.review.coverage import Coverage, CoveragePart, LocaleStats
from apiglot.i18n.review.stats_report import format_stats


def part(name: str, words: int, translated: int) -> CoveragePart:
    return CoveragePart(name=name, coverage=Coverage(messages=1, words=words, translated_words=translated))


def stats(*domains: CoveragePart) -> tuple[LocaleStats, ...]:
    total = Coverage(messages=1, words=100, translated_words=1)
    return (LocaleStats(locale="uk", total=total, domains=domains, kinds=(part("g/v1 Kind", 3, 0),)),)


def names(lines: list[str]) -> list[str]:
    return [line.split("  ")[1] for line in lines if line.startswith("  ") and "%" in line]


def test_what_has_most_words_left_comes_first():
    found = stats(part("done", 900, 900), part("half", 100, 50), part("none", 60, 0), part("also-done", 1, 1))

    assert ["none", "half", "done", "also-done", "Kind"] == names(list(format_stats(found)))


def test_the_rest_is_counted_and_shown_on_demand():
    found = stats(*(part(f"d{number:02}", number, 0) for number in range(30)))
    short, whole = (list(format_stats(found, verbose=verbose)) for verbose in (False, True))

    assert ["d29", "d28", "d27"] == names(short)[:3]
    assert "  ... and 22 more domains; --verbose shows all" in short
    assert 9 == len(names(short))
    assert 31 == len(names(whole))
    assert not any("--verbose" in line for line in whole)


def test_a_kind_is_named_by_its_group_without_the_domain():
    older = part("flowcontrol.apiserver.k8s.io/v0 PriorityLevelConfiguration", 100, 0)
    kind = part("flowcontrol.apiserver.k8s.io/v1 PriorityLevelConfiguration", 100, 0)
    total = Coverage(messages=1, words=11107, translated_words=1)
    lines = list(format_stats((LocaleStats(locale="uk", total=total, domains=(), kinds=(kind, older)),)))

    assert "flowcontrol/v1 PriorityLevelConfiguration" in names(lines)
    assert max(map(len, lines)) <= 80


def test_a_kind_with_a_unique_name_needs_no_group_so_that_all_columns_fit():
    kind = part("flowcontrol.apiserver.k8s.io/v1 PriorityLevelConfiguration", 100, 0)
    total = Coverage(messages=1, words=11107, translated_words=9000, drafts=1)
    lines = list(format_stats((LocaleStats(locale="uk", total=total, domains=(), kinds=(kind,)),)))

    assert names(lines) == ["PriorityLevelConfiguration"]
    assert "drafted" in lines[0]
    assert max(map(len, lines)) <= 80


def test_model_written_entries_are_counted_once_and_rows_that_repeat_the_total_are_left_out():
    messages = dict.fromkeys(("messages", "translated", "built_in", "unreviewed", "fuzzy", "drafts"), 2)
    words = dict.fromkeys(("words", "translated_words", "built_in_words", "unreviewed_words", "draft_words"), 9)
    total = Coverage(**messages, **words)
    found = [LocaleStats(locale="uk", total=total, domains=(CoveragePart(name="storage", coverage=total),))]

    assert list(format_stats(found, untranslated_pages={"uk": ["docs/en/a.md", "docs/en/b.md"]})) == [
        "    translated  reviewed  drafted  words  fuzzy",
        "uk  100 %         0 %     100 %    9      2",
        "  The same for every domain and kind; --verbose lists them",
        "Model-written translations, not reviewed: 2 messages, 9 words",
        "Your own pages to translate (not counted above): docs/en/a.md and 1 more",
        "",
    ]
    assert names(list(format_stats(found, verbose=True))) == ["storage"]
