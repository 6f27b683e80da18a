"""A project with the API console."""

from apiglot.project import Project

from tests.rest.pages import OK, describe_api

PLANT = {"post": {"summary": "Plant a plot", "tags": ["plots"], "responses": OK}}
DOCUMENT = describe_api({"/plots": PLANT}, webhooks={"ripe": PLANT}, servers=[{"url": "https://plots.example/v1"}])


def configure(folder, settings="console: true"):
    file = folder / "apiglot.yml"
    file.write_text(
        file.read_text(encoding="utf-8").partition("\n# test")[0] + f"\n# test\n{settings}\n", encoding="utf-8"
    )
    return Project.load(folder)
