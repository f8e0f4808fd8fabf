//===- CheckSteps.cpp - Assignments, actions and communications -----------===//

#include "ComponentPorts.h"
#include "LibraryCalls.h"
#include "StatementChecker.h"

#include "tenon/IR/Passes/Builtins.h"

#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::StmtRef;

static std::string describePlaceForMessage(const ExprRef &place) {
  return (indicesOf(*place).empty() ? "variable '" : "'") + writtenText(place->range).str() + "'";
}

StmtRef StatementChecker::checkSimpleStatement(const ast::SimpleStatement &written, SMRange range) {
  using Syntax = ast::SimpleStatement::Kind;
  StringRef root = written.target->parts.front().name;
  if (written.kind == Syntax::Assign || written.kind == Syntax::Step)
    return checkAssignment(written);
  if (root == HoleSpelling) { // Give a hole a dummy statement, so that the code around it still gets its types.
    analyzer.diagnostics.error(written.range, "a hole does nothing");
    return simpleStmt(Kind::Assert, written.range, nullptr, ir::boolLiteral(true));
  }
  bool callsMutex = written.kind == Syntax::Call && written.target->parts.size() > 1 && exprChecker.isMutex(root) &&
                    is_contained({"lock", "unlock"}, written.target->parts.back().name);
  if (written.kind == Syntax::Call && !callsMutex) {
    ExprRef call = exprChecker.checkCall(*written.target, written.arguments, range, /*needsValue=*/false);
    return call ? simpleStmt(Kind::Evaluate, written.range, nullptr, call) : nullptr;
  }
  if (!unit.ports()) {
    unit.refuseSideEffect(written.range);
    return nullptr;
  }
  if (callsMutex)
    return checkLockOrUnlock(written, range);
  if (exprChecker.isSharedChannel(root))
    return checkSharedChannelUse(written);
  if (written.kind == Syntax::Label)
    return checkActionStatement(written);
  ir::NameRef name = exprChecker.withCallPrefix(exprChecker.resolveLabelName(*written.target));
  return name ? checkSendOrReceive(written, name) : nullptr;
}

StmtRef StatementChecker::checkActionStatement(const ast::SimpleStatement &written) {
  const ast::LabelElement &label = *written.target;
  StringRef root = analyzer.isInLibrary(label.range) ? StringRef() : label.parts.front().name;
  if (exprChecker.isMutex(root))
    exprChecker.reportMutexMisuse(root, label.range, "it has no actions");
  else if (const ir::Variable *object = exprChecker.variableNamed(root);
           object && (object->isCond || object->type.innermostElement() == ir::threadType()))
    diagnostics.error(label.range, "'" + root + "' has calls, and no actions")
        .note(object->isCond ? "a call has parentheses: `c.wait(m);`, `c.signal();` or `c.broadcast();`"
                             : "a call has parentheses: `t.join();`");
  else if (exprChecker.findSymbol(root) || exprChecker.findSharedVariable(root))
    diagnostics.error(label.range, "a variable is no statement").note("an assignment is written `" + root + " = …;`");
  else if (unit.isInComponentScope() && unit.ownFunction(root))
    diagnostics.error(label.range, "'" + root + "' is a function: call it with its arguments, `" + root + "(…);`");
  else if (ir::NameRef name = exprChecker.withCallPrefix(exprChecker.resolveLabelName(label));
           name && unit.ports()->checkAction(*name))
    return ir::make(ir::Stmt{.kind = Kind::Action, .range = written.range, .name = name});
  return nullptr;
}

StmtRef StatementChecker::checkInsertOrRemove(const ast::SimpleStatement &written, const ExprRef &set) {
  DataType type = set->type.element();
  OperatorChecker operators = exprChecker.operatorChecker();
  bool isList = set->type.isList();
  ExprRef value = isa<ast::ListExpr>(written.value) && type.isScalar()
                      ? operators.reject(written.value->range, "`+=` and `-=` take one member, without braces",
                                         isList ? "for several, write `l = l + {a, b};`"
                                                : "for several, write `s = s | {a, b};` or `s = s - {a, b};`")
                      : exprChecker.check(*written.value, type);
  if (value && ir::commonType(value->type, set->type))
    value = operators.reject(written.value->range,
                             Twine("`+=` and `-=` take one member, and this is a whole ") + (isList ? "list" : "set"),
                             isList ? "write `l = l + m;`" : "write `s = s | t;` or `s = s - t;`");
  value = operators.convert(value, type, "a member of " + describePlaceForMessage(set));
  bool adds = written.op == ast::BinaryOperator::Add;
  if (adds)
    exprChecker.warnIfOutOfRange(value, type);
  return value ? simpleStmt(adds ? Kind::Insert : Kind::Remove, written.range, set, value) : nullptr;
}

StmtRef StatementChecker::checkAssignment(const ast::SimpleStatement &written) {
  ExprRef target = exprChecker.checkAssignmentTarget(*written.target);
  if (!target) {
    if (written.value && !isa<ast::ListExpr>(written.value))
      exprChecker.check(*written.value);
    return nullptr;
  }
  target = written.op ? unwrapOption(target) : target;
  DataType type = storedType(*target);
  if (!written.op) {
    ExprRef value = exprChecker.checkAs(*written.value, type, describePlaceForMessage(target));
    exprChecker.warnIfOutOfRange(value, type);
    return value && checkCopiesNoPrimitive(*value, analyzer.diagnostics) ? assign(target, value, written.range)
                                                                         : nullptr;
  }
  if (type.isContainer() && written.value &&
      (written.op == ast::BinaryOperator::Add || written.op == ast::BinaryOperator::Subtract))
    return checkInsertOrRemove(written, target);
  ExprRef operand = written.value
                        ? exprChecker.check(*written.value, type.isContainer() ? std::optional(type) : std::nullopt)
                        : ir::number(DynamicAPInt(1), written.opRange);
  if (written.op >= ast::BinaryOperator::Add)
    operand = exprChecker.promotedToInt(operand);
  if (operand && written.op == ast::BinaryOperator::BitAnd)
    if (ExprRef wider = bracesWidenedToInt(*written.value, operand, analyzer))
      operand = wider;
  if (operand && type.isContainer() && !type.isList() && ir::commonType(operand->type, type))
    operand = exprChecker.operatorChecker().convert(
        operand, type.isSet() ? type : DataType::sortedSet(type.element(), operand->type.size()),
        describePlaceForMessage(target));
  if (operand && written.op == ast::BinaryOperator::BitAnd && operand->op == ir::Op::Convert && type.isSet() &&
      operatorMayFail(*operand))
    operand = membersThatFitFlagSet(operand->operands.front(), type);
  ExprRef value = exprChecker.operatorChecker().binary(*written.op, written.opRange, target, operand);
  if (!type.isSortedSet())
    value = exprChecker.operatorChecker().convert(value, type, describePlaceForMessage(target));
  return value ? ir::make({Kind::Update, written.range, {}, {value->operands.back()}, target, value->op}) : nullptr;
}

StmtRef StatementChecker::withMessageOperand(ir::Stmt use, const ast::SimpleStatement &written,
                                             const ChannelModel &channel) {
  analyzer.recorder.recordChannelUse(*written.target, channel.range);
  if (written.value) {
    ExprRef value =
        use.operands.emplace_back(exprChecker.checkAs(*written.value, channel.type, "channel '" + channel.name + "'"));
    exprChecker.warnIfOutOfRange(value, channel.type);
    return value ? ir::make(std::move(use)) : nullptr;
  }
  use.target = exprChecker.checkAssignmentTarget(*written.place, channel.type);
  if (!use.target)
    return nullptr;
  if (channel.type.valueType() == use.target->type ||
      (channel.type.isScalar() && use.target->type.isScalar() &&
       converted(ir::newTemporaryExpr({}, channel.type, {}), use.target->type)))
    return ir::make(std::move(use));
  diagnostics
      .error(use.target->range, "channel '" + channel.name + "' carries values of type " + channel.type.name() +
                                    ", and " + describePlaceForMessage(use.target) + " is of type " +
                                    storedType(*use.target).name())
      .note(channel.range, "the channel is declared here");
  return nullptr;
}

StmtRef StatementChecker::checkSendOrReceive(const ast::SimpleStatement &written, const ir::NameRef &name) {
  if (any_of(name->parts, [](const ir::Name::Part &part) { return !part.index && part.labels.size() != 1; })) {
    diagnostics.error(name->range, "a statement communicates on one channel")
        .note("`select { … or … }` chooses between several");
    return nullptr;
  }
  if (SmallVector<const ChannelModel *, 1> meant = unit.ports()->findChannels(*name); !meant.empty()) {
    const ChannelModel *found = meant.front();
    ChannelModel channel =
        *found; // Copy the channel, since checking a call in the message can reallocate Model::channels.
    bool isOutlet = channel.buffer && &analyzer.model->channels[channel.buffer->writes.front()] == found;
    SmallVector<DataType, 1> types;
    for (const ChannelModel *other : meant)
      if (written.value && !is_contained(types, other->type))
        types.push_back(other->type);
    for (DataType type : types)
      if (type.valueType() != channel.type.valueType())
        channel.type = ir::commonType(channel.type, type).value_or(channel.type);
    if (any_of(types,
               [&](DataType type) { return exprChecker.refusesAmbiguousBraces(*written.value, type, channel.type); }))
      return nullptr;
    if (!written.value || !isOutlet)
      return withMessageOperand(
          {.kind = written.value ? Kind::Send : Kind::Receive, .range = written.range, .name = name}, written, channel);
    diagnostics.error(written.range, "only the buffer writes to '" + channel.name + "'; write to '" +
                                         channel.buffer->declaredName + "'");
    return nullptr;
  }
  // An unknown channel is not always an error. In possibly unreachable code, the statement fails at run time, like an
  // index out of bounds. In a function that is checked without a caller, a call such as `m.f()` may supply a missing
  // prefix.
  StringRef root = written.target->parts.front().name;
  auto mayBeMeant = [&](const ChannelModel &channel) {
    LabelPath path = analyzer.model->labels->path(channel.label);
    return exprChecker.checkContext.defersFailuresToRunTime
               ? root.empty() || is_contained(path, PathPart(root))
               : exprChecker.checkContext.isCheckedWithoutCaller && path.front().text() != root &&
                     is_contained(path, PathPart(root));
  };
  if (any_of(analyzer.model->channels, mayBeMeant))
    return ir::make(ir::Stmt{.kind = Kind::Send, .range = written.range, .operands = {ir::number(0)}, .name = name});
  unit.ports()->reportUnknownChannel(*name, exprChecker.findSymbol(root) || exprChecker.findSharedVariable(root));
  if (written.place)
    exprChecker.checkAssignmentTarget(*written.place);
  else if (!isa<ast::ListExpr>(written.value))
    exprChecker.check(*written.value);
  return nullptr;
}

StmtRef StatementChecker::checkSharedChannelUse(const ast::SimpleStatement &written) {
  bool clears = written.kind == ast::SimpleStatement::Kind::Label;
  const ast::LabelPart &root = written.target->parts.front();
  ArrayRef<ast::LabelPart> indices = written.target->parts.drop_front();
  if (clears && (indices.empty() || indices.back().name != "clear")) {
    diagnostics.error(written.range, "'" + root.name + "' is a channel, which has only `!`, `?` and `.clear`");
    return nullptr;
  }
  indices = indices.drop_back(clears ? 1 : 0);
  ExprRef queue = unit.useSharedVariable({root.name, root.range}, exprChecker.checkContext);
  if (!queue)
    return nullptr;
  const ir::Variable &declared = *queue->variable;
  if (indices.size() != declared.indexTypes.size() || !all_of(indices, isSingleIndex)) {
    diagnostics
        .error(written.target->range,
               "the channel '" + root.name + "' needs one value in brackets for each of its indices")
        .note(declared.range, "it is declared here; `choose` picks one of several channels");
    return nullptr;
  }
  for (auto [part, type] : zip(indices, declared.indexTypes)) {
    ExprRef index = exprChecker.checkAs(*part.index.low, type, "this index of '" + root.name + "'");
    if (!index)
      return nullptr;
    exprChecker.warnIfOutOfRange(index, type);
    queue = elementOf(queue, ordinalOf(index));
  }
  ir::Stmt use{clears ? Kind::Clear : written.value ? Kind::Enqueue : Kind::Dequeue, written.range, {}, {queue}};
  return clears ? ir::make(std::move(use))
                : withMessageOperand(std::move(use), written,
                                     {LabelTable::Tau, declared.name, queue->type.element(), declared.range});
}

} // namespace tenon
