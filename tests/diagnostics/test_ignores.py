import pytest
from apiglot.config import Ignore
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.diagnostics.registry import CHECKS
from apiglot.diagnostics.suppression import apply_ignores
from apiglot.errors import CatalogError
from apiglot.i18n.checks.locale import report_catalog_error
from apiglot.i18n.po.files import read_po

FOUND = Finding(
    check="length-unusual",
    severity="warning",
    locale="ko",
    file="locales/ko/LC_MESSAGES/storage.po",
    line=4,
    path="io.k8s.Volume/size:1",
    msgid="Size.",
    advice="too short",
)
PATHS = {"Size.": ("io.k8s.Volume/size:1", "io.k8s.Disk/size:2")}


def left(*ignores: Ignore) -> list[str]:
    return [finding.check for finding in apply_ignores([FOUND], ignores, PATHS, CHECKS)]


def test_an_ignore_with_a_reason_takes_its_finding_away():
    assert [] == left(Ignore(id="length-unusual", path="io.k8s.Volume/size:1", reason="one word in Korean"))


def test_an_ignore_may_name_any_path_of_the_text_or_its_file_with_a_star():
    assert [] == left(Ignore(id="length-unusual", path="io.k8s.Disk/*", reason="one word in Korean"))
    assert [] == left(Ignore(id="length-unusual", path="locales/ko/*", reason="one word in Korean"))


def test_an_ignore_without_a_reason_does_not_count():
    assert ["ignore-wrong", "length-unusual"] == left(Ignore(id="length-unusual", reason=" "))


def test_an_ignore_that_fits_nothing_is_reported():
    assert ["ignore-unused", "length-unusual"] == left(Ignore(id="length-unusual", path="io.k8s.Pod/*", reason="old"))


def test_an_ignore_of_another_family_of_checks_is_left_alone():
    ignore = Ignore(id="link-broken", reason="their server is down")

    assert ["length-unusual"] == [
        found.check for found in apply_ignores([FOUND], (ignore,), PATHS, CHECKS.keys() - {"link-broken"})
    ]


def test_an_ignore_of_a_check_that_there_is_not_is_wrong():
    ignores = (Ignore(id="link-broken", reason="a"), Ignore(id="lenght-unusual", reason="a"))

    assert ["ignore-wrong"] == [each.check for each in apply_ignores([], ignores, PATHS, frozenset())]


@pytest.mark.parametrize(
    ("name", "check", "file", "advice", "expected"),
    [
        ("catalog-uncanonical", "catalog-stale", "a.po", "", []),
        ("catalog-uncanonical", "catalog-stale", "a.pot", "", ["catalog-stale", "ignore-unused"]),
        ("pot-outdated", "catalog-stale", "a.pot", "", []),
        ("pot-outdated", "catalog-missing", "a.pot", "", []),
        ("lines-windows", "lines-windows", "a.po", "CRLF", []),
        ("crlf-line-endings", "lines-windows", "a.po", "CRLF", []),
    ],
)
def test_former_ids_and_new_names_select_their_findings(name, check, file, advice, expected):
    remaining = apply_ignores([create_finding(check, file, advice)], (Ignore(id=name, reason="known"),), {}, CHECKS)

    assert expected == [finding.check for finding in remaining]


@pytest.mark.parametrize(
    ("content", "expected"),
    [(b'msgid "a"\nmsgstr ""\n\n' * 2, []), (b"<<<<<<< HEAD\n", ["catalog-broken", "ignore-unused"])],
)
def test_the_former_id_for_duplicates_selects_only_those(content, expected):
    with pytest.raises(CatalogError) as raised:
        read_po(content, "a.po", "a")
    ignores = (Ignore(id="message-duplicate", reason="known"),)

    remaining = apply_ignores([report_catalog_error(raised.value)], ignores, {}, CHECKS)

    assert expected == [finding.check for finding in remaining]
