//===- CodePosition.cpp - A statement and the code around it --------------===//

#include "CodePosition.h"

#include "SyncCode.h"

using namespace llvm;

namespace tenon {

std::vector<CodePosition> statementsOf(const Outline &outline) {
  std::vector<CodePosition> statements;
  for (const Outline::StepSequence &sequence : outline.sequences)
    for (auto [at, step] : enumerate(sequence.steps))
      if (step.statement)
        statements.push_back({&outline, &sequence, at});
  std::ranges::stable_sort(statements, {}, [](const CodePosition &one) { return one.step().text.begin(); });
  return statements;
}

const ast::IfStatement::Branch *onlyBranchOf(const ast::Statement *statement) {
  const auto *conditional = dyn_cast_or_null<ast::IfStatement>(statement);
  return conditional && conditional->branches.size() == 1 && !conditional->otherwise ? &conditional->branches.front()
                                                                                     : nullptr;
}

/// Returns true if a branch consists of one block in braces, which then stands for the branch.
static bool isOnlyBraces(const Outline::StepSequence &sequence) {
  return sequence.isSelectBranch && sequence.steps.size() == 2 &&
         isa<ast::BlockStatement>(sequence.steps.front().statement);
}

std::optional<CodePosition> CodePosition::parent() const {
  std::optional<CodePosition> innermost;
  for (const Outline::StepSequence &other : outline->sequences)
    for (auto [index, outer] : enumerate(other.steps))
      if (outer.statement && !isOnlyBraces(other) && &other != sequence && isSliceOf(sequence->text(), outer.text) &&
          (!innermost || outer.text.size() < innermost->step().text.size()))
        innermost = {outline, &other, index};
  return innermost && isa<ast::FunctionStatement>(innermost->step().statement) ? std::nullopt : innermost;
}

std::vector<CodePosition> CodePosition::childBlocks() const {
  std::vector<CodePosition> blocks;
  for (const Outline::StepSequence &inner : outline->sequences)
    if (CodePosition start{outline, &inner, 0};
        isSliceOf(inner.text(), step().text) && !isOnlyBraces(inner) && start.parent() == *this)
      blocks.push_back(start);
  return blocks;
}

std::vector<CodePosition> CodePosition::precedingStatements() const {
  std::optional<CodePosition> outer = parent();
  std::vector<CodePosition> statements = outer ? outer->precedingStatements() : std::vector<CodePosition>();
  for (size_t index = 0; index < at; ++index)
    statements.push_back(withIndex(index));
  return statements;
}

bool CodePosition::isInEarlyExit() const {
  ArrayRef<Outline::Step> steps = ArrayRef(sequence->steps).drop_back();
  const ast::Statement *last = steps.empty() ? nullptr : steps.back().statement;
  const auto *jump = dyn_cast_or_null<ast::JumpStatement>(last);
  if (jump && jump->word == ast::JumpStatement::Word::Break)
    return !isa<ast::SwitchStatement>(parent()->step().statementWithoutGuard);
  return jump || isa_and_nonnull<ast::ReturnStatement>(last);
}

const ast::SimpleStatement *CodePosition::store(const SystemCode &system) const {
  const AnalyzedStep &form = system[step()];
  return form.kind == StepSummary::Kind::Store ? &*form.simpleStatement : nullptr;
}

std::vector<CodePosition::HeldLock> CodePosition::heldLocks(const SystemCode &system) const {
  std::vector<HeldLock> held;
  if (std::optional<CodePosition> outer = parent()) {
    held = outer->heldLocks(system);
    if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(outer->step().statementWithoutGuard))
      held.push_back({oneLineOf(spellingOf(locked->head)), ""});
  }
  for (const Outline::Step &earlier : ArrayRef(sequence->steps).take_front(at)) {
    const AnalyzedStep &form = system[earlier];
    if (form.kind != StepSummary::Kind::Call || form.effects.calls.size() != 1)
      continue;
    const OperationCall &call = form.effects.calls.front();
    if (system.roles.roleOf(call) == CallRole::Acquire)
      held.push_back({textOfCall(call), textOfCall(system.roles.releaseOf(call))});
    else
      erase_if(held, [&](const HeldLock &lock) { return lock.release == textOfCall(call); });
  }
  return held;
}

SourceEdit CodePosition::runOnlyIf(StringRef condition, const EditText &file) const {
  std::optional<CodePosition> outer = sequence->steps.size() == 2 ? parent() : std::nullopt;
  if (const ast::IfStatement::Branch *branch = outer ? onlyBranchOf(outer->step().statement) : nullptr) {
    StringRef old = spellingOf(withoutParentheses(*branch->condition).range);
    return file.edit(old, cat(parenthesizedIfHas(old, "||"), " && ", parenthesizedIfHas(condition, "||")));
  }
  std::string conditional = cat("if (", condition, ") ", step().text);
  // An `else` may follow a body without braces.
  return file.edit(step().text, sequence->lacksBraces ? cat("{ ", conditional, " }") : conditional);
}

} // namespace tenon
