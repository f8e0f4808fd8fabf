"""Prints what the editor says about the goals of a model, after making sure that it offers `racefree`."""

import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "../../Lsp/Inputs"))
from client import Client, position

URI = "file:///models/race.fsp"
text = open(sys.argv[1]).read()
client = Client()
client.open(URI, text)
offered = client.at("completion", URI, position(text, "racefree"))
assert "racefree" in {item["label"] for item in (offered["items"] if isinstance(offered, dict) else offered)}
for result in client.call("workspace/executeCommand", {"command": "tenon.check", "arguments": [URI, None]})["results"]:
    print(result["text"])
client.finish()
