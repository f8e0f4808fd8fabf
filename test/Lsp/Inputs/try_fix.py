"""A fix is compared with a given text, with the last one that has failed a check, or with the saved one."""

import pathlib
import sys

from client import Client, expect

PATH = pathlib.Path(sys.argv[1]) / "main.fsp"
URI = PATH.as_uri()
FAULTY = "P = C[0], C[n:0..2] = (when (n < 3) up -> C[n+1] | when (n > 0) down -> C[n-1]).\ncheck errorfree P;\n"
FIXED = FAULTY.replace("n < 3", "n < 2")
PATH.write_text(FAULTY.replace("n < 3", "n < 4"))
client = Client()
client.open(URI, FIXED)


def run(command, *arguments):
    return client.call("workspace/executeCommand", {"command": command, "arguments": [URI, *arguments]}, timeout=120)


def is_offered():
    start = {"line": 0, "character": 0}
    asked = {"textDocument": {"uri": URI}, "range": {"start": start, "end": start}, "context": {"diagnostics": []}}
    return any(action["title"] == "Judge my fix" for action in client.call("textDocument/codeAction", asked))


expect("n < 4" in run("tenon.try")["diff"])
client.replace(URI, FAULTY)
run("tenon.check")
expect(not is_offered() and run("tenon.try")["verdict"] == "violated")

client.replace(URI, FIXED)
answer = run("tenon.try")
expect(is_offered() and "n < 3" in answer["diff"] and "verified" in answer["title"], answer)
expect("n < 5" in run("tenon.try", None, FAULTY.replace("n < 3", "n < 5"))["diff"])
expect("older text has errors" in run("tenon.try", None, "P = (")["text"])

client.replace(URI, FAULTY.replace("n < 3", "m < 2"))
answer = run("tenon.try")
expect(answer["verdict"] == "unknown" and not answer["results"], answer)
client.finish()
print("passed")
