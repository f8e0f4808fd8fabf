//===- RandomWideData.cpp - Few states over many possible values ----------===//

#include "RandomSource.h"
#include "RuleWriter.h"

namespace tenon::test::source {
namespace {

const TextRules WideDataRules = {
    {'k', {"1", "65", "0", "63", "64", "69"}},
    // Numbers that mostly fit Id, and conditions.
    {'v',
     {"@i",
      "x",
      "@i",
      "g",
      "$k",
      "69-$v",
      "($v+1)",
      "($v | 1)",
      "($v & $v)",
      "($v >> marks[$v])",
      "#$S",
      "@m.id",
      "least($S)",
      "($b ? $v : $v)",
      "count [^i:$d] ($p)",
      "sum [^i:$d] ($u)%70",
      "min [^i:$d] ($u)",
      "max [^i:$d] ($u)",
      "count [^i:Id] ($p)",
      "marked($v)[$v]"}},
    {'b',
     {"@i != x", "@i in t", "$p", "$v < $v", "marks[$v] == 0", "$v in ($s)", "$S <= ($s)", "$S > $S", "$m in net",
      "marks == marked($v)", "($b && $b)", "($b || $b)", "forall [^i:$d] ($u > 1)", "exists [^i:$d][^i:s] ($p)",
      "exists [^m:net] (@m.id == $u)", "exists [^i:0..x] ($p)"}},
    {'u', {"@i", "69-@i", "(@i+x)%70", "int($p)", "marks[@i]"}},
    // Conditions that take no steps, and that few values meet.
    {'p', {"@i in s", "@i % 64 == 1", "@i == x", "own[@i]"}},
    // Messages, variables that are sets, values that are sets, and what an index ranges over.
    {'m', {"@m", "{@i % 35, true}", "{$v/2, $b}"}},
    {'S', {"s", "t"}},
    {'s', {"s", "t", "s | t", "$S - {$v}", "{$v, $k} & $S", "$b ? s : t"}},
    {'d', {"s", "t", "$s", "x..x+1", "g-1..g"}},
    // Simple statements, those within one step, and any statements.
    {'e',
     {"x = @i;", "g = @i;", "x = $v;", "$S += $v;", "$S -= $v;", "$S = $s;", "marks[$v] = 1;", "own[$v] = $b;",
      "marks = marked($v);", "net += $m;", "last = $m;"}},
    {'a',
     {"$e", "$e", "if ($b) { $a }", "assume($b);", "choose [^i:$d] { $a }",
      "for (int n = 0; n < 70; n++) if (n in $S) own[n] = true;",
      "for (int n = 0; n < 260; n++) if (n % 129 == 0) x = 69-x;"}},
    {'t',
     {"$e", "go[@i % 2];", "atomic { $a $a }", "when ($b) $e", "c!$v;", "choose [^i:$d] $e", "idle $t", "unfair $t",
      "if ($b) $t", "select { $t\nor $t }", "assume($b);", "show($v);", "{ accept; $t }"}},
    {'w',
     {"choose [^i:$d] $t", "choose [^i:$d] { $t\n$t }", "choose [^i:Id] { when ($p) $e\n$t }",
      "choose [^i:0..g] { assume($p);\n$t }", "choose [^m:net] { $t\n$t }", "choose [^m:Note] when (@m.id == x) $e",
      "choose [^i:$d] if ($p) $t", "choose [^i:$d][^i:0..1] $t", "choose [^i:$d] while (@i == 1) { $t break; }"}},
    // Components and goals.
    {'B', {"$w\n$t", "$t\n$w", "while (true) select { $w\nor break; }"}},
    {'R', {"", "", "", " or restart;"}},
    {'o', {"g = $k;", "t += $k;", "c?x;", "marks[$k] = 2;", "go[0];"}},
    {'c',
     {"least(t) != 64", "!b[marks[g]].seen[g%2]", "forall [i:0..g] (marks[i] < 2)", "sum [i:t | A.s] (i) != 130",
      "b[g%2].seen[0] || g < 69", "max [i:t - A.s] (i) > 0", "exists [i:0..g/64] (!b[i].seen[1])",
      "marked(g)[A.x] == 0", "($c || $c)"}},
};

constexpr llvm::StringLiteral WideDataFrame = R"(range Id = 0..69
struct Note { 0..34 id; bool isNew; }
int twice(int n) { int all; for (int i = 0; i < 2; i++) all += n; return all; }
shared Id g = $k;
shared 0..twice(1) marks[twice(35)] = twice(0);
shared set<Id> t = {$k, $k};
shared set<Note> net = {{1, false}, {33, true}};
channel c : Id;
Id least(set<Id> all) { return #all == 0 ? 0 : min [i:all] (i); }
0..2[70] marked(Id n) { 0..2 all[70] = 0; all[n] = 1; return all; }
void show(Id n) { if (n > 1) high; g = n; }
component A {
Id x = $k; set<Id> s = {$k, $k}; bool own[70] = false; Note last = {0, false};
$B
}$R
component B(Me=0) { bool seen[2] = {Me == 1, false}; }
component C {
Id x = 0;
$o
}
||S = (A || b[i:0..1]:B(i) || C).
invariant Inv0 = $c;
check S satisfies Inv0;
)";

} // namespace
} // namespace tenon::test::source

std::string tenon::test::randomWideData(uint64_t seed) {
  return source::RuleWriter(source::WideDataRules, seed).expand(source::WideDataFrame, 0);
}
