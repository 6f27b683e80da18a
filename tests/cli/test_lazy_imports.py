"""On Python 3.15, the command loads Apiglot's modules lazily. A preview and other programs do not."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.skipif(sys.version_info < (3, 15), reason="lazy imports are new in Python 3.15")

COMMAND = """
import sys
from apiglot.__main__ import run

before = sys.get_lazy_imports()
try:
    run()
except SystemExit:
    print(before, sys.get_lazy_imports())
"""
UNPICKLE = """
import sys
from apiglot.commands.publishing.cache.models import unpickle_record
from apiglot.record import Record

del sys.modules["apiglot.model.api"]
print(type(unpickle_record(b"capiglot.model.api\\nApi\\n)R.", Record)).__name__)
"""


def run_script(script, *words):
    return subprocess.check_output([sys.executable, "-c", script, *words], text=True).splitlines()[-1]


@pytest.mark.parametrize(("command", "mode"), [("sync", "all"), ("serve", "normal")])
def test_only_a_short_command_is_lazy(command, mode):
    assert f"normal {mode}" == run_script(COMMAND, command, "--help")


def test_a_cached_record_loads_its_module():
    assert "Api" == run_script(UNPICKLE)
