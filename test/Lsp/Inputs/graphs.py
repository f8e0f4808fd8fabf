"""One server reads broken and good Graphviz files in turn, although the library's parser has global state."""

from client import Client, expect

GOOD = "strict digraph { s [shape=point]; s -> a; a -> {b c} [label=go, dir=both] }"
client = Client()
for number, broken in enumerate(['digraph { ~ "a', "/* a", "digraph { a } <b <c"]):
    client.open(f"file:///models/bad{number}.dot", broken)
    expect(len(client.diagnostics(f"file:///models/bad{number}.dot")) == 1, broken)
    uri = f"file:///models/good{number}.dot"
    client.open(uri, GOOD)
    expect(client.diagnostics(uri) == [], broken)
client.open("file:///models/model.fsp", 'import P = "good0.dot"\ncheck deadlockfree P;\n')
answer = client.call("workspace/executeCommand",
                     {"command": "tenon.check", "arguments": ["file:///models/model.fsp", None]})
expect(answer["results"][0]["verdict"] == "holds", answer)
client.finish()
print("passed")
