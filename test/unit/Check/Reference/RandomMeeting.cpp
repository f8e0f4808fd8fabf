//===- RandomMeeting.cpp - Small models whose partners share memory -------===//

#include "RandomSource.h"
#include "RuleWriter.h"

namespace tenon::test::source {
namespace {

const TextRules MeetingRules = {
    {'k', {"0", "1", "2"}},
    // Numbers that mostly fit 0..2, and conditions.
    {'v', {"g", "x", "g", "@i", "row[g%2]", "row[x]", "($v+1)%3", "($v+$v)%3", "q.length", "turn()"}},
    {'b', {"g != $k", "g <= x", "$v == $v", "$v != $k", "$v in flags", "($b || $b)"}},
    // What a partner does before or after the communication.
    {'a',
     {"g = (g+1)%3;",
      "x = g;",
      "",
      "g = $v;",
      "g = 2*g%3;",
      "g++;",
      "x = $v;",
      "row[$v%2] = $v;",
      "flags += $v;",
      "assume($b);",
      "assert($b);",
      "if ($b) { $a }",
      "$a $a",
      "select { $a or $a }",
      "choose [^i:flags] { $a }",
      "choose [^i:1..g] { $a }",
      "synchronized (door) { $a }",
      "door.lock();",
      "q!$v;",
      "q?x;"}},
    // The communications of A, of B, and of both.
    {'w',
     {"c[0]!$v;", "tick;", "c[0]!$v;", "c[$v%2]!$v;", "c[g]!x;", "{ int far = g; c[far]!x; }", "post!$v;", "pass($v);",
      "$m", "$m"}},
    {'r', {"c[0]?x;", "tick;", "c[0]?g;", "c[$v%2]?x;", "c[0]?row[g];", "post?g;", "$m"}},
    {'m',
     {"tick;", "x = get();", "put($v);", "g = (g+get()+g)%3;", "row[g%2] = get();", "assume(get() != g);", "go[g];"}},
    // The steps of A, B and C.
    {'A',
     {"atomic { $a $w $a }", "when ($b) atomic { $w $a }", "atomic { $a if ($b) $w else $w $a }",
      "choose [^i:flags] $w", "$w"}},
    {'B',
     {"atomic { $a $r $a }", "when ($b) atomic { $r $a }", "atomic { $a if ($b) $r $a }", "choose [^i:1..g] $r", "$r"}},
    {'C',
     {"", "atomic { $a tick; $a }", "atomic { $a watch; $a }", "while (true) idle when ($b) atomic { watch; $a }",
      "g = $k;"}},
    {'G', {"", "", "when ($b)"}},
    {'L', {"", "", "while (true)"}},
    {'S', {"A || B || C || P", "P || C || B || A", "B || P || A || C"}},
    {'R', {"", "/{c[0]/watch}", "/{get/watch}", "/{tick/watch}", "\\{tick, c}"}},
};

constexpr llvm::StringLiteral MeetingFrame = R"(range Id = 0..2
shared Id g = $k, row[2] = $k;
shared set<Id> flags = {$k};
shared mutex door;
shared channel q : Id buffer 2;
channel c[0..1] : Id;
channel post : Id buffer 1;
Id turn() { g = (g+2)%3; return g; }
void pass(Id n) { c[0]!n; row[0] = n; }
component A {
Id x = $k;
$L select { $A
or $A
}
}
component B {
Id x = $k;
$L select { $B
or $B
}
}
component C {
Id x = $k;
$C
}
component P {
Id x = $k;
operation Id get() $G { $a return $v; }
operation void put(Id n) $G { $a g = n; }
}
||S = ($S)$R.
)";

} // namespace
} // namespace tenon::test::source

std::string tenon::test::randomMeeting(uint64_t seed) {
  return source::RuleWriter(source::MeetingRules, seed).expand(source::MeetingFrame, 0);
}
