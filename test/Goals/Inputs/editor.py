"""The language server knows shared variables, invariants, fluents in brackets and their goals."""

import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "../../Lsp/Inputs"))
from client import Client, apply_edits, position, slice_of

URI = "file:///models/lock.fsp"
text = open(sys.argv[1]).read()
client = Client()
client.open(URI, text)
print("errors:", [d["message"] for d in client.diagnostics(URI) if d["severity"] == 1])
print("symbols:", [s["name"] for s in client.call("textDocument/documentSymbol", {"textDocument": {"uri": URI}})])


def lines(places):
    return [place["range"]["start"]["line"] + 1 for place in (places if isinstance(places, list) else [places])]


for word, occurrence in [("want[i]", 0), ("inside ||", 0), ("inside]", 0), ("Alone;", 0), ("Inside[1]", 0), ("i].inside ||", 0)]:
    where = position(text, word, occurrence)
    hover = client.at("hover", URI, where)
    print(word, "is defined in", lines(client.at("definition", URI, where)), "and used in",
          lines(client.at("references", URI, where, context={"includeDeclaration": False})), "as",
          hover["contents"]["value"].split("\n")[0])

for word, name in [("want[i]", "flag"), ("inside]", "busy"), ("Alone;", "Mutex"), ("Inside[1]", "Busy")]:
    edits = client.at("rename", URI, position(text, word), newName=name)["changes"][URI]
    old = slice_of(text, edits[0]["range"])
    print("renamed", old, "everywhere:", apply_edits(text, edits) == text.replace(old, name))

lenses = client.call("textDocument/codeLens", {"textDocument": {"uri": URI}})
print("lenses:", [(lens["range"]["start"]["line"] + 1, lens["command"]["title"]) for lens in lenses])
for result in client.call("workspace/executeCommand", {"command": "tenon.check", "arguments": [URI, None]})["results"]:
    print(result["kind"], result["verdict"], "with a run" if result.get("trace") else "without a run")

for more, wanted in [("check ", {"errorfree", "stuckfree"}), ("check S ", {"reaches"}), ("check S satisfies ", {"Alone"}),
                     ("check S satisfies Served ", {"fair"}), ("check S satisfies Served fair ", {"weak"}),
                     ("check S reaches ", {"Inside"}), ("invariant I = ", {"want", "last"}),
                     ("invariant I = t[0].", {"inside"}), ("", {"invariant", "shared"})]:
    client.replace(URI, text + more)
    offered = client.at("completion", URI, {"line": text.count("\n"), "character": len(more)})
    labels = {item["label"] for item in (offered["items"] if isinstance(offered, dict) else offered)}
    print(f"after `{more}` it lacks", sorted(wanted - labels))

client.replace(URI, text.replace("(want[i] &&", "(wont[i] &&"))
print("errors:", [d["message"].split("\n")[0] for d in client.diagnostics(URI) if d["severity"] == 1])
client.finish()
