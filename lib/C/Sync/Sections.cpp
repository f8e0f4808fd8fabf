//===- Sections.cpp - Critical sections in the text -----------------------===//

#include "Sections.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

std::vector<const StatementNode *> StatementRange::statementsAndDescendants() const {
  std::vector<const StatementNode *> found;
  for (const StatementNode *item = first; item != last->next; item = item->next)
    append_range(found, item->selfAndDescendants());
  return found;
}

unsigned StatementRange::syncRoles() const {
  unsigned found = 0;
  for (const StatementNode *item = first; item != last->next; item = item->next)
    found |= item->syncRoles;
  return found;
}

unsigned StatementRange::effects() const {
  unsigned found = 0;
  for (const StatementNode *item = first; item != last->next; item = item->next)
    found |= item->effects;
  return found;
}

bool StatementRange::isExitedBy(const StatementNode &jump) const {
  if (jump.kind == StmtSyntaxKind::Goto)
    return none_of(statementsAndDescendants(), [&](const StatementNode *node) {
      return node->kind == StmtSyntaxKind::Label && node->syntax->label == jump.syntax->label;
    });
  if (jump.kind == StmtSyntaxKind::Break || jump.kind == StmtSyntaxKind::Continue)
    for (const StatementNode *at = &jump; at != first->parent; at = at->parent)
      if (at->isLoop() || (at->kind == StmtSyntaxKind::Switch && jump.kind == StmtSyntaxKind::Break))
        return false;
  return jump.isJump();
}

StatementRange enclosingRange(const StatementNode &a, const StatementNode &b) {
  for (const StatementNode *x = &a; x; x = x->parent)
    for (const StatementNode *y = &b; y; y = y->parent)
      if (x == y ? !x->isElseIf : x->parent && x->parent == y->parent && x->parent->kind == StmtSyntaxKind::Block)
        return x->text.begin() < y->text.begin() ? StatementRange{x, y} : StatementRange{y, x};
  llvm_unreachable("the body of the function has both");
}

const StatementNode *acquirerOf(const StatementNode &node, StringRef object) {
  for (const StatementNode *level = &node; level; level = level->parent)
    for (const StatementNode *at = level->previous; at; at = at->previous)
      if (at->isSyncCall(AcquiresLockOrSemaphore | ReleasesLockOrSemaphore, object))
        return at->isSyncCall(AcquiresLockOrSemaphore) ? at : nullptr;
  return nullptr;
}

const StatementNode *releaserOf(const StatementNode &acquirer) {
  for (const StatementNode *at = acquirer.next; at; at = at->next)
    if (at->isSyncCall(AcquiresLockOrSemaphore | ReleasesLockOrSemaphore, acquirer.syncOperation.objectKey))
      return at->isSyncCall(ReleasesLockOrSemaphore) ? at : nullptr;
  return nullptr;
}

/// Returns a function's result type as text that a variable name can be appended to.
static std::string resultTypeOf(const ast::CFunction &function) {
  SmallVector<StringRef> words;
  SplitString(textAt({function.range.Start, function.name.source.range.Start}), words);
  erase_if(words, [](StringRef word) { return word == "static" || word == "extern" || word.trim('_') == "inline"; });
  std::string type = words.empty() ? "int" : join(words, " ");
  return type.back() == '*' ? type : type + " ";
}

/// Returns true if the node is a sleep that directly precedes a jump which accesses no memory.
static bool isSleepBeforeJump(const StatementNode *node) {
  return node && node->onlySleeps() && node->next && node->next->isJump() && !(node->next->effects & UsesMemory);
}

void releaseBefore(const StatementNode &jump, const std::string &releaseCode, Rewriter &rewriter) {
  if (isSleepBeforeJump(jump.previous))
    return rewriter.insertBefore(*jump.previous, releaseCode);
  if (jump.kind != StmtSyntaxKind::Return || !(jump.effects & UsesMemory))
    return rewriter.insertBefore(jump, releaseCode);
  std::string name = rewriter.freshName("result");
  bool isVoid = jump.function->result.kind == ast::CType::Kind::Void;
  rewriter.insertBefore(jump, (isVoid ? "" : resultTypeOf(*jump.function) + name + " = ") +
                                  jump.expressionText().str() + ";");
  rewriter.insertBefore(jump, releaseCode);
  rewriter.replaceText(textBetween(jump.text.begin(), jump.expressionText().end()),
                       isVoid ? "return" : "return " + name);
}

StatementRange extendToWholeSections(StatementRange region, const Lock &lock) {
  if (const StatementNode *acquirer = acquirerOf(*region.first, lock.objectKey))
    region = enclosingRange(*acquirer, *region.last);
  const StatementNode *open = region.last->next ? acquirerOf(*region.last->next, lock.objectKey) : nullptr;
  if (const StatementNode *releaser = open ? releaserOf(*open) : nullptr)
    region = enclosingRange(*region.first, *releaser);
  return region;
}

/// If the callee is a getter of the form `lock; v = e; unlock; return v;`, returns the text of `e`, which can replace
/// the call where the caller already holds the lock. Otherwise returns an empty string.
static std::string inlinedLockedGetter(const Expr &call, const StatementNode &caller, const Lock &lock,
                                       const CodeOutline &outline) {
  const StatementNode *body = outline.bodyOf(call.callee);
  if (!body || call.source.isInMacro() || body->effects & WritesMemory ||
      outline.fileOf(body->text) != outline.fileOf(caller.text))
    return "";
  auto items =
      to_vector(make_filter_range(body->children, [](const StatementNode *item) { return !item->statements.empty(); }));
  if (items.size() != 4 || !items[0]->isSyncCall(AcquiresLockOrSemaphore, lock.objectKey) ||
      releaserOf(*items[0]) != items[2] || items[1]->statements.size() != 1 || !items[1]->calls.empty() ||
      items[3]->kind != StmtSyntaxKind::Return)
    return "";
  const Program &program = outline.program;
  const Stmt &reading = program.stmt(items[1]->statements[0]), &result = program.stmt(items[3]->statements[0]);
  if (reading.kind != StmtKind::Evaluate || result.expr == None)
    return "";
  const Expr &copy = program.expr(reading.expr), &returned = program.expr(result.expr);
  if (copy.op != Op::Assign || returned.op != Op::Variable || returned.variable != copy.variable)
    return "";
  const Expr &value = program.expr(copy.operands[0]);
  Names outer = items[1]->mentionedNames;
  outer.erase(program.variables[copy.variable].name);
  for (auto [parameter, operand] : zip(program.functions[call.callee].parameters, call.operands)) {
    if (textAt(program.expr(operand).source.range) != program.variables[parameter].name)
      return "";
    outer.erase(program.variables[parameter].name);
  }
  bool isHidden = any_of(program.variables, [&](const Variable &local) {
    return encloses(textAt(caller.function->range), textAt(local.range)) && outer.contains(local.name);
  });
  bool isPlace = value.op == Op::Variable || value.op == Op::Element || value.op == Op::Load;
  return isPlace && !isHidden ? textAt(value.source.range).str() : "";
}

/// Returns true if a jump can enter the statement range, or if the range contains an unmatched `#if` or `#endif`.
static bool hasSideEntrance(StatementRange region) {
  return region.text().count("#if") != region.text().count("#endif") ||
         any_of(region.statementsAndDescendants(), [&](const StatementNode *node) {
           return node->kind == StmtSyntaxKind::Label ||
                  (node->kind == StmtSyntaxKind::Case && node->parent == region.first->parent);
         });
}

/// Returns true if only another thread can end the loop, since the loop does not change what it tests.
static bool isPolling(const StatementNode &loop) {
  return loop.isLoop() && !(loop.effects & WritesMemory) && !(loop.syncRoles & ~IsAtomic) &&
         loop.effects & UsesMemory && !haveCommonName(loop.assignedNames, namesIn(loop.syntax->expr));
}

/// Releases and retakes the lock in each iteration of a loop that does not sleep, so that other threads can get it.
static void releaseLockInSpinLoop(const StatementNode &loop, const Lock &lock, const std::string &acquireCode,
                                  Rewriter &rewriter) {
  const StatementNode &body = *loop.children.back();
  if (body.kind == StmtSyntaxKind::Block && body.children.empty())
    return rewriter.replaceText(body.text.take_front(1), "{ " + lock.releaseCode + " " + acquireCode + " ");
  const StatementNode &first = body.kind == StmtSyntaxKind::Block ? *body.children.front() : body;
  rewriter.insertBefore(first, lock.releaseCode + "\n" + acquireCode);
  if (first.kind == StmtSyntaxKind::Empty)
    rewriter.remove(first);
}

/// Keeps a thread from waiting within the new critical section. A polling or sleeping loop releases the lock while it
/// waits. Any other sleep is moved before the section, which is safe because a sleep does not synchronize.
static SectionResult keepWaitsOutside(StatementRange region, const Lock &lock, const std::string &acquireCode,
                                      Rewriter &rewriter) {
  SectionResult made{.wasInserted = true};
  std::vector<const StatementNode *> all = region.statementsAndDescendants();
  for (const StatementNode *node : all) {
    if (acquirerOf(*node, lock.objectKey))
      continue;
    if (isPolling(*node) && !(node->effects & Sleeps) && !node->children.empty()) {
      releaseLockInSpinLoop(*node, lock, acquireCode, rewriter);
      made.releasesLockInLoop = true;
    }
    if (!node->onlySleeps() || (isSleepBeforeJump(node) && region.isExitedBy(*node->next)))
      continue;
    auto setsItsTime = [&](const StatementNode *other) {
      return haveCommonName(other->assignedNames, node->mentionedNames);
    };
    if (const StatementNode *loop = node->enclosingLoop(); loop && encloses(region.text(), loop->text)) {
      rewriter.insertBefore(*node, lock.releaseCode);
      rewriter.insertAfter(*node, acquireCode);
      made.releasesLockInLoop = true;
    } else if (none_of(all, setsItsTime)) {
      rewriter.insertBefore(*region.first, rewriter.codeOf(*node));
      if (node->parent->kind == StmtSyntaxKind::Block)
        rewriter.remove(*node);
      else
        rewriter.replaceText(node->text, "{}");
      made.movesSleep = true;
    }
  }
  return made;
}

/// Returns `neighbor` if it acquires or releases `lock`, as `role` specifies, and is not a declaration. Otherwise
/// returns null.
static const StatementNode *movableLockCallOrNull(const StatementNode *neighbor, unsigned role, const Lock &lock) {
  return neighbor && neighbor->isSyncCall(role, lock.objectKey) && neighbor->kind != StmtSyntaxKind::Declare ? neighbor
                                                                                                             : nullptr;
}

SectionResult makeCriticalSection(StatementRange region, const Lock &lock, bool widens, const CodeOutline &outline,
                                  Rewriter &rewriter) {
  if (hasSideEntrance(region))
    return {};
  bool opens = !region.first->isSyncCall(AcquiresLockOrSemaphore, lock.objectKey);
  bool closes = !region.last->isJump() && !region.last->isSyncCall(ReleasesLockOrSemaphore, lock.objectKey);
  const StatementNode *earlierEnd =
      widens && opens ? movableLockCallOrNull(region.first->previous, ReleasesLockOrSemaphore, lock) : nullptr;
  const StatementNode *laterStart =
      widens && closes ? movableLockCallOrNull(region.last->next, AcquiresLockOrSemaphore, lock) : nullptr;
  bool onlyReads = !lock.acquireForReading.empty() && !(region.effects() & WritesMemory) &&
                   (!laterStart || laterStart->syncOperation.statementText() == lock.acquireForReading);
  std::string acquireCode = onlyReads ? lock.acquireForReading : lock.acquireCode;
  SectionResult made = keepWaitsOutside(region, lock, acquireCode, rewriter);
  const StatementNode *acquirer = opens ? nullptr : region.first;
  if (earlierEnd && !made.movesSleep)
    acquirer = acquirerOf(*earlierEnd, lock.objectKey);
  if (!acquirer)
    rewriter.insertBefore(*region.first,
                          laterStart && lock.acquireForReading.empty() ? rewriter.codeOf(*laterStart) : acquireCode);
  else if (acquirer->syncOperation.statementText() == lock.acquireForReading)
    rewriter.replaceText(acquirer->syncOperation.callText, StringRef(acquireCode).drop_back().str());
  bool continuesEarlier = acquirer && opens;
  if (continuesEarlier)
    rewriter.remove(*earlierEnd);
  auto givesOnExit = [&](const StatementNode *node) {
    return node && node->isSyncCall(ReleasesLockOrSemaphore, lock.objectKey) &&
           (node == region.last ||
            (node->next && region.isExitedBy(*node->next) && !(node->next->effects & UsesMemory)));
  };
  for (const StatementNode *node : region.statementsAndDescendants()) {
    if (node->isSyncCall(AcquiresLockOrSemaphore | ReleasesLockOrSemaphore, lock.objectKey)) {
      if (node != region.first && !givesOnExit(node))
        rewriter.remove(*node);
    } else if (region.isExitedBy(*node) && !givesOnExit(node->previous)) {
      releaseBefore(*node, lock.releaseCode, rewriter);
    }
    for (ExprId id : node->calls)
      if (std::string reading = inlinedLockedGetter(outline.program.expr(id), *node, lock, outline); !reading.empty())
        rewriter.replaceText(textAt(outline.program.expr(id).source.range), reading);
  }
  if (laterStart)
    rewriter.remove(*laterStart);
  else if (closes)
    rewriter.insertAfter(*region.last, continuesEarlier ? rewriter.codeOf(*earlierEnd) : lock.releaseCode);
  return made;
}

SectionResult lockEachIteration(const StatementNode &loop, const StatementNode *last, const Lock &lock,
                                Rewriter &rewriter) {
  const StatementNode &first = *loop.children.front()->children.front();
  const ast::CExpr &test = *loop.syntax->expr;
  bool isNegation = test.kind == ExprSyntaxKind::Unary && loop.expressionText().starts_with("!");
  std::string opposite =
      isNegation ? loop.expressionText().drop_front().str() : "!(" + loop.expressionText().str() + ")";
  SectionResult made =
      last ? keepWaitsOutside({&first, last}, lock, lock.acquireCode, rewriter) : SectionResult{.wasInserted = true};
  rewriter.replaceText(loop.expressionText(), "1");
  rewriter.insertBefore(first, lock.acquireCode);
  rewriter.insertBefore(first,
                        "if (" + opposite + ") {\n" + rewriter.indented(lock.releaseCode + "\nbreak;", loop) + "\n}");
  if (!last) {
    rewriter.insertBefore(first, lock.releaseCode);
    return made;
  }
  StatementRange iteration{&first, last};
  for (const StatementNode *node : iteration.statementsAndDescendants())
    if (node->isSyncCall(AcquiresLockOrSemaphore | ReleasesLockOrSemaphore, lock.objectKey))
      rewriter.remove(*node);
    else if (iteration.isExitedBy(*node))
      releaseBefore(*node, lock.releaseCode, rewriter);
  if (!last->isJump())
    rewriter.insertAfter(*last, lock.releaseCode);
  return made;
}

} // namespace tenon::seq::sync
