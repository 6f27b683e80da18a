"""The `only` setting states once which kinds a project imports."""

import pytest
from apiglot import Project

from tests.i18n.projects import configure, invoke, run
from tests.kubernetes.stages.documents import DEVICE_CLASS, POD, STORAGE_CLASS, kubernetes, save, widget
from tests.support.small_sources import rest_document, snapshot

pytestmark = pytest.mark.slow

LISTED = ["core/v1/Pod", "storage"]


def save_release(project, release, name="", kinds=(POD, STORAGE_CLASS, DEVICE_CLASS)):
    return save(project, kubernetes(release, kinds=kinds), name or f"kubernetes-1.{release}.json")


def list_kinds(project):
    return sorted(page.kind for page in Project.load(project).imported.resources)


def save_crd(project, group, kind):
    crd = widget(size={"type": "string"})
    crd["metadata"]["name"] = f"{kind.lower()}s.{group}"
    crd["spec"] |= {"group": group, "names": {"kind": kind, "plural": f"{kind.lower()}s"}}
    return save(project, crd, f"crds/{kind}.json").parent


@pytest.fixture
def project(tmp_path):
    invoke("init", tmp_path, "--locales", "en")
    configure(tmp_path, only=LISTED)
    run(tmp_path, "import", save_release(tmp_path, 35), "--update")
    return tmp_path


def test_one_import_takes_in_the_next_release(project):
    run(project, "import", save_release(project, 36), "--update")

    assert ["Pod", "StorageClass"] == list_kinds(project)
    assert ["1.36"] == [source.version for source in Project.load(project).imported.sources]
    assert "warning" not in run(project, "check")


def test_sync_follows_a_tracked_document_and_the_setting(project):
    save_release(project, 36, "kubernetes-1.35.json")
    configure(project, only=["core", "resource"])
    run(project, "check", code=1)

    output = run(project, "sync")

    assert ["DeviceClass", "Pod"] == list_kinds(project)
    assert "removed: 1 kind that `only` does not list: storage.k8s.io/v1 StorageClass" in output
    run(project, "check")


def test_a_kind_that_the_option_adds_is_removed_with_the_true_reason(project):
    document = project / "kubernetes-1.35.json"

    assert "add resource.k8s.io/v1beta1/DeviceClass to `only`" in run(project, "import", document, "--only", "resource")
    assert "DeviceClass" in list_kinds(project)
    output = run(project, "import", document)

    assert "1 kind that `only` does not list" in output
    assert "no longer has" not in output


def test_a_selector_that_matches_nothing_stops_the_import(project):
    document = save_release(project, 35, kinds=(POD, STORAGE_CLASS))
    configure(project, only=["core", "resource"])
    before = snapshot(project)

    assert "`only` lists resource, which no source has" in run(project, "import", document, code=3)
    assert before == snapshot(project)


def test_crds_and_rest_sources_need_no_entry(project):
    # The selector `storage` also matches the first label of this group.
    save_crd(project, "storage.example.com", "Shelf")
    run(project, "import", save_crd(project, "light.example.com", "Lamp"))
    shop = project / "shop.yaml"
    shop.write_text(rest_document("/books"))

    assert "warning: `only`" not in run(project, "import", shop)
    run(project, "sync")

    assert ["Lamp", "Pod", "Shelf", "StorageClass"] == list_kinds(project)
    assert ["GET /books"] == [operation.request for operation in Project.load(project).imported.standalone_operations]
    run(project, "check")


def test_the_full_name_of_a_custom_group_narrows_its_source(project):
    save_crd(project, "heat.example.com", "Oven")
    configure(project, only=[*LISTED, "light.example.com"])

    run(project, "import", save_crd(project, "light.example.com", "Lamp"))

    assert ["Lamp", "Pod", "StorageClass"] == list_kinds(project)


def test_a_misspelled_custom_group_is_reported_and_then_stops_sync(project):
    configure(project, only=[*LISTED, "ligth.example.com"])

    output = run(project, "import", save_crd(project, "light.example.com", "Lamp"))

    assert "warning: `only` lists ligth.example.com" in output
    assert "ligth.example.com" in run(project, "sync", code=3)
    assert "ligth.example.com" in run(project, "check", code=3)


def test_an_unlisted_hand_written_kind_has_not_left_the_source(project):
    file = project / "model/storage/storage-class-v1.yaml"
    file.write_text("".join(line for line in file.read_text().splitlines(True) if not line.startswith("source:")))
    run(project, "sync")

    configure(project, only=["core/v1/Pod"])

    assert "review:" not in run(project, "sync")
    assert ["Pod", "StorageClass"] == list_kinds(project)
    assert "source-differs" not in run(project, "check")


def test_the_setting_applies_without_a_model(tmp_path):
    project = Project.from_sources(save_release(tmp_path, 35), settings={"only": ["storage"]})

    assert ["StorageClass"] == [page.kind for page in project.api.resources]


@pytest.mark.parametrize("selector", ["apps/v1/Deployment/scale", "apps/", "apps/v1, batch/v1"])
def test_a_malformed_selector_is_refused(tmp_path, selector):
    (tmp_path / "apiglot.yml").write_text(f"only: ['{selector}']")

    assert "is not GROUP[/VERSION[/KIND]]" in run(tmp_path, "check", code=3)
