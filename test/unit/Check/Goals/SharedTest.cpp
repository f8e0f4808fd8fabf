//===- SharedTest.cpp - Shared variables mean what they are said to -------===//

#include "Lower/LoweredText.h"
#include "RandomSystems.h"

#include "tenon/Core/Lts/Relations.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/StringExtras.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// Writes a random system twice: with shared variables and nested calls, and as one had to without them, with an
/// operation for each access and a variable for each value.
class TwoWordings {
public:
  explicit TwoWordings(uint64_t seed) : random(seed) {
    for (std::string name : {"A", "B"}) {
      std::string brief, plain;
      temporaries.clear();
      for (size_t count = 1 + random.below(2); count > 0; --count)
        brief += statement(plain, 0);
      brief += " out[l];";
      plain += " out[l];";
      std::string head = "component " + name + " { 0..2 l = 1; 0..2 bump() { l = (l+1) % 3; tick; return l; } ";
      briefText += head + brief + " }\n";
      plainText.append(head).append(temporaries).append(plain).append(" }\n");
    }
    std::string common = "channel c : 0..2;\nint twice(int v) { return (v+v) % 3; }\n"
                         "component Counter { 0..2 n = 0; operation 0..2 next() { n = (n+1) % 3; return n; } }\n",
                shown = ")@{{p, q}.{out, tick, c, go}}.\n";
    briefText += common + "shared 0..2 x = 0, y = 1, a[2] = {2, 0};\nint peek(0..2 v) { return (x+v) % 3; }\n" +
                 "||S = (p:A || q:B || {p, q}::Counter" + shown;
    plainText += common + "component Memory { 0..2 x = 0, y = 1, a[2] = {2, 0};\n" +
                 "operation 0..2 getx() { return x; } operation void setx(0..2 v) { x = v; }\n" +
                 "operation 0..2 gety() { return y; } operation void sety(0..2 v) { y = v; }\n" +
                 "operation 0..2 geta(0..2 i) { return a[i]; } operation void seta(0..2 i, 0..2 v) { a[i] = v; }\n" +
                 operations + "}\n||S = (p:A || q:B || {p, q}::(Counter || Memory)" + shown;
  }

  std::string briefText, plainText;
  bool spins = false; ///< The plain wording tries again where the other waits.

private:
  /// An expression, and the variable that has its value after the plain statements.
  struct Value {
    std::string text, variable;
  };

  Value kept(std::string text, const std::string &type, const std::string &value, std::string &plain) {
    std::string name = "t" + std::to_string(++names);
    temporaries += type + " " + name + (type == "bool" ? " = false; " : " = 0; ");
    plain += name + " = " + value + "; ";
    return {std::move(text), name};
  }

  Value number(std::string &plain, unsigned depth) {
    size_t kind = random.below(depth > 2 ? 5 : mayCall ? 12 : 9);
    if (kind == 0 || kind == 1) {
      std::string text = kind == 0 ? std::to_string(random.below(3)) : "l";
      return kept(text, "0..2", text, plain);
    }
    if (kind <= 4) {
      std::string name = kind == 4 ? "y" : "x";
      return kept(name, "0..2", "get" + name + "()", plain);
    }
    if (kind == 9 || kind == 10)
      return kept(kind == 9 ? "bump()" : "next()", "0..2", kind == 9 ? "bump()" : "next()", plain);
    if (kind == 5) {
      Value test = condition(plain, depth + 1);
      std::string yes, no;
      Value first = number(yes, depth + 1), second = number(no, depth + 1);
      Value result = kept("(" + test.text + " ? " + first.text + " : " + second.text + ")", "0..2", "0", plain);
      plain += "if (" + test.variable + ") { " + yes + result.variable + " = " + first.variable + "; } else { " + no +
               result.variable + " = " + second.variable + "; } ";
      return result;
    }
    if (kind == 6) {
      Value at = index(plain, depth);
      return kept("a[" + at.text + "]", "0..2", "geta(" + at.variable + ")", plain);
    }
    Value first = number(plain, depth + 1);
    if (kind == 7)
      return kept("twice(" + first.text + ")", "0..2", "twice(" + first.variable + ")", plain);
    Value second = kind == 8 ? number(plain, depth + 1) : kept("", "0..2", "getx()", plain);
    return kept(kind == 8 ? "(" + first.text + " + " + second.text + ") % 3" : "peek(" + first.text + ")", "0..2",
                "(" + first.variable + " + " + second.variable + ") % 3", plain);
  }

  /// It is seldom outside of the array.
  Value index(std::string &plain, unsigned depth) {
    Value at = number(plain, depth + 1);
    std::string rest = random.chance(0.1) && !llvm::isDigit(at.text.front()) &&
                               at.text.find_first_of("lxy") != std::string::npos &&
                               at.text.find('?') == std::string::npos
                           ? ""
                           : " % 2";
    return kept(at.text + rest, "0..2", at.variable + rest, plain);
  }

  Value junction(const Value &first, bool needsAll, const Value &second, const std::string &steps, std::string &plain) {
    Value result =
        kept("(" + first.text + (needsAll ? " && " : " || ") + second.text + ")", "bool", first.variable, plain);
    plain += "if (" + std::string(needsAll ? "" : "!") + result.variable + ") { " + steps + result.variable + " = " +
             second.variable + "; } ";
    return result;
  }

  Value condition(std::string &plain, unsigned depth) {
    size_t kind = depth > 2 ? 0 : random.below(7);
    if (kind <= 2) {
      Value first = number(plain, depth + 1), second = number(plain, depth + 1);
      std::string sign = random.pick(std::vector<std::string>{" == ", " != ", " < "});
      return kept(first.text + sign + second.text, "bool", first.variable + sign + second.variable, plain);
    }
    bool needsAll = random.chance(0.5);
    std::string later;
    if (kind == 3) {
      // The two instances are drawn from the same random numbers.
      RandomSystems same = random;
      auto instance = [&](const char *i, std::string &steps) {
        random = same;
        Value element = kept("", "0..2", std::string("geta(") + i + ")", steps), other = number(steps, 2);
        return kept("(a[i] != " + other.text + ")", "bool", element.variable + " != " + other.variable, steps);
      };
      Value first = instance("0", plain), second = instance("1", later);
      return {(needsAll ? "forall [i:0..1] " : "exists [i:0..1] ") + first.text,
              junction(first, needsAll, second, later, plain).variable};
    }
    Value first = condition(plain, depth + 1);
    if (kind == 4)
      return kept("!(" + first.text + ")", "bool", "!" + first.variable, plain);
    Value second = condition(later, depth + 1), result = junction(first, needsAll, second, later, plain);
    if (depth == 0 || random.chance(0.5))
      return result;
    Value third = condition(later = "", depth + 1), chain = junction(result, needsAll, third, later, plain);
    return {"(" + first.text + (needsAll ? " && " : " || ") + second.text + (needsAll ? " && " : " || ") + third.text +
                ")",
            chain.variable};
  }

  /// The same statements are the body of an operation, which takes and returns the thread's variable.
  std::string atomic(std::string &plain) {
    std::string unused, name = "step" + std::to_string(++names);
    mayCall = false;
    std::string guard = random.chance(0.5) ? condition(unused, 1).text : "true", body;
    bool acts = !hasAction && random.chance(0.4);
    for (size_t count = 1 + random.below(2); count > 0; --count) {
      body += random.chance(0.3) ? "if (" + condition(unused, 2).text + ") " : "";
      body += random.pick(std::vector<std::string>{"x", "y", "a[l % 2]", "a[x % 2]", acts ? "x" : "l"});
      body += random.chance(0.1) ? "++; " : " = " + number(unused, 1).text + "; ";
    }
    mayCall = true;
    hasAction |= acts;
    operations += "operation " + (acts ? "void go" : "0..2 " + name) + "(0..2 l) when (" + guard + ") { " + body +
                  (acts ? "}\n" : "return l; }\n");
    plain += acts ? "go(l); " : "l = " + name + "(l); ";
    return "when (" + guard + ") atomic { " + (acts ? "go; " : "") + body + "} ";
  }

  std::string control(size_t kind, std::string &plain, unsigned depth) {
    std::string steps, inner, other;
    mayCall = kind != 3;
    Value test = condition(steps, 0);
    mayCall = true;
    if (kind == 0) {
      std::string body = statement(inner, depth + 1), rest = statement(other, depth + 1);
      plain += steps + "if (" + test.variable + ") { " + inner + "} else { " + other + "} ";
      return "if (" + test.text + ") { " + body + "} else { " + rest + "} ";
    }
    if (kind == 1) {
      std::string body = statement(inner, depth + 1);
      plain += "while (true) { " + steps + "if (!" + test.variable + ") break; " + inner + "} ";
      return "while (" + test.text + ") { " + body + "} ";
    }
    spins |= kind == 3;
    plain +=
        kind == 2 ? steps + "assert(" + test.variable + "); " : "do { " + steps + "} while (!" + test.variable + "); ";
    return (kind == 2 ? "assert(" : "assume(") + test.text + "); ";
  }

  std::string statement(std::string &plain, unsigned depth) {
    size_t kind = random.below(depth > 0 ? 10 : 16);
    if (kind >= 10)
      return control(kind <= 12 ? 0 : kind - 12, plain, depth);
    if (kind >= 8)
      return atomic(plain);
    std::string name = random.chance(0.6) ? "x" : "y";
    if (kind == 0) {
      Value old = kept("", "0..2", "get" + name + "()", plain), more = number(plain, 2);
      plain += "set" + name + "(" + old.variable + " * " + more.variable + "); ";
      return name + " *= " + more.text + "; ";
    }
    if (kind == 1) {
      plain += "set" + name + "(" + kept("", "0..2", "0", plain).variable + "); ";
      plain.insert(plain.rfind("set"), "c?t" + std::to_string(names) + "; ");
      return "c?" + name + "; ";
    }
    Value at = kind == 2 ? index(plain, 1) : Value(), value = number(plain, 0);
    std::string brief = kind == 2   ? "a[" + at.text + "] = $"
                        : kind == 3 ? "l = $"
                        : kind == 4 ? "out[$]"
                        : kind == 5 ? "c!$"
                                    : name + " = $";
    std::string own = kind == 2 ? "seta(" + at.variable + ", $)" : kind > 5 ? "set" + name + "($)" : brief;
    plain += own.replace(own.find('$'), 1, value.variable) + "; ";
    return brief.replace(brief.find('$'), 1, value.text) + "; ";
  }

  RandomSystems random;
  std::string temporaries, operations;
  unsigned names = 0;
  bool mayCall = true, hasAction = false;
};

/// The system as a whole, without marks, and with `go` for the calls of `go`. Its labels are in `table`.
Lts observed(const Lts &lts, const std::shared_ptr<LabelTable> &table) {
  LtsBuilder builder(table);
  builder.reserveStates(lts.stateCount());
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s)) {
      llvm::StringRef text = lts.alphabet().text(t.action);
      builder.add(s, table->intern(text.substr(1).starts_with(".go") ? text.take_front(4) : text), t.target);
    }
  return builder.build("S");
}

/// `--gtest_random_seed=N` begins with model N.
TEST(Meaning, SharedVariablesAreOperationsWrittenOut) {
  uint64_t wanted = systemsToTry(150), errors = 0, deadlocks = 0;
  for (uint64_t first = GTEST_FLAG_GET(random_seed), seed = first; seed < first + wanted; ++seed) {
    TwoWordings model(seed);
    SCOPED_TRACE("// model " + std::to_string(seed) + "\n" + model.briefText + "\n" + model.plainText);
    auto table = std::make_shared<LabelTable>();
    std::vector<Lts> all;
    std::vector<bool> stuck;
    for (const std::string *source : {&model.plainText, &model.briefText}) {
      LoweredText text(*source);
      text.budget.onProgress = nullptr;
      ASSERT_TRUE(text.ok()) << text.diagnostics();
      Lowered<ProgramSystem> programs = lowerSystem(*text.model().findSystem("S"), *text.lowering);
      ASSERT_TRUE(programs) << text.diagnostics();
      Lts whole = llvm::cantFail(lowerToLts(*programs, text.budget));
      deadlocks += source == &model.briefText && whole.deadlockCount() > 0;
      // The components one by one, which have to agree on the values that pass.
      LtsRef composed = source == &model.briefText ? text.lts("S", true) : nullptr;
      for (const Lts *lts : {&std::as_const(whole), composed.get()})
        if (lts) {
          all.push_back(observed(*lts, table));
          ComparisonResult result =
              llvm::cantFail(compareLts(all.front(), all.back(), Equivalence::Trace, text.budget));
          ASSERT_TRUE(result.equivalent) << all.size() << ": " << testing::PrintToString(result.trace);
          ASSERT_EQ(all.front().hasError(), all.back().hasError()) << all.size();
          stuck.push_back(lts->deadlockCount() > 0);
        }
    }
    errors += all.front().hasError();
    ASSERT_TRUE(stuck[1] == stuck.back() && (stuck[0] == stuck[1] || (model.spins && stuck[1])));
  }
  EXPECT_GT(errors, wanted / 20);
  EXPECT_LT(errors, wanted / 2);
  EXPECT_GT(deadlocks, wanted / 40);
}

} // namespace
