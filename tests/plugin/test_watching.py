"""`mkdocs serve` rebuilds once for each save."""

import time

import pytest

from tests.site.projects import write_files
from tests.support.installed_commands import create_lanterns, read_log, serving, translate, wait_for_text

POLLING_SECONDS = 0.5
"""How often MkDocs looks for changes."""


@pytest.mark.slow
@pytest.mark.parametrize(("config", "prefix"), [("mkdocs.yml", "uk/"), ("only.yml", "")])
def test_generated_files_start_no_further_build(tmp_path, config, prefix):
    project = create_lanterns(tmp_path / "project")
    write_files(project, {"only.yml": "INHERIT: mkdocs.yml\ndocs_dir: docs/uk\n"})
    command = ("mkdocs", "serve", "--livereload", "--config-file", config, "--dev-addr", "127.0.0.1:{port}")
    model = project / "model/light/lantern-v1.yaml"
    log = tmp_path / "stderr.txt"

    with serving(*command, cwd=project, log=log) as url:

        def count_builds(page, text):
            wait_for_text(f"{url}{prefix}{page}", text)
            # Nothing announces that no build follows.
            time.sleep(3 * POLLING_SECONDS)
            return read_log(log).count("Detected file changes")

        assert 0 == count_builds("reference/light/lantern-v1/", "Lantern")
        translate(project, "Свіже")
        assert 1 == count_builds("reference/light/lantern-v1/", "Свіже")
        renamed = model.read_text(encoding="utf-8").replace("Lantern", "Torch")
        model.rename(model.with_name("torch-v1.yaml")).write_text(renamed.replace("name.Torch", "name.Lantern"))
        assert 2 == count_builds("reference/light/torch-v1/", "Torch")
        write_files(project, {"docs/uk/reference/light/ours.md": "Наша сторінка."})
        assert 3 == count_builds("reference/light/ours/", "Наша сторінка.")
