//===- RandomThreads.cpp - Small models in the style of C -----------------===//

#include "RandomSource.h"
#include "RuleWriter.h"

namespace tenon::test::source {
namespace {

const TextRules ThreadRules = {
    {'k', {"0", "1", "2"}},
    // Places, numbers that mostly fit 0..2, and conditions.
    {'p', {"g", "x", "g", "row[x%2]", "row[g%2]", "row[$v]", "own[g%2]"}},
    {'v',
     {"g", "x", "id", "two", "@i", "($v+$v)%3", "any(0..1)", "any(x..g)", "any(Id)", "$p++", "--$p", "exchange($p, $v)",
      "fetchAdd(&$p, $v%2)", "bump($p)", "rank($v)", "(mode + 0)", "(($b) + 0)"}},
    {'b', {"g", "!x", "$v == $v", "cas($p, $k, $v)", "any(bool)", "($b || $b)", "($b && $b)", "mode == Busy", "$v"}},
    {'l', {"m[0]", "m[0]", "m[x%2]", "m[g%2]"}},
    // What can be a part of one step, and what cannot.
    {'a',
     {"g = (g+1)%3;", "x = g;", "$p = $v;", "++$p;", "assume($b);", "assert($b || x != 2);", "if ($b) { $a }", "$a $a",
      "swap($p, &$p);", "cas($p, $v, $k);", "mode = any(Mode);", "c.signal();", "c.broadcast();", "$l.notify();",
      "{ Id y = $v; x = (y + bump(y) + y)%3; }", "{ const Id Y = $v; if (Y) g = Y; }",
      "switch ($v) { case 0: $a case two: $a break; default: $a }",
      "switch (mode) { case Free: if ($b) break; $a case Busy: $a }"}},
    {'s',
     {"$a", "work;", "$a", "$s $s", "atomic { $a $a }", "done[id];", "job!$v;", "job?x;", "idle job?$p;", "box!x;",
      "box?x;", "select { $s or $s }", "synchronized (m[0]) { $w }", "synchronized (m[0]) { $w }", "pause(c, $l);",
      "$l.wait();", "synchronized ($l) { $a $l.notifyAll(); }",
      "while (x) { x--; switch ($v) { case 1: continue; case 2: synchronized ($l) break; } $s }"}},
    {'w',
     {"c.wait(m[0]);", "while (!g) c.wait(m[0]);", "idle m[0].wait();", "if ($b) c.wait(&m[0]);",
      "g = 1; c.signal();"}},
    // Starting and joining.
    {'T', {"spawn A($k)", "spawn B", "spawn A($v)", "spawn A(@i)", "start($k)"}},
    {'t',
     {"$T;", "t[0] = $T;", "t[x%2] = $T;", "if ($b) $T;", "atomic { $a $T; }", "choose [^i:0..1] $T;",
      "select { $T; or $s }", "{ if ($b) x = 1; spawn A(x); }"}},
    {'S',
     {"$t $t", "$t $s", "$t", "for (Id i = 0; i < 2; i++) t[i] = spawn A(i);",
      "atomic { for (int i = 0; i < 2; i++) $T; }", "for (Id i = g; i > 0; --i) spawn B;",
      "for (Id i = 0; i < 2; i++) if ($b) spawn A(i);"}},
    {'j',
     {"joinAll();", "", "$s", "t[0].join();", "idle t[g%2].join();", "select { joinAll(); or late; }",
      "when (g) joinAll();", "$j $j"}},
    {'B', {"$s", "$s", "$s", "spawn A(1); joinAll();"}},
    {'A', {"", "", "", "id = g;"}},
    {'e', {"", "", "", "", "or crash;", "or restart;"}},
    {'C', {"Main", "Main", "Main", "p:Main", "Main || A($k)"}},
};

constexpr llvm::StringLiteral ThreadFrame = R"(range Id = 0..2
const int two = 2;
enum Mode { Free, Busy };
shared Id g = $k, row[2] = 0;
shared Mode mode = Free;
shared mutex m[2];
shared cond c;
channel job : Id;
channel box : Id buffer 1;
void swap(int &a, Id &b) { Id kept = a; a = b; b = kept; }
Id bump(Id &n) { n = (n+1)%3; return n; }
Id rank(Id n) { switch (n) { case 0: return 2; case 1: break; default: return 0; } return 1; }
void pause(cond &on, mutex with) { synchronized (with) on.wait(with); }
thread start(Id n) { return spawn A(n); }
component A(Id id) {
Id x = $k, own[2] = 1;
$A
$s
} $e
component B {
const int id = 1;
Id x = $k, own[2] = 1;
$B
}
component Main {
const int id = 0;
Id x = $k, own[2] = 1;
thread t[2];
$S
$j
}
||S = ($C).
)";

} // namespace
} // namespace tenon::test::source

std::string tenon::test::randomThreads(uint64_t seed) {
  return source::RuleWriter(source::ThreadRules, seed).expand(source::ThreadFrame, 0);
}
