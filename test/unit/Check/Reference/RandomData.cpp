//===- RandomData.cpp - Small models with lists, options and unions -------===//

#include "RandomSource.h"
#include "RuleWriter.h"

namespace tenon::test::source {
namespace {

const TextRules ContainerRules = {
    {'k', {"1", "2", "3"}},
    // Numbers that mostly fit 1..3, and conditions.
    {'v',
     {"x",
      "$k",
      "g",
      "@i",
      "$k",
      "l[0]",
      "gl.last",
      "($l)[x-1]",
      "(#($s) % 3 + 1)",
      "(#($l) % 3 + 1)",
      "($o + 0)",
      "min($v, $v)",
      "max($v, $k)",
      "(first [j:$d if j != $v] else $k)",
      "(first [j:$d])",
      "(max [j:$d if j < $v] (j) else $k)",
      "(sum [j:$d if $b] (j) % 3 + 1)",
      "@m.n",
      "u.n",
      "p.n",
      "total($l)",
      "(count [ask m:net] (m.n > 1) + 1)"}},
    {'b',
     {"x == $k",
      "o != none",
      "$v < $v",
      "$v in $s",
      "$v in $l",
      "$o in $s",
      "$o < $O",
      "$o >= $v",
      "$o == $O",
      "$l <= $L",
      "$l == $L",
      "$l > $L",
      "$s <= $S",
      "$s != $S",
      "$s == $s | $s",
      "u is ask",
      "@m is stop",
      "u == $u",
      "$u in net",
      "$u in bag",
      "($b ==> $b)",
      "p == {$v, $O}",
      "forall [j:$d if j > 1] (j != $v)",
      "exists [q:subsets($s) if #q == 2] ($v in q)",
      "exists [r:permutations(few)] (r == $l)",
      "exists [tell m:bag] (m.v == $O)"}},
    // Each kind of value comes with a type of its own, and in upper case as it can stand where one is expected.
    {'o',
     {"o", "go", "map[$v]", "u.v", "($b ? $v : none)", "max($o, $o)", "(max [j:$d] (map[j]) else none)",
      "(first [j:$d if $b] else none)"}},
    {'O', {"none", "$v", "$o"}},
    {'l', {"l", "gl", "l[1..#l-1]", "gl[0..$v-2]", "($l + {$v})", "($l + $l)[0..1]", "($b ? l : gl)"}},
    {'L', {"{$v}", "$l", "{}", "{$v, $k}", "$l"}},
    {'s',
     {"few", "flags", "(few | {$v})", "(Id - $s)", "(few & $s)", "(set [j:$d if j != $v] (j))",
      "(set [ask m:net] (m.n))"}},
    {'S', {"{$v}", "$s", "{}", "{$v, $v}"}},
    {'u', {"ask{$k}", "stop{}", "tell{$O, $v}", "u", "@m", "ask{$v}", "echo{$v}"}},
    {'d', {"Id", "l", "$s", "$l", "1..x", "few", "{$k, x}"}},
    // What can be a part of one step, and what cannot.
    {'a',
     {"x = $v;",
      "g = $v;",
      "l += $v;",
      "if (#gl < 2) gl += $v;",
      "l -= $v;",
      "gl -= $v;",
      "l = $L;",
      "gl = $L;",
      "l[x-1] = $v;",
      "gl.last = $v;",
      "few += $v;",
      "few -= $v;",
      "few = $S;",
      "few &= $S;",
      "flags = $S;",
      "flags |= $S;",
      "o = $O;",
      "go = $O;",
      "o++;",
      "map[$v] = $O;",
      "u = $u;",
      "u.n = $v;",
      "net += $u;",
      "net -= $u;",
      "bag += $u;",
      "net = set [m:net if !(m is ask)] (m);",
      "p = {$v, $O};",
      "p.v = $O;",
      "p = {};",
      "if ($b) { $a }",
      "assume($b);",
      "for [^i:$d] { $a }",
      "for [j:$d if $b][k:1..2] { if (j == k) continue; if ($b) break; $a }",
      "choose [j:$d if j != $v] x = j;",
      "choose [^m:net] { $a }",
      "choose [tell m:bag] o = m.v;",
      "choose [q:subsets($s) if #q < 3] few = q;",
      "choose [r:permutations(few)] l = r;",
      "o = any(Id?);"}},
    {'t',
     {"$a", "atomic { $a $a }", "$a", "if ($b) yes; else no;", "when ($b) yes;", "x = $v; show[x];",
      "idle choose [j:$d if $b] show[j];", "select { $t or $t }", "step change(l) { $a }", "post!$u;", "post?u;",
      "for [j:$d] show[j];", "l = trade($S);"}},
    {'z',
     {"for [j:l] show[j];", "for [j:few] show[j];", "if (o != none) show[o];", "if (u is tell) show[u.n];",
      "for [j:gl] show[j];", "show[g];", "for [j:flags] show[j];", "for [m:net if m is ask] show[m.n];"}},
    {'B', {"", "", "", "bound #gl <= 2 && #net <= 2;"}},
};

constexpr llvm::StringLiteral ContainerFrame = R"(range Id = 1..3
struct Pair { Id n; Id? v; }
union Note { ask { Id n; } tell { Id? v; Id n; } stop { } echo { Id v; } }
shared Id g = $k;
shared Id? go = $k, map[Id] = {$k, none, $k};
shared list<Id, 2> gl = {$k};
shared set<Id> flags = {$k, $k};
shared set<Note, 3> net = {ask{$k}, tell{none, $k}};
shared set<Note> bag = {tell{$k, 1}};
shared Note last = ask{2};
channel post : Note;
$B
Id total(list<Id, 5> all) { 0..15 n = 0; for [j:all] n += j; return n % 3 + 1; }
component A {
Id x = $k; Id? o = $k; list<Id, 3> l = {$k, $k}; set<Id, 3> few = {$k, $k}; Note u = tell{$k, $k}; Pair? p = {$k, none};
$t
$t
$z
$z
}
component B {
Id x = $k; Id? o = none; list<Id, 3> l = {$k}; set<Id, 2> few = {$k}; Note u = ask{$k}; Pair? p;
$a
}
component Trader { operation list<Id, 2> trade(set<Id, 2> s) { list<Id, 2> all = {}; for [j:s] all += j; return all; } operation int load() { return #gl + #net; } }
||S = (A || B || Trader).
)";

} // namespace
} // namespace tenon::test::source

std::string tenon::test::randomContainers(uint64_t seed) {
  return source::RuleWriter(source::ContainerRules, seed).expand(source::ContainerFrame, 0);
}
