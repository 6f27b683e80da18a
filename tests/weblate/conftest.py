"""A real Weblate with PostgreSQL and a Git daemon, all on 127.0.0.1. `make test-weblate` installs and runs it.

APIGLOT_WEBLATE names a virtual environment with Weblate. Set APIGLOT_WEBLATE_DATA to a folder to keep the database
between runs, since migrating it takes minutes.
"""

import json
import os
import secrets
import shutil
import socket
import subprocess
import tempfile
import time
from contextlib import ExitStack, contextmanager
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

import pytest

SETTINGS = """\
from weblate.settings_example import *

DATA_DIR = {data!r}
CACHE_DIR = DATA_DIR + "/cache"
SITE_DOMAIN = "127.0.0.1:{port}"
SITE_URL = "http://" + SITE_DOMAIN
SECRET_KEY = {secret!r}
DATABASES["default"].update(NAME="postgres", USER="weblate", HOST="127.0.0.1", PORT="{database_port}")
CACHES = dict.fromkeys(("default", "avatar"), dict(BACKEND="django.core.cache.backends.locmem.LocMemCache"))
SESSION_ENGINE = "django.contrib.sessions.backends.db"
CELERY_TASK_ALWAYS_EAGER = True
CELERY_BROKER_URL = "memory://"
CELERY_RESULT_BACKEND = None
EMAIL_BACKEND = "django.core.mail.backends.dummy.EmailBackend"
# These checks contact another host.
BACKGROUND_ADMIN_CHECKS = False
ENABLE_AVATARS = WEBSITE_REQUIRED = CREATE_GLOSSARIES = False
VCS_ALLOW_SCHEMES = {{"git"}}
VCS_ALLOW_HOSTS = {{"127.0.0.1"}}
LOGGING = dict(version=1, disable_existing_loggers=False)
"""
PREPARE = """\
import django, sys
django.setup()
from django.core.management import call_command
call_command("migrate", skip_checks=True, verbosity=0)
from rest_framework.authtoken.models import Token
from weblate.auth.models import User
user, _ = User.objects.get_or_create(username="olena", full_name="Olena", email="olena@example.org", is_superuser=True)
user.set_password(sys.argv[1])
user.save()
Token.objects.filter(user=user).delete()
Token.objects.create(user=user, key=sys.argv[1])
"""


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


@contextmanager
def serve(command, port, **options):
    with subprocess.Popen(command, **options) as process:
        try:
            while True:
                assert process.poll() is None, f"{command[0]} exited"
                with socket.socket() as probe:
                    if probe.connect_ex(("127.0.0.1", port)) == 0:
                        break
                time.sleep(0.2)
            yield
        finally:
            process.terminate()


def serve_postgres(folder, port):
    initdb = Path(shutil.which("initdb") or max(Path("/usr/lib/postgresql").glob("*/bin/initdb")))
    # PostgreSQL refuses to run as root.
    user = "nobody" if os.geteuid() == 0 else None
    if not folder.exists():
        folder.mkdir()
        if user:
            folder.parent.chmod(0o711)
            shutil.chown(folder, user)
        subprocess.run([initdb, "-U", "weblate", "-E", "UTF8", "-N", folder], user=user, cwd=folder, check=True)
    command = [initdb.with_name("postgres"), "-D", folder, "-F", "-h", "127.0.0.1", "-p", str(port), "-k", ""]
    return serve(command, port, user=user, cwd=folder)


@pytest.fixture(scope="session")
def port():
    return free_port()


@pytest.fixture(scope="session")
def token():
    """The API token of the test's user, and also the password."""
    return secrets.token_hex(16)


@pytest.fixture(scope="session")
def weblate(port, token):
    """Calls Weblate's REST API: `weblate("POST", "projects/", name=...)`."""
    if "APIGLOT_WEBLATE" not in os.environ:
        pytest.skip("run `make test-weblate`")
    programs = Path(os.environ["APIGLOT_WEBLATE"]).absolute() / "bin"
    database_port = free_port()

    def call(method, path, **body):
        headers = {"Authorization": f"Token {token}", "Content-Type": "application/json"}
        data = json.dumps(body).encode() if body else None
        request = Request(f"http://127.0.0.1:{port}/api/{path}", data, headers, method=method)
        try:
            with build_opener(ProxyHandler({})).open(request, timeout=180) as response:
                return json.load(response)
        except HTTPError as error:
            pytest.fail(f"{method} {path}: {error.code} {error.read()[:1000]}")

    with ExitStack() as stack:
        folder = Path(os.environ.get("APIGLOT_WEBLATE_DATA") or stack.enter_context(tempfile.TemporaryDirectory()))
        (folder / "data").mkdir(parents=True, exist_ok=True)
        settings = SETTINGS.format(data=str(folder / "data"), port=port, database_port=database_port, secret=token)
        (folder / "loop_settings.py").write_text(settings)
        env = {**os.environ, "PYTHONPATH": str(folder), "DJANGO_SETTINGS_MODULE": "loop_settings"}
        stack.enter_context(serve_postgres(folder / "database", database_port))
        subprocess.run([programs / "python", "-c", PREPARE, token], env=env, cwd=folder, check=True)
        command = [programs / "weblate", "runserver", "--noreload", "--skip-checks", f"127.0.0.1:{port}"]
        stack.enter_context(serve(command, port, env=env, cwd=folder))
        yield call


@pytest.fixture(scope="session")
def remote(tmp_path_factory):
    """The URL of an empty repository. Weblate does not accept file:// URLs."""
    folder, port = tmp_path_factory.mktemp("remote"), free_port()
    subprocess.run(["git", "init", "-q", "--bare", "-b", "main", folder / "site.git"], check=True)
    options = ["--listen=127.0.0.1", f"--port={port}", f"--base-path={folder}", "--export-all", "--enable=receive-pack"]
    with serve(["git", "daemon", *options], port):
        yield f"git://127.0.0.1:{port}/site.git"
