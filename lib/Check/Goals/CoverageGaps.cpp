//===- CoverageGaps.cpp - The parts of a definition that have not run -----===//

#include "CoverageGaps.h"

#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Lower/Processes/StateNames.h"

using namespace llvm;

namespace tenon {

void collectSequencedProcesses(const ast::ProcessDefinition &process, StringSet<> &names) {
  ast::walk(&process, [&](ast::Node node) {
    if (const auto *reference = node.as<ast::ReferenceBody>())
      for (const ast::SequentialCall &call : reference->calls)
        names.insert(call.name.name);
    return true;
  });
}

namespace {

class GapFinder {
public:
  using GapKind = Coverage::Gap::Kind;

  GapFinder(StringRef definition, const CoveredPositions &coveredPositions)
      : definition(definition), coveredPositions(coveredPositions) {}

  bool hasRun(SMRange range) const {
    auto first = coveredPositions.lower_bound(range.Start.getPointer());
    return first != coveredPositions.end() && std::less()(*first, range.End.getPointer());
  }
  void visit(ArrayRef<const ast::Statement *> statements) {
    for (const ast::Statement *statement : statements)
      visit(statement);
  }
  void visit(const ast::Statement *statement);
  void visit(const ast::ProcessBody &body);

  std::vector<Coverage::Gap> gaps;

private:
  void addGap(GapKind kind, SMRange range) {
    gaps.push_back({kind, definition.str(), shortSourceText(range), {range}});
  }
  void visit(const ast::Alternative &alternative);

  StringRef definition;
  const CoveredPositions &coveredPositions;
};

} // namespace

void GapFinder::visit(const ast::Statement *statement) {
  if (!statement || isa<ast::EmptyStatement>(statement))
    return;
  if (const auto *block = dyn_cast<ast::BlockStatement>(statement))
    return visit(block->items);
  if (const auto *function = dyn_cast<ast::FunctionStatement>(statement)) {
    if (!function->body || function->body->items.empty())
      return;
    if (!hasRun(function->body->range))
      return addGap(GapKind::Function, {function->range.Start, function->body->range.Start});
    return visit(function->body);
  }
  if (!hasRun(statement->range))
    return addGap(GapKind::Statement, statement->range);
  const auto *select = dyn_cast<ast::SelectStatement>(statement);
  if (!select)
    return ast::forEachChild(statement, [&](ast::Node child) { visit(child.as<ast::Statement>()); });
  for (ArrayRef<const ast::Statement *> branch : select->branches) {
    if (branch.empty())
      continue;
    SMRange whole(branch.front()->range.Start, branch.back()->range.End);
    hasRun(whole) ? visit(branch) : addGap(GapKind::Alternative, whole);
  }
}

void GapFinder::visit(const ast::Alternative &alternative) {
  if (!hasRun(alternative.range))
    return addGap(GapKind::Alternative, alternative.range);
  for (const ast::Action *action : alternative.actions) {
    if (!hasRun(action->range))
      return addGap(GapKind::Action, action->range);
    if (isa_and_present<ast::AtomicStatement>(action->statement))
      visit(cast<ast::AtomicStatement>(action->statement)->body);
  }
  visit(*alternative.body);
}

void GapFinder::visit(const ast::ProcessBody &body) {
  ast::walk(&body, [&](ast::Node node) {
    if (const auto *alternative = node.as<ast::Alternative>())
      visit(*alternative);
    return node.is<ast::ProcessBody>();
  });
}

std::vector<Coverage::Gap> coverageGapsOf(const ast::Definition &definition, const CoveredPositions &coveredPositions) {
  GapFinder finder(definition.name.name, coveredPositions);
  ArrayRef<ast::LocalProcess> locals;
  if (const auto *component = dyn_cast<ast::ComponentDefinition>(&definition)) {
    // In a component that is written as an automaton, declarations are not steps, so they cannot be gaps.
    for (const ast::Statement *item : component->items)
      if (component->locals.empty() || !isa<ast::DeclareStatement>(item))
        finder.visit(item);
    locals = component->locals;
  } else if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition)) {
    locals = process->locals;
  } else if (const auto *own = dyn_cast<ast::FunctionDefinition>(&definition); own && finder.hasRun(own->range)) {
    finder.visit(own->function);
  }
  for (const ast::LocalProcess &local : locals)
    finder.visit(*local.body);
  return std::move(finder.gaps);
}

} // namespace tenon
