"""Projects from the documents in tests/specs/private/, whose private words start with `zq`."""

import gzip
import re
from pathlib import Path

import yaml

from tests.support.command_line import run_apiglot
from tests.support.git_commands import git
from tests.support.small_sources import write

SPECS = Path(__file__).parents[2] / "specs/private"
MARK = re.compile(r"(?<=internal: )true")
HIDE = {
    "swagger": ["GET /zqoperation", "parameters/zqparameter", "*.zqform", "Order.zqfield", "Zqtype"],
    "crds": ["*.Zqkind", "*.Lamp.spec.zq*", "*.zqkey"],
    "written": ["GET /zqoperation", "parameters/zqparameter", "Book.zqfield"],
}
"""The patterns that select the same parts as the marks of a document."""
REFUSAL = "nothing was published"
SHOP = """\
openapi: 3.1.0
info: {title: Shop, version: "1"}
paths:
  /orders:
    get:
      summary: List orders
      responses:
        "200": {description: Fine., content: {application/json: {schema: {$ref: "#/components/schemas/Order"}}}}
components:
  schemas:
    Order:
      type: object
      properties:
        id: {type: string}
"""
WITH_MARGIN = SHOP + "        zqmargin: {type: string}\n"
LIBRARY = """\
discovery:
  title: Library
  tags: [Books, {name: Staff, internal: true}]
  operations:
    - {summary: List, tag: Books, method: GET, path: /books, responses: [{code: 200, description: Fine., type: Book}]}
    - {summary: zqwipe, tag: Staff, method: DELETE, path: /books, responses: [{code: 204, description: Done.}]}
definitions/book:
  definitions:
    - name: Book
      fields:
        - {name: id, type: string}
"""


def read_spec(name, *, is_marked=True):
    text = (SPECS / f"{name}.yaml").read_text(encoding="utf-8").partition("\n")[2]
    return text if is_marked else MARK.sub("false", text)


def write_model(root, text):
    write(root / "model", {f"{stem}.yaml": yaml.safe_dump(data) for stem, data in yaml.safe_load(text).items()})


def configure(root, **settings):
    path = root / "apiglot.yml"
    path.write_text(yaml.safe_dump(yaml.safe_load(path.read_text(encoding="utf-8")) | settings), encoding="utf-8")


def create_project(root, text, locales="en", **settings):
    """Import a document, or write the files of a hand-written model."""
    if text.startswith("discovery:"):
        run_apiglot("init", root, "--locales", locales)
        write_model(root, text)
    else:
        run_apiglot("init", ".", "api.yaml", "--locales", locales, cwd=write(root, {"api.yaml": text}))
    configure(root, **settings)
    run_apiglot("sync", cwd=root)
    return root


def read_files(files):
    """Return the names and the content of some files as one lowercase text, without the theme's own assets."""
    texts = []
    for file in files:
        if file.is_file() and not re.search(r"assets/(javascripts|stylesheets|images)/", file.as_posix()):
            data = gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()
            texts += (file.name, data.decode("utf-8", "replace"))
    return "\n".join(texts).lower()


def find_private_words(text):
    """Hexadecimal digests have no `z`, and a word in Base64 does not start after a separator and end in letters."""
    return set(re.findall(r"(?<![a-z0-9+])zq[a-z]{3,}\b", text))


def export(project, exit_code=0):
    """Pass the gate by the quickest way."""
    command = ("generate", "--format", "markdown", "--output", "out/{locale}")
    return run_apiglot(*command, cwd=project, exit_code=exit_code).output


def commit(project, tag):
    git(project, "add", "--all")
    git(project, "commit", "--quiet", "--message", tag)
    git(project, "tag", tag)
