"""The host's files reach the root of the site, and nothing else of the docs folder does."""

import shutil

import pytest
from apiglot.site.assembly.root import write_root
from apiglot.site.assembly.staging import publish
from apiglot.site.records import BuiltLocale

from tests.commands.checking.site_inputs import BASE, check
from tests.site.projects import contents, new_project, write_files
from tests.support.guide_runner import blocks
from tests.support.programs import capture_output, run_program

SECURITY = ".well-known/security.txt"
HOST_FILES = {
    *("CNAME", "robots.txt", "llms.txt", "_redirects", "_headers", "favicon.ico", SECURITY, ".well-known/a/b"),
    *("google0123.html", "BingSiteAuth.xml", "yandex_0a1b.html", "naver0a1b.html", "baidu_verify_codeva-Xy1.html"),
}
OTHERS = {"index.html", "404.html", "google-ads.html", "googledocs.html", ".env", ".well-known/.keep", "a/_headers"}


@pytest.fixture
def site(tmp_path):
    return new_project(tmp_path / "project", {}, ("en",))


def add(site, *names):
    write_files(site.project / "docs", dict.fromkeys(names, "copied"))


def publish_root(site):
    staged = site.project / "staged"
    shutil.rmtree(staged, ignore_errors=True)
    built = BuiltLocale(locale="en", language="en", site_name="Lamps", site_url="https://example.org/en/")
    return write_root(staged, (built,), site) + publish(staged, site.site_dir)


def list_copies(site):
    return {path for path, content in contents(site.site_dir).items() if content == b"copied"}


def test_only_the_hosts_files_are_copied(site):
    add(site, *HOST_FILES, *OTHERS)

    assert publish_root(site) == ()
    assert list_copies(site) == HOST_FILES


@pytest.mark.parametrize("file", ["mkdocs.yml", "mkdocs.en.yml"])
def test_exclusions_apply_except_to_the_files_that_are_always_copied(site, file, monkeypatch):
    add(site, "robots.txt", SECURITY, "_headers", "_redirects", "favicon.ico")
    monkeypatch.setenv("PRIVATE", "*.txt\n/_headers")
    write_files(site.project, {file: "exclude_docs: !ENV PRIVATE\ndraft_docs: '*.ico'\n"})

    publish_root(site)

    assert list_copies(site) == {"robots.txt", "_redirects"}


@pytest.mark.parametrize("folder", [".well-known", ".well-known/keys"])
def test_only_the_files_that_are_always_copied_follow_a_link_out_of_the_project(site, tmp_path, folder):
    write_files(tmp_path, {"outside/file": "copied", "project/rules": "copied"})
    links = {"CNAME": "outside/file", "_headers": "outside/file", "_redirects": "project/rules", folder: "outside"}
    for name, target in links.items():
        (site.project / "docs" / name).parent.mkdir(exist_ok=True)
        (site.project / "docs" / name).symlink_to(tmp_path / target)

    notices = publish_root(site)

    assert list_copies(site) == {"CNAME", "_redirects"}
    assert [notice.split()[0] for notice in notices] == [f"docs/{folder}", "docs/_headers"]


def test_circular_and_broken_links_are_skipped(site):
    add(site, SECURITY)
    for name, target in {"up": "..", "self": "self", "gone": "nothing"}.items():
        (site.project / "docs/.well-known" / name).symlink_to(target)

    publish_root(site)

    assert list_copies(site) == {SECURITY}


def test_a_copy_yields_to_the_owners_file_in_every_build(site, tmp_path):
    add(site, "_headers", "_redirects", "favicon.ico", SECURITY)
    write_files(site.site_dir, {"_headers": "mine", "favicon.ico": "copied"})
    (site.site_dir / ".well-known").symlink_to(tmp_path / "project/docs/en")

    for _ in range(2):
        assert [notice.split()[0] for notice in publish_root(site)] == [SECURITY, "_headers"]
    assert (site.site_dir / "_headers").read_text() == "mine"
    assert not (site.site_dir / SECURITY).exists()

    shutil.rmtree(site.project / "docs")
    publish_root(site)
    assert list_copies(site) == {"favicon.ico"}


@pytest.mark.slow
def test_mkdocs_build_replaces_only_its_own_hidden_files(site):
    add(site, ".well-known/old/key", ".well-known/kept")
    publish_root(site)
    (site.project / "docs/.well-known/old/key").unlink()
    add(site, SECURITY)
    write_files(site.site_dir, {SECURITY: "mine"})

    output = capture_output("mkdocs", "build", "--strict", cwd=site.project)

    assert f"{SECURITY} was not copied" in output
    assert contents(site.site_dir / ".well-known") == {"kept": b"copied", "security.txt": b"mine"}
    assert not (site.site_dir / ".well-known/old").exists()
    assert SECURITY not in (site.site_dir / ".apiglot-site").read_text()


@pytest.mark.parametrize("rules", ["", "/en/*\n  X-A: b", "/*\r\n  X-A: b\r\n"])
def test_the_recipe_for_the_policy_keeps_the_owners_headers(site, rules):
    [recipe] = (block.text for block in blocks("security") if "site/_headers" in block.text)
    write_files(site.project, {"docs/_headers": rules} if rules else {})

    for _ in range(2):
        assert publish_root(site) == ()
        run_program("sh", "-ec", recipe, cwd=site.project)

    header = f"  Content-Security-Policy: {(site.site_dir / 'content-security-policy.txt').read_text()}"
    text = (site.site_dir / "_headers").read_text()
    assert text.replace(header, "").splitlines() == ["/*", *rules.splitlines()]
    assert text.count(header) == text.splitlines().count("/*")


def test_check_names_the_files_that_are_only_in_a_languages_folder(tmp_path):
    misplaced = [f"docs/en/{SECURITY}", "docs/en/CNAME", "docs/uk/_redirects"]
    fine = ["en/favicon.ico", "en/llms.txt", "en/robots.txt", "robots.txt", "en/guides/CNAME", "en/_headers"]
    files = dict.fromkeys([*misplaced, *(f"docs/{name}" for name in fine)], "x")

    findings = check(tmp_path, files | {"mkdocs.yml": f"{BASE}draft_docs: _headers\n"})

    assert sorted(tuple(finding[:3]) for finding in findings) == [
        ("warning", "host-file-misplaced", f"{path}:0") for path in misplaced
    ]
