import pytest

from tests.commands.merging.team import KINDS, Team

DEPTH, LIGHT, OWNER, SOUND = KINDS["Buoy"]["fields"].values()
LINE, TAIL = KINDS["Kite"]["fields"].values()
GERMAN = {DEPTH: "Die Tiefe des Ankers in Metern.", LIGHT: "Die Farbe in der Nacht.", LINE: "Die Länge der Schnur."}
DRAFT = "Ob bei Nebel eine Glocke läutet."


def start_team(top, subfolder, *options):
    team = Team(top, subfolder).start(*options)
    for msgid, msgstr in GERMAN.items():
        team.translate(msgid, msgstr)
    team.translate(SOUND, DRAFT, fuzzy=True)
    team.save()
    return team


@pytest.fixture(scope="package")
def templates(tmp_path_factory):
    """Two projects: one commits its pages and is in a subfolder, the other ignores them."""
    return {
        "committed": start_team(tmp_path_factory.mktemp("committed"), "api", "--commit-pages"),
        "ignored": start_team(tmp_path_factory.mktemp("ignored"), ""),
    }


@pytest.fixture
def team(templates, tmp_path):
    return templates["committed"].copy(tmp_path / "clone")
