"""The benchmark's arithmetic, table and errors."""

import subprocess
import sys
from importlib.metadata import version

import pytest

from tests.site.projects import write_files
from tools.bench.measure import BenchError, Run, run
from tools.bench.project import PREVIOUS_VERSION
from tools.bench.report import Figure, compare, compare_scaled, format_report, update_guide
from tools.bench.sizes import measure_sizes


def test_ratio_is_the_median_of_the_ratios_within_rounds():
    assert 0.5 == compare("Build", [(1, 2), (10, 20), (9, 3)], 1).value


def test_a_scaled_input_has_one_row_that_is_judged_by_its_largest_ratio():
    runs = [[Run(cpu_seconds=8, peak_bytes=33), Run(cpu_seconds=2, peak_bytes=3)]]

    table = format_report([compare_scaled("Many", runs, [90, 10])])

    assert "| Many | 11.00 | 10 | no | time 4.00, largest process 11.00, bytes 9.00, n=1 |" in table


def test_table_says_whether_each_target_is_met():
    table = format_report([Figure("A", 0.5, 0.5), Figure("B", 13.04, 13, "kB")])

    assert "| A | 0.50 | 0.5 | yes |" in table
    assert "| B | 13.0\N{NO-BREAK SPACE}kB | 13\N{NO-BREAK SPACE}kB | no |" in table


def test_a_figure_without_a_target_is_neither_met_nor_missed():
    assert "| A | 2.30 | none | |" in format_report([Figure("A", 2.3, None)])


def test_measured_rows_replace_or_follow_those_of_the_guide():
    guide = update_guide("Machine: old\n| A | 9 |\n| B | 9 |\n", [Figure("A", 1, 2), Figure("C", 1, 2)])

    measured = f"1.00 | 2 | yes |  | {version('apiglot')} |"
    assert [f"| A | {measured}", "| B | 9 |", f"| C | {measured}"] == guide.splitlines()[1:]
    assert "cores" in guide


def test_print_views_and_redirects_are_not_pages(tmp_path):
    files = {
        "one/index.html": "<article>one</article>",
        "print/index.html": "<article>one and many more</article>",
        "old/index.html": '<meta http-equiv="refresh" content="0; url=../one/">',
        "search/first-query.json": '["search/texts.json", "one/index.html"]',
        "search/texts.json": "{}",
    }
    write_files(tmp_path / "en", files)

    sizes = measure_sizes(tmp_path, ("en",))

    assert (1, "en/one/") == (sizes.pages, sizes.largest_page_url)
    assert sizes.search_texts_gzipped + sizes.largest_page_gzipped == sizes.first_query_gzipped


def test_failed_command_is_one_line_with_its_last_output(tmp_path):
    with pytest.raises(BenchError, match=r"^.* exited with 1: no disk; see .*log$"):
        run(
            (sys.executable, "-c", "print('before', flush=True); raise SystemExit('no disk')"),
            tmp_path,
            tmp_path / "log",
        )


def test_a_command_that_should_block_must_not_pass(tmp_path):
    run((sys.executable, "-c", "raise SystemExit(1)"), tmp_path, tmp_path / "log", exit_code=1)

    with pytest.raises(BenchError, match="exited with 0"):
        run((sys.executable, "-c", "pass"), tmp_path, tmp_path / "log", exit_code=1)


@pytest.mark.parametrize(
    ("arguments", "message"), [(["none"], "no folder none"), ([".", "clod"], "unknown row 'clod'")]
)
def test_wrong_argument_is_a_usage_error(root, arguments, message):
    command = [sys.executable, "-m", "tools.bench", "--data", *arguments]
    done = subprocess.run(command, cwd=root, capture_output=True, text=True, check=False)

    assert 2 == done.returncode
    assert message in done.stderr.splitlines()[-1]


def test_a_comparison_with_the_previous_release_is_printed_but_not_stored():
    size = Figure("Mean page", 13, 14)
    comparison = Figure(f"Cold build, relative to {PREVIOUS_VERSION}", 0.9, 1.02)
    guide = format_report([size]) + "\n"

    assert comparison.name in format_report([size, comparison])
    assert guide == update_guide(guide, [size, comparison])
