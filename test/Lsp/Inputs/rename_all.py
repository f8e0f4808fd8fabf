"""Splits models over three files, renames each name from wherever it stands, and compares what `tenon check` says."""

import json
import pathlib
import re
import subprocess
import sys

from client import Client, expect, position
from files import MARK, edits_of, path_of, saved_after, write


def verdicts(folder):
    run = subprocess.run(["tenon", "check", "--format=json", "--jobs=1", folder / "main.fsp"], capture_output=True)
    expect(run.returncode in (0, 1), run.stderr.decode())
    return run.returncode, re.findall(r'"verdict": ?"(\w+)"', json.dumps(json.loads(run.stdout)))


def split(client, text):
    """Cuts between definitions. The first part has CRLF and a byte order mark, and is included twice."""
    client.open("untitled:whole", text)
    outline = client.call("textDocument/documentSymbol", {"textDocument": {"uri": "untitled:whole"}})
    client.notify("textDocument/didClose", {"textDocument": {"uri": "untitled:whole"}})
    starts = sorted({e["range"]["start"]["line"] for e in outline if e["range"]["start"]["character"] == 0})
    lines = text.splitlines(keepends=True)
    first, second = starts[len(starts) // 3], starts[2 * len(starts) // 3]
    return {"parts/first.fsp": MARK + "".join(["// é\n", *lines[:first]]).replace("\n", "\r\n"),
            "parts/second.fsp": 'include "first.fsp"\n' + "".join(lines[first:second]),
            "main.fsp": 'include "parts/second.fsp"\ninclude "parts/first.fsp"\n' + "".join(lines[second:])}


renamed, refused = 0, set()
for model in map(pathlib.Path, sys.argv[2:]):
    folder = pathlib.Path(sys.argv[1]).resolve() / model.stem
    client = Client(rootUri=folder.as_uri())
    files = split(client, model.read_text())
    write(folder, files)
    wanted = verdicts(folder)
    expect(wanted[1], model)
    # The new names add up, so a name that has its suffix already was reached from another place.
    for name in files:
        uri, number = (folder / name).as_uri(), 0
        while True:
            text = (folder / name).read_bytes().decode().lstrip(MARK)
            words = [m for m in re.finditer(r'(?s:/\*.*?\*/)|//.*|".*?"|\b([A-Za-z_]\w*)', text) if m[1]]
            if number == len(words):
                break
            word, number = words[number], number + 1
            if "_é" in word[1]:
                continue
            client.open(uri, text)
            place = {"textDocument": {"uri": uri}, "position": position(text[:word.start()] + "\0", "\0")}
            if not client.call("textDocument/prepareRename", place):
                continue
            reply = client.reply(client.request("textDocument/rename", {**place, "newName": f"{word[1]}_é{renamed}"}))
            if "error" in reply:
                refused.add(reply["error"]["message"])
                continue
            for target, edits in edits_of(reply["result"]).items():
                path_of(target).write_bytes(saved_after(target, edits).encode())
            renamed += 1
        client.notify("textDocument/didClose", {"textDocument": {"uri": uri}})
        expect(verdicts(folder) == wanted, folder, name)
    client.finish()
expect(renamed and all("library" in why or "language" in why for why in refused), refused)
print(f"passed with {renamed} names renamed; refused: {sorted(refused)}")
