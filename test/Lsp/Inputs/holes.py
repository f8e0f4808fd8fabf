"""Holes are filled for one goal or for the whole file, and other errors are named."""

import pathlib
import sys

from client import Client, apply_edits, expect

URI = (pathlib.Path(sys.argv[1]) / "main.fsp").as_uri()
TEXT = "component A { 0..2 x = 0; x = ??; assert(x == 2); }\ncheck errorfree A;\n"
client = Client()
client.open(URI, TEXT)


def run(command, *arguments):
    return client.call("workspace/executeCommand", {"command": command, "arguments": [URI, *arguments]}, timeout=120)


expect(run("tenon.view")["holes"])
for goal in [1, None]:
    fix = run("tenon.repair", goal)["fixes"][0]
    expect(fix["kind"] == "hole" and apply_edits(TEXT, fix["edits"]) == TEXT.replace("??", "2"), fix)

client.replace(URI, TEXT.replace("x == 2", "y == 2"))
answer = run("tenon.repair", None)
expect(not answer["fixes"] and "filled: main.fsp:1:42" in answer["text"], answer)

client.replace(URI, TEXT.replace("??", "y"))
expect("holes" not in run("tenon.view"))
client.finish()
print("passed")
