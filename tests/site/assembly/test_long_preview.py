"""A preview that stays open keeps up with errors, languages and edits, and frees what it no longer needs."""

import contextlib
import itertools
import json
import re
import time
import weakref
from urllib.error import HTTPError
from urllib.parse import urljoin
from urllib.request import urlopen

import pytest

from tests.commands.importing.shop import write_shop
from tests.i18n.projects import configure, edit_entry, invoke, make_project, run
from tests.site.assembly.preview import PATIENCE, Watched
from tests.site.projects import new_project, write_files
from tests.support.installed_commands import read_log, serving, wait_for_log, wait_for_text

pytestmark = pytest.mark.slow
BROKEN = '# Start\n\n--8<-- "uk/_partials/none.md"\n'
LAMP = "reference/light/lamp-v1/"
POWER = "The power of the bulb."
COPYING_HOOK = """
import pathlib

def on_pre_build(config):
    pathlib.Path("docs/ko/news.md").write_text("# News")
    pathlib.Path("docs/ko/guides").touch()  # As shutil.copytree does.
"""
CYCLE_HOOK = """
import pathlib, weakref

class Cycle:
    pass

def on_config(config):
    config.extra["cycle"] = cycle = Cycle()
    cycle.itself = cycle
    weakref.finalize(cycle, pathlib.Path("freed.txt").touch).atexit = False
"""
COUNTING_HOOK = """
def on_pre_build(config):
    with open("builds.txt", "a") as builds:
        print(config.site_url.split("/")[-2], file=builds)
"""
SAVING_HOOK = """
import pathlib

def on_post_build(config):
    source = pathlib.Path("shop.json")
    if "schemas/Address" in source.read_text():
        source.write_text(source.read_text().replace("schemas/Address", "schemas/Adress"))
"""


def wait_until(condition):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def wait_for_error(watched):
    while not watched.next_event()["error"]:
        pass


def wait_for_reload(watched, url, text):
    while watched.next_event()["error"] or text not in watched.page(url):
        pass


@pytest.fixture
def watched(tmp_path):
    write_files(tmp_path, {"model/page.md": "# Driver\n"})
    with contextlib.closing(Watched(new_project(tmp_path))) as running:
        yield running


def test_changes_that_arrive_with_an_error_are_applied_after_the_repair(watched, tmp_path):
    settings = (tmp_path / "mkdocs.yml").read_text(encoding="utf-8")
    write_files(tmp_path, {"model/page.md": "mistake"})
    wait_for_error(watched)
    write_files(tmp_path, {"model/page.md": "another mistake", "mkdocs.yml": f"{settings}copyright: TEAM\n"})
    wait_for_error(watched)

    write_files(tmp_path, {"model/page.md": "# Driver\n"})

    wait_for_reload(watched, "/en/guides/start/", "TEAM")


def test_a_new_page_that_arrives_with_a_broken_one_is_built_after_the_repair(watched, tmp_path):
    write_files(tmp_path, {"docs/uk/guides/start.md": BROKEN, "docs/en/guides/more.md": "# ARRIVED\n"})
    wait_for_error(watched)

    write_files(tmp_path, {"docs/uk/guides/start.md": "# Start\n"})

    wait_for_reload(watched, "/en/guides/more/", "ARRIVED")


def test_another_language_keeps_reloading_while_a_page_is_broken(watched, tmp_path):
    write_files(tmp_path, {"docs/uk/guides/start.md": BROKEN})
    wait_for_error(watched)

    write_files(tmp_path, {"docs/en/guides/more.md": "# MEANWHILE\n"})

    wait_for_reload(watched, "/en/guides/more/", "MEANWHILE")
    assert "docs/uk/guides/start.md" in watched.next_event()["error"]


def test_during_an_error_only_the_language_that_failed_is_built_again(tmp_path):
    site = new_project(tmp_path, locales=("en", "uk", "ko"))
    settings = (tmp_path / "mkdocs.yml").read_text(encoding="utf-8") + "hooks: [hook.py]\n"
    write_files(tmp_path, {"hook.py": COUNTING_HOOK, "mkdocs.yml": settings})
    with contextlib.closing(Watched(site, tuple)) as watched:
        write_files(tmp_path, {"docs/uk/guides/start.md": BROKEN})
        wait_for_error(watched)
        write_files(tmp_path, {"mkdocs.yml": f"{settings}copyright: TEAM\n"})
        wait_for_reload(watched, "/ko/guides/start/", "TEAM")
        wait_for_error(watched)
        (tmp_path / "builds.txt").unlink()

        write_files(tmp_path, {"docs/uk/guides/start.md": f"{BROKEN}\nStill broken."})
        wait_for_error(watched)
        write_files(tmp_path, {"docs/uk/guides/start.md": "# Start\n"})
        wait_for_reload(watched, "/uk/guides/start/", "TEAM")

    assert {"uk"} == set((tmp_path / "builds.txt").read_text().split())


def test_saving_a_page_unchanged_tries_again_for_a_file_that_is_not_watched(tmp_path):
    site, page = new_project(tmp_path), {"docs/en/guides/start.md": '# Start\n\n--8<-- "note.md"\n'}
    write_files(tmp_path, {"mkdocs.en.yml": "markdown_extensions: {pymdownx.snippets: {base_path: [docs, notes]}}"})
    with contextlib.closing(Watched(site, tuple)) as watched:
        for _ in range(2):
            write_files(tmp_path, page)
            wait_for_error(watched)

        write_files(tmp_path, {"notes/note.md": "FOUND", **page})

        wait_for_reload(watched, "/en/guides/start/", "FOUND")


def test_a_broken_page_that_is_moved_away_and_back_is_an_error_again(watched, tmp_path):
    for _ in range(2):
        write_files(tmp_path, {"docs/uk/broken.md": BROKEN})
        wait_for_error(watched)
    (tmp_path / "docs/uk/broken.md").rename(tmp_path / "broken.md")
    watched.heard("fixed: docs/uk/broken.md")

    (tmp_path / "broken.md").rename(tmp_path / "docs/uk/broken.md")

    assert "docs/uk/broken.md: " in watched.said.get(timeout=PATIENCE)


def test_a_hook_that_rewrites_a_page_does_not_keep_a_failed_build_running(tmp_path):
    site = new_project(tmp_path, locales=("en", "uk", "ko"))
    write_files(tmp_path, {"hook.py": COPYING_HOOK, "mkdocs.uk.yml": "hooks: [hook.py]", "docs/ko/news.md": "# News"})
    with contextlib.closing(Watched(site, tuple)) as watched:
        write_files(tmp_path, {"docs/uk/guides/start.md": BROKEN})
        wait_for_error(watched)
        write_files(tmp_path, {"docs/ko/guides/start.md": "# Start\n\nMEANWHILE\n"})
        wait_for_error(watched)

        def is_idle():
            stamp = (tmp_path / "docs/ko/news.md").stat().st_mtime_ns
            time.sleep(2)
            return stamp == (tmp_path / "docs/ko/news.md").stat().st_mtime_ns

        wait_until(is_idle)
        write_files(tmp_path, {"docs/uk/guides/start.md": "# Start\n\nWHOLE\n"})
        wait_for_reload(watched, "/uk/guides/start/", "WHOLE")


class Cycle:
    def __init__(self):
        self.itself = self


def test_the_model_and_the_build_of_an_earlier_save_are_freed(tmp_path):
    site, models, latest = new_project(tmp_path, locales=("en",)), [], []
    write_files(tmp_path, {"hook.py": CYCLE_HOOK, "model/page.md": ""})
    with (tmp_path / "mkdocs.yml").open("a") as settings:
        settings.write("hooks: [hook.py]\n")

    def regenerate():
        latest[:] = [Cycle()]
        models.append(weakref.ref(latest[0]))
        return ()

    with contextlib.closing(Watched(site, regenerate)) as watched:
        time.sleep(1)  # Nothing shows when the preview has done its idle work on the first model.
        for name in ("one", "two"):
            write_files(tmp_path, {"model/page.md": name, f"docs/en/{name}.md": f"# {name}\n"})
            wait_for_reload(watched, f"/en/{name}/", f'<h1 id="{name}"')

        wait_until(lambda: models[0]() is None)
        wait_until((tmp_path / "freed.txt").exists)


@contextlib.contextmanager
def preview(project, *options, log=None):
    """Run `apiglot serve`. Yield its URL, and a function that waits until it has built everything again."""
    numbers = itertools.count()

    def rebuild():
        text = f"Rebuilt{next(numbers)}"
        write_files(project, {"mkdocs.uk.yml": f"copyright: {text}\n"})
        wait_for_text(f"{url}uk/{LAMP}", text)

    run(project, "sync")
    write_files(project, {"mkdocs.uk.yml": "copyright: First\n"})
    with serving("apiglot", "serve", "--port", "{port}", *options, cwd=project, log=log) as url:
        wait_for_text(f"{url}uk/{LAMP}", "First")
        yield url, rebuild


@pytest.mark.parametrize(("options", "count"), [((), 1), (("--locale", "uk"), 0)])
def test_a_new_language_asks_once_for_a_restart_unless_it_is_left_out(tmp_path, capfd, options, count):
    project = make_project(tmp_path, "en,uk")
    with preview(project, *options) as (_, rebuild):
        configure(project, locales=["en", "uk", "ko"])
        rebuild()
        rebuild()

    assert count == capfd.readouterr().err.count("restart `apiglot serve` to see ko")


def wait_for_notice(url, text):
    """Open a page as a browser does, and follow its events until a notice has a text."""
    try:
        page = urlopen(url, timeout=PATIENCE)  # noqa: S310
    except HTTPError as missing_page:
        page = missing_page
    with page:
        events_path = re.search(r'EventSource\("(.*?)"', page.read().decode())[1]
    deadline = time.monotonic() + PATIENCE
    received = []
    with urlopen(urljoin(url, events_path), timeout=PATIENCE) as events:  # noqa: S310
        for line in events:
            received.append(line.decode())
            if text in received[-1]:
                return
            assert time.monotonic() < deadline, received
    raise AssertionError("the preview ended")


def test_the_missing_page_of_a_new_language_asks_for_a_restart(tmp_path):
    project = make_project(tmp_path, "en,uk")
    with preview(project) as (url, _):
        configure(project, locales=["en", "uk", "de"])

        wait_for_notice(f"{url}de/{LAMP}", "restart `apiglot serve` to see de")


@pytest.mark.parametrize("has_project", [False, True])
def test_a_mistyped_reference_is_shown_in_the_browser(tmp_path, capfd, has_project):
    write_shop(tmp_path, "#/components/schemas/Address")
    if has_project:
        invoke("init", tmp_path, tmp_path / "shop.json")
    source = () if has_project else ("shop.json",)
    warning = "/Order/properties/address: $ref '#/components/schemas/Adress' has no target; did you mean Address?"

    with serving("apiglot", "serve", *source, "--port", "{port}", cwd=tmp_path) as url:
        wait_for_text(f"{url}en/", "Shop")
        write_shop(tmp_path, "#/components/schemas/Adress")
        if has_project:
            run(tmp_path, "sync")

        wait_for_notice(f"{url}en/", warning)

    assert 1 == capfd.readouterr().err.count(warning)


def test_saving_a_source_during_the_first_build_advises_sync(tmp_path):
    write_shop(tmp_path, "#/components/schemas/Address")
    invoke("init", tmp_path, tmp_path / "shop.json")
    write_files(tmp_path, {"hook.py": SAVING_HOOK, "mkdocs.en.yml": "hooks: [hook.py]"})
    log = tmp_path / "stderr.txt"

    with serving("apiglot", "serve", "--port", "{port}", cwd=tmp_path, log=log):
        wait_for_log(log, "out of date; run `apiglot sync`")


def test_the_folder_of_a_removed_language_is_not_written_until_the_language_returns(tmp_path):
    project = make_project(tmp_path, "en,uk,de")
    log = tmp_path / "stderr.txt"
    request = "no longer has de; restart `apiglot serve`"

    with preview(project, log=log) as (url, rebuild):
        configure(project, locales=["en", "uk"])
        (project / "docs/de").rename(tmp_path / "de")
        edit_entry(project, "uk", POWER, msgstr="Потужність.")
        wait_for_log(log, request)
        rebuild()
        write_files(project, {"docs/en/guide.md": "# Meanwhile\n"})
        wait_for_text(f"{url}en/guide/", "Meanwhile")
        rebuild()
        assert not (project / "docs/de").exists()

        (tmp_path / "de").rename(project / "docs/de")
        configure(project, locales=["en", "uk", "de"])
        wait_for_text(f"{url}uk/{LAMP}", "Потужність.")

    assert 1 == read_log(log).count(request)
    assert "docs_dir" not in read_log(log)


def test_it_says_that_it_replaces_an_edited_generated_page(tmp_path, capfd):
    project = make_project(tmp_path, "en,uk")
    with preview(project) as (url, _):
        with (project / "docs/uk/reference/light/lamp-v1.md").open("a", encoding="utf-8") as page:
            page.write("\nMy own sentence.\n")
        wait_for_text(f"{url}uk/{LAMP}", "My own sentence.")
        edit_entry(project, "uk", POWER, msgstr="Потужність.")
        # The page's field tree has the translation earlier, while its Markdown is still the edited one.
        wait_for_text(f"{url}uk/{LAMP}", "Потужність.", without="My own sentence.")

    assert ".apiglot/replaced" in capfd.readouterr().err


def read_banner(url):
    """Return the error that a page gets as soon as it is opened, or ""."""
    with urlopen(f"{url}en/reference/") as page:  # noqa: S310 - the preview
        events = re.search(r'EventSource\("/(.*?)"\)', page.read().decode())[1]
    with contextlib.suppress(TimeoutError), urlopen(url + events, timeout=0.5) as stream:  # noqa: S310
        return next(json.loads(line[5:])["error"] for line in stream if line.startswith(b"data:"))
    return ""


@pytest.mark.parametrize(
    ("source", "folder", "saved"),
    [
        ("api/openapi.yaml", "api/", "openapi.yaml"),
        ("api", "api/", "openapi.yaml"),
        ("api/o*.yaml", "api/", "openapi.yaml"),
        ("openapi.yaml", "", "parts/get.yaml"),
    ],
)
def test_saving_a_source_advises_sync(tmp_path, source, folder, saved):
    project = tmp_path / "project"
    invoke("init", project, "--locales", "en")
    files = {
        "openapi.yaml": "openapi: 3.1.0\ninfo: {title: Old, version: '1'}\npaths: {/a: {$ref: parts/a.yaml}}\n",
        "parts/a.yaml": "get: {$ref: 'get.yaml#/get'}\n",
        "parts/get.yaml": "get: {tags: [Old], responses: {'200': {description: Done.}}}\n",
    }
    write_files(project, {folder + name: text for name, text in files.items()})
    configure(project, sources={"api": source})
    run(project, "sync")
    log = tmp_path / "stderr.txt"
    with serving("apiglot", "serve", "--port", "{port}", cwd=project, log=log) as url:
        wait_for_text(f"{url}en/reference/", "Old")
        assert "apiglot sync" not in read_log(log)

        write_files(project, {folder + saved: files[saved].replace("Old", "New")})
        wait_for_log(log, "out of date; run `apiglot sync`")

        wait_until(lambda: "out of date; run `apiglot sync`" in read_banner(url))

        run(project, "sync")
        wait_for_text(f"{url}en/reference/", "New")
        wait_until(lambda: not read_banner(url))
