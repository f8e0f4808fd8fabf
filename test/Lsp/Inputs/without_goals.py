"""Included goals, included benchmarks and controllers."""

import pathlib
import sys

from client import Client, expect, position

folder = pathlib.Path(sys.argv[1])
(folder / "other.fsp").write_text("\n\nQ = (q -> Q).\ncheck deadlockfree Q;\n")
(folder / "goal.fsp").write_text("check deadlockfree P;\n")
URI = (folder / "main.fsp").as_uri()
client = Client()
client.open(URI, "")


def lenses(text):
    client.replace(URI, text)
    return [lens["command"] for lens in client.call("textDocument/codeLens", {"textDocument": {"uri": URI}})]


def run(lens):
    return client.call("workspace/executeCommand", lens, timeout=120)


# An included goal takes nothing from the default checks of a composition.
for body in ["a -> P | b -> STOP", "a -> P | b -> ERROR", "a -> L), L = (b -> L"]:
    check, repair = map(run, lenses(f'include "other.fsp"\nP = ({body}).\n||S = (P).\n'))
    expect({result["system"] for result in check["results"]} == {"S"}, check)
    expect(repair["fixes"], body, repair)
check, repair = map(run, lenses('include "other.fsp"\n||S = (Q).\n'))
expect("nothing to repair" in repair["title"], repair)

# For the whole file, the included goals count, and they are shown at their include.
check, repair = map(run, lenses('P = (a -> P | b -> STOP).\ninclude "goal.fsp"\n'))
expect([result["range"]["start"]["line"] for result in check["results"]] == [1], check)
expect(repair["fixes"], repair)

offered = lenses("P = (a -> P | b -> ERROR). controllerSpec K = {controllable = {b}} controller ||C = (P)~{K}.")
expect([lens["title"] for lens in offered] == ["check"], offered)

# The translation of a benchmark is no file that an editor could open.
text = 'include "client.agr"\n||S = (P).\n'
client.replace(URI, text)
places = client.at("definition", URI, position(text, "P"))
expect({place["uri"] for place in places} == {(folder / "client.agr").as_uri()}, places)
client.finish()
print("passed")
