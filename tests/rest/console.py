"""A project with the API console, and a substitute for its script."""

from apiglot.project import Project

from tests.rest.pages import OK, describe_api

SCRIPT = "window.Scalar = {};"
PLANT = {"post": {"summary": "Plant a plot", "tags": ["plots"], "responses": OK}}
DOCUMENT = describe_api({"/plots": PLANT}, webhooks={"ripe": PLANT}, servers=[{"url": "https://plots.example/v1"}])


def configure(folder, settings="console: scalar.js"):
    file = folder / "apiglot.yml"
    file.write_text(
        file.read_text(encoding="utf-8").partition("\n# test")[0] + f"\n# test\n{settings}\n", encoding="utf-8"
    )
    return Project.load(folder)
