"""TOUR.md is true: its examples give the values that it shows, and a real build takes the path that it describes."""

import doctest
import re
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from importlib import import_module
from inspect import unwrap
from operator import attrgetter
from pathlib import Path
from types import CodeType, FrameType, ModuleType

import pytest
from apiglot import Project

ROOT = Path(__file__).parents[2]
TOUR = (ROOT / "TOUR.md").read_text(encoding="utf-8")
FIELD_TOUR = TOUR.partition("## A shared parameter")[0]
FIELD_OR_BADGE = re.compile(r"'socket'|#Lamp-socket|socket of the bulb|Патрон лампочки|'immutable'")
ORIGINAL_ID = re.compile(r' data-original="\w+"')


def read_code_block(language: str) -> str:
    (text,) = re.findall(rf"^```{language}\n(.*?)^```$", TOUR, re.MULTILINE | re.DOTALL)
    return text


def list_named_functions(text: str) -> dict[str, ModuleType]:
    """Return the module of each function or method that the tour introduces as "`name` in [file](link)"."""
    modules = {}
    for name, path in re.findall(r"`([\w.]+)`\s+in\s+\[[^\]]+\]\(generator/([\w/]+)\.py\)", text):
        modules[name] = import_module(path.replace("/", "."))
    return modules


@contextmanager
def record_calls(watched: dict[CodeType, str]) -> Iterator[tuple[set[str], set[str]]]:
    """Collect the names of the watched functions that handle the field, and the templates that run."""
    functions: set[str] = set()
    templates: set[str] = set()

    def on_call(frame: FrameType, _event: str, _argument: object) -> Callable | None:
        code = frame.f_code
        if code.co_filename.endswith(".j2"):
            templates.add(code.co_filename.rpartition("templates/")[2])
        # Only the watched functions are traced further, which keeps the build fast.
        return on_step if code in watched else None

    def on_step(frame: FrameType, event: str, result: object) -> Callable:
        if event == "return" and FIELD_OR_BADGE.search(repr((frame.f_locals, result))):
            functions.add(watched[frame.f_code])
        return on_step

    previous = sys.gettrace()
    sys.settrace(on_call)
    try:
        yield functions, templates
    finally:
        sys.settrace(previous)


@pytest.mark.maintainer
@pytest.mark.slow
def test_the_examples_give_the_values_that_the_tour_shows(tmp_path):
    names = {"LAMP_YAML": read_code_block("yaml"), "LIGHT_PO": read_code_block("po"), "FOLDER": tmp_path}
    # doctest would take a closing fence for output.
    without_fences = re.sub(r"^```.*", "", TOUR, flags=re.MULTILINE)
    examples = doctest.DocTestParser().get_doctest(without_fences, names, "TOUR.md", "TOUR.md", 0)

    report: list[str] = []
    failed, attempted = doctest.DocTestRunner(verbose=False).run(examples, out=report.append)

    assert attempted
    assert not failed, "".join(report)


def test_each_function_is_defined_in_the_module_that_the_tour_names():
    modules = list_named_functions(TOUR)

    assert len(modules) == len(re.findall(r"`\s+in\s+\[", TOUR))
    for name, module in modules.items():
        assert module.__name__ == attrgetter(name)(module).__module__, name


def test_each_link_shows_the_path_that_it_leads_to():
    links = re.findall(r"\[([^\]]+)\]\((?:generator/apiglot|templates)/([^)]+)\)", TOUR)

    assert links
    assert [] == [(text, path) for text, path in links if text != path]


@pytest.mark.maintainer
@pytest.mark.slow
def test_a_build_takes_the_field_through_the_named_functions_and_templates(tmp_path):
    files = {
        "model/light/lamp-v1.yaml": read_code_block("yaml"),
        "locales/uk/LC_MESSAGES/light.po": read_code_block("po"),
    }
    Project.create(tmp_path, locales=("en", "uk"))
    for path, text in files.items():
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text(text, encoding="utf-8")

    watched = {}
    for name, module in list_named_functions(FIELD_TOUR).items():
        function = attrgetter(name)(module)
        # A result that another test has cached would hide the call.
        if hasattr(function, "cache_clear"):
            function.cache_clear()
        watched[unwrap(function).__code__] = name
    with record_calls(watched) as (functions, templates):
        Project.load(tmp_path).build(locales=["uk"])

    named_templates = set(re.findall(r"\]\(templates/([^)]+)\)", FIELD_TOUR))
    assert set(watched.values()) == functions
    assert named_templates
    assert named_templates <= templates

    (page,) = (tmp_path / "site").rglob("lamp-v1/index.html")
    html = ORIGINAL_ID.sub("", page.read_text(encoding="utf-8"))
    shown_html = re.findall(r"^<d[td]\b.*", ORIGINAL_ID.sub("", TOUR), re.MULTILINE)
    assert shown_html
    assert [] == [line for line in shown_html if line not in html]
