//===- WalkTest.cpp - The traversal misses nothing, and keeps the order ---===//

#include "RoundTrip.h"

#include "tenon/Front/Syntax/Walk.h"

#include <gtest/gtest.h>

namespace tenon::test {
namespace {

/// Each member of each node holds the literal 7 somewhere.
constexpr llvm::StringLiteral Everything = R"(
const N = -7 + (7) * #{a[7]} + @({a[7]}, 7) + 'a[7]
range R = 7..7
set S = {a[7..7].{b[7]}, c[{d[7]} \ {e[7]}]}
def F(x) = 7 ? 7 : G(7)
P(K=7) = if 7 then Q(7);L[7] else (when 7 a[7] -> L[7]), L[i:7..7] = L[7] + {a[7]} / {a[7]/b[7]} \ {a[7]}.
||C(K=7) = if 7 then forall [i:7..7] a[7]::b[7]:P(7)/{forall [j:7..7] {a[7]/b[7]}}
           else a[7]::b[7]:(P(7))/{a[7]/b} << {a[7]} @ {a[7]}.
controllerSpec G = { controllable = {a[7]} }
controller ||D = (P) ! {a[7]} ~{G} | {a[7]}.
progress G[i:7..7] = if a[7] then b[7]
menu M = a[7]
animation A = "a" compose {B/{a[7]/b}} actions {a[7]/b} controls {a[7]/b}
fluent On[i:7..7] = <a[7], b[7]> initially 7
fluent Set = [x == 7]
assert T(K=7) = forall [i:7..7] [](On[7] && B(7) -> a[7] || rigid 7) + {a[7]}
channel c[7] : bits[7][7] buffer 7;
struct Pair { set<7..7> a[7]; }
shared int x[7] = {7};
invariant I = forall [i:7..7] (m[7].f(7)[7] == bits[7](a[7]));
7..7 f(7..7 a[7]) { return 7; }
component K(J=7) {
  operation void g() when (7) { assert(7); }
  if (7) c[7]?a[7]; else c!7;
  for (int i = 7; 7; i += 7) do f(7); while (7);
  for (i = 7;;) select { idle when (7) a[7]; or unfair atomic { a[7]; } }
  synchronized (m[7]) choose [i:7..7] a[7];
}
component L {} = (c[7]?a[7] -> x := 7 -> f(7) -> L) + {a[7]}.
check C reaches a[7];
check C reaches [x == 7];
contract K(J=7) assumes A(7) guarantees B(7);
)";

TEST(Walk, FindsAllInTheOrderOfTheText) {
  ParsedText parsed(Everything);
  ASSERT_TRUE(parsed.ok()) << parsed.errors();
  std::vector<size_t> written, found;
  for (size_t at = Everything.find('7'); at != llvm::StringRef::npos; at = Everything.find('7', at + 1))
    written.push_back(at);
  const char *start = parsed.sources.getMemoryBuffer(parsed.file.bufferId)->getBufferStart();
  for (const ast::Definition *definition : parsed.file.definitions)
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *literal = node.as<ast::IntegerExpr>())
        found.push_back(literal->range.Start.getPointer() - start);
      return true;
    });
  EXPECT_EQ(found, written);
}

TEST(Walk, LeavesWhatItHasEntered) {
  ParsedText parsed("const N = 1 + (2 * 3)");
  std::string calls;
  ast::walk(
      parsed.file.definitions.front(),
      [&](ast::Node node) {
        calls += node.is<ast::ParenExpr>() ? '-' : '<';
        return !node.is<ast::ParenExpr>();
      },
      [&](ast::Node) { calls += '>'; });
  EXPECT_EQ(calls, "<<<>->>");
}

TEST(Walk, PartsOfAnExpressionLeaveOutPlainLabels) {
  ParsedText parsed("invariant I = exists [i:a..b] (m[c].f(d)[e] == #{l[x]} + 'l[y] + last + more);");
  std::string names;
  const auto *invariant = llvm::cast<ast::InvariantDefinition>(parsed.file.definitions.front());
  EXPECT_TRUE(ast::anySubexpression(*invariant->condition, [&](const ast::Expr &part) {
    const auto *name = llvm::dyn_cast<ast::NameExpr>(&part);
    names += name ? name->name : "";
    return name && name->name == "last";
  }));
  EXPECT_EQ(names, "abcdelast");
}

} // namespace
} // namespace tenon::test
