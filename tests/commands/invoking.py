"""Run a command in a folder."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import chdir
from functools import partial

from apiglot.cli import main
from click.testing import CliRunner


def invoke(folder, command):
    run = partial(CliRunner().invoke, main, command.split(), catch_exceptions=False)
    with chdir(folder), ThreadPoolExecutor(1) as pool:
        # `translate` starts an event loop, and Playwright leaves one running in the main thread.
        return pool.submit(run).result() if command.startswith("translate") else run()
