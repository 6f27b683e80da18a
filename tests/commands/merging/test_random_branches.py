"""Whatever two branches do, a merge and `sync` lose, misplace and approve nothing.

The oracle compares each entry with its three versions. It shares no code with the merge.
"""

import re
import shutil

import pytest

from tests.commands.invoking import invoke
from tests.commands.merging.random_history import History, State

pytestmark = [pytest.mark.slow, pytest.mark.gettext]
RIVALS = re.compile(r"<<<<<<< our translation\n(.*?)=======\n.*?>>>>>>> their translation\n", re.DOTALL)


def choose_our_rivals(history):
    """Keep our entry wherever `sync` offers two. Return the text of the offers."""
    offered = ""
    for file in history.list_po_files():
        content = file.read_text("utf-8")
        if RIVALS.search(content):
            offered += "".join(match[0] for match in RIVALS.finditer(content))
            file.write_text(RIVALS.sub(r"\1", content), "utf-8")
    return offered


def find_faults(versions, merged, stored, offered):
    """Yield each fault, with its message and its states in the base, both sides and the result."""
    old_texts = {state.text for state in versions[0].values()}
    for key in sorted(set(merged).union(*versions)):
        base, ours, theirs, result = states = [version.get(key) for version in (*versions, merged)]
        sides = [side for side in (ours, theirs) if side]
        changes = {side for side in sides if side != (base or State())} or {base}
        written = [side.text for side in sides if side.text.startswith("Person") and side.text not in old_texts]
        if any(text.split()[0] not in stored for text in written):
            yield "text lost", key, states
        elif any(remark not in stored for side in sides for remark in side.remarks):
            yield "remark lost", key, states
        elif result and result.is_approved and result not in (base, *sides):
            yield "wrongly approved", key, states
        elif all(states) and len(changes) == 1 and result not in changes and key[1] not in offered:
            # An empty entry may get a suggestion, and a respelled one may need another review.
            is_excused = changes == {State()} or result.is_respelled
            if result.is_approved or not is_excused:
                yield "change undone", key, states


@pytest.mark.parametrize("seed", range(30))
@pytest.mark.ci_cases(seed=[0])
def test_nothing_is_lost_misplaced_or_approved(tmp_path, seed):
    history = History(tmp_path, seed)
    if history.editor == "msgcat" and not shutil.which("msgcat"):
        pytest.skip("no gettext")
    versions = history.merge_branches()
    assert history.list_unmerged()

    output = invoke(tmp_path, "sync").output
    offered = choose_our_rivals(history)
    if offered:
        output += history.run("sync")
    files = history.read_files()
    output += history.run("sync")

    merged = history.read_states()
    stored = "".join(file.read_text("utf-8") for file in tmp_path.glob("locales/*/LC_MESSAGES/*.po"))
    assert list(find_faults(versions, merged, stored + offered, offered)) == []
    assert "one side" not in output
    assert history.read_files() == files
    pages = "".join(page.read_text("utf-8") for page in tmp_path.glob("docs/*/reference/*/*.md"))
    assert [state.text for state in merged.values() if state.is_approved and state.text.split()[0] not in pages] == []
