"""Pages that somebody wrote by hand are judged as far as their English allows."""

from apiglot.i18n.checks.pages import WrittenPage, check_written_page

from tests.i18n.checks.examples import context

LABELS = {"Scope": "Область дії", "State of translation": "Стан перекладу"}


def found(text: str, english: str = "", locale: str = "uk") -> list[tuple[str, int]]:
    page = WrittenPage(where="docs/uk/guide.md", text=text, original=english)
    word = lambda label: LABELS.get(label, label)  # noqa: E731 - a table as a function
    return [(finding.check, finding.line) for finding in check_written_page(page, context(locale), word)]


def test_spelling_is_judged_with_its_line():
    assert [("apostrophe-wrong", 3)] == found("# Посібник\n\nОдин об'єкт.\n")
    assert [("particle-double", 4)] == found("# 안내\n\n첫 줄과\n파일을(를) 삭제한다.\n", locale="ko")


def test_code_links_and_attributes_are_no_prose():
    text = "---\ntitle: об'єкт\n---\n\n```yaml\nname: об'єкт\n```\n\n`об'єкт` [тут](об'єкт.md){ .об'єкт }\n"

    assert [] == found(text)
    assert [] == found(text.replace("\n", "\r\n"))


def test_a_word_is_forbidden_where_the_english_page_has_its_term():
    assert [("term-forbidden", 1)] == found("Провайдер створює том.", "The provisioner makes the volume.")
    assert [] == found("Провайдер створює том.", "The provisioner of a provider makes the volume.")
    assert [] == found("Провайдер створює том.")


def test_quoted_words_that_are_no_label_may_end_with_a_colon():
    assert [] == found("Коментар позначає невикористані рядки.", 'The comment "Unused:" marks them.')


def test_a_label_is_called_what_the_pages_call_it():
    english = 'The words "Scope" and **State of\ntranslation** are on each page.'

    assert [("label-different", 2)] == found("Слова\n«Scope» і «Стан\nперекладу» є всюди.", english)
    assert [] == found("Слова «Область дії» і «Стан\nперекладу» є всюди.", english)
