"""An address that was published stays, whatever is imported later."""

from pathlib import Path

import pytest
from apiglot.workspace.state import ProjectState

from tests.support.command_line import Apiglot

DEFINITION = """\
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {{name: {plural}.{group}}}
spec:
  group: {group}
  scope: Namespaced
  names: {{kind: {kind}, plural: {plural}}}
  versions:
  - name: {version}
    served: true
    storage: true
    schema: {{openAPIV3Schema: {{type: object, properties: {{spec: {{type: object}}}}}}}}
"""


def bring(project: Path, apiglot: Apiglot, *kinds: tuple[str, str], version: str = "v1") -> None:
    """Imports a definition of each (group, kind), in one document named after the first."""
    texts = [
        DEFINITION.format(group=group, kind=kind, plural=f"{kind.lower()}s", version=version) for group, kind in kinds
    ]
    document = project / f"{kinds[0][0]}.yaml"
    document.write_text("---\n".join(texts), encoding="utf-8")
    result = apiglot("--project", project, "import", document)
    assert 0 == result.exit_code, result.stderr


def addresses(project: Path) -> set[str]:
    """Every address of a kind or group, redirects included, without `reference/`."""
    outline = ProjectState(project).outline
    found = {page.src_uri.removesuffix(".md").removesuffix("index") for page in outline.pages}
    return {each.removeprefix("reference/").rstrip("/") for each in (*found, *(each.uri for each in outline.redirects))}


@pytest.mark.parametrize("later", ["apps.example.com", "apps.zoo.org"])
def test_the_first_group_keeps_its_short_folder_and_the_second_gets_the_long_one(
    project: Path, apiglot: Apiglot, later: str
):
    bring(project, apiglot, ("apps.kruise.io", "CloneSet"))
    published = addresses(project)

    bring(project, apiglot, (later, "Thing"))

    assert {"apps", "apps/clone-set", "apps/clone-set-v1"} <= published <= addresses(project)
    assert {later, f"{later}/thing", f"{later}/thing-v1"} <= addresses(project)


def test_importing_again_keeps_the_folders(project: Path, apiglot: Apiglot):
    bring(project, apiglot, ("apps.kruise.io", "CloneSet"))
    bring(project, apiglot, ("apps.example.com", "Thing"))
    published = addresses(project)

    bring(project, apiglot, ("apps.kruise.io", "CloneSet"))

    assert published == addresses(project)


def test_a_model_from_before_folders_were_recorded_keeps_them_too(project: Path, apiglot: Apiglot):
    bring(project, apiglot, ("apps.kruise.io", "CloneSet"))
    header = project / "model/api.yaml"
    header.write_text(header.read_text(encoding="utf-8").partition("groups:")[0], encoding="utf-8")
    published = addresses(project)

    bring(project, apiglot, ("apps.example.com", "Thing"))

    assert published <= addresses(project)


def test_a_version_that_is_no_longer_served_leads_to_the_one_that_is(project: Path, apiglot: Apiglot):
    bring(project, apiglot, ("apps.kruise.io", "CloneSet"), version="v1alpha1")
    published = addresses(project)

    for version in ("v1beta1", "v1"):
        bring(project, apiglot, ("apps.kruise.io", "CloneSet"), version=version)

    redirects = {redirect.uri: redirect.target for redirect in ProjectState(project).outline.redirects}
    assert "apps/clone-set-v1alpha1" in published
    assert "reference/apps/clone-set-v1.md" == redirects["reference/apps/clone-set-v1alpha1/"]
    assert "reference/apps/clone-set-v1.md" == redirects["reference/apps/clone-set-v1beta1/"]


def test_groups_that_come_together_have_their_full_names_and_what_the_short_one_led_to_leads_on(
    project: Path, apiglot: Apiglot
):
    bring(project, apiglot, ("apps.kruise.io", "CloneSet"), ("apps.example.com", "Thing"))

    assert {"apps.kruise.io/clone-set-v1", "apps.example.com/thing-v1"} <= addresses(project)
    assert {"apps", "apps/print", "apps/clone-set", "apps/clone-set-v1", "apps/thing"} <= addresses(project)
