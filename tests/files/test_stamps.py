"""Stamps change exactly when a watched file does."""

import os

from apiglot.bundled import PACKAGE_DIR
from apiglot.files.stamps import stamp_files


def test_stamps_cover_files_and_folders_and_skip_what_is_missing(tmp_path):
    (tmp_path / "a/b/cache").mkdir(parents=True)
    for name in ("a/b/deep.po", "a/b/cache/notes.txt", "single.po"):
        (tmp_path / name).write_text("x")
    (tmp_path / "a/loop").symlink_to(tmp_path / "a")
    (tmp_path / "a/broken.po").symlink_to(tmp_path / "gone")

    stamps = stamp_files([tmp_path / name for name in ("single.po", "a", "gone")], skipped_folders=("cache",))

    assert [str(tmp_path / "a/b/deep.po"), str(tmp_path / "single.po")] == list(stamps)


def test_a_save_within_one_tick_of_the_clock_is_seen_by_its_size(tmp_path):
    path = tmp_path / "uk.po"
    path.write_text("one")
    status, before = path.stat(), stamp_files([tmp_path])

    path.write_text("three")
    os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns))

    assert before != stamp_files([tmp_path])


def test_cache_keys_cover_the_whole_package():
    assert {str(PACKAGE_DIR / name) for name in ("config.py", "text/blocks.py")} <= set(stamp_files([PACKAGE_DIR]))
