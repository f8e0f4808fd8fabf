//===- RandomThreads.cpp - Random systems of equal threads ----------------===//

#include "RandomThreads.h"

#include "TextGrammar.h"

namespace tenon::test {

static const TextGrammar EqualThreads = {
    {'i', {"Me", "Me", "Me", "x", "x", "x", "Me", "x", "Me", "$I"}},
    {'I', {"(Me+1)%3", "(Me+1)%3", "(x+1)%3", "0", "2", "Me/2"}},
    {'b', {"x == Me", "x != Me", "n == 0", "n < 2", "x == Me", "n != 1", "n > 0", "$B"}},
    {'B', {"Me == 0", "x < Me", "x == 1", "n == Me"}},
    {'o',
     {"set($i, true);", "set($i, false);", "x = swap($i);", "{ lock(Me); $s unlock($i); }", "if (get($i)) $s",
      "if (alone($i)) $s", "for (0..3 k = 0; k < 2; k++) mark(2*Me+k);", "x = follow($i);", "link(Me, x);",
      "{ q!$i; c[Me]?n; }", "n = (n+1)%3;", "{ Id any; x = any; }", "nudge();"}},
    {'e',
     {"assert($b);", "assume($b);", "seen;", "{ enter; leave; }", "assert(!get($i) || $b);", "await($i);",
      "for (0..3 k = 0; k < 3; k++) await(k);", "while (get($i)) ;", "audit();"}},
    {'s', {"set(Me, true);", "$o", "$o", "$o", "$o", "$e", "if ($b) $o", "select { $o or $o }"}},
    {'T',
     {"$s $s", "$o $o $f", "$o $f $o $f", "$s $s $e", "while (true) { $s $s }", "while (true) select { $o or $s }",
      "while (true) { $o $e }"}},
    {'f',
     {"if (x != Me) assert(!get(x));", "await(x);", "assert(alone(Me));", "assume(x == Me);", "assert(n == 0);",
      "{ x = follow(x); assert(x != Me); }", "audit();"}},
    {'x', {"Me", "Me", "0"}},
    {'r', {"", "owner = 0;", "owner = 0;", "owner = 2;"}},
    {'a', {"!held || owner == me", "held && owner == me", "held", "held", "owner == me"}},
    {'A',
     {"!(a[0] && a[1] && a[2])", "!a[last] || a[next[last]]", "!held || !a[owner]", "!a[owner]", "!(a[1] && a[2])"}},
    {'H',
     {"idle q?w; c[w]!1;", "idle q?w; c[w]!(w == v ? 1 : 0); v = w;", "idle q?w; c[w]!w;",
      "idle q?w; if (w == 0) c[0]!1; else if (w == 1) c[1]!1; else c[2]!1;"}},
    {'Q', {"", "buffer 1", "buffer 2", "buffer 2 lossy", "buffer 2 reordering"}},
    {'P',
     {"property P = STOP + {never}.", "property P = (t[i:Id].enter -> t[i].leave -> P).",
      "property P = (t[Id].seen -> t[Id].seen -> STOP).", "property P = (t[2].seen -> t[1].enter -> P).",
      "observer P = ([t[0].n==2 && t[1].n==2 || t[1].n==2 && t[2].n==2 || t[0].n==2 && t[2].n==2] -> ERROR).",
      "observer P = ([t[1].n == 1 && t[2].x == 1] -> ERROR)."}},
};

std::string randomEqualThreads(RandomSystems &random) {
  return derived(EqualThreads, R"(// tenon: allow unset-local
    range Id = 0..2
    channel q : Id $Q;
    channel c[Id] : 0..2;
    component Memory {
      bool a[3] = false, marks[6] = false, held = false;
      Id last = 0, owner = 0, next[3] = 0;
      operation void set(Id i, bool b) { a[i] = b; }
      operation bool get(Id i) { return a[i]; }
      operation void await(Id i) when (!a[i]) {}
      operation bool alone(Id me) { for (int k = 0; k < 3; k++) if (k != me && a[k]) return false; return true; }
      operation Id swap(Id i) { Id old = last; last = i; return old; }
      operation void link(Id i, Id j) { next[i] = j; }
      operation Id follow(Id i) { return next[i]; }
      operation void mark(0..5 i) { marks[i] = !marks[i]; }
      operation void lock(Id me) when (!held) { held = true; owner = me; }
      operation void unlock(Id me) { assert($a); held = false; $r }
      operation void audit() { assert($A); }
    }
    component Own { bool odd = false; operation void nudge() { odd = !odd; } }
    component Hub { Id w = 0, v = 0; while (true) { $H } }
    component Thread(Me=0) { Id x = $x; 0..2 n = 0; $T }
    ||S = (t[i:Id]:Thread(i) || t[Id]::Memory || t[Id]:Own || Hub)/{q/t[Id].q, forall [i:Id] {c[i]/t[i].c[i]}}.
    $P)",
                 random);
}

static const TextGrammar Neighbors = {
    {'i', {"Me", "(Me+1)%5"}},
    {'j', {"Me", "(Me+1)%5", "Me", "(Me+1)%5", "Me == 0 ? 1 : Me"}},
    {'o',
     {"t[Me].flip(Me);", "t[Me].flip($i);", "{ t[Me].take($j); t[Me].put($i); }", "t[Me].put($i);",
      "x = t[Me].get($i);", "{ t[Me].take(Me); t[Me].take((Me+1)%5); t[Me].put(Me); t[Me].put((Me+1)%5); }", "x = !x;",
      "for (0..2 k = 0; k < 2; k++) x = t[Me].get((Me+k)%5);"}},
    {'e',
     {"own[Me];", "own[Me];", "if (Me == 3) assert(!t[Me].get($i));", "if (Me == 4) assert(!x);", "t[Me].take($i);",
      "if (Me == 2) while (t[Me].get($i)) ;", "if (Me > 2) seen[Me];", "if (Me == 0) while (true) t[Me].flip(0);"}},
    {'w', {"if (Me < 4) c[Me+1]!x;"}},
    {'r', {"if (Me > 0) idle c[Me]?x;"}},
    {'T',
     {"$o $e", "$o $o", "while (true) { $o $e }", "while (true) $o", "while (true) { $r $w }",
      "while (true) { $r $e $w }", "$r $o $w", "while (true) select { $o or { own[Me]; $e } }",
      "while (true) { $r x = !x; $e $w }"}},
    {'P',
     {"property P = STOP + {never}.", "property P = (seen[3] -> seen[4] -> P).", "property P = (own[4] -> STOP).",
      "observer P = ([Table.a[1] && Table.a[3] && !Table.a[2]] -> ERROR).",
      "observer P = (own[1] -> Q), Q = ([Table.a[3]] -> ERROR | [!Table.a[3]] -> P)."}},
};

std::string randomNeighbors(RandomSystems &random) {
  return derived(Neighbors, R"(range Id = 0..4
    channel c[0..5] : bool;
    component Table {
      bool a[5] = false;
      operation void take(Id i) when (!a[i]) { a[i] = true; }
      operation void put(Id i) { a[i] = false; }
      operation void flip(Id i) { a[i] = !a[i]; }
      operation bool get(Id i) { return a[i]; }
    }
    component Thread(Me=0) { bool x = false; $T }
    ||S = (forall [i:Id] Thread(i) || t[Id]::Table).
    $P)",
                 random);
}

} // namespace tenon::test
