//===- SourceStatements.cpp - Random statements that contain others -------===//

#include "SourceStatements.h"

#include "SourceText.h"

#include "llvm/Support/SaveAndRestore.h"

#include <algorithm>
#include <utility>

namespace tenon::test::source {

std::string StatementWriter::statement(int depth) {
  int nested = depth > 0 ? 1 : 0, rich = isPlain ? 0 : 1;
  int between = scope.rights.isOneStep ? 0 : rich, waits = scope.isForCondition ? 0 : rich;
  auto idle = [&] {
    // A mark on a statement without steps must not spread to its neighbors.
    if (choices.percent(25))
      return concat({"idle if (", expressions.constantCondition(), ") ", step(), ";"});
    return "idle " + statement(depth);
  };
  // Leaving the component early would hide the rest of it.
  int jumps = isInLoop || result ? choices.weight(Feature::Jumps, 3) : choices.has(Feature::Jumps);
  return choices.oneOf({
      {20, [&] { return step() + ";"; }},
      {4, [&] { return update(); }},
      {nested * choices.weight(Feature::Branches, 6), [&] { return branches(depth); }},
      {nested * choices.weight(Feature::Locals, isPlain ? 6 : 2), [&] { return braced(lines(depth - 1, false)); }},
      {nested * rich * choices.weight(Feature::Loops, scope.rights.isOneStep ? 9 : 4), [&] { return loop(depth); }},
      {nested * waits * choices.weight(Feature::Select, 6), [&] { return select(depth); }},
      {nested * waits * choices.weight(Feature::Protocols, 6), [&] { return choose(depth); }},
      {between * choices.weight(Feature::Protocols, 4), [&] { return "unfair " + statement(depth); }},
      {nested * choices.weight(Feature::Atomic, 6 * between + rich), [&] { return atomic(depth); }},
      {waits * choices.weight(Feature::When, 4), [&] { return guarded(depth); }},
      {waits * choices.weight(Feature::Assume, 3),
       [&] {
         return concat({"assume(", expressions.guard(), ");"});
       }},
      {scope.mayFail ? 3 * rich : 0, [&] { return claim(); }},
      {canJump() ? jumps + (result ? 3 : 0) : 0,
       [&] {
         return concat({"if (", expressions.condition(), ") ", jump()});
       }},
      {between * choices.weight(Feature::Idle, 5), idle},
      {between * choices.weight(Feature::Marks, 4),
       [&] {
         return concat({"{\n  accept;\n  ", step(), ";\n}"});
       }},
      {scope.brackets.empty() ? 0 : 20 * nested * between, [&] { return bracket(depth); }},
      {usableLocks().empty() ? 0 : nested * (22 * between + 8 * waits), [&] { return locked(depth); }},
  });
}

std::string StatementWriter::sequence(int count, int depth) {
  std::string text;
  for (int i = 0; i < count; ++i) {
    if (choices.uses(Feature::Locals, isPlain ? 45 : 15)) {
      std::string name = localName();
      Type type = localType();
      text += declaration(name, type, Variable::Kind::Local);
      if (choices.percent(12)) {
        text.back() = ',';
        name = localName();
        text += declaration(name, type, Variable::Kind::Local).substr(type.name.size());
      }
      text += "\n";
    }
    text += statement(depth) + "\n";
  }
  return text;
}

std::string StatementWriter::lines(int depth, bool mayJump) {
  size_t outer = scope.variables.size();
  llvm::SaveAndRestore block(scope.blockStart, outer);
  std::string text = sequence(choices.pick<int>({1, 1, 2}), depth);
  if (mayJump && canJump() && choices.uses(Feature::Jumps, 15))
    text += jump() + "\n";
  scope.leaveBlock(outer);
  return text;
}

std::string StatementWriter::body(int depth, bool mayJump) {
  return choices.percent(30) ? step() + ";" : braced(lines(depth, mayJump));
}

/// Each alternative starts with the same rights, and what follows them has those that all of them leave.
std::vector<std::string> StatementWriter::alternatives(int count, llvm::function_ref<std::string(int)> write) {
  Rights before = scope.rights, after = before;
  std::vector<std::string> texts;
  for (int i = 0; i < count; ++i) {
    texts.push_back(write(i));
    after.mayAct &= scope.rights.mayAct;
    after.mayCommunicate &= scope.rights.mayCommunicate;
    scope.rights = before;
  }
  scope.rights = after;
  return texts;
}

std::string StatementWriter::branches(int depth) {
  std::vector<std::string> heads;
  for (int count = choices.percent(15) ? 2 : 1; count > 0; --count)
    heads.push_back(concat({"if (", expressions.condition(), ") "}));
  if (choices.percent(40))
    heads.emplace_back();
  return joined(alternatives(static_cast<int>(heads.size()), [&](int i) { return heads[i] + body(depth - 1, true); }),
                "\nelse ");
}

std::string StatementWriter::select(int depth) {
  auto branch = [&](int) {
    std::string first = choices.oneOf({
        {6, [] { return std::string(); }},
        {choices.weight(Feature::When, 4), [&] { return guarded(depth - 1) + "\n"; }},
        {choices.weight(Feature::Assume, 4),
         [&] {
           return concat({"assume(", expressions.condition(), ");\n"});
         }},
    });
    std::string mark = !scope.rights.isOneStep && choices.uses(Feature::Idle, 25) ? "idle " : "";
    // The lines may begin with a declaration, before which `idle` could be read as a part of a range.
    if (first.empty() && !mark.empty())
      first = statement(depth - 1) + "\n";
    if (!first.empty() && choices.percent(40))
      return indented(mark + first);
    return indented(choices.percent(4) ? ";\n" : concat({mark, first, lines(depth - 1, true)}));
  };
  return concat({"select {\n", joined(alternatives(choices.pick<int>({2, 2, 2, 3}), branch), "or\n"), "}"});
}

/// The translation does not write out a choice among many values. Few of them get past the first step here.
std::string StatementWriter::choose(int depth) {
  size_t outer = scope.variables.size();
  std::string name =
      canHide("v1") && choices.uses(Feature::Shadowing, 15) ? "v1" : concat({"k", static_cast<int>(outer)});
  Type range = Type::range(0, choices.pick<int>({0, 1, 1, 1, 1, 2, 2, 69}));
  std::string values = range.name, first;
  if (range.high > 2)
    first = concat({choices.word({"assume(", "when ("}), name, " % 68 == 1);\n"});
  else if (choices.percent(10))
    values = (range = Type()).name;
  else
    values = expressions.span(range.high, 0);
  scope.variables.push_back({name, range, Variable::Kind::Constant, 4});
  std::string text =
      first.empty() && choices.percent(50) ? statement(depth - 1) : braced(first + lines(depth - 1, true));
  scope.leaveBlock(outer);
  return concat({"choose [", name, ":", values, "] ", text});
}

std::string StatementWriter::bracket(int depth) {
  Bracket calls = choices.pick(scope.brackets);
  std::vector<Bracket> brackets = std::exchange(scope.brackets, {});
  size_t outer = scope.callables.size();
  scope.callables.insert(scope.callables.end(), calls.within.begin(), calls.within.end());
  std::string text = concat({calls.open, "();\n", lines(depth - 1, false), calls.close, "();\n"});
  scope.callables.resize(outer);
  scope.brackets = brackets;
  return braced(text);
}

/// Most bodies leave their own lock alone, because they would only wait for it.
std::string StatementWriter::locked(int depth) {
  std::vector<Lock> locks = scope.locks;
  Lock lock = choices.pick(usableLocks());
  std::string head = lock.name.empty() ? "synchronized " : concat({"synchronized (", nameOf(lock), ") "});
  if (choices.percent(85))
    std::erase_if(scope.locks, [&](const Lock &other) { return other.name == lock.name; });
  int inner = choices.percent(50) ? depth : depth - 1;
  auto leaving = [&] {
    std::string guard = withinStep([&] { return concat({"when (", expressions.guard(), ") ", jump()}); });
    return braced(concat({"select {\n", indented(guard + "\n"), "or\n", indented(lines(inner, true)), "}\n"}));
  };
  std::string text = choices.oneOf({
      {6, [&] { return braced(lines(inner, true)); }},
      {lock.name.empty() ? 0 : 2, [&] { return statement(inner); }},
      {isInLoop || result ? 3 : 0, leaving},
  });
  scope.locks = locks;
  return head + (text == ";" ? "{}" : text);
}

//===----------------------------------------------------------------------===//
// Single steps
//===----------------------------------------------------------------------===//

std::string StatementWriter::withinStep(llvm::function_ref<std::string()> write) {
  if (scope.rights.isOneStep)
    return write();
  Rights before = scope.rights;
  scope.rights.isOneStep = true;
  std::string text = write();
  scope.rights = before;
  return text;
}

std::string StatementWriter::atomic(int depth) {
  return withinStep([&] {
    bool wasAutomaton = std::exchange(isAutomaton, false);
    // The block is one step, so it can afford more depth than the statements around it.
    std::string text = "atomic " + braced(lines(choices.percent(60) ? depth : depth - 1, true));
    isAutomaton = wasAutomaton;
    return text;
  });
}

std::string StatementWriter::guarded(int depth) {
  // The guard of several steps joins the first one, and must not act.
  if (depth > 0 && !scope.rights.isOneStep && choices.percent(40)) {
    std::string guard = withinStep([&] {
      scope.rights.spend();
      return expressions.condition();
    });
    std::string inner = statement(depth);
    return concat({"when (", guard, ") ", inner.starts_with("idle ") ? braced(inner + "\n") : inner});
  }
  return withinStep([&] {
    std::string head = concat({"when (", expressions.guard(), ") "});
    return head + choices.oneOf({
                      {12, [&] { return step() + ";"; }},
                      {depth > 0 ? choices.weight(Feature::Atomic, 4) : 0, [&] { return atomic(depth); }},
                      {canJump() ? choices.weight(Feature::Jumps, 1) : 0, [&] { return jump(); }},
                      {1, [&] { return guarded(0); }},
                  });
  });
}

//===----------------------------------------------------------------------===//
// Loops
//===----------------------------------------------------------------------===//

std::string StatementWriter::loopBody(const std::string &first, int depth) {
  bool wasInLoop = std::exchange(isInLoop, true);
  Rights before = scope.rights;
  scope.rights.spend();
  std::string text = first + lines(depth - 1, false), test = expressions.condition();
  scope.rights = before;
  // Within a step, only a round that leaves the loop can act.
  if (choices.uses(Feature::Jumps, 20))
    text = concat({braced(text), "\nif (", test, ") ", braced(concat({step(), ";\nbreak;\n"})), "\n"});
  isInLoop = wasInLoop;
  return braced(text);
}

std::string StatementWriter::endlessLoop(int count, int depth) {
  bool wasInLoop = std::exchange(isInLoop, true);
  size_t outer = scope.variables.size();
  llvm::SaveAndRestore block(scope.blockStart, outer);
  std::string text = concat({choices.word({"while (true) ", "while (true) ", "for (;;) "}),
                             braced(concat({choices.percent(50) ? step() + ";\n" : "", sequence(count, depth)}))});
  scope.variables.resize(outer);
  isInLoop = wasInLoop;
  return text;
}

std::string StatementWriter::loop(int depth) {
  if (scope.rights.isOneStep || choices.percent(45))
    return countingLoop(depth);
  auto optionalStep = [&] { return choices.percent(70) ? step() : ""; };
  return choices.oneOf({
      {3,
       [&] {
         return concat({"while (", expressions.condition(), ") ", loopBody("", depth)});
       }},
      {1,
       [&] {
         return concat({"while (", expressions.condition(), ") ;"});
       }},
      {3,
       [&] {
         return concat({"do ", loopBody("", depth), " while (", expressions.condition(), ");"});
       }},
      {2,
       [&] {
         return concat(
             {"for (", optionalStep(), "; ", expressions.condition(), "; ", optionalStep(), ") ", loopBody("", depth)});
       }},
  });
}

/// The counter often runs over an array. If a variable bounds it, it could pass the end of that array, though perhaps
/// no run gets there.
std::string StatementWriter::countingLoop(int depth) {
  size_t outer = scope.variables.size();
  std::string counter = concat({"i", static_cast<int>(outer)});
  auto isBound = [](const Type &type) { return type.kind == Type::Kind::Range && type.high > 0; };
  std::vector<Variable> arrays;
  for (const Variable &variable : scope.variables) {
    bool isHidden = std::any_of(&variable + 1, &std::as_const(scope.variables).back() + 1,
                                [&](const Variable &later) { return later.name == variable.name; });
    if (variable.type.isArray() && !isHidden && (variable.kind != Variable::Kind::Shared || scope.rights.mayShare))
      arrays.insert(arrays.end(), variable.weight, variable);
  }
  std::optional<Variable> array;
  if (!arrays.empty() && choices.percent(80))
    array = choices.pick(arrays);
  int rounds = array ? array->type.high + 1 : choices.between(1, 2);
  std::string bound = concat({rounds});
  auto isLarger = [&](const Type &type) { return isBound(type) && type.high > rounds; };
  if (expressions.canRead(isBound) && choices.percent(65)) {
    Term limit = array && expressions.canRead(isLarger) ? expressions.read(isLarger, 0) : expressions.read(isBound, 0);
    if (!array || limit.type.high <= rounds || scope.mayFail || choices.percent(50)) {
      bound = limit.text;
      rounds = limit.type.high;
    }
  }
  Type type = choices.uses(Feature::Ints, 30) ? Type::integer() : Type::range(0, rounds);
  std::string start = type.declaring(counter) + " = 0", test = concat({counter, " < ", bound});
  bool isFor = array || choices.percent(60);
  type.low = 0;
  type.high = isFor ? rounds - 1 : rounds;
  scope.variables.push_back({counter, type, Variable::Kind::Counter, 2});
  if (array)
    scope.variables.push_back({concat({array->name, "[", counter, "]"}), array->type.parts.front(), array->kind, 6});
  std::string first = isFor ? "" : counter + "++;\n";
  auto takesElement = [&](const Type &other) {
    const Type &element = array->type.parts.front();
    return other == element ||
           (isBound(other) && isBound(element) && other.low <= element.low && other.high >= element.high);
  };
  if (array && expressions.canWrite(takesElement) && choices.percent(40))
    first = concat({expressions.target(takesElement, 0).text, " = ", scope.variables.back().name, ";\n"});
  std::string body = loopBody(first, depth);
  scope.variables.resize(outer);
  if (isFor)
    return concat({"for (", start, "; ", test, "; ", counter, "++) ", body});
  return braced(choices.percent(50) ? concat({start, ";\nwhile (", test, ") ", body, "\n"})
                                    : concat({start, ";\ndo ", body, " while (", test, ");\n"}));
}

} // namespace tenon::test::source
