"""Completion and hover for members, tags and built-in words. `@@` stands for the cursor."""

import pathlib

from client import Client, apply_edits, expect, position

pathlib.Path("types.fsp").write_text("struct Point { int x, y; }\n")
URI = pathlib.Path("model.fsp").resolve().as_uri()
HEAD = """include <sync>
include "types.fsp"
const N = 2
range Id = 0..N-1
enum Color { RED, GREEN }
enum Size { SMALL, LARGE }
struct Shape {
  Point corner[2]; // Top left, and bottom right.
  Color color;
  list<Point, 3> path;
}
typedef Shape Row[2];
union Message { put { Id key; 0..9 value; } get { Id key; } }
shared Row rows[2] = {};
shared Point? maybe = none;
shared set<Message, 3> net = {};
shared mutex m[2];
shared cond changed;
shared WaitGroup group;
shared Chan jobs;
shared int n = 0;
channel points[Id] : Point buffer 2;
channel plain : int;
Point origin() { return {0, 0}; }
component Worker(int me) { Point at = {}; for (int hidden = 0; hidden < 1; hidden++) work; }
||S = (w[i:Id]:Worker(i)).
"""
client = Client()
client.open(URI, HEAD)


def ask(method, tail, **more):
    text = HEAD + tail
    client.replace(URI, text.replace("@@", ""))
    return client.at(method, URI, position(text, "@@"), **more)


def items(tail, **more):
    return sorted(ask("completion", tail, **more)["items"], key=lambda item: item["sortText"])


def labels(tail, **more):
    return [item["label"] for item in items(tail, **more)]


def members(tail):
    """What is offered as it is behind a dot that has just been typed."""
    return [item["label"] for item in items(tail, context={"triggerKind": 2}) if "textEdit" not in item]


def hover(tail):
    answer = ask("hover", tail)
    return answer["contents"]["value"] if answer else ""


def is_valid(tail):
    client.replace(URI, HEAD + tail)
    errors = [d for d in client.diagnostics(URI) if d["severity"] == 1]
    expect(not errors, tail, errors)


POINT, SHAPE = ["x", "y"], ["color", "corner", "path"]
# The component may be unfinished, have another error, or have more behind it.
for code in ("component Main {\n  %s", "component Main {\n  %s\n  n = 1;\n}\ncheck Main;\n",
             "component Main {\n  if (n == ) { 1 +; }\n  %s\n}\n", "component Main {\n  %s\ncomponent Other { int p; }\n"):
    for statement, wanted in (
            ("Point p; p.@@", POINT), ("Point p; n = p.x@@", POINT), ("Shape a, b[2]; b[0].@@", SHAPE),
            ("rows[n][rows[0][0].corner[0].x].@@", SHAPE), ("rows[0][1].corner[1].@@", POINT),
            ("rows[0][1].path.@@", ["last"]), ("rows[0][1].path.last.@@", POINT), ("rows[0][1].path[0..1][0].@@", POINT),
            ("assert(maybe.@@", POINT), ("n = origin().@@", POINT), ("void f(const Shape &s) { s.@@", SHAPE),
            ("Shape p; { Point p; } p.@@", SHAPE), ("Shape p; { Point p; p.@@", POINT),
            ("list<set<Point>, 2> l; for [p:l[0]] p.@@", POINT), ("choose [k:net] k.@@", ["key", "value"]),
            ("choose [get k:net] { n = 1; n = k.@@", ["key"]), ("n = (max [k:net] (k)).@@", ["key", "value"]),
            ("m[0].@@", ["lock", "notify", "notifyAll", "unlock", "wait"]), ("changed.@@", ["broadcast", "signal", "wait"]),
            ("thread t = spawn Worker(0); t.@@", ["join"]), ("points[0].@@", ["clear", "item", "length"]),
            ("n = points[0].item[0].@@", POINT), ("plain.@@", []), ("group.@@", []), ("n.@@", [])):
        expect(members(code % statement) == wanted, code, statement, members(code % statement))
    for statement, wanted in (("switch (rows[0][0].color) { case @@", ["GREEN", "RED"]),
                              ("Size s; switch (s) { case SMALL: break; case L@@", ["LARGE", "SMALL"]),
                              ("Message k; if (k is @@", ["get", "put"])):
        expect(labels(code % statement) == wanted, code, statement, labels(code % statement))
    expect(labels(code % "Size s = @@")[:2] == ["LARGE", "SMALL"] and labels(code % "net += @@")[:2] == ["get", "put"], code)
    found = labels(code % "int fresh = 0; n = @@")
    expect({"fresh", "fetchAdd", "cas", "min", "none", "RED", "put", "recvOk"} <= set(found) and "hidden" not in found, found)
    expect("buffer" not in found, found)

for condition, wanted in (("Worker.@@", ["at", "me"]), ("w[0].@@", ["at", "me"]), ("w[0].at.@@", POINT),
                          ("forall [put k:net] (k.@@", ["key", "value"]), ("old(maybe).@@", POINT)):
    expect(members("invariant I = " + condition) == wanted, condition, members("invariant I = " + condition))
expect(labels("invariant I = points[0].@@") == ["item", "length"] and members("assert A = [][w[0].at.@@") == POINT)
expect(members("component Auto { Point p; } = Go, Go = (plain!p.@@") == POINT)
expect("work" in labels("property P = (w[0].@@") and "at" not in labels("component Main { w[0].@@"))
found = labels("invariant I = @@")
expect({"old", "min", "count", "RED"} <= set(found) and "fetchAdd" not in found, found)

# An index or a variable hides the shared `maybe` only within its scope.
MESSAGE = ["key", "value"]
for tail, wanted in (
        ("||T = (w[maybe:Id]:Worker(0)).\ncomponent Main { maybe.@@", POINT),
        ("P[maybe:Id] = (a -> P[maybe]). component Main { maybe.@@", POINT),
        ("assert A = forall [maybe:Id] []a[maybe]\ninvariant I = maybe.@@", POINT),
        ("invariant I = forall [maybe:net] (true) && maybe.@@", POINT),
        ("invariant I = forall [maybe:net] exists [i:Id] (maybe.@@", MESSAGE),
        ("invariant I = forall [maybe:net][i:Id] !maybe.@@", MESSAGE),
        ("component Main { if (exists [maybe:net] (true)) { maybe.@@", POINT),
        ("component Main { bool b = exists [maybe:net] rows[0][0].ok && maybe.@@", POINT),
        ("component Main { n = #set [maybe:net] (1) + maybe.@@", POINT),
        ("component Main { select { Shape maybe; a; maybe.@@ or b; } }", SHAPE),
        ("component Main { select { Shape maybe; a; or maybe.@@ } }", POINT),
        ("component Main { for [maybe:net] do { a; } while (maybe.@@); }", MESSAGE),
        ("component Main { for [maybe:net] do a; while (true); while (maybe.@@) b; }", POINT),
        ("component Main { rows[0][0].path[count [i:0..1] (true)].@@", POINT)):
    expect(members(tail) == wanted, tail, members(tail))

# The library keeps its own names, and its calls are only for its own types.
for tail in "component Main { @@", "shared @@":
    expect("Chan" in labels(tail) and not {"chanHandOver", "ChanHandOver"} & set(labels(tail)), labels(tail))
expect(labels("struct Semaphore { int mine; }\ncomponent Main { Semaphore s; s.@@") == ["mine"])
# No item replaces more than one line.
expect(labels("component Main { rows[0]\n  [0].path.@@") == ["last"])

# A path never begins in an included file.
pathlib.Path("open.fsp").write_text("shared list<int, 2> l[2];\nchannel c : int;\nbound l")
for first in "[ component A { ].@@", ". c.@@", ".@@":
    text = first + '\ninclude "open.fsp"\n'
    client.replace(URI, text.replace("@@", ""))
    expect("items" in client.at("completion", URI, position(text, "@@")))

# An item has its signature and its meaning.
item = next(item for item in items("component Main { @@") if item["label"] == "cas")
expect(item["detail"] == "bool cas(T &x, T old, T new)" and "Compare-and-swap" in item["documentation"]["value"], item)

# What is no member in a model replaces the dot with the right spelling.
for statement, label, wanted in (("group.@@", "done", "done(group)"), ("jobs.se@@", "send", "send(jobs, "),
                                 ("net.@@", "#net", "#net"), ("maybe.@@", "maybe != none", "maybe != none"),
                                 ("points[0].@@", "points[0]?x", "points[0]?")):
    tail = "component Main { " + statement
    item = next(item for item in items(tail) if item["label"] == label)
    edited = apply_edits(HEAD + tail.replace("@@", ""), [item["textEdit"]])
    expect(edited == HEAD + "component Main { " + wanted and item["documentation"]["value"].endswith("."), edited, item)

# Sema accepts each built-in function and member that is offered, and each function of the library has its sentence.
USES = {"cas": "cas(n, 0, 1);", "exchange": "exchange(n, 1);", "fetchAdd": "fetchAdd(n, 1);", "joinAll": "joinAll();",
        "any": "n = any(0..1);", "min": "n = min(n, 1);", "max": "n = max(n, 1);", "old": "", "holds": "",
        "subsets": "choose [q:subsets(Id)] n = #q;", "permutations": "choose [o:permutations(Id)] n = o[0];"}
functions = [item for item in items("component Main { @@") if item["kind"] == 3 and item["label"] != "origin"]
expect(all("documentation" in item for item in functions), functions)
expect({item["label"] for item in functions if item["sortText"][0] == "7"} == set(USES), functions)
calls = [f"m[0].{name}();" for name in members("component Main { m[0].@@")]
calls += [f"changed.{name}({'m[0]' * (name == 'wait')});" for name in members("component Main { changed.@@")]
is_valid("component Main { %s }\n" % " ".join([*USES.values(), *calls]))

for code in "component Main { %s }\n", "component Main { n = ; %s\n":
    for statement, *wanted in (
            ("fetch@@Add(n, 1);", "int fetchAdd(int &x, int n)", "returns the old value"),
            ("n = m@@in(n, 1);", "T min(T a, T b)"), ("n = m@@in [i:Id] (i);", "**quantifier**"),
            ("at@@omic { n++; }", "one step"), ("m[0].lo@@ck();", "void lock()", "mutex"),
            ("changed.wa@@it(m[0]);", "void wait(mutex m)"), ("wa@@it(group);", "void wait(WaitGroup &group)", "counter is 0"),
            ("n = rows[0][0].cor@@ner[0].x;", "member of Shape", "Point corner[2]", "Top left"),
            ("n = rows[0][0].path.la@@st.x;", "last element", "`int x`"), ("n = points[0].len@@gth;", "number of messages"),
            ("net += p@@ut{0, 1};", "**tag of Message**", "put { Id key; 0..9 value; }"),
            ("choose [k:net] n = k.val@@ue;", "0..9 value", "tag `put`"), ("Color c = GR@@EEN;", "**value of Color**"),
            ("Point p = {}; n = @@p.x;", "Point p", "`int y`"), ("done(gro@@up);", "`void done(WaitGroup &group)`"),
            ("maybe = no@@ne;", "option"), ("int count = 0; cou@@nt++;", "int count")):
        expect(all(part in hover(code % statement) for part in wanted), code, statement, hover(code % statement))
expect("`void done(WaitGroup &group)`" in hover("shared Wait@@Group other;") and "#" not in hover("shared Po@@int p;"))
# A definition of the model hides a built-in word, and an action may have the name of one.
expect("built-in" not in hover("int cas(int a) { return a; }\ncomponent Main { n = c@@as(1); }"))
expect(hover("P = (co@@unt[1] -> P).").startswith("**action**"))
expect(hover("P = (sel@@ect -> P).").startswith("**action**"))
# So it may have that of a tag or a value, which are meant only in expressions.
ACTS = "set Acts = {go, stop}\n"
for tail in ("P = (go -> P) \\ {g@@o}.", "component Main { p@@ut; }", "check S reaches p@@ut;", "progress G = {p@@ut}"):
    expect(hover(ACTS + tail).startswith("**action**"), tail, hover(ACTS + tail))
for statement in "Acts a = g@@o;", "Acts a = stop; assert(a in {g@@o});", "choose [a:{g@@o}] n = 1;":
    expect(hover(ACTS + "component Main { %s }" % statement).startswith("**value of Acts**"), statement)

client.finish()
print("passed")
