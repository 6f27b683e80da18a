"""A paragraph inherits its own translation, and never that of a similar neighbour."""

import random

import pytest
from apiglot.i18n.merging.block_pairs import pair_blocks

BLOCKS = {
    "standard": "Standard parcels arrive within a week.",
    "standard2": "Standard parcels are delivered within a week.",
    "express": "Express parcels arrive within a day.",
    "express2": "Express parcels are delivered within a day.",
    "bulky": "Bulky parcels arrive within a month.",
    "note": "Prices include tax.",
    "other": "Nobody signs for anything.",
    "both": "Standard parcels arrive within a week. Letters take longer to sort.",
    "letters": "Letters take longer to sort.",
    "grown": "Standard parcels arrive within a week of the day on which our courier collects them.",
}


def pair(old, new):
    names = {text: name for name, text in BLOCKS.items()}
    old_keys, new_keys = ([("", BLOCKS[name]) for name in side.split()] for side in (old, new))
    pairs = pair_blocks(old_keys, new_keys)
    return {names[key[1]]: " ".join(names[text] for _, text in origins) for origins, key in pairs}


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("standard express", "other standard2", {"standard2": "standard"}),
        ("standard", "bulky standard2", {"standard2": "standard"}),
        ("standard express", "express2 standard2", {"standard2": "standard", "express2": "express"}),
        ("standard express", "express standard2", {"standard2": "standard"}),
        ("standard note express", "express2 note standard2", {"standard2": "standard", "express2": "express"}),
        ("standard note express", "express note standard2", {"standard2": "standard"}),
        ("standard note express", "other note standard2", {"standard2": "standard", "other": None}),
        ("standard note express", "other note express2", {"other": "standard", "express2": "express"}),
        ("both", "standard letters", {"standard": "both", "letters": "both"}),
        ("both", "grown letters", {"grown": "both", "letters": "both"}),
        ("standard letters", "both", {"both": "standard letters"}),
    ],
)
def test_a_block_is_paired_with_its_own_earlier_text(old, new, expected):
    assert pair(old, new) == {name: origin for name, origin in expected.items() if origin}


@pytest.mark.parametrize("seed", range(40))
def test_reworded_items_keep_their_origin_in_a_shuffled_list_that_gains_and_loses_one(seed):
    rng = random.Random(seed)
    old = [("", f"Parcels of class{number} arrive within days{number} of the order.") for number in range(6)]
    kept = rng.sample(old, 5)
    reworded = {("", key[1].replace("arrive", "come")): key for key in kept[:3]}
    new = [*reworded, *kept[3:], ("", "Parcels of gold arrive within hours of the order.")]
    rng.shuffle(new)

    origins = {key: list(old_keys) for old_keys, key in pair_blocks(old, new)}

    assert {key: origins.get(key) for key in reworded} == {key: [origin] for key, origin in reworded.items()}
    assert not set(origins.get(("", "Parcels of gold arrive within hours of the order."), ())) & set(kept)
