//===- RandomModel.cpp - Small models that mix all constructs -------------===//

#include "RandomModel.h"

#include "TextGrammar.h"

#include "llvm/ADT/StringExtras.h"

namespace tenon::test {

/// Short bodies over few actions make systems that often get far, and often end.
static const TextGrammar Constructs = {
    // Components
    {'n', {"x", "0", "1", "1-x", "x", "0", "1", "flip(x)", "x+1", "Bias"}},
    {'q', {"x == 0", "x == 1", "x != $n", "k == red"}},
    {'a',
     {"x = 1-x;", "x = $n;", "k = green;", "r = {x, k};", "x = r.id;", "m[x] = !m[0];", "x = int(bits[1](x) + 1);"}},
    {'S',
     {"$s;", "$s;", "$s;", "$s;", "$s; $s;", "$s; $S", "idle $s;", "select { $s; or $S }", "select { $s; or quit; }",
      "$R"}},
    {'R',
     {"$a $s;", "when ($q) $s;", "atomic { $s; $a }", "atomic { $s; assume($q); }", "if ($q) $s; else $s;",
      "$s; assert($q);", "assume($q); $s;", "for (0..2 i = 0; i < 2; i++) $s;", "do $s; while ($q);", "pass($n);",
      "idle pass(x);", "select { pass(1); or $s; }", "x = answer($n);", "while (true) { $s; if ($q) break; }",
      "for (0..2 i = 0; i < 2; i++) { if ($q) continue; $s; }", "atomic { if ($q) $s; else $s; }",
      "choose [j:0..1] when (j >= x) atomic { $s; x = j; }"}},
    {'t', {"$s", "$s", "$s", "$s -> $s", "when ($q) $s", "[$q] -> $s", "x := $n -> $s", "atomic { $s; $a }"}},
    {'V', {"0..1 x$0; Color k = red; Pair r = {0, red}; bool m[2] = false;"}},
    {'0', {" = 0", " = 0", " = 1", " = 1", ""}},
    {'C',
     {"{ $V $S }", "{ $V $S }", "{ $V $S $S }", "{ $V while (true) { $S } }", "{ $V while (true) { $S } }",
      "{ $V while (true) idle select { $s; or $S } }", "{ $V $S } or crash;", "{ durable $V $S } or restart;",
      "{ $V } = One, $i One = ($t -> Two), Two = ($t -> One | $t -> $E).",
      "{ $V } = One, $i One = ($t -> Two), Two = ([$q] -> $E | [else] -> $s -> One)$O."}},
    {'O', {"", "", " + {a}", " or crash"}},
    {'i', {"", "", "", "idle"}},
    {'E', {"One", "END"}},
    {'w', {"", "", "when ($q)"}},
    {'M', {"", "", "", "a;", "while (true) idle b;"}},
    {'B', {"1", "2", "2", "1 lossy", "1 duplicating", "2 reordering"}},
    {'b', {"0", "1"}},
    {'J', {"jobs"}},
    {'T', {"$J?x;", "$J?x; $J?x;", "select { $J?x; or quit; }"}},
    // Processes
    {'P', {"($l -> $e)", "($l -> $e)", "($l -> $l -> $e)", "($l -> $l -> $e)", "($l -> $e | $l -> $l -> $e)"}},
    {'e', {"Top", "Top", "Top", "Top", "Top", "END", "END", "END", "END", "STOP", "Once;Top", "$f"}},
    {'f', {"Top", "Top", "STOP", "ERROR"}},
    {'x', {"", "", "", "", "", "", "", "+{$l}", "\\{b}"}},
    // Compositions
    {'N',
     {"$L", "$L", "$L", "$L", "$L", "$L$r", "$L$r", "($L || $L)$r", "p:$L/{a/p.a, c/p.c}",
      "{p, q}::$L/{$g/p.a, $g/q.a}", "forall [i:0..1] if i > 0 then $L else $L",
      "{p, q}:$L/{a/{p, q}.a, b/p.b, c/{p, q}.c}"}},
    {'g', {"a", "b", "e"}},
    {'h', {"", "", "", "\\{$H}", "\\{$H, $H}", "@{$H, $H}"}},
    {'K', {"F", "F", "G", "G", "H$r"}},
    {'Y',
     {"$N || $N", "$N || $N || $N", "$N || $N || $N", "Inner$r || $N", "Inner$r || $N", "Inner$r", "Outer$r || $N",
      "Plain$r || $N", "Plain$r || Inner$r", "Ranked$r || $N", "$N || $N || Watch", "(u[0..1]:Inner)/{a/u[0..1].a}",
      "Inner$m", "Inner$m || $N"}},
    {'m', {"/{a/b}", "/{e/a, e/b}", "/{a/b, c/d}"}},
    {'o',
     {"||Ranked = (F || H) >> {a}", "||Ranked = (F || H) << {b}", "minimal ||Ranked = (G || H)\\{b}",
      "deterministic ||Ranked = (F || G)/{a/b}", "property ||Ranked = (F || H)", "||Ranked = (F || Lazy)"}},
};

/// Who may rest matters only where all else has ended properly, which arbitrary parts seldom do. So these parts hand
/// a few values over one channel and end, and others serve them or wait for more.
static void addTeam(TextGrammar &grammar, bool hasBuffer) {
  grammar['J'] = {hasBuffer ? "jobs" : "c"};
  grammar['s'] = {"$J!$n", "$J?x", "a"};
  grammar['l'] = grammar['H'] = {"$J", "$J", "a"};
  grammar['r'] = {"", "", "", "", "/{b/a}"};
  grammar['e'] = {"Top"};
  grammar['C'] = {"{ $V $s; }", "{ $V $s; $s; }", "{ $V select { $s; or a; } }"};
  grammar['L'] = {"Giver", "Taker", "F", "F", "G", "A", hasBuffer ? "Worker" : "B", hasBuffer ? "Worker" : "B"};
  grammar['Y'] = {"Giver || Taker || $L",
                  "Giver || Taker || $L || $N",
                  "Giver || Giver || Taker || $L",
                  "Giver || Taker || Inner$r",
                  "Giver || Giver || Taker || Gate || Keeper",
                  "Giver || Taker || Gate || Keeper || $L"};
}

/// Each model uses only some kinds of steps, because parts that have nothing in common show little.
static TextGrammar grammarOf(RandomSystems &random, std::string &providers) {
  TextGrammar grammar = Constructs;
  auto add = [&](char letter, const std::vector<std::string> &texts) { llvm::append_range(grammar[letter], texts); };
  for (char letter : {'s', 'l', 'H'})
    add(letter, {"a", "b"});
  add('r', {"", "", "", "/{a/b}", "/{e/a, e/b}", "/{{a, b}/a}", "/{b/a, a/b}"});
  add('L', {"F", "G"});
  if (random.chance(0.25)) {
    addTeam(grammar, random.chance(0.7));
    return grammar;
  }
  if (random.chance(0.2)) {
    add('l', {"e"});
    add('L', {"H"});
    return grammar;
  }
  add('L', {"A", "A(1)", "B", "B", "C"});
  bool hasBuffer = random.chance(0.4), hasCalls = random.chance(0.25), hasShared = random.chance(0.25);
  if (random.chance(hasBuffer || hasCalls ? 0.3 : 0.85)) {
    add('s', {"c!$n", "c?x", "c!$n", "c?x", "d!$n", "d?x", random.chance(0.5) ? "v[x]!r" : "v[0]?r"});
    if (random.chance(0.2))
      add('s', {"c[1]", "d[x]"});
    add('l', {"c", "c", "c[0]", "c[0..1]", "d", "d[1]"});
    add('H', {"c", "c", "d"});
    add('r', {"/{c/d}", "/{c/d}", "/{d/c, c/d}", "/{c/e}"});
    if (!hasBuffer && !hasCalls && !hasShared && random.chance(0.3)) {
      add('H', {"c[0]", "d[0..1]"});
      add('r', {"/{yes/c[1]}", "/{d[i:0..1]/c[1-i]}"});
    }
  }
  if (hasShared) {
    add('S', {"$Q $s;", "$s; $Q", "$Q $s;", "$Q $Q"});
    add('Q', {"flag = !flag;", "cell[x] = $n;", "x = cell[cell[x]];", "if (flag && cell[x] == $n) $s;", "cell[0]++;",
              "when (!flag) atomic { flag = true; x = cell[x]; }", "assume(flag || cell[1] == x);",
              "r.id = answer(cell[0]) * x;", "while (exists [i:0..1] (cell[i] != x)) $s;",
              "assert(forall [i:0..1] (cell[i] <= x) || flag);", "synchronized (door[x]) $s;", "seen += $n;",
              "choose [j:seen] atomic { seen -= j; line!j; }", "select { line?x; or line!$n; }",
              "x = count [j:seen] (cell[j] == x);"});
    add('t', {"cell[x] := 1-cell[0] -> $s", "[flag] -> $s", "when (cell[0] == x) flag := !flag -> $s"});
  }
  if (hasBuffer) {
    add('s', {"jobs!$n", "jobs!$n", "jobs!0", "jobs?x", "jobs?x", random.chance(0.2) ? "jobs.clear" : "jobs?x"});
    add('l', {"jobs", "jobs", "jobs.out[1]"});
    add('H', {"jobs"});
    add('L', {"Worker", "Worker"});
    if (random.chance(0.3)) {
      add('s', {"mail!$n", "mail?x"});
      add('r', {"/{jobs/mail}", "/{mail/jobs}", "/{a/jobs.clear}"});
    }
  }
  if (hasCalls) {
    add('s', {"put($n)", "x := get()", "take()"});
    add('l', {"put", "get[1]", "take"});
    add('R',
        {"if (get() == $n) $s;", "while (get() != x) $s;", "lock(); $s; unlock();", "if (get() == get() || $q) $s;"});
    add('r', {"/{take/lock}"});
    providers = random.chance(0.7) ? " || Store || Mutex" : " || Store || Mutex || {p, q}::Store";
  }
  return grammar;
}

static std::string replaced(llvm::StringRef text, llvm::StringRef old, llvm::StringRef with) {
  return llvm::join(llvm::split(text, old), with);
}

std::string randomModel(uint64_t seed) {
  RandomSystems random(seed);
  std::string providers;
  TextGrammar grammar = grammarOf(random, providers);
  std::string text = derived(grammar, R"(// tenon: allow channel-action, joint-action, lone-action, own-copy
// tenon: allow shared-crash, single-branch, unmatched-label, unset-local
include <mutex>
const Bias = 0
set Color = {red, green}
struct Pair { 0..1 id; Color k; }
shared bool flag = false;
shared 0..1 cell[2] = 0;
shared mutex door[2];
shared set<0..1> seen = {1};
shared channel line : 0..1 buffer $B;
channel c, d : 0..1;
channel v[0..1] : Pair;
channel jobs, mail : 0..1 buffer $B;
int flip(int y) { return 1-y; }
void pass(0..1 y) { $g; if (y == 1) b; }
0..1 answer(0..1 y) { if (y == 0) return 1; a; return 0; }
component A(Bias=0) $C
component B $C
component C $C
component Store { $V
  operation void put(0..1 y) $w { x = y; }
  operation 0..1 get() $w { return $n; }
  operation void take() $w { $a }
  $M }
component Giver { $J!$b; }
component Taker { 0..1 x = 0; $T }
component Keeper { a; }
component Worker { 0..1 x = 0; while (true) jobs?x; }
component Mortal { 0..1 x = 0; bool lives = true; while (lives) jobs?x; }
F = Top, $i Top = $P$x.
G = Top, Top = $P$x.
H = Top, Top = $P$x.
Gate = ($J -> a -> Gate).
Once = (b -> END).
constraint Lazy = [](a -> X !a)
Banner = (hello -> END).
property Watch = (a -> b -> Watch).
property P = ($l -> $l -> P).
assert Safe = []($l -> (!$l W $l))
assert Live = []($l -> <>$l)
$o.
)",
                             random);
  std::string system =
      derived(grammar,
              "||Plain = ($K || $K)$h.\n||Inner = ($N || $N)$h.\n||Outer = (Inner$r || $N)$h.\n||S = ($Y" + providers +
                  ")$h.\n",
              random);
  auto copy = [&](const std::string &name) {
    std::string result = replaced(system, "||S =", "||" + name + " =");
    for (llvm::StringRef part : {"Plain", "Inner", "Outer"})
      result = replaced(result, part, (part + name).str());
    return result;
  };
  return text + system + "compose " + copy("Twin") + replaced(copy("Ending"), "Worker", "Mortal") +
         "||Whole = (S).\n||Merged = (S/{z/a, z/b}).\n||Silent = (S)@{nothing}.\n||Hidden = (Silent || Banner).\n"
         "||Shown = (S || Banner).\n";
}

} // namespace tenon::test
