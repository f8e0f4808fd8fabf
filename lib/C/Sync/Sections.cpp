//===- Sections.cpp - Critical sections in the text -----------------------===//

#include "Sections.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

std::vector<const Node *> Region::all() const {
  std::vector<const Node *> found;
  for (const Node *item = first; item != last->next; item = item->next)
    append_range(found, item->all());
  return found;
}

unsigned Region::roles() const {
  unsigned found = 0;
  for (const Node *item = first; item != last->next; item = item->next)
    found |= item->roles;
  return found;
}

unsigned Region::effects() const {
  unsigned found = 0;
  for (const Node *item = first; item != last->next; item = item->next)
    found |= item->effects;
  return found;
}

bool Region::isLeftBy(const Node &jump) const {
  if (jump.form == Form::Goto)
    return none_of(all(), [&](const Node *node) {
      return node->form == Form::Label && node->syntax->label == jump.syntax->label;
    });
  if (jump.form == Form::Break || jump.form == Form::Continue)
    for (const Node *at = &jump; at != first->parent; at = at->parent)
      if (at->isLoop() || (at->form == Form::Switch && jump.form == Form::Break))
        return false;
  return jump.isJump();
}

Region enclosingRegion(const Node &a, const Node &b) {
  for (const Node *x = &a; x; x = x->parent)
    for (const Node *y = &b; y; y = y->parent)
      if (x == y ? !x->isElseIf : x->parent && x->parent == y->parent && x->parent->form == Form::Block)
        return x->text.begin() < y->text.begin() ? Region{x, y} : Region{y, x};
  llvm_unreachable("the body of the function has both");
}

const Node *acquirerOf(const Node &node, StringRef object) {
  for (const Node *level = &node; level; level = level->parent)
    for (const Node *at = level->previous; at; at = at->previous)
      if (at->is(AcquiresAny | ReleasesAny, object))
        return at->is(AcquiresAny) ? at : nullptr;
  return nullptr;
}

const Node *releaserOf(const Node &taker) {
  for (const Node *at = taker.next; at; at = at->next)
    if (at->is(AcquiresAny | ReleasesAny, taker.operation.object))
      return at->is(ReleasesAny) ? at : nullptr;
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
static bool isLastNap(const Node *node) {
  return node && node->onlySleeps() && node->next && node->next->isJump() && !(node->next->effects & UsesMemory);
}

void releaseBefore(const Node &jump, const std::string &releaseCode, Rewriter &rewriter) {
  if (isLastNap(jump.previous))
    return rewriter.before(*jump.previous, releaseCode);
  if (jump.form != Form::Return || !(jump.effects & UsesMemory))
    return rewriter.before(jump, releaseCode);
  std::string name = rewriter.freshName("result");
  bool isVoid = jump.function->result.kind == ast::CType::Kind::Void;
  rewriter.before(jump, (isVoid ? "" : resultTypeOf(*jump.function) + name + " = ") + jump.condition().str() + ";");
  rewriter.before(jump, releaseCode);
  rewriter.replaceText(between(jump.text.begin(), jump.condition().end()), isVoid ? "return" : "return " + name);
}

Region withWholeSections(Region region, const Lock &lock) {
  if (const Node *taker = acquirerOf(*region.first, lock.object))
    region = enclosingRegion(*taker, *region.last);
  const Node *open = region.last->next ? acquirerOf(*region.last->next, lock.object) : nullptr;
  if (const Node *giver = open ? releaserOf(*open) : nullptr)
    region = enclosingRegion(*region.first, *giver);
  return region;
}

/// If the callee is a getter of the form `lock; v = e; unlock; return v;`, returns the text of `e`, which can replace the call where the caller already holds the lock. Otherwise returns an empty string.
static std::string readingOf(const Expr &call, const Node &caller, const Lock &lock, const CodeOutline &outline) {
  const Node *body = outline.bodyOf(call.callee);
  if (!body || call.source.isInMacro() || body->effects & WritesMemory ||
      outline.fileOf(body->text) != outline.fileOf(caller.text))
    return "";
  auto items = to_vector(make_filter_range(body->children, [](const Node *item) { return !item->statements.empty(); }));
  if (items.size() != 4 || !items[0]->is(AcquiresAny, lock.object) || releaserOf(*items[0]) != items[2] ||
      items[1]->statements.size() != 1 || !items[1]->calls.empty() || items[3]->form != Form::Return)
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
static bool hasSideEntrance(Region region) {
  return region.text().count("#if") != region.text().count("#endif") || any_of(region.all(), [&](const Node *node) {
           return node->form == Form::Label || (node->form == Form::Case && node->parent == region.first->parent);
         });
}

/// Returns true if only another thread can end the loop, since the loop does not change what it tests.
static bool isPolling(const Node &loop) {
  return loop.isLoop() && !(loop.effects & WritesMemory) && !(loop.roles & ~IsAtomic) && loop.effects & UsesMemory &&
         !haveCommonName(loop.assignedNames, namesIn(loop.syntax->expr));
}

/// Releases and retakes the lock in each iteration of a loop that does not sleep, so that other threads can get it.
static void pauseSpinning(const Node &loop, const Lock &lock, const std::string &acquireCode, Rewriter &rewriter) {
  const Node &body = *loop.children.back();
  if (body.form == Form::Block && body.children.empty())
    return rewriter.replaceText(body.text.take_front(1), "{ " + lock.releaseCode + " " + acquireCode + " ");
  const Node &first = body.form == Form::Block ? *body.children.front() : body;
  rewriter.before(first, lock.releaseCode + "\n" + acquireCode);
  if (first.form == Form::Empty)
    rewriter.remove(first);
}

/// Keeps a thread from waiting within the new critical section. A polling or sleeping loop releases the lock while it waits. Any other sleep is moved before the section, which is safe because a sleep does not synchronize.
static SectionResult keepWaitsOutside(Region region, const Lock &lock, const std::string &acquireCode,
                                      Rewriter &rewriter) {
  SectionResult made{.wasInserted = true};
  std::vector<const Node *> all = region.all();
  for (const Node *node : all) {
    if (acquirerOf(*node, lock.object))
      continue;
    if (isPolling(*node) && !(node->effects & Sleeps) && !node->children.empty()) {
      pauseSpinning(*node, lock, acquireCode, rewriter);
      made.pausesLoop = true;
    }
    if (!node->onlySleeps() || (isLastNap(node) && region.isLeftBy(*node->next)))
      continue;
    auto setsItsTime = [&](const Node *other) { return haveCommonName(other->assignedNames, node->mentionedNames); };
    if (const Node *loop = node->loop(); loop && encloses(region.text(), loop->text)) {
      rewriter.before(*node, lock.releaseCode);
      rewriter.after(*node, acquireCode);
      made.pausesLoop = true;
    } else if (none_of(all, setsItsTime)) {
      rewriter.before(*region.first, rewriter.codeOf(*node));
      if (node->parent->form == Form::Block)
        rewriter.remove(*node);
      else
        rewriter.replaceText(node->text, "{}");
      made.movesSleep = true;
    }
  }
  return made;
}

/// Returns `neighbor` if it acquires or releases `lock`, as `role` specifies, and is not a declaration. Otherwise returns null.
static const Node *ifMovable(const Node *neighbor, unsigned role, const Lock &lock) {
  return neighbor && neighbor->is(role, lock.object) && neighbor->form != Form::Declare ? neighbor : nullptr;
}

SectionResult makeCriticalSection(Region region, const Lock &lock, bool widens, const CodeOutline &outline,
                                  Rewriter &rewriter) {
  if (hasSideEntrance(region))
    return {};
  bool opens = !region.first->is(AcquiresAny, lock.object);
  bool closes = !region.last->isJump() && !region.last->is(ReleasesAny, lock.object);
  const Node *earlierEnd = widens && opens ? ifMovable(region.first->previous, ReleasesAny, lock) : nullptr;
  const Node *laterStart = widens && closes ? ifMovable(region.last->next, AcquiresAny, lock) : nullptr;
  bool onlyReads = !lock.acquireForReading.empty() && !(region.effects() & WritesMemory) &&
                   (!laterStart || laterStart->operation.statement() == lock.acquireForReading);
  std::string acquireCode = onlyReads ? lock.acquireForReading : lock.acquireCode;
  SectionResult made = keepWaitsOutside(region, lock, acquireCode, rewriter);
  const Node *taker = opens ? nullptr : region.first;
  if (earlierEnd && !made.movesSleep)
    taker = acquirerOf(*earlierEnd, lock.object);
  if (!taker)
    rewriter.before(*region.first,
                    laterStart && lock.acquireForReading.empty() ? rewriter.codeOf(*laterStart) : acquireCode);
  else if (taker->operation.statement() == lock.acquireForReading)
    rewriter.replaceText(taker->operation.call, StringRef(acquireCode).drop_back().str());
  bool continuesEarlier = taker && opens;
  if (continuesEarlier)
    rewriter.remove(*earlierEnd);
  auto givesOnExit = [&](const Node *node) {
    return node && node->is(ReleasesAny, lock.object) &&
           (node == region.last || (node->next && region.isLeftBy(*node->next) && !(node->next->effects & UsesMemory)));
  };
  for (const Node *node : region.all()) {
    if (node->is(AcquiresAny | ReleasesAny, lock.object)) {
      if (node != region.first && !givesOnExit(node))
        rewriter.remove(*node);
    } else if (region.isLeftBy(*node) && !givesOnExit(node->previous)) {
      releaseBefore(*node, lock.releaseCode, rewriter);
    }
    for (ExprId id : node->calls)
      if (std::string reading = readingOf(outline.program.expr(id), *node, lock, outline); !reading.empty())
        rewriter.replaceText(textAt(outline.program.expr(id).source.range), reading);
  }
  if (laterStart)
    rewriter.remove(*laterStart);
  else if (closes)
    rewriter.after(*region.last, continuesEarlier ? rewriter.codeOf(*earlierEnd) : lock.releaseCode);
  return made;
}

SectionResult lockEachIteration(const Node &loop, const Node *last, const Lock &lock, Rewriter &rewriter) {
  const Node &first = *loop.children.front()->children.front();
  const ast::CExpr &test = *loop.syntax->expr;
  bool isNegation = test.kind == ExprForm::Unary && loop.condition().starts_with("!");
  std::string opposite = isNegation ? loop.condition().drop_front().str() : "!(" + loop.condition().str() + ")";
  SectionResult made =
      last ? keepWaitsOutside({&first, last}, lock, lock.acquireCode, rewriter) : SectionResult{.wasInserted = true};
  rewriter.replaceText(loop.condition(), "1");
  rewriter.before(first, lock.acquireCode);
  rewriter.before(first, "if (" + opposite + ") {\n" + rewriter.indented(lock.releaseCode + "\nbreak;", loop) + "\n}");
  if (!last) {
    rewriter.before(first, lock.releaseCode);
    return made;
  }
  Region round{&first, last};
  for (const Node *node : round.all())
    if (node->is(AcquiresAny | ReleasesAny, lock.object))
      rewriter.remove(*node);
    else if (round.isLeftBy(*node))
      releaseBefore(*node, lock.releaseCode, rewriter);
  if (!last->isJump())
    rewriter.after(*last, lock.releaseCode);
  return made;
}

} // namespace tenon::seq::sync
