//===- CheckPeeks.cpp - Checking code that peeks into unshared buffers ----===//

#include "Buffers.h"
#include "ComponentChecker.h"

#include "tenon/Front/Sema/BufferMirrors.h"
#include "tenon/Front/Sema/BuiltinWords.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

bool Analyzer::hasUnsharedBuffer(StringRef name) const {
  return any_of(model->channels, [&](const ChannelModel &channel) {
    return channel.buffer && model->labels->path(channel.label).front().text() == name;
  });
}

ir::VariableRef Analyzer::bufferMirrorVariableOf(const ast::Identifier &name) {
  BufferedChannel &known = bufferedChannels[name.name];
  if (!known.mirrorVariable && known.declaredLabels.size() == 1) {
    SaveAndRestore indices(scope, Scope());
    SaveAndRestore values(environment, Environment());
    SaveAndRestore place(currentSourceOrder, known.sourceOrder);
    size_t mark = diagnostics.all().size();
    known.mirrorVariable = newQueueVariable(*known.declaredLabels.front(), known.queueType);
    diagnostics.takeSince(mark); // The declaration is valid, so report the error at the peek instead.
  }
  if (!known.mirrorVariable)
    diagnostics.error(name.range, "a component can look into buffers only if they are declared like one array")
        .note("their name has no dots, and each index is an enumeration or a range of small numbers that are not "
              "negative, as in `net[0..2][Kind]`");
  return known.mirrorVariable;
}

ir::ExprRef ComponentChecker::peekIntoBuffer(const ast::PathExpr &path, ExprChecker &checker) {
  ir::VariableRef mirror = analyzer.bufferMirrorVariableOf(path.root);
  if (!mirror)
    return nullptr;
  const ast::PathStep *member = find_if(path.steps, [](const ast::PathStep &step) { return !step.index; });
  if (member == path.steps.end() || !findBuiltin(BuiltinWord::Kind::BufferMember, member->name.name) ||
      member->name.name == "clear")
    return checker.operatorChecker().reject(path.range,
                                            "a component can read only the `length` and `item` of a buffer");
  if (checker.checkContext.callPrefix)
    return checker.operatorChecker().reject(path.range,
                                            "a function that is called with a prefix cannot look into a buffer",
                                            "look in the caller, and pass the value");
  recordSharedVariableUse(mirror, checker.checkContext);
  return checker.applyPathSteps(variableExpr(mirror, path.root.range), path.steps, path.root.name, path.range,
                                mirror->indexTypes);
}

static bool changesBuffer(const ir::Stmt &s, const Model &model) {
  if (s.kind == ir::Stmt::Kind::Send || s.kind == ir::Stmt::Kind::Receive)
    return model.channels[s.channel].buffer != nullptr;
  return s.kind == ir::Stmt::Kind::Action && any_of(model.channels, [&](const ChannelModel &channel) {
           return channel.buffer && is_contained(s.labels, channel.buffer->alphabet.front());
         });
}

/// Sets `hasPeekAfterUse` if the statement may read a buffer's contents after a use of a buffer (`isUse`) in the same
/// step. `followsBufferUse` says whether a use may precede the statement. Returns whether a use may have happened by
/// its end.
static bool findPeekAfterBufferUse(const ir::Stmt &s, bool followsBufferUse, const ComponentModel &component,
                                   function_ref<bool(const ir::Stmt &)> isUse, bool &hasPeekAfterUse) {
  using Kind = ir::Stmt::Kind;
  auto isOfMirror = [&](const ir::Variable &variable) {
    return variable.storage == ir::Storage::Shared && isBufferMirrorColumn(component.variable(variable.firstColumnId));
  };
  bool changes = isUse(s);
  if (followsBufferUse || (changes && s.kind == Kind::Receive))
    hasPeekAfterUse |= any_of(expressionsOf(s), [&](const ir::ExprRef &e) { return mentionsVariable(*e, isOfMirror); });
  bool branches = s.kind == Kind::If || s.kind == Kind::Select || s.kind == Kind::ConfinedSelect;
  bool endsAfterBufferUse = followsBufferUse || changes;
  for (const ir::StmtRef &child : s.children)
    endsAfterBufferUse |= findPeekAfterBufferUse(*child, branches ? followsBufferUse : endsAfterBufferUse, component,
                                                 isUse, hasPeekAfterUse);
  return endsAfterBufferUse;
}

std::vector<SMRange> stepsPeekingAfterBufferUse(const ComponentModel &component,
                                                function_ref<bool(const ir::Stmt &)> isUse) {
  std::vector<SMRange> steps;
  auto visit = [&](const ir::Stmt &s) {
    bool hasPeekAfterUse = false;
    if (s.isAtomic())
      findPeekAfterBufferUse(s, false, component, isUse, hasPeekAfterUse);
    if (hasPeekAfterUse)
      steps.push_back(s.range);
  };
  if (any_of(component.shared, isBufferMirrorColumn))
    walk(*component.code, {.statement = visit});
  return steps;
}

void Analyzer::refusePeeksAfterBufferUse() {
  DenseSet<const char *> reported;
  for (const ComponentModel &component : model->components)
    for (SMRange step :
         stepsPeekingAfterBufferUse(component, [&](const ir::Stmt &s) { return changesBuffer(s, *model); }))
      if (reported.insert(step.Start.getPointer()).second)
        diagnostics.error(step, "this step looks into a buffer after it has used one")
            .note("look first, or in a step of its own, or declare the channels `shared`");
}

} // namespace tenon
