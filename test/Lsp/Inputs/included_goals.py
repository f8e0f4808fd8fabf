"""An included goal can be repaired in a file that has goals of its own."""

import pathlib
import sys

from client import Client, apply_edits, expect

folder = pathlib.Path(sys.argv[1])
(folder / "goal.fsp").write_text("check errorfree P;\n")
URI = (folder / "main.fsp").as_uri()
TEXT = 'include "goal.fsp"\nP = (a -> P | b -> ERROR).\nQ = (q -> Q).\ncheck deadlockfree Q;\n'
REPAIR = {"command": "tenon.repair", "arguments": [URI, None]}
client = Client()
client.open(URI, TEXT)
client.replace(URI, apply_edits(TEXT, client.call("workspace/executeCommand", REPAIR)["fixes"][0]["edits"]))
expect("nothing to repair" in client.call("workspace/executeCommand", REPAIR)["title"])
client.finish()
