"""Print views, whichever way a browser copied their tables, give the same texts."""

import pytest

from tests.harvest.lanterns import Harvested

GLUED = """\
Це багатосторінкова версія цього розділу для друку. Натисніть тут, щоб надрукувати.

1 - Lantern

Lantern освітлює одне місце.

apiVersion: harbour.k8s.io/v1

import "k8s.io/api/harbour/v1"

Lantern

Lantern освітлює одне місце.

ПолеОпис
spec\u00a0*
LanternSpec\t\tЯк він горить.

LanternSpec

LanternSpec каже, як горить ліхтар.

ПолеОпис
keeper *
LanternKeeper
patch strategy: merge on key name\t\tKeeper наповнює ліхтар.
shade
string

Shade не пускає світла:
  • згори
  • збоку
weight
string

Weight вказують у грамах.

Змінити не можна.

Операції

get Read

HTTP Запит

GET /apis/harbour.k8s.io/v1/lanterns/{name}

Параметри шляху

НазваТипОпис
namestringНазва Lantern

Параметри запиту

НазваТипОпис
prettystringЯкщо 'true', вивід має відступи.

Відповідь

СтатусОписВідповідь
200OKLantern

2 - Buoy

Buoy плаває.

apiVersion: harbour.k8s.io/v1

import "k8s.io/api/harbour/v1"

Buoy

Buoy плаває.
"""
PIPED = """\
Lantern
Lantern (ліхтар)
Lantern освітлює одне місце.
Зміст
Lantern
apiVersion: harbour.k8s.io/v1
import "k8s.io/api/harbour/v1"
Lantern
Lantern освітлює одне місце.
| Field | Description |
|---|---|
| spec * LanternSpec |
Як він горить. |
LanternSpec
LanternSpec каже, як горить ліхтар.
| Field | Description |
|---|---|
| keeper * LanternKeeper |
Keeper наповнює ліхтар. |
| shade string |
Shade не пускає світла: - згори - збоку |
| weight string |
Weight вказують у грамах. Змінити не можна. |
Операції (Operations)
get Read
HTTP Запит (HTTP Request)
GET /apis/harbour.k8s.io/v1/lanterns/{name}
Параметри шляху (Path Parameters)
| Name | Type | Description |
|---|---|---|
| name | string | Назва Lantern |
Параметри запиту (Query Parameters)
| Name | Type | Description |
|---|---|---|
| pretty | string | Якщо 'true', вивід має відступи. |
Відповідь (Response)
| Status | Description | Response |
|---|---|---|
| 200 | OK | Lantern |
Buoy
Buoy (буй)
Buoy плаває.
Зміст
Buoy
apiVersion: harbour.k8s.io/v1
import "k8s.io/api/harbour/v1"
Buoy
Buoy плаває.
"""
TABBED = (
    GLUED.replace("ПолеОпис", "Поле\tОпис")
    .replace("НазваТипОпис", "Назва\tТип\tОпис")
    .replace("namestring", "name\tstring\t")
    .replace("prettystring", "pretty\tstring\t")
    .replace("200OKLantern", "200\tOK\tLantern")
)
TEXTS = {
    "Lantern lights one place.": "Lantern освітлює одне місце.",
    "How it burns.": "Як він горить.",
    "LanternSpec says how a lantern burns.": "LanternSpec каже, як горить ліхтар.",
    "Keeper fills the lantern.": "Keeper наповнює ліхтар.",
    "Shade keeps the light away:": "Shade не пускає світла:",
    "from above": "згори",
    "from the side": "збоку",
    "Weight is given in grams.": "Weight вказують у грамах.",
    "It cannot change.": "Змінити не можна.",
    "name of the {kind}": "Назва {kind}",
    "If 'true', then the output is indented.": "Якщо 'true', вивід має відступи.",
    "Buoy floats.": "Buoy плаває.",
}


@pytest.mark.parametrize(
    "copy", [GLUED, PIPED, TABBED, GLUED.replace("\n", "\r\n")], ids=["glued", "piped", "tabbed", "crlf"]
)
def test_cells_end_where_names_and_types_do(copy: str):
    assert TEXTS == Harvested(copy, file="print.txt").taken


def test_titles_between_tables_belong_to_no_text():
    found = Harvested(GLUED, file="print.txt").found

    assert [] == [each.msgstr for group in found.values() for each in group if "Параметри" in each.msgstr]


def test_a_copy_that_is_cut_off_gives_what_it_has():
    taken = Harvested(GLUED[: GLUED.index("Змінити")], file="print.txt").taken

    assert {msgid: TEXTS[msgid] for msgid in list(TEXTS)[:7]} == taken


def test_parameters_that_disagree_are_listed():
    second = GLUED.replace("Якщо 'true', вивід має відступи.", "Якщо 'true', рядки мають відступи.")
    found = Harvested(GLUED, GLUED, second, file="print.txt").found["", "If 'true', then the output is indented."]

    assert ["Якщо 'true', вивід має відступи.", "Якщо 'true', рядки мають відступи."] == [each.msgstr for each in found]


def test_a_scalar_type_on_its_own_line_does_not_start_a_row():
    copy = GLUED.replace("weight\nstring\n\n", "weight\nstring\t\t")

    assert TEXTS == Harvested(copy, file="print.txt").taken
