"""Where a check puts its diagnostics. With the argument `c++`, it tries a program that Clang reads."""

import pathlib
import sys

from client import Client, expect, slice_of

client = Client()
texts = {}


def save(name, text):
    path = pathlib.Path(name).resolve()
    path.write_text(text)
    texts[path.as_uri()] = text
    return path.as_uri()


def published(uri):
    """The verdicts that were sent last for a file."""
    sent = [n["diagnostics"] for n in client.messages_of("textDocument/publishDiagnostics") if n["uri"] == uri]
    return [d for d in (sent[-1] if sent else []) if d["source"] == "tenon check"]


def marks(uri):
    """The text of each mark, and then those of its related places."""
    return [[slice_of(texts[uri], d["range"]).rstrip(";"),
             *(slice_of(texts[r["location"]["uri"]], r["location"]["range"]).rstrip(";")
               for r in d.get("relatedInformation", []))] for d in published(uri)]


def quick_fixes(uri):
    return client.call("textDocument/codeAction", {"textDocument": {"uri": uri}, "range": published(uri)[0]["range"],
                                                   "context": {"diagnostics": published(uri), "only": ["quickfix"]}})


def check(name, text, language="fsp"):
    uri = save(name, text)
    client.open(uri, text, language)
    client.diagnostics(uri)
    client.call("workspace/executeCommand", {"command": "tenon.check", "arguments": [uri]}, timeout=120)
    return uri


def expect_marks(uri, *wanted):
    expect(marks(uri) == list(wanted), marks(uri), published(uri))


if sys.argv[1:] == ["c++"]:
    uri = check("race.cpp", """#include <thread>
int n;
int main() {
  std::thread t([] {
    n = 1;
  });
  n = 2;
  t.join();
}
""", "cpp")
    expect([sorted(mark) for mark in marks(uri)] == [["n = 1", "n = 2"]], marks(uri))
    print("passed")
    sys.exit()

# Two goals that meet the same failure give one diagnostic, and the repair is offered at its line.
uri = check("assertion.fsp", """shared int n = 0;
component Main {
  n = 1;
  assert(n == 2);
}
check Main;
check errorfree Main;
""")
expect_marks(uri, ["assert(n == 2)", "check Main", "check errorfree Main"])
expect("n == 2" in published(uri)[0]["message"].split("\n")[0], published(uri))
expect([fix["diagnostics"] for fix in quick_fixes(uri)] == [published(uri)] * 2, quick_fixes(uri))

# Other statements of a line and other systems have other faults.
uri = check("line.fsp", """component A { assert(1 == 2); } component B { 0..1 n = 1; n++; }
check errorfree A;
check errorfree B;
""")
expect_marks(uri, ["assert(1 == 2)", "check errorfree A"], ["n++", "check errorfree B"])
uri = check("systems.fsp", """shared 0..3 x = 0;
void put(int v) { x = v; }
component A { put(7); }
component B { put(-1); }
check errorfree A;
check errorfree B;
""")
expect_marks(uri, ["x = v", "check errorfree A"], ["x = v", "check errorfree B"])

# One fault has the reports of all its goals.
uri = check("reports.fsp", """shared bool go = false;
component Main { assume(go); }
assert Goes = <>[go]
check Main satisfies Goes;
check deadlockfree Main;
""")
expect_marks(uri, ["assume(go)", "check Main satisfies Goes", "check deadlockfree Main"])
expect(all(part in published(uri)[0]["message"] for part in ("ltl Goes", "no deadlock")), published(uri))

uri = check("range.fsp", "component Main {\n  0..1 n = 1;\n  n++;\n}\ncheck Main;\n")
expect_marks(uri, ["n++", "check Main"])

# A deadlock is also a stuck thread. The thread that only joins the others comes last.
uri = check("deadlock.fsp", """shared mutex a, b;
component Main { spawn Left; spawn Right; joinAll(); }
component Left { a.lock(); b.lock(); b.unlock(); a.unlock(); }
component Right { b.lock(); a.lock(); a.unlock(); b.unlock(); }
check Main;
""")
expect_marks(uri, ["b.lock()", "a.lock()", "joinAll()", "check Main"])

# A join is told by what it waits for, not by its words.
uri = check("joined.fsp", """shared bool joined = false;
component Waiter { assume(joined); }
component Main { thread t = spawn Waiter; t.join(); }
check deadlockfree Main;
""")
expect_marks(uri, ["assume(joined)", "t.join()", "check deadlockfree Main"])

# It also comes last within a cycle.
uri = check("joined.c", """#include <pthread.h>
pthread_mutex_t m = PTHREAD_MUTEX_INITIALIZER;
void *work(void *unused) {
  pthread_mutex_lock(&m);
  return 0;
}
int main(void) {
  pthread_t t;
  pthread_mutex_lock(&m);
  pthread_create(&t, 0, work, 0);
  pthread_join(t, 0);
}
""", "c")
expect_marks(uri, ["pthread_mutex_lock(&m)", "pthread_join(t, 0)"])

uri = check("stuck.fsp", """shared bool go = false;
component Waiter { assume(go); }
component Main { spawn Waiter; while (true) tick; }
check Main;
""")
expect_marks(uri, ["assume(go)", "check Main"])

uri = check("invariant.fsp", """shared int x = 0;
component Main { x = 1; x = 2; x = 0; }
invariant Small = x < 2;
check Main;
""")
expect_marks(uri, ["x < 2", "x = 2", "check Main"])

uri = check("property.fsp", """component Main { open; open; }
property Once = (open -> STOP).
check Main satisfies Once;
""")
expect_marks(uri, ["open", "check Main satisfies Once"])
expect(published(uri)[0]["range"]["start"] == {"line": 0, "character": 23}, published(uri))

uri = check("race.fsp", """shared int n = 0;
component Writer { n = 1; }
component Main { spawn Writer; n = 2; }
check racefree Main;
""")
expect([sorted(mark) for mark in marks(uri)] == [["check racefree Main", "n = 1", "n = 2"]], marks(uri))

# A process that has stopped waits nowhere, so its goal stands for it.
uri = check("process.fsp", "P = (a -> STOP).\ncheck deadlockfree P;\n")
expect_marks(uri, ["check deadlockfree P"])

# Each race of a C program has its own diagnostic.
header = save("count.h", "int m;\nstatic void count(void) {\n  m = 3;\n}\n")
uri = check("races.c", """#include <pthread.h>
#include "count.h"
int n;
void *work(void *unused) {
  n = 1;
  count();
  return 0;
}
int main(void) {
  pthread_t t;
  pthread_create(&t, 0, work, 0);
  n = 2;
  m = 4;
  pthread_join(t, 0);
}
""", "c")
expect(sorted(sorted(mark) for mark in marks(uri)) == [["m = 3", "m = 4"], ["n = 1", "n = 2"]], marks(uri))

uri = check("assertion.c", "#include <assert.h>\nint main(void) {\n  int n = 1;\n  assert(n == 2);\n}\n", "c")
expect(len(marks(uri)) == 1 and "n == 2" in marks(uri)[0][0], marks(uri))

# A fault in a header shows in the checked file too.
save("need.h", "#include <assert.h>\nstatic void need(int n) { assert(n); }\n")
uri = check("needs.c", '#include "need.h"\nint main(void) { need(0); }\n', "c")
expect(len(published(uri)) == 1 and "need.h:2" in published(uri)[0]["message"], published(uri))

# Two threads that wait in one function are two faults.
uri = check("callers.fsp", """shared int n = 0;
void await(int k) { assume(n == k); }
component A { a; a; a; a; a; a; await(1); }
component B { await(2); }
component Clock { while (true) tick; }
component Main { select { spawn A; or spawn B; spawn Clock; } }
check Main;
""")
expect(len(published(uri)) == 2, published(uri))

# A line of an included file is marked there. Opening and closing that file keeps the mark, and an edit removes it.
WORKER = "component Worker {\n  assert(false);\n}\n"
MAIN = 'include "worker.fsp"\ncomponent Main { spawn Worker; }\ncheck Main;\n'
worker = save("worker.fsp", WORKER)
uri = check("main.fsp", MAIN)
expect_marks(uri, ["check Main", "assert(false)"])
expect("worker.fsp:2" in published(uri)[0]["message"] and "\n" not in published(uri)[0]["message"], published(uri))
expect(quick_fixes(uri)[0]["diagnostics"] == published(uri), quick_fixes(uri))
expect_marks(worker, ["assert(false)", "check Main"])
client.open(worker, WORKER)
client.diagnostics(worker)
expect_marks(worker, ["assert(false)", "check Main"])
client.notify("textDocument/didClose", {"textDocument": {"uri": worker}})
client.call("textDocument/codeLens", {"textDocument": {"uri": uri}})
expect_marks(worker, ["assert(false)", "check Main"])
client.replace(uri, MAIN + "\n")
client.diagnostics(uri)
expect_marks(worker)

# Two files have two systems, even of one name.
check("first.fsp", MAIN)
check("second.fsp", MAIN)
expect_marks(worker, ["assert(false)", "check Main"], ["assert(false)", "check Main"])

# A goal keeps its quick fix where a file that includes it was checked too.
PART = "component Part {\n  assert(false);\n}\ncheck errorfree Part;\n"
save("part.fsp", PART)
check("includer.fsp", 'include "part.fsp"\n')
uri = check("part.fsp", PART)
expect(len(published(uri)) == 1 and quick_fixes(uri)[0]["diagnostics"] == published(uri), published(uri))

client.finish()
print("passed")
