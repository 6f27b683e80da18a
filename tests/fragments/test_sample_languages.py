"""The registration of sample languages."""

from apiglot.bundled import bundled_path
from apiglot.fragments.tree import SAMPLE_LANGUAGES


def test_each_language_has_a_file_and_a_registration():
    files = bundled_path("templates/theme/assets/operations/languages").glob("*.js")

    assert sorted(path.stem for path in files) == sorted(SAMPLE_LANGUAGES), "see SAMPLE_LANGUAGES in fragments/tree.py"
