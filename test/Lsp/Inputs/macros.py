"""Macros of C that come from -D, and those that are never expanded."""

import pathlib
import sys

from client import Client, expect, position

URI = (pathlib.Path(sys.argv[1]) / "main.c").as_uri()
client = Client("-DN=3")
client.open(URI, "#ifndef N\n#define N 1\n#endif\nint main(void) { assert(N == 3); }\n", "c")
answer = client.call("workspace/executeCommand", {"command": "tenon.check", "arguments": [URI]})
expect(answer["results"][0]["verdict"] == "holds", answer)
client.replace(URI, "int main(void) { int x = N + 1; assert(x == 3); }\n")
expect(client.call("workspace/executeCommand", {"command": "tenon.repair", "arguments": [URI]})["fixes"])

for macro, uses in [("M (n + 1)", True), ("M(a) a + \\\n n", True), ("M(n) (n + 1)", False), ("M(p) p->n + p[0].n", False),
                    ("M \"n\" /* n */", False), ("M 'n' + '\\n'", False)]:
    text = f"int n;\n#define {macro}\nint main(void) {{ return n + N; }}\n"
    client.replace(URI, text)
    reply = client.reply(client.request(
        "textDocument/rename", {"textDocument": {"uri": URI}, "position": position(text, "n;"), "newName": "k"}))
    expect("used by a macro" in str(reply) if uses else reply.get("result"), macro, reply)
client.finish()
