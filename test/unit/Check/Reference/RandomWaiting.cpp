//===- RandomWaiting.cpp - Small models that wait for calls ---------------===//

#include "RandomSource.h"
#include "RuleWriter.h"

namespace tenon::test::source {
namespace {

const TextRules WaitingRules = {
    {'k', {"0", "1", "2"}},
    // Numbers that every function can compute, and those that only the component can.
    {'u',
     {"g", "get()", "N", "@i", "row[g%2]", "row[g]", "row[get()]", "minus($u)", "next()", "both.a", "($u+$u)%3",
      "#flags", "pair().a", "(row)[g%2]", "(both).a", "peek()", "bump()"}},
    {'v', {"g", "get()", "$u", "$u", "x", "outer($v)", "inner()", "($b ? $v : $v)", "sum [^i:0..1] ($u)%3"}},
    // Conditions.
    {'b',
     {"$v < $v", "$v == $k", "$v == $v", "$b && $b", "($b || $b)", "!($b)", "forall [^i:0..1] ($b)",
      "exists [^i:flags] ($b)", "exists [^i:1..$u] ($b)", "$v in flags", "pair() == both", "outer($k) == $k",
      "inner() > $k"}},
    // The statements of a function of the file, of one of the component, and of the component itself.
    {'f',
     {";", "n = $u;", "tick[N];", "if ($u == n) return $u;", "synchronized (door) n = $u;", "g = n;", "g *= n;",
      "idle tock;", "put(n);", "atomic { n = g; }", "assume($u != $u);", "synchronized (door) return $u;",
      "flags += n;", "unfair n = $u;", "select { n = 0; or n = 1; }"}},
    {'h', {"x = $u;", "n = x;", "$f", "$f", "x *= 1;"}},
    {'t',
     {"assume($b);", "idle assume($b);", "select { assume($b); or leave; }", "unfair assume($b);",
      "choose [^i:0..1] assume($b);", "while (true) assume($b);", "{ accept; assume($b); }",
      "1..2 late = 1+($v)%2; assume($b);"}},
    // What the others change.
    {'w', {"g = $k;", "held = $k;", "row[1] = $k;", "flags += $k;", "both.a = $k;", "g = $k;", "held = $k;"}},
    {'O', {"", "", "", "operation void reset() { x = 0; }"}},
    {'R', {"", "", "", "", " or restart;"}},
};

constexpr llvm::StringLiteral WaitingFrame = R"(const N = 2
struct Pair { 0..N a; bool b; }
shared 0..N g = $k, row[2] = $k;
shared set<0..N> flags = {$k};
shared Pair both = {$k, true};
shared mutex door;
0..N outer(0..N n) {
$f
return (n+$u)%3;
}
component A(N=1) {
0..2 x = $k;
int inner() {
0..2 n = N;
$h
return (n+$u)%3;
}
$O
$t
pass;
}$R
component B {
0..N held = $k;
operation 0..N get() { return held; }
operation 0..N minus(0..N n) when (held >= n) { return held-n; }
operation 0..N next() { held = (held+1)%3; return held; }
operation 0..N peek() { return g; }
operation 0..N bump() { g = (g+1)%3; return held; }
operation Pair pair() { return {held, true}; }
operation void put(0..N n) { held = n; }
$w
$w
}
||S = (A || B).
)";

} // namespace
} // namespace tenon::test::source

std::string tenon::test::randomWaiting(uint64_t seed) {
  return source::RuleWriter(source::WaitingRules, seed).expand(source::WaitingFrame, 0);
}
