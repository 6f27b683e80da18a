import json

import msgspec
from apiglot.diagnostics.finding import Finding
from apiglot.diagnostics.report import count_by_locale, format_github, format_json, format_text


def finding(check: str = "code-different", severity: str = "error", locale: str = "uk", line: int = 1) -> Finding:
    return Finding(
        check=check,
        severity=severity,
        locale=locale,
        file=f"locales/{locale}/LC_MESSAGES/storage.po",
        line=line,
        path="io.k8s.Volume/size:1",
        msgid="The `size`.",
        text="Розмір ⟦size⟧: 25%.",
        advice="`size` is missing",
    )


def test_the_text_is_grouped_by_locale_and_check_with_one_summary_a_locale():
    found = [finding(locale="uk"), finding("length-unusual", "warning", "ko"), finding(locale="uk", line=9)]

    assert format_text(found).split("\n") == [
        "ko",
        "  warning length-unusual (1)",
        "    locales/ko/LC_MESSAGES/storage.po:1: `size` is missing",
        "        Розмір ⟦size⟧: 25%.",
        "        at io.k8s.Volume/size:1",
        "  0 errors, 1 warning, 0 notices",
        "",
        "uk",
        "  error code-different (2)",
        "    locales/uk/LC_MESSAGES/storage.po:1: `size` is missing",
        "        Розмір ⟦size⟧: 25%.",
        "        at io.k8s.Volume/size:1",
        "    locales/uk/LC_MESSAGES/storage.po:9: `size` is missing",
        "        Розмір ⟦size⟧: 25%.",
        "        at io.k8s.Volume/size:1",
        "  2 errors, 0 warnings, 0 notices",
        "",
    ]


def test_many_findings_of_one_check_are_cut_and_counted():
    found = [finding(line=number) for number in range(1, 31)]

    assert 10 == format_text(found).count("locales/uk")
    assert "    and 20 more\n" in format_text(found)
    assert format_text(found).endswith("\n`apiglot check --verbose` lists all of them\n")
    assert 30 == format_text(found, verbose=True).count("locales/uk")
    assert "--verbose" not in format_text(found, verbose=True)


def test_the_check_with_most_findings_comes_first_among_those_as_grave():
    found = [finding("aa", "warning"), *(finding("zz", "warning", line=line) for line in range(3)), finding("mm")]

    assert ["error mm (1)", "warning zz (3)", "warning aa (1)"] == [
        line.strip() for line in format_text(found).splitlines() if line.endswith(")")
    ]


def test_what_is_left_to_do_is_counted_by_catalog_with_the_largest_first():
    found = [
        msgspec.structs.replace(
            finding("message-untranslated", "notice", line=line), file=f"locales/uk/LC_MESSAGES/d{domain}.po"
        )
        for domain in range(9)
        for line in range(domain + 1)
    ]

    files = "d8.po (9), d7.po (8), d6.po (7), d5.po (6), d4.po (5), d3.po (4) and 3 more"
    assert format_text(found).splitlines()[1:3] == [
        "  notice message-untranslated (45)",
        f"    45 messages to translate or review in locales/uk/LC_MESSAGES: {files}",
    ]
    assert 45 == format_text(found, verbose=True).count("LC_MESSAGES/d")


def test_other_notices_show_the_first_with_its_place_and_advice():
    first, second = (finding(severity="notice", line=line) for line in (1, 2))
    advice = "    locales/uk/LC_MESSAGES/storage.po:1: `size` is missing"

    assert format_text([first]).splitlines()[2:] == [advice, "  0 errors, 0 warnings, 1 notice"]
    assert format_text([first, second]).splitlines()[2:4] == [advice, "    and 1 more"]
    assert "--verbose" in format_text([first, second])


def test_many_checks_fit_two_screens():
    found = [
        finding(f"check-{check}", locale=locale, line=line)
        for locale in ("uk", "ko")
        for check in range(10)
        for line in range(50)
    ]

    assert 120 > len(format_text(found).splitlines())


def test_nothing_found_is_nothing_said():
    assert ("", "") == (format_text([]), format_github([]))


def test_annotations_are_escaped_and_placed():
    assert (
        "::error title=code-different (uk),file=locales/uk/LC_MESSAGES/storage.po,line=1::"
        "`size` is missing%0AРозмір ⟦size⟧: 25%25."
    ) == format_github([finding()]).split("\n")[0]


def test_at_most_ten_annotations_of_a_level_and_one_summary_a_locale():
    found = [finding(line=number) for number in range(1, 31)]
    found += [finding("message-untranslated", "notice", line=number) for number in range(40)]

    lines = format_github(found).split("\n")

    assert 10 == sum(line.startswith("::error ") for line in lines)
    assert ["::notice title=Translations::uk: 30 errors, 0 warnings, 40 notices"] == [
        line for line in lines if line.startswith("::notice")
    ]


def test_json_has_every_finding_with_all_its_fields():
    document = json.loads(format_json([finding(locale="uk"), finding(locale="ko")]))

    assert 1 == document["schema_version"]
    assert {"ko": {"error": 1, "warning": 0, "notice": 0}, "uk": {"error": 1, "warning": 0, "notice": 0}} == document[
        "summary"
    ]
    assert ["ko", "uk"] == [each["locale"] for each in document["findings"]]
    assert set(Finding.__struct_fields__) - {"page", "cause", "is_about_draft"} == set(document["findings"][0])


def test_a_report_does_not_depend_on_the_order_of_findings():
    found = [finding(locale="uk"), finding("length-unusual", "warning", "ko"), finding(locale="uk", line=9)]

    assert format_text(found) == format_text(found[::-1])
    assert format_json(found) == format_json(found[::-1])
    assert count_by_locale(found) == count_by_locale(found[::-1])
