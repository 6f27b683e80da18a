"""The REST documents of the test data, and their sites."""

from apiglot.project import Project

from tests.support.command_line import run_apiglot

SMALL_DOCUMENTS = ("rest/museum.yaml", "rest/petstore.yaml", "rest/starter/openapi.yaml")
CORE_DOCUMENTS = (
    *SMALL_DOCUMENTS,
    "rest-large/docker.yaml",
    "rest-large/harbor.yaml",
    "rest-large/openai.yaml",
    "rest-large/qdrant.json",
    "rest-large/qdrant-1.15.json",
    "rest-large/qdrant-1.16.json",
)
REST_DOCUMENTS = (
    *CORE_DOCUMENTS,
    "rest-wide/adyen-checkout.yaml",
    "rest-wide/netlify.yaml",
    "translated/dify/current/en.json",
    "translated/freee-invoice.ja.yaml",
)


def build_real_site(once, data, name):
    """Return the site of a document, which is built once for a run. Do not change it."""

    def build(folder):
        run_apiglot("build", data / name, "--site", folder / "site", "--strict")

    return once(f"site-{name.replace('/', '-')}", build)[0] / "site"


def generate(folder, source):
    project = Project.load(folder)
    project.import_sources(source)
    project.generate(locales=["en"])
    return {
        path.stem: path.read_text()
        for path in sorted(
            (folder / "docs/en/reference").rglob("*.md"), key=lambda path: (path.parent.name == "definitions", path)
        )
    }
