"""Renames names that several files share."""

import os
import pathlib
import sys

from client import Client, expect, position
from files import MARK, edited, edits_of, path_of, saved_after, write

base = pathlib.Path(sys.argv[1]).resolve()


class Case:
    """A folder of files with a server of its own."""

    def __init__(self, files, capabilities=None, workspace=True):
        self.folder = base / f"case {len(os.listdir(base))} é"
        self.files, self.buffers = dict(files), {}
        write(self.folder, files)
        folders = [{"uri": self.folder.as_uri(), "name": "models"}] if workspace else None
        self.client = Client(capabilities=capabilities or {}, workspaceFolders=folders)
        self.encoding = self.client.server["capabilities"]["positionEncoding"]

    def uri(self, name):
        return (self.folder / name).as_uri()

    def open(self, name, text=None):
        self.buffers[self.uri(name)] = text or self.files[name].lstrip(MARK)
        self.client.open(self.uri(name), self.buffers[self.uri(name)], "c" if name[-2:] in (".c", ".h") else "fsp")

    def place(self, name, needle):
        if self.uri(name) not in self.buffers:
            self.open(name)
        return {"textDocument": {"uri": self.uri(name)}, "position": position(self.buffers[self.uri(name)], needle)}

    def renames(self, name, old, new, changed):
        """Exactly these files change, each as by a plain replacement, and the references are the same places."""
        place = self.place(name, old)
        expect(self.client.call("textDocument/prepareRename", place)["placeholder"] == old)
        edits = edits_of(self.client.call("textDocument/rename", {**place, "newName": new}))
        found = sorted(str(path_of(uri).resolve().relative_to(self.folder)) for uri in edits)
        expect(found == sorted(changed), old, found)
        for uri, some in edits.items():
            before = self.buffers.get(uri) or path_of(uri).read_bytes().decode()
            after = edited(before, some, self.encoding) if uri in self.buffers else saved_after(uri, some, self.encoding)
            expect(after == before.replace(old, new), uri, after)
        references = self.client.call("textDocument/references", {**place, "context": {"includeDeclaration": True}})
        expect(sorted(str((r["uri"], r["range"])) for r in references) ==
               sorted(str((uri, e["range"])) for uri in edits for e in edits[uri]), references)

    def refuses(self, name, old, new, *words):
        message = self.client.error("textDocument/rename", {**self.place(name, old), "newName": new})["message"]
        expect(all(word in message for word in words), old, new, message)


# From either side, through other files, and past a file that only happens to have the name.
DOORS = {
    "lib/door.fsp": "Door = (push -> pull -> Door).\n",
    "lib/two.inc": 'include "door.fsp"\n||Two = (a:Door || b:Door).\n',
    "house.fsp": 'include "lib/two.inc"\ninclude "./lib/../lib/door.fsp"\n||House = (Two || Door).\nOwn = (ring -> Own).\n',
    "deep/er/shed.LTS": 'include /* the door */ "../../lib/door.fsp"\nGuest = (push -> ring -> Guest).\ncheck deadlockfree Door;\n',
    "unrelated.fsp": "Door = (push -> Door).\n// include \"lib/door.fsp\"\n",
}
USERS = ["lib/door.fsp", "lib/two.inc", "house.fsp", "deep/er/shed.LTS"]
for start in USERS:
    case = Case(DOORS)
    case.renames(start, "Door", "Gate", USERS)
    case.client.finish()
case = Case(DOORS)
case.renames("lib/door.fsp", "push", "shove", ["lib/door.fsp", "deep/er/shed.LTS"])
case.renames("house.fsp", "ring", "knock", ["house.fsp"])
case.renames("house.fsp", "Own", "Guest", ["house.fsp"])
case.renames("unrelated.fsp", "Door", "Gate", ["unrelated.fsp"])
case.refuses("house.fsp", "Door", "Guest", "taken", "shed.LTS:2:1")
case.refuses("lib/door.fsp", "pull", "ring", "taken")

# The editor's texts count, also those that were never saved.
case.open("deep/er/shed.LTS", "Door = STOP.\n")
case.open("new.fsp", '\n\ninclude "lib/door.fsp"\ninclude "./new.fsp"\n||New = (Door).\n')
case.renames("lib/door.fsp", "Door", "Guest", ["lib/door.fsp", "lib/two.inc", "house.fsp", "new.fsp"])
case.client.finish()

# Without a workspace the document's own folder is searched, and folders can be added later.
case = Case({**DOORS, "lib/near.fsp": 'include "door.fsp"\n||Near = (Door).\n'}, workspace=False)
case.renames("lib/door.fsp", "Door", "Gate", ["lib/door.fsp", "lib/near.fsp"])
for event, changed in ("added", USERS), ("removed", ["lib/door.fsp"]):
    case.client.notify("workspace/didChangeWorkspaceFolders", {"event": {event: [{"uri": case.uri(""), "name": ""}]}})
    case.renames("lib/door.fsp", "Door", "Gate", [*changed, "lib/near.fsp"])
case.client.finish()

# A part uses a constant that each of its includers defines.
PART = "Count = C[0], C[i:0..SIZE] = (when (i < SIZE) up -> C[i+1]).\n"
case = Case({"part.fsp": PART, "sizes.fsp": "const SIZE = 2\n",
             "small.fsp": 'include "sizes.fsp"\ninclude "part.fsp"\n',
             "large.fsp": 'include "nine.fsp"\ninclude "part.fsp"\n', "nine.fsp": "const SIZE = 9\nconst TOP = 1\n"})
for start in "part.fsp", "sizes.fsp":
    case.renames(start, "SIZE", "LIMIT", ["part.fsp", "sizes.fsp", "nine.fsp"])
case.refuses("sizes.fsp", "SIZE", "TOP", "nine.fsp:2:7")
case.client.finish()

# One invariant speaks of a variable of two components, which must keep the same name.
case = Case({"rule.fsp": "invariant Calm = !t.busy;\n", **{
    f"{name}.fsp": f'include "rule.fsp"\ncomponent {name} {{ bool busy = false; }}\n||S{name} = (t:{name}).\n'
                   f"check S{name} satisfies Calm;\n" for name in "AB"}, "both.fsp": 'include "A.fsp"\ninclude "B.fsp"\n'})
for start in "rule.fsp", "B.fsp":
    case.renames(start, "busy", "active", ["rule.fsp", "A.fsp", "B.fsp"])
case.client.finish()

# Files as people save them, in both encodings of positions.
SAVED = {"door.fsp": MARK + "/* é𝄞 */ Door = (a -> Door).\r\n/* 𝄞 */ ||D = (Door).\r\n",
         "old.fsp": 'include "door.fsp"\r/* ü */ ||Old = (Door).\r', "main.fsp": 'include "door.fsp"\n||M = (Door).\n'}
for capabilities in {}, {"general": {"positionEncodings": ["utf-8"]}}:
    case = Case(SAVED, capabilities)
    case.renames("main.fsp", "Door", "Tür", SAVED)
    target = case.client.call("textDocument/definition", case.place("main.fsp", "Door"))[0]
    expect(target["range"]["start"] == {"line": 0, "character": 13 if capabilities else 10}, target)
    case.client.finish()

# A file behind links is edited once, and a link in a circle ends.
case = Case({"lib/door.fsp": DOORS["lib/door.fsp"], "a.fsp": 'include "alias.fsp"\n||A = (Door).\n',
             "b.fsp": 'include "linked/door.fsp"\ninclude "lib/door.fsp"\n||B = (Door).\n'},
            {"workspace": {"workspaceEdit": {"documentChanges": True}}})
for link, target in ("alias.fsp", "lib/door.fsp"), ("linked", "lib"), ("lib/up", ".."), ("gone.fsp", "nowhere"):
    (case.folder / link).symlink_to(target)
case.renames("a.fsp", "Door", "Gate", ["lib/door.fsp", "a.fsp", "b.fsp"])
case.open("lib/door.fsp", "\n// Not saved.\n" + DOORS["lib/door.fsp"])
case.renames("a.fsp", "Door", "Gate", ["lib/door.fsp", "a.fsp", "b.fsp"])
edit = case.client.call("textDocument/rename", {**case.place("a.fsp", "Door"), "newName": "Gate"})
expect({c["textDocument"]["uri"]: c["textDocument"]["version"] for c in edit["documentChanges"]} ==
       {case.uri("a.fsp"): 1, case.uri("b.fsp"): None, case.uri("lib/door.fsp"): 1}, edit)
os.link(case.folder / "b.fsp", case.folder / "c.fsp")
case.refuses("a.fsp", "Door", "Gate", "hard links")
case.client.finish()

# What stands in the way may be in a model that is not open.
for other, old, new, words in [
    ("include <mutex>\n", "Door", "Mutex", ["taken", "<mutex>"]),
    ("include <clock>\n", "tick", "beat", ["library"]),
    ('import Q = "q.aut"\n', "push", "shove", ["q.aut"]),
    ('import Q = "q.aut"\n', "tick", "slam", ["taken", "q.aut"]),
    ('include "q.aut"\n', "push", "shove", ["q.aut"]),
    ("component C { work; } or crash;\n", "crash", "fall", ["language", "other.fsp"]),
    ("component C { work; } or crash;\n", "push", "true", ["language", "other.fsp"]),
    ("||S = (Door || \n", "Door", "Gate", ["syntax errors", "other.fsp"]),
    ("// caf\udce9\n||S = (Door).\n", "Door", "Gate", ["UTF-8", "other.fsp"]),
    ("||S = (Door || Later).\n", "Door", "Later", ["taken", "other.fsp"]),
]:
    case = Case({"door.fsp": "Door = (push -> tick -> crash -> Door).\n", "q.aut": "des (0,2,1)\n(0,push,0)\n(0,slam,0)\n",
                 "other.fsp": ('include "door.fsp"\n' + other).encode(errors="surrogateescape")})
    case.refuses("door.fsp", old, new, *words)
    case.client.finish()
case = Case({"door.fsp": "Door = (push -> Door).\n", "q.aut": "des (0,1,1)\n(0,slam,0)\n",
             "draft.fsp": 'include "door.fsp"\nP = (a -> \n',
             "fixed.fsp": 'include "door.fsp"\ninclude "q.aut"\n||S = (Door || Q).\n'})
case.renames("door.fsp", "Door", "Gate", ["door.fsp", "fixed.fsp"])
(case.folder / "fixed.fsp").chmod(0o444)
case.refuses("door.fsp", "Door", "Gate", "fixed.fsp", "read-only")
case.renames("door.fsp", "push", "shove", ["door.fsp"])
case.refuses("fixed.fsp", "Q)", "R", "another format", "q.aut")
case.client.finish()

# C programs share a name through a header.
PROGRAM = {"d.h": "int twice(int x);\n", "twice.c": '#include "d.h"\nint twice(int x) { return 2 * x; }\n',
           "main.c": '#include "d.h"\nint taken;\nint main(void) { return twice(0); }\n',
           "other.c": "int twice(int x) { return x + x; }\n"}
for start in "main.c", "d.h":
    case = Case(PROGRAM)
    case.renames(start, "twice", "doubled", ["d.h", "twice.c", "main.c"])
    case.refuses(start, "twice", "taken", "main.c")
    case.client.finish()
print("passed")
