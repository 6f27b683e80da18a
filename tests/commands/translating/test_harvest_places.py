"""A harvested translation stays at its places, in the exported documents and on the pages."""

import json
from contextlib import chdir
from itertools import repeat
from pathlib import Path
from random import Random
from string import ascii_uppercase

import polib
import pytest
import yaml
from apiglot import Project
from apiglot.workspace.documents import build_document

from tests.commands.translating.harvested_documents import (
    SETTINGS,
    adopt,
    describe,
    describe_crd,
    harvest,
    load,
    read_crd,
    read_export,
    read_site,
    run_lines,
    save,
)
from tests.sources.build import crd_data
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

NAME = "The name of the kiln."
DELETED, FIRED = "Der Name des leeren Ofens.", "Der Name des heißen Ofens."


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return run_lines


def assert_shown(expected, locale="de"):
    assert read_export(locale) == expected
    assert read_site(locale) == {name: [text] for name, text in expected.items()}


@pytest.fixture
def divided(run):
    """Four places with one text, of which the German document translates three in two ways, and the French one all."""
    french = describe(dict.fromkeys("abcd", "Le nom de ce four."), ids=True)
    german = describe({"a": DELETED, "b": FIRED, "c": FIRED, "d": NAME}, ids=True)
    adopt(run, describe(dict.fromkeys("abcd", NAME), ids=True), fr=french, de=german)
    return run


def test_a_translation_does_not_spread_to_the_places_that_stayed_english(run):
    translation = {"a": "Zu löschender Ofen", **dict.fromkeys("bcd", "Kiln name")}

    adopt(run, describe(dict.fromkeys("abcd", "Kiln name")), de=describe(translation))

    assert_shown(translation)


def test_each_place_keeps_its_translation_and_the_entries_say_why(divided):
    assert_shown({"a": DELETED, "b": FIRED, "c": FIRED, "d": NAME})
    assert_shown(dict.fromkeys("abcd", "Le nom de ce four."), "fr")

    entries = [entry for entry in polib.pofile("locales/de/LC_MESSAGES/common.po") if entry.msgid == NAME]
    assert [entry.msgctxt for entry in entries] == ["as in GET /a", "as in GET /b", None]
    assert all("each entry of this text is only for some places" in entry.comment for entry in entries)
    divided("check", "build")


def test_a_second_language_divides_the_places_further(run):
    german = {"a": DELETED, "b": DELETED, "c": NAME, "d": NAME}
    french = {"a": NAME, "b": "Le nom du four vide.", "c": "Le nom du four chaud.", "d": "Le nom du four chaud."}

    adopt(run, describe(dict.fromkeys("abcd", NAME)), de=describe(german), fr=describe(french))

    assert_shown(german)
    assert_shown(french, "fr")


def test_places_that_move_change_or_appear_get_no_translation_of_another(divided):
    english = describe({"a": f"Be careful.\n\n{NAME}", "b": NAME.removesuffix("."), "c": NAME, "new": NAME}, ids=True)
    english["paths"]["/moved"] = english["paths"].pop("/c")
    save("en.json", english)

    divided("import --update", "check")

    assert read_export() == {"a": f"Be careful.\n\n{DELETED}", "b": FIRED, "moved": FIRED, "new": NAME}
    assert read_export("fr")["new"] == "Le nom de ce four."


def test_a_changed_text_is_not_published_with_the_translation_of_one_of_its_places(divided):
    changed = dict.fromkeys("abcd", "The name of the new kiln.")
    save("en.json", describe(changed, ids=True))

    divided("import --update")

    assert_shown(changed)


def test_the_translation_of_a_changed_place_does_not_return_at_the_places_that_stayed_english(divided):
    unchanged = {"b": FIRED, "c": FIRED, "d": NAME}
    for text in ("The name of the new kiln.", "Something else entirely."):
        save("en.json", describe({"a": text} | dict.fromkeys("bcd", NAME), ids=True))

        divided("import --update", "check", "update", "generate")

        assert_shown({"a": text} | unchanged)

    save("en.json", describe(dict.fromkeys("abcd", NAME), ids=True))
    divided("import --update", "check")
    assert_shown({"a": DELETED} | unchanged)


def test_harvesting_again_keeps_a_translators_decisions(divided):
    catalog = polib.pofile("locales/de/LC_MESSAGES/common.po", wrapwidth=0)
    for entry in (entry for entry in catalog if entry.msgid == NAME):
        entry.msgstr = FIRED
    catalog.save()
    save("old/de.json", describe({"a": DELETED, "b": FIRED, "c": FIRED, "d": NAME}, ids=True))

    divided("harvest --locale de old/de.json --source-pages en.json --accept", "generate")

    assert_shown(dict.fromkeys("abcd", FIRED))


def test_harvesting_again_takes_back_a_translation_that_an_earlier_release_spread(run):
    adopt(run, describe(dict.fromkeys("abc", NAME)), de=describe(dict.fromkeys("abc", DELETED)))
    translation = {"a": DELETED, "b": FIRED, "c": NAME}
    save("old/de.json", describe(translation))

    run("harvest --locale de old/de.json --source-pages en.json --accept", "generate")

    assert_shown(translation)


@pytest.mark.parametrize("text", ["format: 2", "format: 1\ncontexts: [{text: Kiln}]"])
@pytest.mark.usefixtures("divided")
def test_a_file_of_contexts_that_cannot_be_read_is_named(apiglot, text):
    write(Path(), {"model/overlay/harvested.yaml": text})

    result = apiglot("update")

    assert result.exit_code == 3
    assert "model/overlay/harvested.yaml" in result.stderr


@pytest.mark.parametrize("before", [NAME, FIRED])
def test_an_edit_of_a_generated_document_changes_only_its_place(run, before):
    adopt(run, describe(dict.fromkeys("abc", NAME)), de=describe(dict.fromkeys("abc", before)))
    head, _, tail = Path("de.json").read_text(encoding="utf-8").partition(before)
    write(Path(), {"de.json": head + DELETED + tail})

    run("harvest --locale de de.json --accept", "generate", "check")

    assert_shown({"a": DELETED, "b": before, "c": before})


def test_a_project_without_its_sources_keeps_the_places_apart(run, apiglot):
    translation = {"a": DELETED, "b": FIRED, "c": NAME}
    save("en.json", describe(dict.fromkeys("abc", NAME)))
    save("de.json", describe(translation))
    write(Path(), {"apiglot.yml": "locales: [en, de]\n"})
    assert apiglot("import", "-", stdin=Path("en.json").read_text(encoding="utf-8")).exit_code == 0

    run(harvest("de"))

    assert read_site() == {name: [text] for name, text in translation.items()}


@pytest.mark.parametrize("layout", ["full", "compact"])
def test_the_places_of_a_crd_keep_their_translations(run, layout):
    translation = {"a": DELETED, "b": FIRED, "c": NAME}
    english = describe_crd(dict.fromkeys("abc", NAME))
    settings = SETTINGS.replace(".json", ".yaml") + f"layout: {layout}\n"
    files = {"apiglot.yml": settings, "en.yaml": yaml.dump(english), "de.yaml": yaml.dump(describe_crd(translation))}
    write(Path(), files)

    run("import", harvest("de").replace(".json", ".yaml"), "generate --replace-harvested")

    assert read_crd("de.yaml") == translation
    if layout == "full":
        assert [texts for name, texts in read_site().items() if name.endswith(".name")] == [[DELETED], [FIRED], [NAME]]

    # A new version continues the old one, but has a message for all three places.
    english["spec"]["versions"][0]["name"] = "v2"
    write(Path(), {"en.yaml": yaml.dump(english)})
    run("import --update")
    assert read_crd("de.yaml") == dict.fromkeys("abc", NAME)


@pytest.mark.parametrize("layout", ["full", "compact"])
def test_the_items_and_the_columns_of_a_crd_are_harvested(run, layout):
    def compose(first, second):
        items = [{"type": "object", "properties": {"on": {"type": "boolean"}}} for _ in range(2)]
        items[0]["description"], items[1]["description"] = first, second
        fields = {"a": {"type": "array", "items": items[0]}, "b": {"type": "object", "additionalProperties": items[1]}}
        crd = crd_data({"type": "object", "properties": {"spec": {"type": "object", "properties": fields}}})
        crd["spec"]["versions"][0]["additionalPrinterColumns"] = [
            {"name": name, "type": "string", "jsonPath": ".spec.a", "description": text}
            for name, text in (("One", second), ("Two", first))
        ]
        return crd

    translation, settings = compose(DELETED, FIRED), SETTINGS.replace(".json", ".yaml") + f"layout: {layout}\n"
    write(
        Path(), {"apiglot.yml": settings, "en.yaml": yaml.dump(compose(NAME, NAME)), "de.yaml": yaml.dump(translation)}
    )

    run("import", harvest("de").replace(".json", ".yaml"), "generate --replace-harvested")

    assert yaml.safe_load(Path("de.yaml").read_bytes()) == translation


def test_a_text_that_had_only_translated_places_waits_for_review_in_a_new_version(run):
    english = describe_crd(dict.fromkeys("ab", NAME))
    translation = yaml.dump(describe_crd({"a": DELETED, "b": FIRED}))
    write(
        Path(),
        {"apiglot.yml": SETTINGS.replace(".json", ".yaml"), "en.yaml": yaml.dump(english), "de.yaml": translation},
    )
    run("import", harvest("de").replace(".json", ".yaml"), "generate --replace-harvested")
    english["spec"]["versions"][0]["name"] = "v2"
    write(Path(), {"en.yaml": yaml.dump(english)})

    run("import --update")

    assert read_crd("de.yaml") == dict.fromkeys("ab", NAME)


def write_page(folder, kind, text):
    table = f"<table><tr><td><code>name</code><br/><em>string</em></td><td>{text}</td></tr></table>"
    write(Path(), {f"{folder}/{kind}.md": f"## {kind} {{#{kind}}}\n\n{table}\n"})


@pytest.mark.parametrize("texts", [(DELETED, FIRED), (DELETED, NAME), (NAME, FIRED)])
@pytest.mark.parametrize("runs", [["de"], ["de/Kiln.md", "de/Shelf.md"]])
@pytest.mark.ci_each_value
def test_the_places_of_pages_keep_their_translations_also_page_by_page(run, texts, runs):
    schema = {"type": "object", "properties": {"name": {"type": "string", "description": NAME}}}
    save("en.json", describe({"a": "Lists."}) | {"components": {"schemas": {"Kiln": schema, "Shelf": schema}}})
    write(Path(), {"apiglot.yml": "locales: [en, de]\n"})
    for kind, text in zip(("Kiln", "Shelf"), texts, strict=True):
        write_page("en", kind, NAME)
        write_page("de", kind, text)

    run("import en.json", *(f"harvest --locale de {pages} --source-pages en --accept" for pages in runs))

    shown = read_site()
    assert (*shown["Kiln.name"], *shown["Shelf.name"]) == texts


def test_a_version_that_the_copy_lacks_follows_the_same_field_of_another(run):
    english = describe_crd(dict.fromkeys("ab", NAME))
    english["spec"]["versions"].append(json.loads(json.dumps(english["spec"]["versions"][0])))
    english["spec"]["versions"][1] |= {"name": "v1beta1", "storage": False}
    translation = yaml.dump(describe_crd({"a": DELETED, "b": FIRED}))
    write(Path(), {"apiglot.yml": "locales: [en, de]\n", "en.yaml": yaml.dump(english), "de.yaml": translation})

    run("import en.yaml", harvest("de").replace(".json", ".yaml"))

    shown = [texts for name, texts in sorted(read_site().items()) if name.endswith(".name")]
    assert shown == [[DELETED], [FIRED]] * 2


WORDS = {"kiln": "Ofens", "shelf": "Regals", "glaze": "Glases"}
COLOURS = ("roten", "blauen", "grünen")


def compose_api(choose):
    """Return a document with every kind of place. `choose` gets the operation or the field that shows a text."""
    paths, schemas = {}, {}
    for name in "abcd":
        header = {"description": choose(name), "schema": {"type": "string"}}
        body = {"schema": {"type": "string", "description": choose(name)}, "examples": {"one": {"value": "x"}}}
        body["examples"]["one"]["summary"] = choose(name)
        links = {"next": {"operationId": "other", "description": choose("")}}  # No page shows it.
        operation = {
            "tags": ["kilns"],
            "summary": choose(name),
            "description": "\n\n".join(choose(name) for _ in range(3)),
            "parameters": [{"name": "id", "in": "query", "description": choose(name), "schema": {"type": "string"}}],
            "requestBody": {"description": choose(name), "content": {"text/plain": body}},
            "responses": {
                "200": {"description": choose(name), "headers": {"X-One": header}, "links": links},
                "400": {"$ref": "#/components/responses/Bad"},
            },
        }
        shared = {"name": "on", "in": "query", "description": choose(name), "schema": {"type": "string"}}
        paths[f"/{name}"] = {"parameters": [shared], "post": operation}

        items = {"type": "string", "description": choose(f"{name.upper()}.list")}
        meanings = {value: choose(f"{name.upper()}.mode") for value in ("low", "high")}
        fields = {
            "list": {"type": "array", "description": choose(f"{name.upper()}.list"), "items": items},
            "mode": {"type": "string", "enum": list(meanings), "x-enumDescriptions": meanings},
            "size": {"type": "integer", "title": choose(f"{name.upper()}.size")},
        }
        schemas[name.upper()] = {"type": "object", "description": choose(""), "properties": fields}
    components = {"schemas": schemas, "responses": {"Bad": {"description": choose(*"abcd")}}}
    return describe({}) | {"paths": paths, "components": components}


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.ci_cases(seed=[0])
def test_every_place_has_its_own_translation_or_its_source_text(run, seed):
    chance, nouns, shown = Random(seed), [], {}

    def choose_english(*_):
        nouns.append(chance.choice(list(WORDS)))
        return f"The name of the {nouns[-1]}."

    def choose_german(*owners):
        noun, colour = next(remaining), chance.choice((*COLOURS, ""))
        text = f"Der Name des {colour} {WORDS[noun]}." if colour else f"The name of the {noun}."
        for owner in filter(None, owners):
            shown.setdefault(owner, []).append(text)
        return text

    english, remaining = compose_api(choose_english), iter(nouns)
    translation = compose_api(choose_german)
    expected = json.loads(json.dumps(translation))
    # The translation lacks an operation and a type, and has an operation and a field of its own.
    expected["paths"]["/d"], expected["components"]["schemas"]["D"] = (
        english["paths"]["/d"],
        english["components"]["schemas"]["D"],
    )
    translation["paths"]["/extra"] = translation["paths"].pop("/d")
    translation["components"]["schemas"]["A"]["properties"]["extra"] = translation["components"]["schemas"].pop("D")

    adopt(run, english, de=translation)

    assert load("de.json") == expected
    site = read_site()
    for owner in (owner for owner in shown if owner[0] not in "dD"):
        assert sorted(site[owner]) == sorted(shown[owner]), owner


def compose_copies(texts):
    """Return a document whose texts the pages repeat elsewhere, or show under other names."""
    kiln, mode, level = ({"$ref": f"#/components/schemas/{name}"} for name in ("Kiln", "Mode", "Level"))

    def list_choices():
        return {"oneOf": [{"const": value, "description": next(texts)} for value in ("low", "high")]}

    fields = {"mode": mode, "modes": {"type": "array", "items": mode}, "level": level, "speed": list_choices()}
    fields["name"], fields["own"] = {"type": "string", "description": next(texts)}, mode | {"description": next(texts)}
    schemas = {
        "Mode": {"type": "string", "description": next(texts), "enum": ["a"], "x-enumDescriptions": {"a": next(texts)}},
        "Level": list_choices(),
        "Kiln": {"type": "object", "properties": fields},
        "Oven": {"allOf": [kiln, {"properties": {"door": {"type": "string", "description": next(texts)}}}]},
        "Stove": {"allOf": [{"$ref": "#/components/schemas/Oven"}, {"properties": {"on": {"type": "boolean"}}}]},
    }
    examples = {name: {"summary": next(texts), "value": name} for name in ("one", "two")}
    operation = {
        "parameters": [{"name": "mode", "in": "query", "schema": mode}],
        "requestBody": {"content": {"text/plain": {"schema": {"type": "string"}, "examples": examples}}},
        "responses": {
            "400": {"$ref": "#/components/responses/Bad"},
            "410": {"$ref": "#/components/responses/Bad", "description": next(texts)},
        },
    }
    components = {"schemas": schemas, "responses": {"Bad": {"description": next(texts)}}}
    return describe({}) | {"openapi": "3.1.0", "paths": {"/a": {"post": operation}}, "components": components}


def test_a_text_that_the_pages_repeat_has_the_translation_of_its_origin(run):
    """A second project has different texts at all places, and so needs no contexts to get them right."""

    def count(pattern):
        return (pattern.format(letter) for letter in ascii_uppercase)

    def list_texts():
        document = build_document(Project.load(), "de")
        return [text.text for text in document.iter_texts(document.pages)]

    translation = compose_copies(count("Der Name des Ofens {}."))
    adopt(run, compose_copies(repeat(NAME)), de=translation)
    exported, shown = load("de.json"), list_texts()
    Path("second").mkdir()
    with chdir("second"):
        adopt(run, compose_copies(count("The name of the kiln {}.")), de=translation)
        assert shown == list_texts()
    assert exported == translation


def test_the_title_of_a_tag_is_a_place_of_its_own(run):
    english, translation = describe({"a": "Kilns"}), describe({"a": "Die Öfen"})
    english["tags"], translation["tags"] = (
        [{"name": "kilns", "x-displayName": title}] for title in ("Kilns", "Brennöfen")
    )

    adopt(run, english, de=translation)

    assert load("de.json") == translation
    assert "Brennöfen" in [page.title for page in build_document(Project.load(), "de").pages]
    run("build")


def test_equal_servers_keep_their_translations_on_the_overview(run):
    english, translation = describe({}), describe({})
    for document, texts in ((english, (NAME, NAME)), (translation, (DELETED, FIRED))):
        document["servers"] = [
            {"url": f"https://{host}.example", "description": text} for host, text in zip("ab", texts, strict=True)
        ]
        document["paths"] = describe({"a": ""})["paths"]

    adopt(run, english, de=translation)

    document = build_document(Project.load(), "de")
    assert {DELETED, FIRED} <= {text.text for text in document.iter_texts(document.pages)}


def compose_movable(choose, names, operation_id="fire", type_name="Kiln"):
    """Return a document with a server, an example and an alternative for each name. The model numbers those."""

    def describe_object(name, text):
        return {"type": "object", "properties": {"name": {"type": "string", "description": text}, name: {}}}

    examples = {name: {"summary": choose(f"Beispiel {name}"), "value": {"name": name}} for name in names}
    body = {"schema": describe_object("size", choose("Inhalt")), "examples": examples}
    response = {"schema": {"$ref": f"#/components/schemas/{type_name}"}}
    operation = {
        "operationId": operation_id,
        "description": choose("Aufruf"),
        "requestBody": {"content": {"application/json": body}},
        "responses": {"200": {"description": choose("Erfolg"), "content": {"application/json": response}}},
    }
    alternatives = {"oneOf": [describe_object(name, choose(f"Typ {name}")) for name in names]}
    return describe({}) | {
        "servers": [{"url": f"https://{name}.example", "description": choose(f"Server {name}")} for name in names],
        "paths": {"/a": {"post": operation}},
        "components": {"schemas": {type_name: {"type": "object", "properties": {"shape": alternatives}}}},
    }


@pytest.mark.parametrize("changes", [(["new", "b", "a"],), (["b"], "heat", "Oven")])
def test_a_translation_follows_its_place_to_another_position_or_name(run, changes):
    def translate(place):
        return NAME if place.endswith("new") else f"Der Name des Ofens ({place})."

    adopt(run, compose_movable(lambda _: NAME, "ab"), de=compose_movable(translate, "ab"))
    save("en.json", compose_movable(lambda _: NAME, *changes))

    run("import --update", "check")

    assert load("de.json") == compose_movable(translate, *changes)
    assert ": up to date" in run("import").output


@pytest.mark.usefixtures("divided")
def test_a_merge_conflict_in_the_file_of_contexts_says_what_to_do(apiglot):
    path = Path("model/overlay/harvested.yaml")
    write(Path(), {str(path): f"<<<<<<< HEAD\n{path.read_text(encoding='utf-8')}=======\n>>>>>>> other\n"})

    result = apiglot("update")

    assert result.exit_code == 3
    assert "merge conflict" in result.stderr
    assert "harvest" in result.stderr.partition("merge conflict")[2]


def test_one_extra_paragraph_does_not_cost_a_long_introduction(run):
    english = [f"Step {number} heats the kiln a little more." for number in range(70)]
    german = [f"Schritt {number} heizt den Ofen etwas weiter auf." for number in range(70)]
    translation = describe({"a": FIRED}, "\n\n".join([*german, "Fragen beantwortet die Werkstatt."]))

    adopt(run, describe({"a": NAME}, "\n\n".join(english)), de=translation)

    assert load("de.json") == translation


@pytest.mark.parametrize("anchor", ["Ratenbegrenzung", "Rate-limits"])
def test_a_link_leads_to_the_translated_heading(run, anchor):
    english = {"a": "Read [the limits](#section/Rate-limits) first.", "b": "See [the limits](#section/Rate-limits)."}
    german = english | {"a": f"Lesen Sie zuerst [die Grenzen](#section/{anchor})."}
    translation = describe(german, "# Ratenbegrenzung\n\nSenden Sie wenige Anfragen.")

    adopt(run, describe(english, "# Rate limits\n\nSend few requests."), de=translation)

    assert read_export() == {
        "a": "Lesen Sie zuerst [die Grenzen](#section/Ratenbegrenzung).",
        "b": "See [the limits](#section/Ratenbegrenzung).",
    }
    assert "#section-rate-limits" in read_site()["a"][0]
    assert "link-different" not in run("check --verbose").output


@pytest.mark.parametrize(("path", "ids"), [("/{}", False), ("/v2/{}", True)])
def test_operations_match_without_a_slash_or_by_their_id(run, path, ids):
    german = {"a": DELETED, "b": FIRED}
    english = describe({"a": "The name of the empty kiln.", "b": "The name of the hot kiln."}, path="/{}/", ids=ids)

    report = adopt(run, english, de=describe(german, path=path, ids=ids))

    assert_shown(german)
    assert f'paths./a/: "{path.format("a")}" instead of "/a/"' in report.stdout


def test_an_operation_with_another_method_matches_by_its_id(run):
    translation = describe({"a": FIRED}, ids=True)
    translation["paths"] = {"/other": {"post": translation["paths"]["/a"]["get"]}}

    report = adopt(run, describe({"a": NAME}, ids=True), de=translation)

    assert read_export() == {"a": FIRED}
    assert 'GET /a: "POST /other" instead of "GET /a"' in report.stdout


def test_an_operation_id_outweighs_a_path_that_another_operation_now_has(run):
    translation = describe({"a": DELETED, "b": FIRED}, ids=True)
    translation["paths"] = {"/b": translation["paths"]["/a"], "/c": translation["paths"]["/b"]}

    adopt(
        run, describe({"a": "The name of the empty kiln.", "b": "The name of the hot kiln."}, ids=True), de=translation
    )

    assert read_export() == {"a": DELETED, "b": FIRED}


def test_a_path_parameter_with_another_name_matches_by_its_position(run):
    def compose(names, texts):
        document = describe({"/".join(f"{{{name}}}" for name in names): ""})
        (item,) = document["paths"].values()
        parameters = zip(names, texts, strict=True)
        item["parameters"] = [{"name": name, "in": "path", "description": text} for name, text in parameters]
        return document

    translation = compose(("halle", "ofen"), (DELETED, FIRED))
    translation["paths"]["/{halle}/{ofen}"]["parameters"].reverse()

    report = adopt(run, compose(("hall", "kiln"), (NAME, NAME)), de=translation)

    assert load("de.json") == compose(("hall", "kiln"), (DELETED, FIRED))
    assert '"ofen" instead of "kiln"' in report.stdout


@pytest.mark.parametrize("rest", ["", "/operation/a"])
def test_a_link_to_a_translated_tag_gets_the_name_that_the_tag_keeps(run, rest):
    translation = describe({"a": f"Lesen Sie zuerst [die Übersicht](#tag/Heisse-Ofen{rest})."}, ids=True)
    translation["paths"]["/a"]["get"]["tags"] = ["Heiße Öfen"]

    adopt(run, describe({"a": f"Read [the overview](#tag/kilns{rest}) first."}, ids=True), de=translation)

    assert read_export() == {"a": f"Lesen Sie zuerst [die Übersicht](#tag/kilns{rest})."}


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be", "utf-32"])
def test_a_folder_is_harvested_in_any_encoding_that_import_reads(run, encoding):
    run("init . --locales en,de")
    for locale, text in {"en": NAME, "de": FIRED}.items():
        Path(locale).mkdir()
        Path(locale, "api.yaml").write_text(yaml.safe_dump(describe({"fire": text}), sort_keys=False), encoding)
    Path("de/notes.yaml").write_text("Ofen: heiß\n", "cp1252")

    run("import en", "harvest --locale de de --source-pages en --accept")

    assert read_site() == {"fire": [FIRED]}


def test_a_newer_document_keeps_a_wording_for_each_place_of_an_outdated_message(run):
    adopt(run, describe(dict.fromkeys("ab", NAME)), de=describe(dict.fromkeys("ab", "Der Name des Ofens.")))
    save("en.json", describe(dict.fromkeys("ab", "The name of the new kiln.")))
    run("import --update")
    save("team.json", describe({"a": DELETED, "b": FIRED}))

    run("harvest --locale de team.json --source-pages en.json --accept", "generate")

    assert_shown({"a": DELETED, "b": FIRED})


def test_a_stale_text_does_not_split_the_message_that_its_place_has_joined(run):
    other = "The name of the hot kiln."
    adopt(run, describe({"a": NAME, "b": other}), de=describe({"a": DELETED, "b": FIRED}))
    save("en.json", describe(dict.fromkeys("ab", other)))
    run("import --update")
    save("team.json", describe({"a": DELETED, "b": FIRED}))

    run("harvest --locale de team.json --source-pages en.json --accept", "generate")

    assert_shown(dict.fromkeys("ab", FIRED))


def test_the_wordings_of_a_document_follow_an_added_opening(run):
    def describe_types(*texts):
        document = describe({"a": NAME})
        schemas = [{"properties": {"image": {"type": "string", "description": text}}} for text in texts]
        return document | {"components": {"schemas": dict(zip(("Kiln", "Oven"), schemas, strict=True))}}

    adopt(run, describe_types(*["Name of the picture."] * 2), de=describe_types(DELETED, FIRED))
    save("en.json", describe_types(*["image is the name of the picture."] * 2))

    run("import --update")

    assert load("de.json") == describe_types(DELETED, FIRED)
