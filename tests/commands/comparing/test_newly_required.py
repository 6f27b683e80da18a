"""A new `required` in a stable type of Kubernetes passes the diff only if an import wrote it."""

import pytest

from tests.i18n.projects import invoke, run
from tests.kubernetes.stages.documents import STORAGE_CLASS, kubernetes, save
from tests.support.git_commands import git

pytestmark = pytest.mark.slow


def import_storage_class(project, required):
    document = kubernetes(36, kinds=(STORAGE_CLASS,))
    document["definitions"][STORAGE_CLASS]["required"] = required
    run(project, "import", save(project, document), "--only", "storage")


def commit(project):
    git(project, "add", "--all")
    git(project, "commit", "--message", "Change the model")


@pytest.mark.parametrize("revisions", [["HEAD~"], ["HEAD~", "HEAD"]])
def test_a_mark_that_was_typed_into_an_imported_file_fails(tmp_path, revisions):
    invoke("init", tmp_path, "--locales", "en")
    git(tmp_path, "init")
    import_storage_class(tmp_path, [])
    commit(tmp_path)
    import_storage_class(tmp_path, ["provisioner"])
    file = tmp_path / "model/storage/storage-class-v1.yaml"
    file.write_text(file.read_text().replace("- name: reclaimPolicy", "- name: reclaimPolicy\n    required: true"))
    commit(tmp_path)

    output = run(tmp_path, "diff", *revisions, "--api-only", code=1)

    assert "Breaking: StorageClass.reclaimPolicy became required" in output
    assert "warning StorageClass.provisioner became required" in output
