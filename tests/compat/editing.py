"""Edit the files of a project as its users do."""

import polib


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")


def replace_text(path, old, new):
    write(path, path.read_text(encoding="utf-8").replace(old, new))


def edit_entry(project, msgid, msgstr, *, fuzzy=False, locale="uk"):
    """Type a translation as in a PO editor, which drops the previous English on approval."""
    for path in project.glob(f"locales/{locale}/*/*.po"):
        catalog = polib.pofile(str(path), wrapwidth=0)
        if path.stem != "archive" and (entry := catalog.find(msgid)):
            entry.msgstr, entry.fuzzy = msgstr, fuzzy
            if not fuzzy:
                entry.previous_msgid = None
            catalog.save()
            return
    raise LookupError(msgid)
