"""A description that only gained an opening with its field's name says the same, and keeps its translation."""

import pytest
from apiglot.i18n.merging.cosmetic import carry_translation

from tests.i18n.projects import edit_entry, make_project, read_entries, run, write_crd


@pytest.mark.parametrize(
    ("field", "old", "new"),
    [
        ("image", "Container image name.", "image is the container image name."),
        ("image", "The name of the image", "`image` is the name of the image."),
        ("path", "Path of the file.", "path is the path of the file."),
        ("os", "Specifies the system.", "os specifies the system."),
        ("ports", "Open ports.", "ports are open ports."),
        ("hostPID", "Uses the namespace of the host.", "hostPID uses the namespace of the host."),
        ("nodeName", "A request for a node.", "NodeName is a request for a node."),
    ],
)
def test_an_added_opening_keeps_the_translation(field, old, new):
    assert carry_translation("Переклад.", old, new, field) == "Переклад."


@pytest.mark.parametrize(
    ("field", "old", "new"),
    [
        ("not", "Allowed in a pod.", "not allowed in a pod."),
        ("minimum", "Depth of the queue.", "minimum depth of the queue."),
        ("default", "10 seconds.", "Default is 10 seconds."),
        ("image", "Container image name.", "name is the container image name."),
        ("image", "Container image name.", "image is not the container image name."),
        ("image", "Container image name.", "image is the container image tag."),
        ("image", "Container image name.", "image was the container image name."),
        ("size", "Limit of 10 Mb.", "size is the limit of 10 MB."),
        ("image", "image is the container image name.", "Container image name."),
        ("", "Container image name.", "image is the container image name."),
    ],
)
def test_any_other_change_does_not(field, old, new):
    assert carry_translation("Переклад.", old, new, field) is None


def test_only_the_first_paragraph_has_an_opening(tmp_path):
    project = make_project(tmp_path, "en,de", {"delay": "Time to wait.\n\n10 seconds."})
    edit_entry(project, "de", "Time to wait.", msgstr="Die Wartezeit.")
    edit_entry(project, "de", "10 seconds.", msgstr="10 Sekunden.")
    first, second = "delay is the time to wait.", "delay is 10 seconds."

    run(project, "import", write_crd(project, {"delay": f"{first}\n\n{second}"}), "--update")

    entries = read_entries(project, "de")
    assert (entries[first].state, entries[second].state) == ("translated", "outdated")


def test_a_doubt_holds_if_the_opening_is_taken_back(tmp_path):
    old, new = "Time to wait.", "delay is the time to wait."
    project = make_project(tmp_path, "en,de", {"delay": old})
    edit_entry(project, "de", old, msgstr="Die Wartezeit.")
    run(project, "import", write_crd(project, {"delay": new}), "--update")
    edit_entry(project, "de", new, flags=("fuzzy",), notes="Doubtful: wrong")

    run(project, "import", write_crd(project, {"delay": old}), "--update")

    assert read_entries(project, "de")[old].is_withdrawn
