"""Record the releases of a small project, and list the entries that readers see."""

import json

from apiglot.project import Project

from tests.commands.comparing.overlaid import update_oven
from tests.commands.privacy.projects import configure
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git
from tests.support.small_sources import write

OK = {"200": {"description": "OK"}}


def format_api(paths, **components):
    operations = {path: {"get": {"responses": OK, **operation}} for path, operation in paths.items()}
    info = {"title": "Sheds", "version": "1"}
    return json.dumps({"openapi": "3.0.3", "info": info, "paths": operations, "components": components})


def record_documents(top, old, new, **settings):
    write(top, {"old.json": old, "api.json": new})
    run_apiglot("init", ".", "api.json", "--locales", "en")
    configure(top, **settings)
    run_apiglot("diff", "old.json", "--api-only", "--record", "1.1")


def list_entries(top):
    (release,) = Project(top).visible.api.releases
    return [(change.rule, change.label, change.base, change.revision) for change in release.changes]


def release(top, name, *fields, exit_code=0):
    update_oven(top, *fields)
    output = run_apiglot("diff", "HEAD", "--api-only", "--record", name, exit_code=exit_code).output
    git(top, "add", "--all")
    git(top, "commit", "-qm", name)
    return output
