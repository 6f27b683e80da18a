import pytest

from tests.commands.merging.team import Team
from tests.commands.merging.texts import DRAFT, GERMAN, SOUND


def start_team(top, subfolder, *options):
    team = Team(top, subfolder).start(*options)
    for msgid, msgstr in GERMAN.items():
        team.translate(msgid, msgstr)
    team.translate(SOUND, DRAFT, fuzzy=True)
    team.save()
    return team


@pytest.fixture(scope="session")
def templates(tmp_path_factory):
    """Two projects: one commits its pages and is in a subfolder, the other ignores them."""
    return {
        "committed": start_team(tmp_path_factory.mktemp("committed"), "api", "--commit-pages"),
        "ignored": start_team(tmp_path_factory.mktemp("ignored"), ""),
    }


@pytest.fixture
def team(templates, tmp_path):
    return templates["committed"].copy(tmp_path / "clone")
