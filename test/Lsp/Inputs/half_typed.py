"""Asks about each position of some texts. No answer may be an internal error, or have an empty name."""

from client import Client, expect

TEXTS = [
    ("fsp", "component M { while (n ==.\n n = 1; }"),
    ("fsp", "P = (a. -> b[.] -> ), = (."),
    ("fsp", "record R { int ; } component M { R r; r. = r.x.; r.(); }"),
    ("fsp", "component { int ; void (int ) { ?; !.; spawn (; } }"),
    ("fsp", "const = 1 range = 0.. set = {a., } fluent = <a., >"),
    ("fsp", "||S = (a.: || ::P() / {./a.} @ {.}. check satisfies ;"),
    ("fsp", "shared int ; chan : ; invariant = M. > .x; assert = []."),
    ("c", "struct { int ; } s; int main( { s. = s->; return .; }"),
]
CLEAN_REFUSALS = (-32602, -32803)

client = Client()
for number, (language, text) in enumerate(TEXTS):
    uri = f"untitled:{number}.{language}"
    client.open(uri, text, language)
    symbols = client.call("textDocument/documentSymbol", {"textDocument": {"uri": uri}})
    expect(all(entry["name"] for symbol in symbols for entry in (symbol, *symbol.get("children", []))), text, symbols)
    for line, content in enumerate(text.split("\n")):
        for character in range(len(content) + 1):
            where = {"line": line, "character": character}
            for method in "hover", "definition", "references", "documentHighlight":
                client.at(method, uri, where)
            expect(all(item["label"] for item in client.at("completion", uri, where)["items"]), text, where)
            name = client.at("prepareRename", uri, where)
            expect(name is None or name["placeholder"], text, where)
            reply = client.reply(client.request("textDocument/rename",
                                                {"textDocument": {"uri": uri}, "position": where, "newName": "z"}))
            expect("result" in reply or reply["error"]["code"] in CLEAN_REFUSALS, text, where, reply)
    client.notify("textDocument/didClose", {"textDocument": {"uri": uri}})
client.finish()
print("passed")
