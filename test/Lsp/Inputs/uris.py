"""Opens one model under many URIs."""

import pathlib
import sys
import urllib.parse

from client import Client, expect, position
from files import write

folder = pathlib.Path(sys.argv[1]).resolve() / "a b#c%41é?"
MAIN, PART = 'include "part.fsp"\n||S = (Door).\ncheck deadlockfree S;\n', "Door = (a -> Door).\n"
write(folder, {"main.fsp": MAIN, "part.fsp": PART})
path = urllib.parse.quote(str(folder))
STARTS = ["file://" + path, "file:" + path, "file://localhost" + path, "FILE://" + path, "File://LocalHost" + path,
          "file://" + path.replace("%C3%A9", "é"), "file://" + path.replace("%C3%A9", "%c3%a9") + "/."]
DOOR = position(MAIN, "Door")


def verdict(client, uri):
    return client.call("workspace/executeCommand", {"command": "tenon.check", "arguments": [uri, None]})["results"][0]["verdict"]


for start, other in zip(STARTS, STARTS[1:] + STARTS):
    client = Client()
    main, part = start + "/main.fsp", other + "/part.fsp"
    client.open(main, MAIN)
    expect(client.diagnostics(main) == [] and verdict(client, main) == "holds", start)
    expect(client.at("definition", main, DOOR)[0]["uri"] == (folder / "part.fsp").as_uri())
    client.open(part, "Door = (a -> STOP).\n")
    expect(verdict(client, other + "/main.fsp") == "violated", other)
    expect(client.at("definition", other + "/main.fsp", DOOR)[0]["uri"] == part)
    expect(set(client.at("rename", main, DOOR, newName="Gate")["changes"]) == {main, part})
    # The file is edited once, although it is open twice.
    client.open(start + "/part.fsp", PART)
    expect(verdict(client, main) == "holds")
    expect(set(client.at("rename", part, {"line": 0, "character": 0}, newName="Gate")["changes"]) == {main, part})
    client.notify("textDocument/didClose", {"textDocument": {"uri": other + "/main.fsp"}})
    expect("not open" in client.error("textDocument/documentSymbol", {"textDocument": {"uri": main}})["message"])
    client.finish()

# A document elsewhere never reads the local file of the same path. It can include another open document.
for start in "file://elsewhere.invalid" + path, "remote://elsewhere.invalid" + path, "untitled:" + path:
    client = Client()
    main, part = start + "/main.fsp", start + "/part.fsp"
    client.open(main, MAIN)
    expect(any("cannot read" in d["message"] and "part.fsp" in d["message"] for d in client.diagnostics(main)), start)
    error = client.error("textDocument/rename", {"textDocument": {"uri": main}, "position": position(MAIN, "S ="), "newName": "T"})
    expect("cannot read" in error["message"], error)
    client.open(part, PART)
    expect(verdict(client, main) == "holds")
    expect(set(client.at("rename", part, {"line": 0, "character": 0}, newName="Gate")["changes"]) == {main, part})
    client.finish()

client = Client()
client.open("untitled:Untitled-1", f'include "{folder}/part.fsp"\n||S = (Door).\n')
expect(set(client.at("rename", "untitled:Untitled-1", DOOR, newName="Gate")["changes"]) ==
       {"untitled:Untitled-1", (folder / "part.fsp").as_uri()})
client.finish()
print("passed")
