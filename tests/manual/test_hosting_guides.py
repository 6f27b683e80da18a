"""The manual's recipes for hosts work, those for nginx in a real nginx, and its stated limits hold."""

import http.client
import re
import shutil
from contextlib import closing
from urllib.parse import urljoin, urlsplit

import pytest
import yaml
from apiglot.site.csp import POLICY_FILE, hash_scripts

from tests.rest.console import DOCUMENT, configure
from tests.rest.downloads import create_project
from tests.site.projects import write_files
from tests.support.guide_runner import blocks
from tests.support.installed_commands import serving
from tests.support.programs import run_program
from tests.support.unprivileged import run_python_unprivileged

pytestmark = pytest.mark.slow

SUBPATH = "/docs/api"
OWN_THEME = {
    "mkdocs.en.yml": "theme: {custom_dir: theme}\nextra: {analytics: {provider: google, property: G-0}}\n",
    "theme/404.html": '{% extends "main.html" %}{% block content %}OUR-404{% endblock %}',
    "theme/main.html": '{% extends "base.html" %}{% block extrahead %}<meta name="OUR-TAG">{% endblock %}',
}


def find_block(guide, text):
    return next(block.text for block in blocks(guide) if text in block.text)


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    """A site with a console, built by the command for Read the Docs."""
    root = tmp_path_factory.mktemp("hosted")
    create_project(root, DOCUMENT)
    configure(root)
    write_files(root, OWN_THEME)
    [command] = yaml.safe_load(find_block("hosts", "READTHEDOCS"))["build"]["jobs"]["build"]["html"]
    variables = (f"READTHEDOCS_OUTPUT={root}/out", f"READTHEDOCS_CANONICAL_URL=https://example.org{SUBPATH}/")
    run_program("env", *variables, "sh", "-ec", command, cwd=root)
    return (root / "out/html").rename(root / "site")


@pytest.fixture
def nginx(root):
    program = shutil.which(root / "build/nginx/sbin/nginx") or shutil.which("nginx")
    if not program:
        pytest.skip("no nginx; see tests/README.md")
    return str(program)


def serve_with_nginx(nginx, site, folder, subpath):
    """Put the manual's blocks together as it says, and return a context in which nginx runs them."""
    (folder / "snippets").mkdir()
    run_program("sh", "-ec", find_block("security", "/etc/nginx").replace("/etc/nginx", str(folder)), cwd=site.parent)
    security = find_block("security", "include snippets")
    block = find_block("publishing", "alias" if subpath else "server_name").removesuffix("}\n") + security + "}\n"
    server = f"server {{\n{block}}}" if subpath else block
    rewrite = find_block("moving-a-site", "rewrite")
    server = server.replace("server {", f"server {{ include listen.conf; {rewrite}")
    server = server.replace(SUBPATH, subpath).replace("/var/www/reference", str(site))
    paths = "".join(f"{name}_temp_path tmp;" for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    types = "types { text/html html; text/plain txt; text/css css; text/javascript js; image/svg+xml svg; }"
    settings = f"access_log off; default_type application/octet-stream; {types} {paths} {server}"
    # As root, conda-forge's build would look for the group `nobody`, which Debian lacks.
    process = "user daemon; daemon off; master_process off; pid pid;"
    write_files(folder, {"nginx.conf": f"{process} events {{}} http {{ {settings} }}"})
    start = 'echo "listen 127.0.0.1:{port};" > listen.conf; exec "$0" -p "$PWD" -c nginx.conf -e stderr'
    return serving("sh", "-c", start, nginx, cwd=folder)


@pytest.mark.nginx
@pytest.mark.parametrize("subpath", ["", SUBPATH])
def test_nginx_serves_the_site_with_its_types_and_policies(nginx, site, tmp_path, subpath):
    policy = (site / POLICY_FILE).read_text().strip()
    expected = {
        "uk/": (200, "uk/index.html", "text/html", policy),
        "uk/gone/": (404, "404.html", "text/html", policy),
        "uk/gone.md": (404, "404.html", "text/html", policy),
        "uk/index.md": (200, "uk/index.md", "text/plain", policy),
        "uk/llms.txt": (200, "uk/llms.txt", "text/plain", policy),
        "uk/console/": (200, "uk/console/index.html", "text/html", policy),
    }
    with (
        serve_with_nginx(nginx, site, tmp_path, subpath) as host,
        closing(http.client.HTTPConnection(urlsplit(host).netloc, timeout=30)) as connection,
    ):
        for url, (status, file, content_type, header) in expected.items():
            connection.request("GET", f"{subpath}/{url}")
            response = connection.getresponse()
            assert (response.status, response.read()) == (status, (site / file).read_bytes()), url
            assert response.getheader("Content-Type") == f"{content_type}; charset=utf-8", url
            assert response.getheader("Content-Security-Policy") == header, url
            assert response.getheader("X-Content-Type-Options") == "nosniff", url

        connection.request("GET", f"{subpath}/images/a.svg")
        assert connection.getresponse().getheader("Location") == urljoin(host, f"{subpath}/en/images/a.svg")


def test_the_workflow_for_pages_uploads_hidden_files():
    steps = yaml.safe_load(find_block("publishing", "deploy-pages"))["jobs"]["deploy"]["steps"]

    [upload] = (step for step in steps if "upload-pages-artifact" in step["uses"])
    assert upload["with"]["include-hidden-files"] is True


def test_a_failed_deployment_to_pages_can_be_run_again():
    """deploy-pages refuses a name that two attempts have uploaded."""
    *_, upload, deploy = yaml.safe_load(find_block("publishing", "deploy-pages"))["jobs"]["deploy"]["steps"]

    assert "github.run_attempt" in upload["with"]["name"]
    assert upload["with"]["name"] == deploy["with"]["artifact_name"]


@pytest.mark.parametrize(("page", "text"), [("404.html", b"OUR-404"), ("index.html", b"OUR-TAG")])
def test_theme_overrides_change_a_language_but_not_the_root(site, page, text):
    assert text in (site / "en" / page).read_bytes()
    assert text not in (site / page).read_bytes()


def test_the_policy_does_not_allow_the_themes_analytics(site):
    [code] = re.findall(r'<script id="__analytics">(.*?)</script>', (site / "en/index.html").read_text("utf-8"))

    assert hash_scripts(f"<script>{code}</script>")[0] not in (site / POLICY_FILE).read_text()


def test_a_read_only_checkout_is_refused_and_its_copy_builds(site, tmp_path):
    checkout = shutil.copytree(site.parent, tmp_path / "checkout", ignore=shutil.ignore_patterns(".apiglot*", "site"))
    run_program("chmod", "-R", "a-w", ".", cwd=checkout)
    try:
        refused = run_python_unprivileged("-m", "apiglot", "build", "--project", checkout, "--site", tmp_path / "out")
        run_program(
            "env",
            f"TMPDIR={tmp_path}",
            f"OUTPUT={tmp_path}/out",
            "sh",
            "-ec",
            find_block("hosts", "mktemp"),
            cwd=checkout,
        )
    finally:
        run_program("chmod", "-R", "u+w", ".", cwd=checkout)

    assert refused.returncode == 3
    assert ".apiglot.lock: cannot be written" in refused.stderr
    assert (tmp_path / "out/uk/index.html").is_file()
