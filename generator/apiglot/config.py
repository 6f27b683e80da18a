"""The settings of a project: apiglot.yml as one record.

In: a project's folder. Out: its settings, checked down to the last key. What stands in the file is documented at the
attributes below, of which the JSON Schema is made by which editors complete it.
"""

from __future__ import annotations

import glob
import re
import shlex
from collections.abc import Callable, Collection, Iterator
from fnmatch import translate
from pathlib import Path, PurePosixPath
from typing import Literal

import msgspec

from apiglot.errors import ConfigError
from apiglot.model.paths import kebab
from apiglot.model.record import Record
from apiglot.model.yamlread import Limits, escaped, located, plain_data, record

FILE_NAME = "apiglot.yml"
SOURCE_LANGUAGE = "en"
PSEUDO_LOCALE = "xx"
"""The code of the pseudo-locale; no language has it."""

_LOCALE = re.compile(r"[a-z]{2,3}(?:[-_][A-Za-z0-9]{2,8})*\Z")
_SHIPPED_LANGUAGES = frozenset({"en", "uk", "ko", PSEUDO_LOCALE})
_DEEPEST_SCHEMA = 60
_NAMED_PROJECTS = 3

_KUBERNETES_IO = "https://kubernetes.io/docs/reference/kubernetes-api/definitions"
_PUBLISHED: dict[tuple[str, str], str] = {
    ("io.k8s.apimachinery.pkg.apis.meta.v1", "v1-meta"): (
        "Condition DeleteOptions FieldsV1 LabelSelector LabelSelectorRequirement ListMeta ManagedFieldsEntry MicroTime"
        " ObjectMeta OwnerReference Patch Preconditions ShardInfo Status StatusCause StatusDetails Time WatchEvent"
    ),
    ("io.k8s.api.core.v1", "v1"): (
        "LocalObjectReference NodeSelector NodeSelectorTerm ObjectReference Toleration TypedLocalObjectReference"
    ),
    ("io.k8s.api.autoscaling.v1", "v1-autoscaling"): "Scale",
    ("io.k8s.apimachinery.pkg.api.resource", "resource"): "Quantity",
}
"""Package and end of the address -> the types that the published Kubernetes reference describes.

Most APIs share them and few bring them along: a CRD alone says that an object has an ObjectMeta, not what that is.
"""
_KUBERNETES_REFERENCE = {
    f"{package}.{name}": f"{_KUBERNETES_IO}/{kebab(name)}-{suffix}/#{name}"
    for (package, suffix), names in _PUBLISHED.items()
    for name in names.split()
}
"""Full name of a definition -> its address on kubernetes.io."""


class Locale(Record, frozen=True, kw_only=True):
    """One language of the site."""

    code: str
    """`uk`, `pt-BR`: the name of its folders and the site's `lang`."""
    name: str = ""
    """Its own name for itself, as the language switcher shows it; empty: what Babel calls it."""
    offered_from: int = 0
    """A percentage of translated words. While there are fewer, the language is built, but no visitor is led there."""


class Group(Record, frozen=True, kw_only=True):
    """How one API group is shown."""

    name: str
    """`storage.k8s.io`; the core group is empty."""
    title: str = ""
    """Instead of the first segment of the name in title case."""
    order: int = 0
    """Groups stand by this number, then by title."""


class Texts(Record, frozen=True, kw_only=True):
    """What is done to the texts of the source documents."""

    drop_internal: bool = False
    """Leave out what follows a line `---`, `+kubebuilder:...` and TODO lines; the import counts them."""
    infer_badges: bool = True
    """Add badges for facts that a description states: default, immutable, read-only, deprecated, alpha or beta."""


class TranslationSettings(Record, frozen=True, kw_only=True):
    """The translations that are published."""

    built_in: bool = True
    """Use Apiglot's built-in translations of Kubernetes descriptions where the project has none."""
    publish_drafts: bool = False
    """Publish unreviewed drafts, with a label and the English text one click away."""


class Diff(Record, frozen=True, kw_only=True):
    """The policy of `apiglot diff`."""

    stability: Literal["by-version", "stable"] = "by-version"
    """`stable` treats alpha and beta versions, and fields behind feature gates, as stable."""
    levels: dict[str, Literal["error", "warning", "info", "note", "hidden"]] = msgspec.field(default_factory=dict)
    """Overrides the level of diff rules, by rule id."""


class Paths(Record, frozen=True, kw_only=True):
    """The folders of the project, relative to it."""

    model: str = "model"
    """The API as YAML, and its overlays."""
    templates: str = "templates"
    """The project's own templates, which win over those that ship."""
    locales: str = "locales"
    """Catalogs and glossaries."""
    docs: str = "docs"
    """Pages, one folder a locale; `docs_dir` of each mkdocs.<locale>.yml says the same."""
    site: str = "site"
    """What `apiglot build` writes; it alone may be outside of the project."""


FormatName = Literal["markdown", "hugo"]
By = Literal["kind", "group", "all"]


class Output(Record, frozen=True, kw_only=True):
    """Pages for a docs site that is there already, which `apiglot generate` keeps up to date too."""

    format: FormatName
    """`markdown` for every engine, `hugo` as kubernetes.io has its pages."""
    folder: str
    """Where they go, relative to the project; `{locale}` stands for the code of the language."""
    by: By = "kind"
    """What one file of Markdown holds: a kind, a group, or all."""


class Split(Record, frozen=True, kw_only=True):
    """A place whose text is a message of its own, because one translation does not fit wherever the text stands."""

    path: str
    """A field's description, `io.k8s.api.storage.v1.StorageClass/provisioner`, or a parameter's, `parameters/limit`;
    with the number of a block, `:2`, that block alone."""
    context: str
    """The message's msgctxt: a word or two for the translator; places with the same one share a translation."""


class Ignore(Record, frozen=True, kw_only=True):
    """A finding of `apiglot check` that is known and accepted."""

    id: str
    """The stable id of the check."""
    path: str = "*"
    """A glob over what the finding is about: a file, or a message's path."""
    reason: str
    """Why it is accepted; it must not be empty."""


class Checks(Record, frozen=True, kw_only=True):
    """What `apiglot check` lets pass."""

    ignore: tuple[Ignore, ...] = ()
    """Findings that are right and accepted: `id` of the check, `path` of the text or file, and the `reason`."""


class ConfigFile(Record, frozen=True, kw_only=True):
    """apiglot.yml as it is written."""

    title: str = "API reference"
    """The name of the site."""
    texts: Texts = Texts()
    hide: tuple[str, ...] = ()
    """Globs over full names, `io.k8s.api.core.v1.PodSpec` or `io.k8s.api.core.v1.PodSpec.serviceAccount`: what
    matches is on no page."""
    operations: bool = True
    """Whether the page of a kind says what each request carries and what comes back. `false` leaves a table of the
    operations, enough for who works with kubectl, and takes the rest from the catalogs too."""
    examples: tuple[str, ...] = ()
    """Files, directories or globs of manifests to show as examples, relative to the project."""
    groups: tuple[Group, ...] = ()
    paths: Paths = Paths()
    outputs: tuple[Output, ...] = ()
    """Pages for other docs sites than the one that Apiglot builds."""
    repo_url: str = ""
    """The address of the repository, for links to it."""
    edit_uri: str = ""
    """The address at which a file is edited, with `{path}` for its path: by it a page offers to translate it."""
    translate_uri: str = ""
    """The address at which a message is translated, instead of edit_uri: with `{path}` and `{line}` of the PO file, or
    with `{locale}`, `{domain}` and `{text}` as Weblate wants them."""
    schemas: bool = False
    """Whether `apiglot build` writes JSON Schemas beside each locale's pages, for editors and checks of manifests."""
    strict: bool = False
    """An import refuses what it otherwise takes as far as it goes, with a line that says what was left out."""
    limits: Limits = Limits()
    checks: Checks = Checks()
    diff: Diff = msgspec.field(default_factory=Diff)
    translations: TranslationSettings = TranslationSettings()
    split: tuple[Split, ...] = ()
    """Places where a translator needs a text apart from the same text elsewhere."""
    locales: tuple[str | Locale, ...] = (SOURCE_LANGUAGE,)
    """Codes such as `uk`, or {code, name}; the first is English, the language of the source texts."""
    sources: dict[str, str] = msgspec.field(default_factory=dict)
    """Name -> path of a document, folder or glob, relative to the project: `kubernetes: swagger.json`."""
    links: dict[str, str] = msgspec.field(default_factory=dict)
    """A definition's full name outside the model, or an address in a text -> the address that takes its place. Types
    of Kubernetes such as ObjectMeta lead to kubernetes.io without being named here."""
    names: dict[str, str] = msgspec.field(default_factory=dict)
    """What names a kind and is not known to, or is taken for it: a glob over the full names of fields, or a word of
    prose -> the kind, `org.example.Backup.spec.target: Volume`; empty for none."""

    @property
    def languages(self) -> tuple[Locale, ...]:
        """The locales, also those of which the file has no more than the code."""
        return tuple(Locale(code=each) if isinstance(each, str) else each for each in self.locales)

    @property
    def locale_codes(self) -> tuple[str, ...]:
        """`("en", "uk", "ko")`."""
        return tuple(locale.code for locale in self.languages)

    def select_locales(self, codes: Collection[str] = ()) -> tuple[str, ...]:
        """Return the given locales in the project's order, or all locales if none is given.

        Raises:
            ConfigError: The project does not have one of the locales.
        """
        known = self.locale_codes
        for code in codes:
            if code not in known:
                message = f"has no locale {code!r}; add it to `locales`, or choose one of {', '.join(known)}"
                raise ConfigError(message, where=FILE_NAME)
        return tuple(code for code in known if not codes or code in codes)

    @property
    def definition_links(self) -> dict[str, str]:
        """Full name of a definition outside the model -> its address, where it has one; the project's own win."""
        return _KUBERNETES_REFERENCE | {target: url for target, url in self.links.items() if "://" not in target}

    @property
    def splits(self) -> dict[str, str]:
        """The places whose text is a message of its own, each with its msgctxt."""
        return {each.path: each.context for each in self.split}

    @property
    def address_links(self) -> dict[str, str]:
        """Address in a text -> the address that takes its place."""
        return {target: url for target, url in sorted(self.links.items()) if "://" in target}


def find_project(start: Path) -> Path:
    """The nearest folder, from `start` upwards, that holds apiglot.yml.

    Raises:
        ConfigError: there is none.
    """
    folder = start.absolute()
    for candidate in (folder, *folder.parents):
        if (candidate / FILE_NAME).is_file():
            return candidate
    # The top of a repository whose project stands in a folder of it; glob passes hidden folders by.
    levels = ("*/", "*/*/", "*/*/*/", "*/*/*/*/")
    below = [file for level in levels for file in sorted(glob.glob(level + FILE_NAME, root_dir=folder))]  # noqa: PTH207
    if below:
        options = " or ".join(f"--project {shlex.quote(str(Path(file).parent))}" for file in below[:_NAMED_PROJECTS])
        raise ConfigError(f"no {FILE_NAME} here, but below; give {options}", where=str(start))
    raise ConfigError(
        f"no {FILE_NAME} here or in a folder above; run `apiglot init DIR`, or give --project", where=str(start)
    )


def load_config(project: Path) -> ConfigFile:
    """The settings of the project in a folder.

    Raises:
        ConfigError: the file is missing or does not fit; file, line and pointer are in the error.
    """
    try:
        text = (project / FILE_NAME).read_text(encoding="utf-8-sig")
    except (FileNotFoundError, NotADirectoryError):
        if not project.is_dir():
            raise ConfigError("there is no such folder; correct --project", where=str(project)) from None
        message = f"is no project, it has no {FILE_NAME}; run `apiglot init {project}`, or give another --project"
        raise ConfigError(message, where=str(project)) from None
    except UnicodeError as error:
        raise ConfigError(f"cannot be read: {error}; save it as UTF-8", where=FILE_NAME) from None
    except OSError as error:
        raise ConfigError(f"cannot be read: {error.strerror}; mend that and run again", where=FILE_NAME) from None
    return parsed_config(text)


def parsed_config(text: str, *, where: str = FILE_NAME) -> ConfigFile:
    """The settings that the text of an apiglot.yml states; an empty text states none.

    Raises:
        ConfigError: the text does not fit; file, line and pointer are in the error.
    """
    stated = text if plain_data(text, where=where, error=ConfigError) is not None else "{}"
    config = record(stated, ConfigFile, where=where, error=ConfigError)
    for pointer, message in _faults(config):
        raise located(message, text, pointer, where=where, error=ConfigError)
    return config


def hidden(patterns: tuple[str, ...]) -> Callable[[str], bool]:
    """Whether a definition or field, by its full name, is hidden by one of the globs; upper and lower case differ."""
    if not patterns:
        return lambda _: False
    matches = re.compile("|".join(map(translate, patterns))).match
    return lambda name: matches(name) is not None


def _faults(config: ConfigFile) -> Iterator[tuple[str, str]]:
    """(pointer, message) of everything that the types alone do not catch."""
    yield from _locale_faults(config.locale_codes)
    yield from _path_faults(config.paths)
    for name, path in sorted(config.sources.items()):
        if not path:
            yield f"/sources/{escaped(name)}", "the path of the source is empty"
    yield from _address_faults(config)
    for name in Limits.__struct_fields__:
        if getattr(config.limits, name) < 1:
            yield f"/limits/{name}", "must be 1 or more"
    if config.limits.schema_depth > _DEEPEST_SCHEMA:
        yield "/limits/schema_depth", f"must be {_DEEPEST_SCHEMA} or less, for the model holds no deeper types"
    for index, ignored in enumerate(config.checks.ignore):
        if not ignored.reason.strip():
            yield f"/checks/ignore/{index}/reason", "says nothing; write why the finding is accepted"
    for index, output in enumerate(config.outputs):
        if "{locale}" not in output.folder and len(config.locales) > 1:
            yield f"/outputs/{index}/folder", "has no {locale}; each language needs a folder of its own"
    yield from _split_faults(config.split)


def _split_faults(splits: tuple[Split, ...]) -> Iterator[tuple[str, str]]:
    for index, split in enumerate(splits):
        if "/" not in split.path:
            yield f"/split/{index}/path", "is no field or parameter; write one such as org.example.Kind/field"
        if not split.context.strip():
            yield f"/split/{index}/context", "says nothing; write what sets this place apart"
        if split.path in {earlier.path for earlier in splits[:index]}:
            yield f"/split/{index}/path", f"{split.path!r} stands twice; keep one"


def _address_faults(config: ConfigFile) -> Iterator[tuple[str, str]]:
    addresses = [(f"/links/{escaped(target)}", url) for target, url in sorted(config.links.items())]
    addresses += [(f"/{key}", getattr(config, key)) for key in ("repo_url", "edit_uri", "translate_uri")]
    for pointer, url in addresses:
        if not re.match(r"https?://", url) and (url or pointer.startswith("/links/")):
            yield pointer, f"{url!r} is no http(s) address"
    if config.edit_uri and "{path}" not in config.edit_uri:
        yield "/edit_uri", "has no {path}; write it where the path of the file belongs"
    if config.translate_uri and not re.search(r"\{(?:path|text|domain)\}", config.translate_uri):
        yield "/translate_uri", "has neither {path} nor {domain} nor {text}; write one where the place belongs"


def _locale_faults(codes: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    if not codes or codes[0] != SOURCE_LANGUAGE:
        yield "/locales", f"the first locale must be {SOURCE_LANGUAGE}, the language of the source texts"
    for index, code in enumerate(codes):
        if not _LOCALE.match(code):
            yield f"/locales/{index}", f"{code!r} is no code of a language; write one such as uk or pt-BR"
        elif fault := _language_fault(code):
            yield f"/locales/{index}", fault
        if code.lower() in {earlier.lower() for earlier in codes[:index]}:
            yield f"/locales/{index}", f"the locale {code!r} stands twice; keep one"


def _language_fault(locale: str) -> str:
    """What is wrong with the language of a locale; empty where nothing is.

    Codes of three letters are too many to know: of them, only another name for a shorter one is wrong.
    """
    language = language_of(locale)
    if language in _SHIPPED_LANGUAGES:
        return ""
    # Babel takes 40 ms to load, a tenth of a short run.
    from babel.core import Locale as Language  # noqa: PLC0415
    from babel.core import get_global  # noqa: PLC0415

    two_letters = len(language) == 2  # noqa: PLR2004
    if two_letters and language in Language("en").languages:
        return ""
    if alias := get_global("language_aliases").get(language, ""):
        return f"the language {language!r} is written {language_of(alias)}"
    if not two_letters:
        return ""
    spoken = language_of(get_global("likely_subtags").get(f"und_{language.upper()}", ""))
    advice = f"did you mean {spoken}?" if spoken else "write one such as uk or pt-BR"
    return f"no language has the code {language!r}; {advice}"


def language_of(locale: str) -> str:
    """The language of a locale: `pt` of `pt-BR`."""
    return re.split("[-_]", locale)[0]


def _path_faults(paths: Paths) -> Iterator[tuple[str, str]]:
    folders = {name: PurePosixPath(getattr(paths, name)) for name in Paths.__struct_fields__}
    for name, folder in folders.items():
        pointer = f"/paths/{name}"
        inside = not folder.is_absolute() and ".." not in folder.parts and "\\" not in str(folder)
        # The site alone may stand elsewhere, beside the project.
        if not inside and name != "site":
            yield pointer, f"{str(folder)!r} leads out of the project; write a folder inside it"
        if folder == PurePosixPath():
            yield pointer, "the project itself cannot be this folder; write one inside it"
    for name, folder in folders.items():
        for other, place in folders.items():
            if other != name and folder.is_relative_to(place):
                yield f"/paths/{name}", f"the folder is, or lies in, the one of {other!r}; give each its own"
