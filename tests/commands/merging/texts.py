"""The texts of the project that the branches edit."""

from tests.commands.merging.team import KINDS

DEPTH, LIGHT, OWNER, SOUND = KINDS["Buoy"]["fields"].values()
LINE, TAIL = KINDS["Kite"]["fields"].values()
GERMAN = {DEPTH: "Die Tiefe des Ankers in Metern.", LIGHT: "Die Farbe in der Nacht.", LINE: "Die Länge der Schnur."}
DRAFT = "Ob bei Nebel eine Glocke läutet."
