"""The smallest project with each thing that 0.25.0 was the first to store. freeze.py makes it with that release."""

import shlex
import shutil
from pathlib import Path

import polib

from tests.compat.editing import edit_entry, replace_text, write
from tests.compat.project_0_13 import finish_with_a_break

INPUTS = Path(__file__).parent / "inputs-0.25"
GUIDES = "docs/en/guides"
CATALOG = "locales/uk/LC_MESSAGES/own_pages.po"

FRONT_MATTER = {"Renting": "Оренда", "How to rent a locker at the station.": "Як орендувати шафку на вокзалі."}
BLOCKS = {
    "Rent a locker": "Орендуйте шафку",
    "Choose an empty locker, and close its door.": "Виберіть порожню шафку й зачиніть її дверцята.",
    "Read the [rules](rules.md#keys) before you pay.": "Прочитайте [правила](rules.md#keys), перш ніж платити.",
    "Set the name to": "Укажіть назву",  # The msgid lacks the paragraph's final `{name}`.
    "[!NOTE] The hall closes at midnight.": "[!NOTE] Зала зачиняється опівночі.",
    "Coins": "Монети",
    "Keep the receipt until you return.": "Зберігайте квитанцію до повернення.",
    "Size": "Розмір",
    "State": "Стан",
    "Price": "Ціна",
    "Small": "Мала",
    "Free": "Вільно",  # In two columns, and a heading.
    "smallLocker": "мала шафка",
    "Occupied": "Зайнято",
    "The first hour costs nothing.": "Перша година нічого не коштує.",
    "Note": "Заувага",  # The title that `!!! note` implies.
    "Prices include the tax.": "Ціни включають податок.",
    "Rules": "Правила зберігання",
    "Keys": "Ключі",
    "The guard keeps a spare key.": "Охоронець має запасний ключ.",
}
DRAFTS = {"Hourly": "Погодинно", "Lost keys are replaced on weekdays.": "Загублені ключі замінюють у будні."}
DOUBTED = {
    "Reserved": "Стримано",
    "The cameras record the hall.": "Камери прикрашають залу.",
    "Broken": "Розорено",  # Its row is removed later.
}
DOUBT = "Doubtful: this is another sense of the word"
COMMENTED = ("Occupied", "The guard keeps a spare key.", "[!NOTE] The hall closes at midnight.", "Weekly")
COMMENT = "Agreed with the station."

ARCHIVED = {
    "[!WARNING] Do not store food.": "[!WARNING] Не зберігайте їжу.",
    "Cards": "Картки",
    "Huge": "Величезна",
    "Weekly": "Щотижня",
    "Discounts": "Знижки",
    "Students pay half the price.": "Студенти платять половину ціни.",
}
_REMOVED_MARKDOWN = (
    "> [!WARNING]\n> Do not store food.\n\n",
    "- Cards\n",
    "| Huge   | Broken   | Weekly | hugeLocker  |\n",
    "## Discounts\n\nStudents pay half the price.\n\n",
)

OUTDATED = {"You may leave a bag overnight.": "Сумку можна залишити на ніч."}
REVERSED = "You may not leave a bag overnight."
RESTORED = {
    "Return the key to the desk when you leave.": "Поверніть ключ на стійку, коли йдете.",
    "The maximum number of bags inside.": "Найбільша кількість сумок усередині.",
}
REWORDED = ("Return the key to the desk as you leave.", "The most bags inside.")
"""The new English of `RESTORED`: a paragraph of a guide, and a description."""


def make_project_of_0_25(project, run):
    """Store guides in own_pages.po with an entry in each state, a harvested file, and the links of accepted copies."""
    shutil.copy(INPUTS / "project/api.yaml", project)
    run("init . api.yaml --locales en,uk")
    shutil.copytree(INPUTS / "project", project, dirs_exist_ok=True)
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text("utf-8") + "translations: {pages: [guides/]}\n")
    replace_text(
        project / "mkdocs.yml", "  pymdownx.snippets:", "  pymdownx.quotes: {callouts: true}\n  pymdownx.snippets:"
    )
    run("sync")
    _translate(project)
    # The file has no `translated_from`, so its texts become drafts, and the file stays until they are reviewed.
    shutil.copytree(INPUTS / "uk", project / "docs/uk/guides")
    run("harvest --locale uk docs/uk/guides")
    run("sync")

    shutil.copytree(project / "model", project.parent / "1.0")
    _edit_the_english(project)
    run("sync")
    for text in REWORDED:
        run(f"update --accept {shlex.quote(text)}")
    run("diff ../1.0 --record 1.1 --fail-on none")
    finish_with_a_break(project, run)


def _translate(project):
    for msgid, msgstr in (FRONT_MATTER | BLOCKS | ARCHIVED | OUTDATED | RESTORED).items():
        edit_entry(project, msgid, msgstr)
    for msgid, msgstr in (DRAFTS | DOUBTED).items():
        edit_entry(project, msgid, msgstr, fuzzy=True)

    catalog = polib.pofile(str(project / CATALOG), wrapwidth=0)
    for msgid in DOUBTED:
        catalog.find(msgid).tcomment = DOUBT
    for msgid in COMMENTED:
        catalog.find(msgid).tcomment = COMMENT
    catalog.save()


def _edit_the_english(project):
    for markdown in _REMOVED_MARKDOWN:
        replace_text(project / GUIDES / "renting.md", markdown, "")
    (outdated,) = OUTDATED
    replace_text(project / GUIDES / "rules.md", outdated, REVERSED)
    for old, new in zip(RESTORED, REWORDED, strict=True):
        replace_text(project / GUIDES / "rules.md", old, new)
        replace_text(project / "api.yaml", old, new)
    replace_text(project / "api.yaml", "small, large", "small, large, huge")
