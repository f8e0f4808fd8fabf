"""Checks and repairs a model with nothing but code actions."""

import itertools
import pathlib
import sys

from client import ENDLESS, Client, expect
from files import edited, edits_of

MODEL = "A = (ask -> tell -> A).\nB = (tell -> ask -> B).\n||S = (A || B).\n  check deadlockfree S;\ncheck deadlockfree A;\n"
URI = "file:///models/talk.fsp"


def start(literals=True, resolves=False, applies=True, versions=False, asks=False):
    action = {"codeActionLiteralSupport": {"codeActionKind": {"valueSet": ["", "quickfix", "source"]}}} if literals else {}
    if resolves:
        action["resolveSupport"] = {"properties": ["edit", "command"]}
    client = Client(capabilities={"textDocument": {"codeAction": action}, "window": {"showMessage": {}} if asks else {},
                                  "workspace": {"applyEdit": applies, "workspaceEdit": {"documentChanges": versions}}})
    client.open(URI, MODEL)
    return client


def actions(client, line, uri=URI, **context):
    where = {"line": line, "character": 0}
    return client.call("textDocument/codeAction", {"textDocument": {"uri": uri}, "range": {"start": where, "end": where},
                                                   "context": {"diagnostics": [], **context}})


def titles(client, line, **context):
    return [action["title"] for action in actions(client, line, **context)]


def command_of(action):
    return action if isinstance(action["command"], str) else action["command"]


def asked(client, method):
    client.call("textDocument/documentSymbol", {"textDocument": {"uri": URI}})
    return [question["params"] for question in client.questions if question["method"] == method]


def choose(client, action):
    """Does what an editor does with an action, and returns the edit that results, if any."""
    client.questions.clear()
    if "data" in action:
        action = client.call("codeAction/resolve", action)
    if "command" in action:
        client.call("workspace/executeCommand", command_of(action))
    return action.get("edit") or next((one["edit"] for one in asked(client, "workspace/applyEdit")), None)


def message(client):
    return client.messages_of("window/showMessage")[-1]["message"]


for literals, resolves, applies in itertools.product((True, False), repeat=3):
    if resolves and not literals:
        continue
    client = start(literals, resolves, applies, versions=resolves)
    offered = actions(client, 3)
    expect(titles(client, 3) == ["Check: deadlockfree S", "Look for a repair: deadlockfree S", "Check: the whole file"], offered)
    expect(all(isinstance(action["command"], str) != literals for action in offered), offered)
    choose(client, offered[0])
    expect("✗ violated" in message(client) and [d["range"]["start"]["line"] for d in client.diagnostics(URI)
                                                if d["severity"] == 1] == [0])
    choose(client, actions(client, 4)[0])
    expect("✓ holds" in message(client) and titles(client, 4)[0] == "Check again: deadlockfree A (✓ holds)")
    edit = choose(client, actions(client, 3, only=["quickfix"])[0])
    expect(bool(edit) == (resolves or applies), edit)
    if literals or applies:
        fixes = actions(client, 3, only=["quickfix"])
        listed = choose(client, fixes[0])
        expect(len(fixes) > 1 and edit in (None, listed) and choose(client, fixes[1]) != listed, fixes)
        expect(not resolves or listed["documentChanges"][0]["textDocument"] == {"uri": URI, "version": 1}, listed)
        client.replace(URI, edited(MODEL, edits_of(listed)[URI]))
        choose(client, actions(client, 0)[0])
        expect(message(client).count("✓ holds") == 2, message(client))
    else:
        expect("\n" in message(client), "the report is all that this editor can take", message(client))
    expect(asked(client, "window/showMessageRequest") == [])
    client.finish()

# Kinds, and what is offered unasked.
client = start()
expect(titles(client, 3, only=["quickfix"]) == titles(client, 3, only=["source.fixAll", "refactor", "sour"]) == [])
expect(titles(client, 3, only=["source"]) == titles(client, 3, only=[""]) == titles(client, 3))
expect(titles(client, 3, only=["source.repair"]) == ["Look for a repair: deadlockfree S"])
expect(titles(client, 0, triggerKind=2) == [] and titles(client, 0, triggerKind=1) == ["Check: the whole file"])
expect(len(titles(client, 3, triggerKind=2)) == 2)
client.replace(URI, "const N = 1\n")
choose(client, actions(client, 0)[0])
expect("nothing was checked" in message(client) and client.diagnostics(URI), message(client))
client.open("file:///a.c", "int x;\nint main(void) { assert(x); }\n", "c")
expect(titles(client, 1, uri="file:///a.c") == ["Check: the program", "Look for a repair: the program"])

# A program with threads gets a fix of its synchronization.
RACY = "#include <pthread.h>\nint x;\nvoid *f(void *p) { x++; return p; }\n" \
       "int main(void) { pthread_t t; pthread_create(&t, 0, f, 0); x++; pthread_join(t, 0); }\n"
client.open("file:///racy.c", RACY, "c")
choose(client, actions(client, 3, uri="file:///racy.c")[1])
fixes = actions(client, 3, uri="file:///racy.c", only=["quickfix"])
expect("make `x` atomic" in fixes[0]["title"], fixes)
expect(edited(RACY, edits_of(choose(client, fixes[0]))["file:///racy.c"]) == RACY.replace("int x", "_Atomic int x"))

# Actions are answered while a check runs, and one of them ends it.
client.replace(URI, ENDLESS)
running = client.request("workspace/executeCommand", command_of(actions(client, 2)[0]))
offered = actions(client, 2)
expect(offered[0]["title"] == "Cancel the check: deadlockfree S", offered)
choose(client, offered[0])
expect(client.reply(running)["error"]["code"] == -32800)
client.finish()

# No action of an earlier text is carried out, even if the document has its version number again.
for literals in True, False:
    client = start(literals, resolves=literals)
    choose(client, actions(client, 3)[0])
    old = actions(client, 3, only=["quickfix"])
    choose(client, old[0])
    old += [action for action in actions(client, 3, only=["quickfix"]) if "edit" not in action]
    client.notify("textDocument/didClose", {"textDocument": {"uri": URI}})
    client.open(URI, "\n" + MODEL)
    choose(client, actions(client, 4)[1])
    client.questions.clear()
    for action in old:
        error = (client.error("codeAction/resolve", action) if literals else
                 client.error("workspace/executeCommand", command_of(action)))
        expect("has changed" in error["message"], error)
    expect(asked(client, "workspace/applyEdit") == [])
    client.finish()

# Nor is a repair that the user accepts after an edit.
client = start(asks=True)
client.choice = {"title": "Apply"}
send = client.send


def edit_before_choice(**message):
    if message.get("result") == client.choice:
        client.replace(URI, "\n" + MODEL)
    send(**message)


client.send = edit_before_choice
client.call("workspace/executeCommand", {"command": "tenon.repair", "arguments": [URI, 3]})
expect(asked(client, "window/showMessageRequest") and not asked(client, "workspace/applyEdit"))
expect("has changed" in message(client))

# A repair reads included files from disk, so it waits until they are saved.
folder = pathlib.Path(sys.argv[1])
(folder / "b.fsp").write_text("B = (tell -> ask -> B).\n")
main, part = (folder / "a.fsp").as_uri(), (folder / "b.fsp").as_uri()
client.open(main, MODEL.replace("B = (tell -> ask -> B).", 'include "b.fsp"'))
client.open(part, "B = (tell -> tell -> ask -> B).\n")
expect(choose(client, actions(client, 3, main)[1]) is None and "b.fsp first" in message(client), message(client))
client.replace(part, "B = (tell -> ask -> B).\r\n")
expect(choose(client, actions(client, 3, main)[1]))
client.finish()
print("passed")
