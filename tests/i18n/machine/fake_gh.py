"""Stands in for the `gh pr` commands of the translation workflow. The pull requests are in the file $PULLS."""

import json
import os
import subprocess
import sys
from pathlib import Path

store = Path(os.environ["PULLS"])
pulls = json.loads(store.read_text())
_, _, verb, *words = sys.argv


def option(name):
    return words[words.index(name) + 1]


if verb == "list":
    tip = subprocess.check_output(["git", "ls-remote", "origin", option("--head")], text=True).partition("\t")[0]
    listed = [{"headRefOid": tip} | pull for pull in pulls[::-1] if option("--state") in {"all", pull["state"].lower()}]
    subprocess.run(["jq", "--raw-output", option("--jq")], input=json.dumps(listed), text=True, check=True)
else:
    if verb == "create":
        pulls.append({"number": len(pulls) + 1, "state": "OPEN", "isCrossRepository": False})
    pull = pulls[-1] if verb == "create" else pulls[int(words[0]) - 1]
    pull["body"] = Path(option("--body-file")).read_text(encoding="utf-8")
    store.write_text(json.dumps(pulls))
