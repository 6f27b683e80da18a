"""A build runs in the caller's process if that is faster and safe, and gives the same site as workers do."""

import logging
import os
from threading import Thread

import pytest
from apiglot.site.assembly.build import build_site
from msgspec.structs import replace

from tests.site.projects import contents, new_project, write_files

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("real_workers")]

HOOK = """
import os
from pathlib import Path

def on_post_build(config):
    Path(config.site_dir, "process.txt").write_text(f"{os.getpid()} {Path.cwd()}")
"""


class CancelledError(Exception):
    pass


def build_and_time_workers(site):
    """Return the CPU time of the child processes of a build."""
    before = os.times().children_user
    assert build_site(site, strict=True).published
    return os.times().children_user - before


def add_setting(project, line):
    with (project / "mkdocs.yml").open("a", encoding="utf-8") as settings:
        settings.write(f"{line}\n")


def test_small_site_is_built_without_workers_and_leaves_the_process_as_it_was(tmp_path, monkeypatch, caplog):
    site = new_project(tmp_path / "project", {"guide.md": '# Guide\n\n--8<-- "note.txt"\n'})
    write_files(tmp_path, {"project/notes/note.txt": "Of the project.", "other/notes/note.txt": "Of another folder."})
    settings = site.project / "mkdocs.yml"
    settings.write_text(settings.read_text("utf-8").replace("base_path: [docs]", "base_path: [docs, notes]"), "utf-8")
    monkeypatch.chdir(tmp_path / "other")
    caplog.set_level(logging.INFO, "mkdocs")

    assert 0 == build_and_time_workers(site)

    logging.getLogger("mkdocs.host").info("after the build")
    assert ["after the build"] == caplog.messages
    assert (tmp_path / "other").samefile(".")
    assert "Of the project." in (site.site_dir / "uk/guide/index.html").read_text("utf-8")


@pytest.mark.parametrize("silence", ["all", "disabled", "level", "propagate"])
def test_logging_setup_of_the_caller_hides_no_warning(tmp_path, monkeypatch, request, silence):
    site = new_project(tmp_path, {"guide.md": "[Broken](none.md)"}, ("en",))
    logger = logging.getLogger("mkdocs.structure.pages")
    if silence == "all":
        request.addfinalizer(lambda: logging.disable(logging.NOTSET))
        logging.disable(logging.WARNING)
    elif silence == "level":
        request.addfinalizer(lambda: logger.setLevel(logging.NOTSET))
        logger.setLevel(logging.ERROR)
    else:
        monkeypatch.setattr(logger, silence, silence == "disabled")

    assert ["guide.md"] == [warning.page for warning in build_site(site).warnings]


def test_warning_of_another_thread_is_not_one_of_the_build(tmp_path):
    def warn_elsewhere(*_):
        thread = Thread(target=logging.getLogger("mkdocs.host").warning, args=("404",))
        thread.start()
        thread.join()

    assert () == build_site(new_project(tmp_path, {}, ("en",)), progress=warn_elsewhere).warnings


def test_progress_callback_can_cancel_a_build(tmp_path):
    def cancel(*_):
        raise CancelledError

    site = new_project(tmp_path, {}, ("en",))

    with pytest.raises(CancelledError):
        build_site(site, progress=cancel)
    assert not site.site_dir.exists()


def test_hook_runs_in_a_worker_in_the_project_folder(tmp_path):
    site = new_project(tmp_path, locales=("en",))
    write_files(tmp_path, {"hook.py": HOOK})
    add_setting(tmp_path, "hooks: [hook.py]")

    build_site(site)

    process, folder = (site.site_dir / "en/process.txt").read_text("utf-8").split(" ", 1)
    assert os.getpid() != int(process)
    assert tmp_path.samefile(folder)


def test_large_locales_are_built_by_workers_with_the_same_result(tmp_path):
    site = new_project(tmp_path, {"long.md": f"# Long\n\n<!-- {'x' * 2_000_000} -->\n"})
    serial = replace(site, site_dir=tmp_path / "serial")
    for locale in site.locales:
        build_site(serial, only=(locale,))

    assert 0 < build_and_time_workers(site)
    assert contents(serial.site_dir) == contents(site.site_dir)
    assert 0 == build_and_time_workers(site)
