//===- CheckAutomaton.cpp - The actions of the automaton form -------------===//

#include "AutomatonElaborator.h"
#include "ComponentChecker.h"
#include "StatementChecker.h"

#include "tenon/Front/Sema/Effects.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::StmtRef;

namespace {

class ComponentAutomaton final : public AutomatonElaborator {
public:
  ComponentAutomaton(const ast::ComponentDefinition &definition, UnitChecker &unit)
      : AutomatonElaborator(unit.analyzer, definition.name), exprChecker(unit, {}) {}

  std::optional<std::vector<ir::State>> run(ArrayRef<ast::LocalProcess> locals) {
    std::vector<ir::State> all;
    for (const RawState &state : build(locals)) {
      if (hasFailed)
        return std::nullopt;
      all.push_back({state.name, state.range, state.accepting, state.isEnd, state.isStop, state.isIdle});
      for (const RawTransition &transition : state.transitions)
        all.back().transitions.push_back({statementOfTransition(transition, state), transition.target});
    }
    return all;
  }

private:
  using Kind = ir::Stmt::Kind;

  bool isData(const ast::Expr &e) override { return exprChecker.isDataExpression(e); }

  bool isConstraint(const ast::Expr &e) override {
    return anySubexpression(e, [&](const ast::Expr &part) {
      Slot slot;
      const auto *name = dyn_cast<ast::NameExpr>(&part);
      return name ? (!analyzer.mayBeConstant(name->name) || exprChecker.unit.ownVariable(name->name)) &&
                        !analyzer.scope.find(name->name, slot)
                  : hasNonFspOperator(part);
    });
  }

  size_t constraint(const ast::Expr &e) override {
    ExprChecker::ScopeGuard region(exprChecker);
    exprChecker.checkContext.isWithinStep = true;
    hasFailed |= !constraints.emplace_back(exprChecker.checkAsCondition(e, "a constraint"));
    return constraints.size() - 1;
  }

  bool checkLabel(LabelId label, const ast::LabelElement &element) override {
    if (!exprChecker.isMutex(element.parts.front().name))
      return exprChecker.unit.ports()->checkAction(label, element.range);
    exprChecker.reportMutexMisuse(element.parts.front().name, element.range, "it has no actions");
    return false;
  }

  /// Checks one action, and returns false after an error. `name` is the action's channel, if the elaborator has found
  /// one.
  bool checkActionCode(const ast::Action &action, const ir::NameRef &name, RawAction &result) {
    ast::SimpleStatement step = asSimpleStatement(action);
    ExprChecker::ScopeGuard region(exprChecker);
    StatementChecker statements(exprChecker, /*isInAutomaton=*/true);
    result.code = action.statement ? statements.checkInNewScope(*action.statement).statement
                  : name           ? statements.checkSendOrReceive(step, name)
                                   : statements.checkSimpleStatement(step, step.range);
    hasFailed |= !result.code;
    return result.code != nullptr;
  }

  bool communicate(LabelId label, const ast::Action &action, RawAction &result) override {
    return checkActionCode(action, std::make_shared<const ir::Name>(ir::Name{{{{label}}}, action.label->range}),
                           result);
  }

  bool compound(const ast::Action &action, RawAction &result) override {
    if (!action.statement && action.kind != ast::Action::Kind::Assign &&
        !exprChecker.isSharedChannel(action.label->parts.front().name) &&
        none_of(action.label->parts, [&](const ast::LabelPart &part) { return exprChecker.isDataIndex(part); }))
      return false;
    checkActionCode(action, nullptr, result);
    return true;
  }

  StmtRef statementOfTransition(const RawTransition &transition, const RawState &state) const {
    const RawAction &action = transition.action;
    ExprRef condition = conditionOf(transition, state, constraints);
    SMRange whole(transition.guard ? transition.start : action.range.Start, action.range.End);
    if (!transition.isConstraint) {
      auto name = std::make_shared<const ir::Name>(ir::Name{{{action.labels}}, action.range});
      StmtRef own =
          action.code ? action.code : ir::make(ir::Stmt{.kind = Kind::Action, .range = action.range, .name = name});
      return condition ? guardedStatement(whole, condition, own, !callsFunctionWithSteps(*own), analyzer.diagnostics)
                       : own;
    }
    if (!condition) // An `[else]` without constraints, which has already been reported.
      return nullptr;
    if (condition->effects.accessCount != 0 || condition->effects.has(ir::Effects::ChecksRanges))
      return ir::atomic(whole, {assume(condition)});
    return ir::make(ir::Stmt{
        .kind = Kind::Assume, .range = action.range, .operands = {condition}, .text = action.isElse ? "else" : ""});
  }

  ExprChecker exprChecker;
  std::vector<ExprRef> constraints;
  bool hasFailed = false;
};

} // namespace

std::optional<std::vector<ir::State>> checkAutomaton(const ast::ComponentDefinition &definition, UnitChecker &unit) {
  return ComponentAutomaton(definition, unit).run(definition.locals);
}

} // namespace tenon
