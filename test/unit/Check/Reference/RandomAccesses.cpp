//===- RandomAccesses.cpp - Small models that may have a race -------------===//

#include "RandomSource.h"
#include "RuleWriter.h"

namespace tenon::test::source {
namespace {

const TextRules AccessRules = {
    {'k', {"0", "1", "2"}},
    // Places and numbers that mostly fit 0..2, and conditions.
    {'p', {"g", "row[$k]", "row[x]", "row[@i]", "row[$v]", "cell[x].a", "cell[1].b[$v]", "log[x]"}},
    {'v',
     {"x", "$p", "$p", "@i", "$p*0", "2/$v", "($b ? $v : $v)", "either(x, $v)", "ranged(x, $v)", "peek($v)", "#flags",
      "#log", "maybe", "q.length", "sum [^i:0..x] (row[@i])", "min [^i:flags] (peek(@i))", "max [^i:Id if $b] ($p)",
      "first [^i:Id if row[@i] == x]"}},
    {'b',
     {"x != $k", "$p == $k", "$v <= $v", "($b || $b)", "($b && $b)", "$v in flags", "maybe == none",
      "exists [^i:Id] (row[@i] == $v)", "forall [^i:log] (peek(@i) != $k)", "cell[0] == cell[x%2]"}},
    // Statements that can be a part of one step.
    {'a',
     {"$p = $k;",
      "x = $v;",
      "$p = $v;",
      "$p++;",
      "x = $p++;",
      "g = g;",
      "row = {$k, 1, x};",
      "cell[x%2] = cell[1];",
      "flags += $v;",
      "log += $v;",
      "maybe = $v;",
      "assume($b);",
      "assert($b);",
      "if ($b) { $a } else { $a }",
      "select { $a or $a }",
      "choose [^i:flags] { $a }",
      "for [^i:0..g] { $a }",
      "for [^i:flags if $b] { $a }",
      "cas($p, $k, $v);",
      "x = exchange($p, x);",
      "bump($p);",
      "q!$v; q?$p;",
      "switch ($p) { case 0: $a break; default: x = 1; }"}},
    {'m', {"c!$v;", "c?$p;", "tick;", "x = get();", "put($v);", "assume($p < get());"}},
    {'s',
     {"$a", "atomic { $a }", "$a", "atomic { $a $a }", "when ($b) atomic { $a }", "step go { $a }",
      "synchronized (door[x%2]) { $a }", "$m", "atomic { $a $m $a }", "when ($b) select { { $s } or { $s } }",
      "when ($b) { $s }", "when ($b) bump($p);", "$s $s"}},
    // The other thread often has a single access, which may be atomic.
    {'t',
     {"$p = $k;", "$s", "atomic { $p = $k; }", "x = $p;", "$s", "row = {$k, 1, x};",
      "flags = {}; log = {}; maybe = none;"}},
    {'S', {"A || B", "A || B", "A || B || C", "B || B || B"}},
    {'P', {"", "", "when ($b)"}},
};

constexpr llvm::StringLiteral AccessFrame = R"(range Id = 0..2
struct Cell { Id a, b[3]; }
shared Id g = $k, row[3] = {$k, $k, $k};
shared Cell cell[2] = {{$k, {0, 1, 2}}, {$k, {2, 1, 0}}};
shared set<Id> flags = {$k};
shared list<Id, 2> log = {$k};
shared Id? maybe = $k;
shared mutex door[2];
shared channel q : Id buffer 1;
channel c : Id;
int either(int a, int b) { return a > 0 ? a : b; }
Id ranged(Id a, Id b) { return a; }
Id peek(Id n) { if (n == 0) return g; return row[n]; }
void bump(Id &n) { n = (n+1)%3; }
component A {
Id x = $k;
$s
}
component B {
Id x = $k;
$t
}
component C {
Id x = $k;
select { c!x; or c?x; or atomic { $a tick; } }
}
component P {
Id x = $k;
operation Id get() $P { return $v; }
operation void put(Id n) $P { $p = n; }
}
||S = ($S || P).
)";

} // namespace
} // namespace tenon::test::source

std::string tenon::test::randomAccesses(uint64_t seed) {
  return source::RuleWriter(source::AccessRules, seed).expand(source::AccessFrame, -1);
}
