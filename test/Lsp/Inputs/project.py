"""The server reads a test with the flags and files of its project, and with the texts that are not saved yet."""

import json
import pathlib
import sys

from client import Client, expect

ROOT = pathlib.Path(sys.argv[1])
for folder in ("build", "include", "test"):
    (ROOT / folder).mkdir()
(ROOT / "include/step.h").write_text("int step(int);\n")
(ROOT / "step.cpp").write_text("#include <step.h>\nint step(int n) { return n + STEP; }\n")
TEXT = "#include <cassert>\n#include <step.h>\nint main() {\n  assert(step(1) == 3);\n}\n"
(ROOT / "test/main.cpp").write_text(TEXT)
(ROOT / "build/compile_commands.json").write_text(json.dumps(
    [{"directory": str(ROOT), "file": name, "command": "c++ -Iinclude -DSTEP=2 -c " + name}
     for name in ("step.cpp", "test/main.cpp")]))
URI, PART = (ROOT / "test/main.cpp").as_uri(), (ROOT / "step.cpp").as_uri()
client = Client()


def run(command):
    return client.call("workspace/executeCommand", {"command": command, "arguments": [URI]}, timeout=120)


client.open(URI, TEXT, "cpp")
expect(client.diagnostics(URI) == [])
client.replace(URI, "namespace space { template <class T> struct Box; }\n" + TEXT)
lenses = client.call("textDocument/codeLens", {"textDocument": {"uri": URI}})
expect([(lens["command"]["command"], lens["range"]["start"]["line"]) for lens in lenses][:1] == [("tenon.check", 3)], lenses)
client.replace(URI, TEXT)
answer = run("tenon.check")
expect([result["verdict"] for result in answer["results"]] == ["holds"], answer)

client.replace(URI, TEXT.replace("step(1)", "stop(1)"))
found = client.diagnostics(URI)
expect(len(found) == 1 and "'stop'" in found[0]["message"] and found[0]["range"]["start"]["line"] == 3, found)

client.replace(URI, TEXT)
client.open(PART, "int step(int n) { return n; }\n", "cpp")
expect(client.diagnostics(PART) == [])
answer = run("tenon.check")
expect([result["verdict"] for result in answer["results"]] == ["violated"], answer)
answer = run("tenon.repair")
expect("patches need the built-in reader" in json.dumps(answer), answer)
client.notify("textDocument/didClose", {"textDocument": {"uri": PART}})


def lens():
    return client.call("textDocument/codeLens", {"textDocument": {"uri": URI}})[0]["command"]["title"]


def check(verdict):
    expect(run("tenon.check")["results"][0]["verdict"] == verdict and verdict in lens(), verdict, lens())


# A verdict ends with a change of any file that Clang has read for it, on disk or in the editor.
for name in ("step.cpp", "include/step.h", "build/compile_commands.json"):
    path = ROOT / name
    check("holds")
    path.write_text(path.read_text() + "\n")
    expect(lens() == "check", name)
check("holds")
HEADER = (ROOT / "include/step.h").as_uri()
client.open(HEADER, "int step(int);\n// changed\n", "cpp")
expect(lens() == "check")

# So does its mark in such a file.
(ROOT / "step.cpp").write_text("#include <cassert>\nint step(int n) { assert(n == 0); return 3; }\n")


def marks_of_part():
    return [n["diagnostics"] for n in client.messages_of("textDocument/publishDiagnostics") if n["uri"] == PART][-1]


check("violated")
expect(marks_of_part())
(ROOT / "step.cpp").write_text("int step(int n) { return 3; }\n")
client.until(lambda: not marks_of_part())

# The editor changes a file before the first worker has said that the program needs it.
client.replace(URI, TEXT + "\n")
started = client.request("workspace/executeCommand", {"command": "tenon.check", "arguments": [URI]})
client.open(PART, "int step(int n) { return n; }\n", "cpp")
client.reply(started, timeout=120)
expect("holds" not in lens(), lens())
client.finish()
print("passed")
