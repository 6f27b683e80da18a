"""Pages of kubernetes.io, with every trap that was seen in them, give each message its own translation."""

import pytest
from apiglot.harvest.alignment import align
from apiglot.harvest.blocks import (
    Block,
)

from tests.harvest.lanterns import Harvested, new_layout

OIL = "Oil is the amount at the start. See https://kubernetes.io/docs/concepts/oil/#amount for details."


def test_a_section_and_its_rows_are_known_by_their_names():
    page = new_layout(("keeper", "Keeper наповнює ліхтар."), lead="LanternSpec каже, як горить ліхтар.")

    assert {
        "Keeper fills the lantern.": "Keeper наповнює ліхтар.",
        "LanternSpec says how a lantern burns.": "LanternSpec каже, як горить ліхтар.",
    } == Harvested(page).taken


@pytest.mark.parametrize(
    "cell",
    [
        'Oil — кількість. Див. <a href="/uk/docs/concepts/oil/#amount">https://kubernetes.io/docs/concepts/oil/#amount</a>.',
        "Oil — кількість. Див. https://kubernetes.io/uk/docs/concepts/oil/#amount.",
        "Oil — кількість. Див. https://kubernetes.io/docs/con\n      cepts/oil/#amount.",
        "Oil — кількість. Див. https://kubernetes.io/docs/concepts/oil#amount.",
    ],
)
def test_an_address_is_that_of_the_english(cell: str):
    expected = "Oil — кількість. Див. https://kubernetes.io/docs/concepts/oil/#amount."

    assert {OIL: expected} == Harvested(new_layout(("oil", cell))).taken


def test_a_link_keeps_its_own_text():
    cell = 'Oil — кількість. Див. <a href="/uk/docs/concepts/oil/#amount">статтю про олію</a>.'

    expected = "Oil — кількість. Див. [статтю про олію](https://kubernetes.io/docs/concepts/oil/#amount)."
    assert {OIL: expected} == Harvested(new_layout(("oil", cell))).taken


@pytest.mark.parametrize("star", ["'*'", r"'\*'", "&#39;*&#39;", r"&#39;\*&#39;"])
@pytest.mark.parametrize("code", ["`lanternNames`", "<code>lanternNames</code>", "lanternNames", "lantern\nNames"])
def test_marks_and_names_are_as_in_the_english(star: str, code: str):
    found = Harvested(new_layout(("names", f"Names — це те, що має {code}. {star} — усі."))).taken

    assert {
        "Names are what `lanternNames` has. '*' is all of them.": "Names — це те, що має `lanternNames`. '*' — усі."
    } == found


def test_apostrophes_stress_marks_and_spaces_are_mended():
    cell = "Keeper — це об'єкт,  що наповнює ліхта\u0301р."

    assert ["Keeper — це обʼєкт, що наповнює ліхтар."] == [*Harvested(new_layout(("keeper", cell))).taken.values()]


@pytest.mark.parametrize(
    "cell",
    [
        "Shade не пускає світла:<ul><li>згори</li><li>збоку</li></ul>",
        "Shade не пускає світла:\n      <ul>\n        <li>згори\n        <li>збоку\n      </ul>",
        "Shade не пускає світла:\n\n      - згори\n      - збоку\n",
        "Shade не пускає світла: <br/> - згори<br/> - збоку",
    ],
)
def test_a_list_is_a_list_however_it_is_written(cell: str):
    expected = {
        "Shade keeps the light away:": "Shade не пускає світла:",
        "from above": "згори",
        "from the side": "збоку",
    }

    assert expected == Harvested(new_layout(("shade", cell))).taken


def test_values_of_an_enum_are_known_by_their_names():
    cell = (
        "Colour — колір скла.<br/><br/>Можливі значення:<ul>"
        '<li><code>"White"</code> освітлює причал.</li><li><code>"Red"</code>: попереджає кораблі.</li></ul>'
    )

    assert {
        "Colour is the colour of the glass.": "Colour — колір скла.",
        "warns ships.": "попереджає кораблі.",
        "lights the quay.": "освітлює причал.",
    } == Harvested(new_layout(("colour", cell))).taken


def test_paragraphs_that_a_page_joined_are_told_apart_by_their_sentences():
    found = Harvested(new_layout(("weight", "Weight вказують у грамах. Змінити не можна."))).taken

    assert {"Weight is given in grams.": "Weight вказують у грамах.", "It cannot change.": "Змінити не можна."} == found


def test_blocks_that_do_not_fit_are_doubtful_as_a_whole():
    found = Harvested(new_layout(("weight", "Weight вказують у грамах, і змінити її не можна.")))

    assert ({}, {"LanternSpec.weight": "doubtful"}) == (found.taken, found.states)
    assert "no translation for 1 of 2 messages" in found.why("LanternSpec.weight")


def test_the_text_of_another_field_is_found():
    found = Harvested(new_layout(("keeper", "Weight наповнює ліхтар."), ("weight", "Weight — у грамах.")))

    # A name at the beginning in another letter case is no field's.
    assert "doubtful" == Harvested(new_layout(("keeper", "weight наповнює ліхтар."))).states["LanternSpec.keeper"]
    assert "LanternSpec.keeper" in found.states


def test_two_fields_with_one_translation_are_doubtful():
    found = Harvested(new_layout(("keeper", "Наповнює ліхтар."), ("names", "Наповнює ліхтар.")))

    assert {"doubtful"} == {*found.states.values()}


def test_a_long_text_without_names_is_given_up_at_once():
    """Thirty sentences fit into thirteen blocks in fifty million ways."""
    english = [("paragraph", "One. Two."), *[("paragraph", "A word. Another.")] * 12]

    aligned = align([Block(*each) for each in english], [Block("paragraph", " ".join(["Слово."] * 30 + ["One."]))])

    assert all(each.doubt for each in aligned)


def test_english_is_no_translation():
    found = Harvested(new_layout(("keeper", "Keeper fills the lantern."), ("oil", "Oil is the amount at the start.")))

    assert ({}, {"english"}) == (found.taken, {*found.states.values()})


def test_warns_when_translation_repeats_the_english():
    found = Harvested(new_layout(("keeper", "Keeper наповнює ліхтар. Keeper fills the lantern.")))

    assert "still English" in found.why("LanternSpec.keeper")


def test_a_translation_of_a_longer_text_is_reported():
    found = Harvested(
        new_layout(("keeper", "Keeper наповнює ліхтар. Він приходить щовечора, коли сонце сідає за обрій."))
    )

    assert found.why("LanternSpec.keeper").startswith("this sentence seems to have no counterpart")


def test_a_field_that_the_api_lacks_is_an_orphan():
    found = Harvested(new_layout(("wick", "Wick — це ґніт.")))

    assert ("orphan", "not in the API") == (found.states["LanternSpec.wick"], found.why("LanternSpec.wick"))


def test_a_short_name_of_two_types_is_the_one_of_the_page():
    page = new_layout(("name", "Імʼя доглядача."), kind="LanternKeeper", lead="LanternKeeper — це людина.")

    assert {"LanternKeeper is a person.", "Name of the keeper."} == Harvested(page).taken.keys()


def test_english_in_comments_is_compared_and_left_out():
    page = new_layout(
        ("keeper", "\n      <!--\n      Keeper fills the lantern.\n      -->\n      Keeper 给灯笼\n      加油。\n"),
        (
            "oil",
            "\n      <!-- Oil is what burns. -->\n      Oil 是油，见\n      https://kubernetes.io/zh-cn/docs/concepts/oil/#amount。\n",
        ),
    )
    found = Harvested(page, locale="zh-cn")

    assert {
        "Keeper fills the lantern.": "Keeper 给灯笼加油。",
        OIL: "Oil 是油，见 https://kubernetes.io/docs/concepts/oil/#amount。",
    } == found.taken
    assert ["", "Oil is what burns."] == [found.found["", msgid][0].previous for msgid in found.taken]


OLD_LAYOUT = """\
---
api_metadata:
  apiVersion: ""
  import: "k8s.io/api/harbour/v1"
  kind: "LanternSpec"
auto_generated: flase
---

`import "k8s.io/api/harbour/v1"`

LanternSpec каже, як горить ліхтар."
title: "LanternSpec

---

- **keeper** (LanternKeeper), обовʼязково

  *Map: унікальні значення ключа name буде збережено*

  Keeper наповнює ліхтар.

  <a name="LanternKeeper"></a>
  *LanternKeeper — це людина.*

  - **keeper.name** (string)

    Імʼя доглядача.

- **names** ([]string)
  Names має `lanternNames`. '*' — усі.
"""


def test_the_old_layout_is_known_by_dotted_paths():
    assert {
        "LanternSpec says how a lantern burns.": "LanternSpec каже, як горить ліхтар.",
        "Keeper fills the lantern.": "Keeper наповнює ліхтар.",
        "LanternKeeper is a person.": "LanternKeeper — це людина.",
        "Name of the keeper.": "Імʼя доглядача.",
        "Names are what `lanternNames` has. '*' is all of them.": "Names має `lanternNames`. '*' — усі.",
    } == Harvested(OLD_LAYOUT).taken


@pytest.mark.parametrize("hint", ["原子性：合并时整体替换", "**补丁策略：按 name 合并**"])
def test_a_chinese_hint_about_merging_is_no_part_of_the_description(hint: str):
    page = OLD_LAYOUT.replace("*Map: унікальні значення ключа name буде збережено*", hint)

    assert Harvested(OLD_LAYOUT).taken == Harvested(page).taken


def test_headings_within_a_type_divide_its_fields():
    page = OLD_LAYOUT.replace("- **names**", "### Buoy\n\n- **names**")

    assert Harvested(OLD_LAYOUT).taken == Harvested(page).taken


def test_the_text_of_a_type_may_have_several_paragraphs():
    page = OLD_LAYOUT.replace("*LanternKeeper — це людина.*", "*LanternKeeper — це\n\n  людина.*")

    assert Harvested(OLD_LAYOUT).taken.keys() == Harvested(page).taken.keys()
    assert "LanternKeeper — це людина." == Harvested(page).taken["LanternKeeper is a person."]


REQUEST = """\
## Lantern {#Lantern}

## Операції {#operations}

### `get` отримати вказаний Lantern {#get-read-the-specified-lantern}

#### HTTP запит {#http-request}

GET /apis/harbour.k8s.io/v1/lanterns/{name}

#### Параметри {#parameters}

- **name** (*в шляху*): string, обовʼязково

  назва Lantern

- **pretty** (*в запиті*): string

  <a href="{{< ref "../common-parameters/common-parameters#pretty" >}}">pretty</a>
"""


def test_a_text_with_a_name_becomes_one_for_the_pattern():
    assert {"name of the {kind}": "назва {kind}"} == Harvested(REQUEST).taken


def test_the_title_of_a_request_is_no_text_that_could_be_missed():
    """Pages and catalogs do not hold it: it says again what the operation is called."""
    assert "orphan" not in Harvested(REQUEST).states.values()


def test_a_page_of_shared_parameters_is_known_by_their_names():
    page = "## pretty {#pretty}\n\nЯкщо 'true', вивід має відступи.\n\n<hr>\n"

    assert {"If 'true', then the output is indented.": "Якщо 'true', вивід має відступи."} == Harvested(page).taken


def test_the_most_frequent_translation_is_proposed_and_the_others_stand_beside():
    pages = [new_layout(("keeper", text)) for text in ("Keeper доливає олію.", "Keeper наповнює ліхтар.")]
    found = Harvested(*pages, pages[1]).found["", "Keeper fills the lantern."]

    assert ["Keeper наповнює ліхтар.", "Keeper доливає олію."] == [each.msgstr for each in found]


WHOLE = new_layout(("keeper", "Keeper наповнює ліхтар."), ("weight", "Weight вказують у грамах. Змінити не можна."))


@pytest.mark.parametrize(
    "page",
    [
        WHOLE[: WHOLE.index("Змінити") + 18],
        WHOLE.replace("</td>", "").replace("</tr>", ""),
        WHOLE.replace('  kind: "Lantern"', '  kind: "Lantern'),
        f"<html><head><title>x</title></head><body><nav>Меню</nav><main>{WHOLE.partition('---')[2].partition('---')[2]}",
    ],
    ids=["cut off", "unclosed", "broken front matter", "in a page of HTML"],
)
def test_a_malformed_page_gives_what_it_has(page: str):
    html = (
        page.replace("## LanternSpec {#LanternSpec}", '<h2 id="LanternSpec">LanternSpec</h2>')
        if "<main>" in page
        else page
    )

    assert "Keeper наповнює ліхтар." == Harvested(html).taken.get("Keeper fills the lantern.")


WORD = """\
<html xmlns:o="urn:schemas-microsoft-com:office:office"><head><style>p.MsoNormal {margin:0}</style></head><body>
<h2><a name="_Toc1"></a>LanternSpec<o:p></o:p></h2>
<p class=MsoNormal>LanternSpec каже, як горить ліхтар.<o:p></o:p></p>
<table class=MsoTableGrid><tr><td><p class=MsoNormal>Поле</p></td><td><p class=MsoNormal>Опис</p></td></tr>
<tr><td><p class=MsoNormal><span lang=UK>keeper</span><br>LanternKeeper</p></td>
<td><p class=MsoNormal>Keeper наповнює <span>ліхтар.</span><o:p></o:p></p></td></tr></table></body></html>
"""


def test_a_page_that_went_through_a_word_processor_is_read():
    assert {
        "LanternSpec says how a lantern burns.": "LanternSpec каже, як горить ліхтар.",
        "Keeper fills the lantern.": "Keeper наповнює ліхтар.",
    } == Harvested(WORD).taken


@pytest.mark.parametrize("page", ["", "Просто текст.\n", "# Заголовок\n\nТекст.\n", "<table><td>"])
def test_a_page_without_names_says_so(page: str):
    assert ["no description of a type, field or parameter was found"] == Harvested(page).problems


def test_a_type_without_fields_is_named_by_the_front_matter():
    page = '---\napi_metadata:\n  kind: "Buoy"\n---\n\n`import "k8s.io/api/harbour/v1"`\n\nBuoy плаває.\n\n---\n'

    assert {"Buoy floats.": "Buoy плаває."} == Harvested(page).taken
