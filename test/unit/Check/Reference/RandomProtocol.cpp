//===- RandomProtocol.cpp - Small models with the constructs of protocols -===//

#include "RandomSource.h"
#include "RuleWriter.h"

namespace tenon::test::source {
namespace {

const TextRules ProtocolRules = {
    // Numbers that mostly fit 0..2, and any numbers.
    {'v',
     {"@i", "$k", "@i", "x", "g", "@m.id", "Next($v)", "($n)%3", "($b ? $v : $v)", "clip($n)", "($b ? last : $m).id"}},
    {'k', {"0", "1", "2"}},
    {'n',
     {"x", "@i", "$v", "#$S", "#($s)", "#net", "count [^i:$d] ($b)", "sum [^i:$d] ($v)", "max [^i:$d] ($v)",
      "min [^i:$d][^i:$d] ($n)", "count [^m:net][^i:$d] ($b)", "$v+1", "q[1].length", "q[x].length"}},
    // Conditions.
    {'b',
     {"@i != x",
      "g < 2",
      "$v == $v",
      "$n < 2",
      "$n in $S",
      "$v in ($s)",
      "$v in {$v, $k}",
      "$m in net",
      "@m.kind == ack",
      "$S == $l",
      "$S <= ($s)",
      "$S < $S",
      "$l >= $S",
      "$S > $l",
      "@m.kind < ack",
      "!($b)",
      "($b && $b)",
      "($b || $b)",
      "forall [^i:$d] ($b)",
      "exists [^m:net] ($b)",
      "exists [^i:$d][^i:$d] ($b)",
      "isKnown($v)",
      "exists [^i:$d] ($w)"}},
    // Conditions whose truth depends on the type that `?:` gives to an integer.
    {'w', {"(@i == $k ? 3 : word) + 1 == 0", "(@i == $k ? 1 : 0.5) / 2 > 0", "($b ? word : 2) * 2 == 0"}},
    // Messages, variables that are sets, lists, values that are sets, and what an index ranges over.
    {'m', {"@m", "{@i, ask}", "{$v, ack}"}},
    {'S', {"s", "t", "t", "u[1]", "u[($v)%2]"}},
    {'l', {"{}", "{@i}", "{$v, $v}"}},
    {'s', {"s", "t", "$S | $l", "$S & $S", "$S - $S", "with($S, $v)"}},
    {'d', {"0..1", "s", "$S", "$S", "Id", "1..2", "$s", "0..$v", "$v..$v"}},
    // Simple statements, those within one step, and any statements.
    {'e',
     {"x = @i;", "g = @i;", "x = $v;", "$S += $v;", "$S += $n;", "$S -= $n;", "$S = $s;", "$S = $l;", "$S |= $l;",
      "$S = {0, 1, 2} - $l;", "net += $m;", "net -= $m;", "q[$j]!$v;", "q[$j]!$v;", "q[$j]?x;", "q[1]?g;",
      "q[$j].clear;", "r!$m;", "r?last;"}},
    {'j', {"1", "1", "2", "1+($v)%2", "1", "$v"}},
    {'a',
     {"$e", "$e", "$e $a", "if ($b) { $a }", "choose [^i:$d] { $a }", "assume($b);", "$f",
      "synchronized (door) { $a }"}},
    // Loops within one step, whose variables without an initializer start anew in each round.
    {'f',
     {"for (Id round = 0; round < 2; round++) { Id fresh; x = fresh; fresh = $v; }",
      "for (Id round = 0; round < 2; round++) { set<Id> fresh; fresh += round; $S = fresh; }",
      "for (Id round = 0; round < 2; round++) { Note fresh; if ($b) fresh = $m; net += fresh; }"}},
    {'t',
     {"$e",
      "go[@i];",
      "$e",
      "atomic { $a $a }",
      "when ($b) $e",
      "when ($b) { $t\n$t }",
      "when ($b) tell($v);",
      "when ($b) synchronized (door) $t",
      "for [^i:$d] $e",
      "for [^i:$d][^i:$d if $b] { $e if ($b) break; }",
      "select { Id fresh = $k; $t\nor Id fresh = $v; $t }",
      "choose [^i:$d] $t",
      "choose [^i:$d] when ($b) $e",
      "choose [^m:net] $t",
      "choose [^m:Note] when ($b) $e",
      "choose [^i:0..1][^i:$d] $t",
      "choose [^i:$d] if (@i == $k) $t",
      "choose [^i:$d] if ($k == 1) $t",
      "unfair if ($k == 1) $t",
      "unfair $t",
      "unfair { $t\n$t }",
      "idle $t",
      "{ $t\n$t }",
      "if ($b) $t",
      "select { $t\nor $t }",
      "tell($v);",
      "select { meet!1; or meet?x; }",
      "while ($b) select { $t\nor unfair break; }",
      "atomic { $a select { meet!1; or go[x]; or x = swap($s); } $a }",
      "synchronized (door) $t",
      "for (Id n = 0; n < 2; n++) $t",
      "assume($b);",
      "x = swap($s);"}},
    // Components and goals.
    {'o', {"", "$a"}},
    {'B', {"$t\n$t", "while (true) select { $t\nor $t }", "$e\n$t"}},
    {'D', {"", "durable "}},
    {'R', {"", "", " or restart;"}},
    {'T', {"", " lossy", " reordering", " duplicating", " reordering duplicating"}},
    {'c',
     {"g < 2", "#t < 3", "clip(g+a.x) != 1", "!isKnown(Next(a.x))", "#with(a.s, g+$k) != 1", "max [i:t] (i) > 0",
      "count [m:net] (m.id in a.s) < 2", "exists [m:Note] (m in net && m.id != g)", "q[1].item[0] != 2",
      "forall [i:a.s] (i in t || isKnown(i))", "($c || $c)"}},
};

constexpr llvm::StringLiteral ProtocolFrame = R"(// tenon: allow unset-local
range Id = 0..2
set Kind = {ask, ack}
def Next(i) = i >= 2 ? 0 : i+1
struct Note { Id id; Kind kind; }
shared Id g = 0;
shared set<Id> t = {$k, $k}, u[2] = {$k};
shared set<Note> net = {{$k, ask}, {$k, ack}};
shared channel q[1..2] : Id buffer 2$T;
shared channel r : Note buffer 2$T;
shared channel meet : 0..1;
shared mutex door;
Id clip(0..3 n) { Id both[2] = 2; if (n < 2) both[n] = n; return both[n%2]; }
bool isKnown(Id n) { return exists [m:net] (m.id == n && m.kind == ack); }
set<Id> with(set<Id> old, int n) { old += n; return old; }
void tell(Id n) { choose [k:t] if (k != n) g = k; }
component A {
$DId x = 1; $Dset<Id> s = {$k}; Note last = {0, ask}; bits[2] word = 3;
$B
}$R
component B {
Id x = 0; set<Id> s = {0, 2}; Note last = {2, ack}; bits[2] word = 1;
operation Id swap(set<Id> given) { choose [k:s] { s = given; $o return k; } }
$e
$e
}
||S = (a:A || b:B)/{a.swap/b.swap}.
invariant Inv0 = $c;
assert Live = []<>[$c]
check S satisfies Inv0;
)";

} // namespace
} // namespace tenon::test::source

std::string tenon::test::randomProtocol(uint64_t seed) {
  return source::RuleWriter(source::ProtocolRules, seed).expand(source::ProtocolFrame, 0);
}
