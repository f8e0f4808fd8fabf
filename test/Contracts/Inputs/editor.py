"""Works on a model with a contract through the language server."""

from client import Client, expect, position

URI: str = "file:///relay.fsp"
TEXT: str = """Relay(I=0) = (wire[I] -> wire[I+1] -> Relay).
property Once(J=0) = (wire[J] -> STOP).
contract Relay(K=0) assumes Once(K) guarantees Once(K+1);
"""

client = Client()
client.open(URI, TEXT)
result = client.call("workspace/executeCommand", {"command": "tenon.check", "arguments": [URI, None]})["results"][0]
expect((result["kind"], result["verdict"]) == ("contract", "holds"), result)
offered = client.at("completion", URI, position(TEXT, "guarantees ", offset=11))
expect([item["label"] for item in (offered["items"] if "items" in offered else offered)] == ["Once"], offered)
for name in ("Once(K)", "K+1"):
    edit = client.call("textDocument/rename",
                       {"textDocument": {"uri": URI}, "position": position(TEXT, name), "newName": "Other"})
    expect(str(edit).count("Other") == 3, name, edit)
client.finish()
