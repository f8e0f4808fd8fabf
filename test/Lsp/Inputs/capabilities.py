"""Compares what a client without capabilities gets with what one with all of them gets."""

import subprocess

from client import Client, expect, position

URI = "file:///models/counter.fsp"
TEXT = """P = (tick -> Q), Q = (tock -> P).
component Main { int n = 0; n = min(n, 1); }
check deadlockfree P;
"""
DOCUMENT = {"textDocument": {"uri": URI}}
CHECK = {"command": "tenon.check", "arguments": [URI, None]}

plain, full = Client(capabilities={}), Client()
for client in plain, full:
    client.open(URI, TEXT)

expect(plain.server["capabilities"]["renameProvider"] is True)
expect(plain.server["capabilities"]["codeActionProvider"] is True)
expect(full.server["capabilities"]["renameProvider"] == {"prepareProvider": True})

hover = plain.at("hover", URI, position(TEXT, "P ="))["contents"]
expect(hover["kind"] == "plaintext" and hover["value"].startswith("process `P`\n\nP = (tick"), hover)
expect("```" not in hover["value"], hover)
expect(full.at("hover", URI, position(TEXT, "P ="))["contents"]["kind"] == "markdown")

items = plain.at("completion", URI, position(TEXT, "min"))["items"]
expect({type(item["documentation"]) for item in items if "documentation" in item} == {str}, items)
expect(all(item["kind"] <= 18 for item in items + plain.at("completion", URI, position(TEXT, "tock"))["items"]))

symbols = plain.call("textDocument/documentSymbol", DOCUMENT)
expect([(s["name"], s.get("containerName")) for s in symbols[:3]] == [("P", None), ("Q", "P"), ("Main", None)], symbols)
expect(all(s["location"]["uri"] == URI and s["kind"] <= 18 and "children" not in s for s in symbols), symbols)
expect(full.call("textDocument/documentSymbol", DOCUMENT)[0]["children"][0]["name"] == "Q")

# A token that the client has refused is never used.
full.refuses_progress = True
full.call("workspace/executeCommand", CHECK)
expect(full.ends_of_progress() == [] and full.messages_of("$/progress") == [])
full.refuses_progress = False
full.call("workspace/executeCommand", CHECK)
expect(full.ends_of_progress() == ["begin", "end"])
plain.finish()
full.finish()

# The server ends with the editor, although its input stays open.
editor = subprocess.Popen(["cat"], stdin=subprocess.PIPE)
client = Client(processId=editor.pid)
editor.communicate()
expect(client.process.wait(timeout=60) == 1)

# It goes on if it has never seen that process, as in a container.
client = Client(processId=2 ** 31 - 1)
client.open(URI, TEXT)
client.call("workspace/executeCommand", CHECK)
client.finish()
print("passed")
