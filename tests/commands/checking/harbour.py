"""A project with one hand-written kind, in English and Ukrainian."""

from tests.site.projects import write_files
from tests.support.command_line import run_apiglot

MODEL = "model/harbour/crane-v1.yaml"
CRANE = """\
kind: Crane
group: harbour.example.org
version: v1
plural: cranes
scope: Namespaced
operations: standard
definitions:
- name: Crane
  description: A crane lifts containers.
  fields:
  - {name: reach, type: string, description: The distance that the arm can cover.}
"""


def create_harbour(project, settings=""):
    run_apiglot("init", project, "--locales", "en,uk")
    write_files(project, {"apiglot.yml": f"locales: [en, uk]\n{settings}\n", MODEL: CRANE})
    run_apiglot("sync", cwd=project)
    return project
