"""The command for the page, on a check that does not end, on deep nesting, and before and after a repair."""

import json

from client import Client, apply_edits

URI = "file:///models/model.fsp"
DEADLOCK = "A = (ask -> tell -> A).\nB = (tell -> ask -> B).\n"
COUNTERS = """
D = (a -> D).
component C {
  0..59999 n = 0;
  0..59999 m = 0;
  while (true) {
    tick;
    n = (n * 7 + m + 1) % 60000;
    m = (m * 11 + n * n + 1) % 60000;
  }
}
||S = (a:C || b:C || c:C).
"""

client = Client()
client.open(URI, "")


def start(text, command="tenon.view"):
    client.replace(URI, text)
    return client.request("workspace/executeCommand", {"command": command, "arguments": [URI, None]})


def verdicts(text):
    page = json.loads(client.reply(start(text), timeout=600)["result"]["page"])
    return [result["verdict"] for result in page["results"]]


number = start(COUNTERS + "check deadlockfree D;\ncheck stuckfree S;\n")
client.until(lambda: client.messages_of("tenon/result") and any(report["value"].get("message") for report in client.messages_of("$/progress")))
print("known early:", [report["result"]["verdict"] for report in client.messages_of("tenon/result")])
client.notify("$/cancelRequest", {"id": number})
print("stopped:", client.reply(number)["error"]["message"])

print("nested:", verdicts("P = " + "(a -> " * 500 + "P" + ")" * 500 + ".\ncheck deadlockfree P;\n"))

fix = client.reply(start(DEADLOCK, "tenon.repair"), timeout=600)["result"]["fixes"][0]
print("before:", verdicts(DEADLOCK)[0], "after:", verdicts(apply_edits(DEADLOCK, fix["edits"]))[0])
client.finish()
