//===- RandomSteps.cpp - Small models in the style of TLA+ ----------------===//

#include "RandomSource.h"
#include "RuleWriter.h"

namespace tenon::test::source {
namespace {

const TextRules StepRules = {
    {'k', {"0", "1", "2"}},
    // Numbers and conditions over the shared variables, and those of a component.
    {'u', {"g", "row[0]", "row[g%2]", "#flags", "$k", "@i", "($u+1)%3"}},
    {'c',
     {"g != $k", "$u <= $u", "$u != $u", "($c ==> $c)", "($c ==> $c ==> $c)", "!(0 in flags)", "($c || $c)",
      "forall [^i:0..1] (row[@i] <= $u)"}},
    {'v', {"x", "$k", "$u", "@i"}},
    {'b', {"x != $k", "$c", "$v < $v", "($b ==> $b)"}},
    // What a step does. Some of it leaves a range.
    {'e',
     {"g = $v;", "x = 1-x;", "g = (g+1)%3;", "row[x] = $v%2;", "flags += x;", "flags = {};", "g = g;", "{ $e $e }",
      "if ($b) $e", "choose [^i:0..1] $e", "when ($b) atomic { $e }", "g++;", "{ g++; g--; }", "put($v);", "{ }"}},
    {'a', {"", "($v)", "($v, flags)", "(row)", "($b)"}},
    {'f', {"", "weak ", "strong ", "", "weak ", "strong ", "unfair "}},
    // The branches of a loop.
    {'s',
     {"$fstep go$a { $e }", "$fwhen ($b) g = $k;", "$fstep pick($v) { $e }", "$fwhen ($b) step go $e",
      "choose [^i:0..1] $s", "choose [^i:flags] $s", "$fchoose [^i:0..1] step pick(@i) $e",
      "$fwhen ($b) select { $s or $s }", "{ $s $s }", "$fmeet;", "$f{ x = 0; g = $k; }", "move(x);", "$fg = row[0];",
      "$fatomic { $e }"}},
    {'l', {"while (true) idle", "while (true) idle", "while (true)", "idle"}},
    {'R', {"", "", "", "", "", " or restart;", " or crash;"}},
    // The initial states, and the bound.
    {'I',
     {"shared 0..2 g = 0;\nshared 0..1 row[2] = 0;", "shared 0..2 g;\nshared 0..1 row[2] = 0;\ninitially $c;",
      "shared 0..2 g;\nshared 0..1 row[2];\ninitially row[0] != row[1];\ninitially $c;"}},
    {'B', {"", "bound g <= 2;", "", "bound g + row[0] <= 2;", "bound g <= 2 && $c;", "bound g <= 1 + A.x;"}},
    // The goals.
    {'o',
     {"g >= old(g)", "old(flags) <= flags", "old($c) ==> $c", "row == old(row) || g == old(g)",
      "row[old(g)%2] >= old(row[g%2])", "$u != old($u) + 2", "A.x == old(A.x) || $c", "old(row)[g] <= 1"}},
    {'p', {"[$c]", "[g == $k]", "go", "[A.x == 1]", "[g == $k]", "pick[$k]"}},
    {'L', {"[]<>$p", "<>$p", "<>[]!$p", "[]($p -> <>$p)", "([]<>$p -> []<>$p)"}},
    {'n', {"n = $k;", "n = (n+1)%3;", "when (n != $k) n = $k;", "{ $n $n }", "choose [^i:0..2] n = @i;"}},
    {'N', {"", "", " = 0"}},
};

constexpr llvm::StringLiteral StepFrame = R"($I
shared set<0..1> flags = {};
$B
void put(0..2 n) { g = n; }
void move(0..1 n) { $fwhen (g != n) step go(n) g = n; }
component A {
0..1 x = 0;
$l select {
$s
or $s
or $fwhen ($b) step go(row, flags, g) $e
}
}$R
component B {
0..1 x = 0;
$l select {
$s
or $fwhen ($b) step pick(g) $e
}
}
||S = (A || B).
component Spec { 0..2 n$N; while (true) idle select { $n or $n } }
invariant Inv0 = $o;
assert Live = $L
check S satisfies Inv0;
)";

} // namespace
} // namespace tenon::test::source

std::string tenon::test::randomSteps(uint64_t seed) {
  return source::RuleWriter(source::StepRules, seed).expand(source::StepFrame, 0);
}
