"""Changes included files, imports and headers behind the editor's back."""

import pathlib
import sys

from client import Client, expect

folder = pathlib.Path(sys.argv[1])
(folder / "outer.fsp").write_text('include "inner.fsp"\n')
client = Client("--stdio")

for name, text, part, good, bad in [
    ("includes.fsp", 'include "outer.fsp"\ncheck deadlockfree Door;', "inner.fsp",
     "Door = (a -> Door).", "Door = (a -> STOP)."),
    ("imports.fsp", 'import Door = "door.aut"\ncheck deadlockfree Door;', "door.aut",
     "des (0,1,1)\n(0,a,0)\n", "des (0,1,2)\n(0,a,1)\n"),
    ("MAIN.C", '#include "size.h"\nint main() { assert(SIZE == 1); }', "size.h",
     "#define SIZE 1\n", "#define SIZE 2\n"),
]:
    uri = (folder / name).as_uri()

    def lens():
        return client.call("textDocument/codeLens", {"textDocument": {"uri": uri}})[0]["command"]

    def verdict():
        return client.call("workspace/executeCommand", lens())["results"][0]["verdict"]

    client.open(uri, text)
    expect(client.diagnostics(uri), name)
    (folder / part).write_text(good)
    client.until(lambda: not client.diagnostics(uri))
    expect(verdict() == "holds" and "holds" in lens()["title"], name)
    (folder / part).write_text(bad)
    expect(lens()["title"] == "check", name)
    expect(verdict() == "violated", name)
    (folder / part).unlink()
    client.until(lambda: any(part in one["message"] for one in client.diagnostics(uri)))

client.finish()
print("passed")
