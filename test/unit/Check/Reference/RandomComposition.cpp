//===- RandomComposition.cpp - Nested compositions with colliding names ---===//

#include "RandomSource.h"
#include "SourceChoices.h"
#include "SourceText.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon::test::source {
namespace {

/// Only labels of the same kind get one name, so that the types fit.
enum class LabelKind { Action, Channel, Buffer, Operation };

/// An operand, with labels that it probably has.
struct Operand {
  std::string text;
  std::vector<std::pair<std::string, LabelKind>> labels = {};
};

class CompositionWriter {
public:
  explicit CompositionWriter(uint64_t seed)
      : choices(seed), hasProviders(choices.percent(35)), partsValues(!hasProviders && choices.percent(40)) {}

  std::string write();

private:
  std::string newName(const char *stem) { return concat({stem, definitions++}); }
  std::string action() { return choices.word({"a", "a", "b", "a.b", "p.a", "b[0]", "out", "clear", "link.up"}); }
  std::string channel() { return choices.word({"c", "c", "c", "d", "d", "p.c", "link"}); }
  std::string value() { return concat({"[", choices.below(2), "]"}); }
  std::string statement(Operand &owner);
  Operand component();
  Operand process();
  Operand composedFirst();
  std::string relabelling(Operand &operand);
  std::string hiding(const Operand &operand);
  Operand decorated(Operand operand);
  Operand parallel(int leaves);
  Operand operand(int leaves);
  std::string property(const Operand &system);

  Choices choices;
  bool hasProviders;
  /// Single values are renamed or hidden, which buffers and operations rule out.
  bool partsValues;
  bool hasComponent = false;
  int definitions = 0;
  std::string text;
};

} // namespace

std::string CompositionWriter::statement(Operand &owner) {
  auto use = [&](const std::string &label, LabelKind kind) { return owner.labels.emplace_back(label, kind).first; };
  auto transfer = [&] { return choices.word({"!0;", "!1;", "!x;", "?x;", "?x;", "?x;"}); };
  return choices.oneOf({
      {6, [&] { return use(action(), LabelKind::Action) + ";"; }},
      {1, [&] { return use("b", LabelKind::Action) + "[x];"; }},
      {1,
       [&] {
         return choices.word({"mark(0);", "mark(x);", "p.mark(1);", "{ if (false) a; x = 1; }"});
       }},
      {9,
       [&] {
         return concat({use(channel(), LabelKind::Channel), transfer()});
       }},
      {hasProviders ? 5 : 0,
       [&] {
         return concat({use(choices.word({"q", "q", "r"}), LabelKind::Buffer), transfer()});
       }},
      {hasProviders ? 1 : 0, [&] { return use("q.clear", LabelKind::Action) + ";"; }},
  });
}

/// A caller comes with its provider, so that no operator parts them.
Operand CompositionWriter::component() {
  Operand result{newName("C")};
  bool calls = hasProviders && choices.percent(25);
  std::string body = calls ? "if (get() != ok) x = 1;" : statement(result);
  if (choices.percent(70))
    body = choices.percent(40) ? concat({"select { ", body, " or ", statement(result), " }"})
                               : concat({body, " ", statement(result)});
  text += concat({"component ", result.text, " { 0..1 x = 0; ",
                  choices.word({"", "", "while (true) ", "while (true) idle "}), "{ ", body, " } }\n"});
  if (calls) {
    result.text = concat({"(", result.text, " || Store)"});
    result.labels.emplace_back("get", LabelKind::Operation);
  }
  return result;
}

Operand CompositionWriter::process() {
  Operand result{newName("P")};
  auto label = [&] {
    if (choices.percent(65))
      return result.labels.emplace_back(action(), LabelKind::Action).first;
    return concat(
        {result.labels.emplace_back(channel(), LabelKind::Channel).first, choices.percent(50) ? value() : ""});
  };
  auto next = [&] {
    return choices.word({"L[0]", "L[0]", "L[1 - i]", "L[1 - i]", "END", "STOP", "Once; L[i]", "Pair; END"});
  };
  text += concat({choices.percent(15) ? "deterministic " : "", result.text, "(N=1) = L[0], ",
                  choices.percent(15) ? "idle " : "", "L[i:0..N] = (", label(), " -> ", next(), " | when (i < N) ",
                  label(), " -> ", label(), " -> ", next(), ")",
                  choices.word({"", "", "", "", " + {a}", " / {out/a.b}", " \\ {b}"}), ".\n"});
  return result;
}

Operand CompositionWriter::composedFirst() {
  Operand result = process(), other = process();
  llvm::append_range(result.labels, other.labels);
  std::string name = newName("F"), modifier = choices.word({"compose ", "compose ", "property ", "deterministic ", ""});
  text += concat({modifier, "||", name, " = (", std::exchange(result.text, name), " || ", other.text, ")",
                  modifier.empty() ? choices.word({" << {a}", " >> {b, c}"}) : "", hiding(result), ".\n"});
  return result;
}

std::string CompositionWriter::relabelling(Operand &operand) {
  std::vector<std::string> clauses;
  for (int count = choices.between(1, 3); count > 0 && !operand.labels.empty(); --count) {
    auto [old, kind] = choices.pick(operand.labels);
    std::string image = kind == LabelKind::Action    ? choices.word({"a", "a", "b", "a.b", "{a, out}"})
                        : kind == LabelKind::Channel ? choices.word({"c", "c", "d", "p.c", "{c, d}"})
                        : kind == LabelKind::Buffer  ? choices.word({"q", "r", "p.q", "{q, r}"})
                                                     : choices.word({"get", "p.get"});
    if (kind == LabelKind::Channel && partsValues && choices.percent(60)) {
      old += value();
      image = choices.word({"a", "yes", "e[0]", "c[0]", "d[1]"});
      kind = LabelKind::Action;
    }
    clauses.push_back(concat({image, "/", old}));
    operand.labels.emplace_back(image, kind);
  }
  return clauses.empty() ? "" : concat({"/{", joined(clauses), "}"});
}

std::string CompositionWriter::hiding(const Operand &operand) {
  if (operand.labels.empty() || choices.percent(60))
    return "";
  auto [label, kind] = choices.pick(operand.labels);
  if (kind == LabelKind::Channel && partsValues && choices.percent(60))
    label += value();
  return concat({choices.word({" \\ {", " \\ {", " @ {a, "}), label, "}"});
}

Operand CompositionWriter::decorated(Operand operand) {
  if (choices.percent(25)) {
    operand.text.insert(0, choices.word({"p:", "p:", "{p, a}::"}));
    for (auto &[label, kind] : operand.labels)
      label.insert(0, label == "link" ? "" : "p.");
  }
  if (choices.percent(45))
    operand.text += relabelling(operand);
  return operand;
}

Operand CompositionWriter::parallel(int leaves) {
  Operand result;
  std::vector<std::string> texts;
  for (int left = leaves; left > 0;) {
    int size = choices.between(1, left);
    Operand part = decorated(operand(size));
    texts.push_back(part.text);
    llvm::append_range(result.labels, part.labels);
    left -= size;
  }
  result.text = concat({"(", joined(texts, " || "), ")"});
  return result;
}

Operand CompositionWriter::operand(int leaves) {
  if (leaves == 1 && choices.percent(85))
    return !std::exchange(hasComponent, true) || choices.percent(60) ? component()
           : choices.percent(70)                                     ? process()
                                                                     : composedFirst();
  Operand result = parallel(leaves);
  if (choices.percent(75)) {
    std::string name = newName("N");
    text += concat({"||", name, " = ", std::exchange(result.text, name), hiding(result), ".\n"});
  }
  return result;
}

std::string CompositionWriter::property(const Operand &system) {
  auto label = [&] {
    auto [name, kind] = choices.pick(system.labels);
    return kind == LabelKind::Channel && choices.percent(50) ? name + value() : name;
  };
  std::string name = newName("Watch");
  text += concat({"property ", name, " = (", label(), " -> ", label(), " -> ", name, ").\n"});
  return name;
}

std::string CompositionWriter::write() {
  text = concat({"channel c, p.c : 0..1;\nchannel d : 0..", choices.word({"1", "1", "2"}), ";\n",
                 "shared channel link : 0..1;\nvoid mark(0..1 i) { b[i]; }\nOnce = (b -> END).\n",
                 "||Pair = (Once || a:Once)", choices.word({"", " \\ {b}", " << {a}"}), ".\n"});
  if (hasProviders)
    text +=
        concat({"channel q, r : 0..1 buffer 1;\nset Status = {ok, ", choices.word({"out", "failed", "failed, _failed"}),
                "}\n", "component Store { operation Status get() { return ok; } }\n"});
  Operand system = parallel(choices.between(2, 4));
  text += concat({"||S = ", system.text, hiding(system), ".\n"});
  if (system.labels.empty() || choices.percent(50))
    return text;
  std::string watcher = property(system);
  if (choices.percent(50)) {
    std::string other = property(system);
    text += concat({"property ||Both = (", std::exchange(watcher, "Both"), " || ", other, ").\n"});
  }
  return concat({text, "check S satisfies ", watcher, ";\n"});
}

} // namespace tenon::test::source

std::string tenon::test::randomComposition(uint64_t seed) {
  return source::CompositionWriter(seed).write();
}
