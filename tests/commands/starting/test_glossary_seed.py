"""A new glossary gets the terms that the API uses."""

from apiglot.commands.starting.glossary_seed import EMPTY_GLOSSARY, seed_glossary

from tests.i18n.projects import invoke, run, write_crd

TEXTS = ["The name of the swarm.", "A node of each swarm.", "Swarms can join. Only the swarm is kept.", "The lid."]


def list_terms(text):
    return [line.partition(",")[0] for line in text.splitlines()[1:]]


def test_known_terms_and_frequent_nouns_are_listed_if_the_api_has_them():
    terms = list_terms(seed_glossary(TEXTS))

    assert terms[0] == "swarm"
    assert "node" in terms
    assert {"lid", "volume", "swarms"}.isdisjoint(terms)


def test_the_first_import_seeds_only_the_glossaries_that_nobody_has_edited(tmp_path):
    invoke("init", tmp_path, "--locales", "en,de,fr,uk")
    german, french, ukrainian = (tmp_path / "locales" / code / "glossary.csv" for code in ("de", "fr", "uk"))
    assert german.read_text() == EMPTY_GLOSSARY
    french.write_text("en,term\n")

    run(tmp_path, "import", write_crd(tmp_path, {f"field{number}": text for number, text in enumerate(TEXTS)}))

    assert {"swarm", "node"} <= set(list_terms(german.read_text()))
    assert (french.read_text(), ukrainian.read_text()) == ("en,term\n", EMPTY_GLOSSARY)
