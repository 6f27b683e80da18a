"""A locale borrows text only from one that its readers can read."""

import pytest
from apiglot.i18n.built_in.descriptions import has_built_in
from apiglot.i18n.languages.locale_matching import match_locales, rank_locales
from apiglot.site.languages import theme_language


@pytest.mark.parametrize(
    ("locale", "expected"),
    [
        ("sr", "sr"),
        ("sr_Latn", "sh"),
        ("sr-Latn-RS", "sh"),
        ("sr_Cyrl", "sr"),
        ("sr-ME", "sh"),
        ("zh-CN", "zh"),
        ("zh_Hans", "zh"),
        ("zh_Hant", "zh-Hant"),
        ("zh-HK", "zh-Hant"),
        ("zh-tw", "zh-TW"),
        ("uz_Cyrl", "en"),
        ("az-Arab", "en"),
        ("kn", "kn"),
        ("pt", "pt"),
        ("pt-PT", "pt"),
        ("pt_br", "pt-BR"),
        ("he_IL", "he"),
        ("nb_NO", "nb"),
        ("fil", "tl"),
        ("ca-valencia", "ca"),
        ("xx", "en"),
    ],
)
def test_the_theme_is_in_the_locales_script_or_in_english(locale, expected):
    assert theme_language(locale) == expected


@pytest.mark.parametrize(
    ("language", "codes", "expected"),
    [
        ("zh", ["en", "zh-TW", "zh-CN"], ["zh-CN"]),
        ("zh-TW", ["en", "zh"], []),
        ("sr-Latn", ["en", "sr"], []),
        ("sh", ["sr", "sr_Latn"], ["sr_Latn"]),
        ("pt", ["pt-PT"], ["pt-PT"]),
        ("de-AT", ["de-CH", "de", "de_AT"], ["de_AT", "de"]),
    ],
)
def test_a_host_site_gets_no_locale_in_another_script(language, codes, expected):
    assert match_locales(language, codes) == expected


def test_built_in_descriptions_apply_only_in_their_own_script():
    assert [has_built_in(locale) for locale in ("uk", "uk-UA", "uk-Latn", "ja")] == [True, True, False, False]


@pytest.mark.parametrize(
    ("locale", "expected"),
    [("zh", ["zh-Hans", "zh-CN"]), ("zh-Hans-CN", ["zh-CN", "zh-Hans"])],
)
def test_a_regional_locale_comes_first_only_for_readers_who_name_the_region(locale, expected):
    assert rank_locales(locale, ["zh-CN", "zh-Hans"]) == expected
    assert rank_locales(locale, ["zh-Hans", "zh-CN"]) == expected
