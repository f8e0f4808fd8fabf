"""Compares the verdicts of the server as WebAssembly with those of `tenon check`. usage: verdicts.py FOLDER"""

import json
import pathlib
import re
import subprocess
import sys

from client import Client

client = Client(options={"timeout": 1200})
same = open_goals = 0
for path in sorted(pathlib.Path(sys.argv[1]).resolve().iterdir()):
    if path.suffix not in (".fsp", ".lts"):
        continue
    text, uri = path.read_text(errors="replace"), path.as_uri()
    client.open(uri, text)
    number = client.request("workspace/executeCommand", {"command": "tenon.view", "arguments": [uri]})
    run = subprocess.run(["tenon", "check", "--format=json", "--jobs=1", path], capture_output=True)
    page = client.reply(number, timeout=1500)["result"]["page"]
    client.notify("textDocument/didClose", {"textDocument": {"uri": uri}})
    assert (page is None) == (run.returncode == 2), path
    if page is None:
        continue
    for native, web in zip(json.loads(run.stdout)["results"], json.loads(page)["results"], strict=True):
        if web["verdict"] == "unknown" and "the installed program" in web["reason"]:
            assert re.search(r"\b(int|real|nat|bits\[(32|64))\b", text), f"{path} has few values: {web}"
            print(path.name, web["system"], web["kind"], "needs the solver")
            open_goals += 1
            continue
        for member in ("kind", "system", "property", "verdict", "as_wanted"):
            assert native.get(member) == web.get(member), (path, native, web)
        same += 1
client.finish()
print(same, "verdicts are the same, and", open_goals, "need the solver")
