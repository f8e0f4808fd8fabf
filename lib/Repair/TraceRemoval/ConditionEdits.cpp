//===- ConditionEdits.cpp - Abduced conditions as edits of the source -----===//

#include "ConditionEdits.h"

#include "GuardSites.h"

#include "tenon/Core/Solver/ReadableTerm.h"
#include "tenon/Front/Sema/Effects.h"
#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Lower/Components/ShownNames.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Repair/Edits/ModelEdits.h"
#include "tenon/Repair/TraceRemoval/SourceRepair.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <ranges>

using namespace llvm;

namespace tenon {

namespace {

using Gate = ComponentRepair::Gate;

/// The conditions that one statement or action has to meet before and after its step.
struct StepConditions {
  SMRange action;
  std::vector<Term> before, after;
};

/// The conditions for running a loop's body, and for leaving the loop.
struct LoopConditions {
  Term oldCondition = nullptr;
  std::vector<Term> entry, exit;
};

class ConditionWriter {
public:
  ConditionWriter(LoadedModel &loaded, const RepairTarget &target, size_t copy, ConditionStyle style);

  bool place(const Gate &gate);
  ConditionEdits finish();

private:
  std::vector<ProgramTransition> transitionsWhere(function_ref<bool(const ProgramTransition &)> isSought) const;
  const GuardSite *siteOf(ArrayRef<ProgramTransition> actions) const;
  bool isDecidedByInput(Term condition, const ast::LoopStatement &loop) const;
  bool placeInLoop(const Gate &gate, const ast::LoopStatement &loop);
  bool placeBefore(Location from, ArrayRef<ProgramTransition> actions, Term condition);
  bool placeOnArrivals(const Gate &gate);
  bool placeAt(Location location, Term condition);
  void writeStep(const GuardSite &site, const StepConditions &conditions);
  void writeLoop(const ast::LoopStatement &loop, const LoopConditions &conditions);
  std::string textOf(Term condition) const { return printWithin(program, condition, system.variables); }
  std::string operandText(Term condition, TermOp parent) const;
  Term simplified(Term condition) { return simplifiedForDisplay(context, condition, numbersIn(condition), budget); }

  const ProgramSystem &system;
  const Program &program;
  ConditionStyle style;
  StringRef text;
  const Budget &budget;
  ComponentText constraints;
  std::vector<GuardSite> sites;
  std::vector<const ast::LoopStatement *> loops;
  TermContext &terms = *system.terms;
  SmtContext context{terms};
  MapVector<const GuardSite *, StepConditions> conditionsByStep;
  MapVector<const ast::LoopStatement *, LoopConditions> conditionsByLoop;
  ConditionEdits result;
};

} // namespace

ConditionWriter::ConditionWriter(LoadedModel &loaded, const RepairTarget &target, size_t copy, ConditionStyle style)
    : system(target.system), program(system.components[target.copies[copy]]), style(style), text(loaded.text()),
      budget(loaded.lowering().theBudget()), constraints(program, *target.models[copy], text),
      sites(guardSitesOf(loaded.frontend().files().back(), target.definition)) {
  const ast::Definition *definition = loaded.definitionOf(target.definition);
  // Other components may call the file's functions too.
  erase_if(sites, [&](const GuardSite &site) { return site.definition != definition; });
  ast::walk(definition, [&](ast::Node node) {
    if (const auto *loop = node.as<ast::LoopStatement>(); loop && loop->condition)
      loops.push_back(loop);
    return true;
  });
}

//===----------------------------------------------------------------------===//
// Finding a place
//===----------------------------------------------------------------------===//

static bool startsIn(SMRange part, StringRef whole) {
  return part.isValid() && part.Start.getPointer() >= whole.begin() && part.Start.getPointer() < whole.end();
}

static bool writesVariableOf(const ProgramTransition &step, Term condition) {
  std::vector<VariableId> read = variablesOf(condition);
  return any_of(step.action.variablesWritten(), [&](VariableId id) { return is_contained(read, id); });
}

std::vector<ProgramTransition>
ConditionWriter::transitionsWhere(function_ref<bool(const ProgramTransition &)> isSought) const {
  return std::ranges::to<std::vector>(program.transitions | std::views::filter(isSought));
}

/// Returns the site whose guard would apply to exactly these actions, or null.
const GuardSite *ConditionWriter::siteOf(ArrayRef<ProgramTransition> actions) const {
  auto site = find_if(sites, [&](const GuardSite &candidate) {
    auto isInside = [&](const ProgramTransition &step) { return startsIn(step.range, candidate.code); };
    return all_of(actions, isInside) && transitionsWhere(isInside).size() == actions.size();
  });
  return site == sites.end() ? nullptr : &*site;
}

/// Returns true if the loop's body changes the value of the condition, and does so only by receiving.
bool ConditionWriter::isDecidedByInput(Term condition, const ast::LoopStatement &loop) const {
  std::vector<ProgramTransition> writers = transitionsWhere([&](const ProgramTransition &step) {
    return startsIn(step.range, spellingOf(loop.range)) && writesVariableOf(step, condition);
  });
  return !writers.empty() &&
         all_of(writers, [](const ProgramTransition &step) { return step.action.kind == ActionKind::Read; });
}

static const ast::Statement *firstStatementOf(const ast::Statement *statement) {
  const auto *block = dyn_cast<ast::BlockStatement>(statement);
  return block && !block->items.empty() ? firstStatementOf(block->items.front()) : statement;
}

/// Adds the gate's condition to the loop's, if the gate stands right after the loop's test.
bool ConditionWriter::placeInLoop(const Gate &gate, const ast::LoopStatement &loop) {
  auto isTest = [&](const ProgramTransition &step) {
    return step.action.kind == ActionKind::Constraint && startsIn(step.range, spellingOf(loop.head));
  };
  std::vector<ProgramTransition> tests = transitionsWhere(isTest);
  auto add = [&](Term oldCondition, bool isEntry) {
    LoopConditions &conditions = conditionsByLoop[&loop];
    conditions.oldCondition = oldCondition;
    (isEntry ? conditions.entry : conditions.exit).push_back(gate.condition);
    return true;
  };
  // An endless loop has no test, and begins with its first statement.
  if (spellingOf(loop.condition->range) == "true")
    return !gate.isBranch && loop.form != ast::LoopStatement::Form::DoWhile && constraints.canInsertAt(gate.origin) &&
           program.locations[gate.origin].range.Start == firstStatementOf(loop.body)->range.Start &&
           add(terms.boolean(true), /*isEntry=*/true);

  auto entersBody = [&](const ProgramTransition &test) {
    return test.to != ErrorLocation && startsIn(program.locations[test.to].range, spellingOf(loop.body->range));
  };
  std::vector<ProgramTransition> passed =
      gate.isBranch ? gate.guarded
                    : transitionsWhere([&](const ProgramTransition &step) { return step.to == gate.origin; });
  bool isAtStart = !gate.isBranch && gate.origin == program.initial;
  if (tests.size() != 2 || count_if(tests, entersBody) != 1 || isAtStart || passed.size() != 1 ||
      !isTest(passed.front()))
    return false;
  Term oldCondition = find_if(tests, entersBody)->action.guard;
  if (entersBody(passed.front()))
    return add(oldCondition, /*isEntry=*/true);
  // More iterations make sense only in a loop that repeats an input until it is valid.
  return isDecidedByInput(oldCondition, loop) && isDecidedByInput(gate.condition, loop) &&
         add(oldCondition, /*isEntry=*/false);
}

bool ConditionWriter::placeAt(Location location, Term condition) {
  if (!constraints.canInsertAt(location))
    return false;
  append_range(result.edits, constraints.insertAssumeAt(location, textOf(condition)));
  result.changes.push_back("`" + textOf(condition) + "` is assumed at " + describeLocationForUser(program, location));
  return true;
}

/// Makes these actions of the original component wait for the condition. They begin at `from` and have one source.
bool ConditionWriter::placeBefore(Location from, ArrayRef<ProgramTransition> actions, Term condition) {
  bool isBranch = actions.size() < program.transitionsFrom(from).size();
  if (const GuardSite *site = isBranch && style != ConditionStyle::Constraint ? siteOf(actions) : nullptr) {
    conditionsByStep[site].before.push_back(condition);
    return true;
  }
  if (!constraints.canInsertBefore(actions))
    return !isBranch && placeAt(from, condition);
  append_range(result.edits, constraints.insertAssumeBefore(actions, textOf(condition)));
  result.changes.push_back("`" + textOf(condition) + "` is assumed before `" + shortSourceText(actions.front().range) +
                           "`");
  return true;
}

/// Makes the steps that lead to the gate wait, if the condition would be false after them. Skips those that
/// have no place for it, since they may be on no error trace.
bool ConditionWriter::placeOnArrivals(const Gate &gate) {
  MapVector<const char *, std::vector<ProgramTransition>> arrivalsBySource;
  for (const ProgramTransition &step : gate.arrivals)
    arrivalsBySource[step.range.Start.getPointer()].push_back(step);
  bool isPlaced = false;
  for (const auto &[source, actions] : arrivalsBySource) {
    if (none_of(actions, [&](const ProgramTransition &step) { return writesVariableOf(step, gate.condition); })) {
      isPlaced |= placeBefore(actions.front().from, actions, gate.condition);
    } else if (const GuardSite *site = siteOf(actions)) {
      conditionsByStep[site].action = actions.front().range;
      conditionsByStep[site].after.push_back(gate.condition);
      isPlaced = true;
    }
  }
  result.matchesAutomaton = false;
  return isPlaced;
}

bool ConditionWriter::place(const Gate &gate) {
  if (gate.isAtEnd)
    return !gate.isBranch && placeOnArrivals(gate);
  if (style == ConditionStyle::LoopCondition &&
      any_of(loops, [&](const ast::LoopStatement *loop) { return placeInLoop(gate, *loop); }))
    return true;
  return (!gate.isBranch && placeAt(gate.origin, gate.condition)) ||
         placeBefore(gate.origin, gate.guarded, gate.condition);
}

//===----------------------------------------------------------------------===//
// Writing the conditions
//===----------------------------------------------------------------------===//

/// Returns true if the condition needs parentheses as an operand of `parent`, which is `&&` or `||`.
static bool needsParentheses(Term condition, TermOp parent) {
  return condition->op() == TermOp::IfThenElse || (condition->op() == TermOp::Or && parent == TermOp::And);
}

std::string ConditionWriter::operandText(Term condition, TermOp parent) const {
  return needsParentheses(condition, parent) ? "(" + textOf(condition) + ")" : textOf(condition);
}

void ConditionWriter::writeStep(const GuardSite &site, const StepConditions &conditions) {
  if (!conditions.before.empty()) {
    Term guard = terms.andOf(conditions.before);
    append_range(result.edits, site.editsAddingWhen(textOf(guard), needsParentheses(guard, TermOp::And), text));
    result.changes.push_back(site.name() + " gets the guard `" + textOf(guard) + "`");
  }
  if (!conditions.after.empty()) {
    std::string guard = textOf(terms.andOf(conditions.after));
    bool isAction = site.form == GuardSite::Form::FirstAction || site.form == GuardSite::Form::LaterAction;
    append_range(result.edits,
                 insertionsAround(isAction ? spellingOf(conditions.action) : site.guardedText, "atomic { ",
                                  (isAction ? "; assume(" : " assume(") + guard + "); }", text));
    result.changes.push_back(site.name() + " happens only if `" + guard + "` holds after it");
  }
}

/// Returns true if `brief` has every name of `old`. A term has the values of constants and parameters in their place.
static bool keepsNames(StringRef brief, StringRef old) {
  std::vector<TextToken> kept = tokenize(brief);
  return all_of(tokenize(old), [&](const TextToken &token) {
    return !isAlpha(token.text.front()) || any_of(kept, [&](const TextToken &one) { return one.text == token.text; });
  });
}

/// Keeps the user's condition as an operand, unless the whole can be written just as briefly with the same names.
void ConditionWriter::writeLoop(const ast::LoopStatement &loop, const LoopConditions &conditions) {
  const ast::Expr &old = withoutParentheses(*loop.condition);
  StringRef oldText = spellingOf(old.range);
  std::string written = oldText.str();
  Term whole = conditions.oldCondition;
  if (!conditions.entry.empty()) {
    Term entry = terms.andOf(conditions.entry);
    whole = terms.andOf({whole, entry});
    written = (hasAtLeastAndPrecedence(old) ? written : "(" + written + ")") + " && " + operandText(entry, TermOp::And);
  } else if (isa<ast::ConditionalExpr, ast::QuantifierExpr>(old)) {
    written = "(" + written + ")";
  }
  if (!conditions.exit.empty()) {
    Term repeats = simplified(terms.notOf(terms.andOf(conditions.exit)));
    whole = terms.orOf({whole, repeats});
    written += " || " + operandText(repeats, TermOp::Or);
  }
  if (Term brief = simplified(whole);
      oldText == "true" || (termSize(brief) <= termSize(conditions.oldCondition) && keepsNames(textOf(brief), oldText)))
    written = textOf(brief);
  result.edits.push_back({static_cast<size_t>(oldText.data() - text.data()), oldText.size(), written});
  result.changes.push_back("the loop condition `" + shortSourceText(old.range) + "` becomes `" + written + "`");
}

ConditionEdits ConditionWriter::finish() {
  for (const auto &[site, conditions] : conditionsByStep)
    writeStep(*site, conditions);
  for (const auto &[loop, conditions] : conditionsByLoop)
    writeLoop(*loop, conditions);
  result.matchesAutomaton &= conditionsByStep.empty() && conditionsByLoop.empty();
  return std::move(result);
}

std::optional<ConditionEdits> editsForConditions(LoadedModel &loaded, const RepairTarget &target, size_t copy,
                                                 const ComponentRepair &repair, ConditionStyle style) {
  ConditionWriter writer(loaded, target, copy, style);
  if (!repair.onlyConstraints() || !all_of(repair.gates(), [&](const Gate &gate) { return writer.place(gate); }))
    return std::nullopt;
  return writer.finish();
}

} // namespace tenon
