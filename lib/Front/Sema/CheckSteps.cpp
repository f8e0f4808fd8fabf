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

static std::string nameOfPlace(const ExprRef &place) {
  return (indicesOf(*place).empty() ? "variable '" : "'") + writtenText(place->range).str() + "'";
}

StmtRef StatementChecker::step(const ast::SimpleStatement &written, SMRange range) {
  using Syntax = ast::SimpleStatement::Kind;
  StringRef root = written.target->parts.front().name;
  if (written.kind == Syntax::Assign || written.kind == Syntax::Step)
    return assignment(written);
  if (root == HoleSpelling) { // Give a hole a dummy statement, so that the code around it still gets its types.
    analyzer.diagnostics.error(written.range, "a hole does nothing");
    return simple(Kind::Assert, written.range, nullptr, ir::truth(true));
  }
  bool callsMutex = written.kind == Syntax::Call && written.target->parts.size() > 1 && values.isMutex(root) &&
                    is_contained({"lock", "unlock"}, written.target->parts.back().name);
  if (written.kind == Syntax::Call && !callsMutex) {
    ExprRef call = values.call(*written.target, written.arguments, range, /*needsValue=*/false);
    return call ? simple(Kind::Evaluate, written.range, nullptr, call) : nullptr;
  }
  if (!unit.ports()) {
    unit.refuseEffect(written.range);
    return nullptr;
  }
  if (callsMutex)
    return callMutex(written, range);
  if (values.isQueue(root))
    return useQueue(written);
  if (written.kind == Syntax::Label)
    return action(written);
  ir::NameRef name = values.withPrefix(values.nameOf(*written.target));
  return name ? communication(written, name) : nullptr;
}

StmtRef StatementChecker::action(const ast::SimpleStatement &written) {
  const ast::LabelElement &label = *written.target;
  StringRef root = analyzer.isInLibrary(label.range) ? StringRef() : label.parts.front().name;
  if (values.isMutex(root))
    values.refuseMutex(root, label.range, "it has no actions");
  else if (const ir::Variable *object = values.variableNamed(root);
           object && (object->isCond || object->type.innermost() == ir::threadType()))
    diagnostics.error(label.range, "'" + root + "' has calls, and no actions")
        .note(object->isCond ? "a call has parentheses: `c.wait(m);`, `c.signal();` or `c.broadcast();`"
                             : "a call has parentheses: `t.join();`");
  else if (values.find(root) || values.findShared(root))
    diagnostics.error(label.range, "a variable is no statement").note("an assignment is written `" + root + " = …;`");
  else if (unit.isInComponentScope() && unit.ownFunction(root))
    diagnostics.error(label.range, "'" + root + "' is a function: call it with its arguments, `" + root + "(…);`");
  else if (ir::NameRef name = values.withPrefix(values.nameOf(label)); name && unit.ports()->checkAction(*name))
    return ir::make(ir::Stmt{.kind = Kind::Action, .range = written.range, .name = name});
  return nullptr;
}

StmtRef StatementChecker::changeMember(const ast::SimpleStatement &written, const ExprRef &set) {
  DataType type = set->type.element();
  OperatorChecker operators = values.operators();
  bool isList = set->type.isList();
  ExprRef value = isa<ast::ListExpr>(written.value) && type.isScalar()
                      ? operators.reject(written.value->range, "`+=` and `-=` take one member, without braces",
                                         isList ? "for several, write `l = l + {a, b};`"
                                                : "for several, write `s = s | {a, b};` or `s = s - {a, b};`")
                      : values.check(*written.value, type);
  if (value && ir::commonType(value->type, set->type))
    value = operators.reject(written.value->range,
                             Twine("`+=` and `-=` take one member, and this is a whole ") + (isList ? "list" : "set"),
                             isList ? "write `l = l + m;`" : "write `s = s | t;` or `s = s - t;`");
  value = operators.convert(value, type, "a member of " + nameOfPlace(set));
  bool adds = written.op == ast::BinaryOperator::Add;
  if (adds)
    values.warnOutside(value, type);
  return value ? simple(adds ? Kind::Insert : Kind::Remove, written.range, set, value) : nullptr;
}

StmtRef StatementChecker::assignment(const ast::SimpleStatement &written) {
  ExprRef target = values.place(*written.target);
  if (!target) {
    if (written.value && !isa<ast::ListExpr>(written.value))
      values.check(*written.value);
    return nullptr;
  }
  target = written.op ? unwrapped(target) : target;
  DataType type = storedType(*target);
  if (!written.op) {
    ExprRef value = values.checkAs(*written.value, type, nameOfPlace(target));
    values.warnOutside(value, type);
    return value && checkCopiesNoPrimitive(*value, analyzer.diagnostics) ? assign(target, value, written.range)
                                                                         : nullptr;
  }
  if (type.isContainer() && written.value &&
      (written.op == ast::BinaryOperator::Add || written.op == ast::BinaryOperator::Subtract))
    return changeMember(written, target);
  ExprRef operand = written.value
                        ? values.check(*written.value, type.isContainer() ? std::optional(type) : std::nullopt)
                        : ir::number(DynamicAPInt(1), written.opRange);
  if (written.op >= ast::BinaryOperator::Add)
    operand = values.promotedToInt(operand);
  if (operand && written.op == ast::BinaryOperator::BitAnd)
    if (ExprRef wider = widenedToInt(*written.value, operand, analyzer))
      operand = wider;
  if (operand && type.isContainer() && !type.isList() && ir::commonType(operand->type, type))
    operand = values.operators().convert(
        operand, type.isSet() ? type : DataType::sortedSet(type.element(), operand->type.size()), nameOfPlace(target));
  if (operand && written.op == ast::BinaryOperator::BitAnd && operand->op == ir::Op::Convert && type.isSet() &&
      failsByItself(*operand))
    operand = fittingMembersOf(operand->operands.front(), type);
  ExprRef value = values.operators().binary(*written.op, written.opRange, target, operand);
  if (!type.isSortedSet())
    value = values.operators().convert(value, type, nameOfPlace(target));
  return value ? ir::make({Kind::Update, written.range, {}, {value->operands.back()}, target, value->op}) : nullptr;
}

StmtRef StatementChecker::withMessage(ir::Stmt use, const ast::SimpleStatement &written, const ChannelModel &channel) {
  analyzer.recorder.channel(*written.target, channel.range);
  if (written.value) {
    ExprRef value =
        use.operands.emplace_back(values.checkAs(*written.value, channel.type, "channel '" + channel.name + "'"));
    values.warnOutside(value, channel.type);
    return value ? ir::make(std::move(use)) : nullptr;
  }
  use.target = values.place(*written.place, channel.type);
  if (!use.target)
    return nullptr;
  if (channel.type.valueType() == use.target->type ||
      (channel.type.isScalar() && use.target->type.isScalar() &&
       converted(ir::temporary({}, channel.type, {}), use.target->type)))
    return ir::make(std::move(use));
  diagnostics
      .error(use.target->range, "channel '" + channel.name + "' carries values of type " + channel.type.name() +
                                    ", and " + nameOfPlace(use.target) + " is of type " +
                                    storedType(*use.target).name())
      .note(channel.range, "the channel is declared here");
  return nullptr;
}

StmtRef StatementChecker::communication(const ast::SimpleStatement &written, const ir::NameRef &name) {
  if (any_of(name->parts, [](const ir::Name::Part &part) { return !part.index && part.labels.size() != 1; })) {
    diagnostics.error(name->range, "a statement communicates on one channel")
        .note("`select { … or … }` chooses between several");
    return nullptr;
  }
  if (SmallVector<const ChannelModel *, 1> meant = unit.ports()->findChannels(*name); !meant.empty()) {
    const ChannelModel *found = meant.front();
    ChannelModel channel = *found; // Copy the channel, since checking a call in the message can reallocate Model::channels.
    bool isOutlet = channel.buffer && &analyzer.model->channels[channel.buffer->writes.front()] == found;
    SmallVector<DataType, 1> types;
    for (const ChannelModel *other : meant)
      if (written.value && !is_contained(types, other->type))
        types.push_back(other->type);
    for (DataType type : types)
      if (type.valueType() != channel.type.valueType())
        channel.type = ir::commonType(channel.type, type).value_or(channel.type);
    if (any_of(types, [&](DataType type) { return values.refusesAmbiguousBraces(*written.value, type, channel.type); }))
      return nullptr;
    if (!written.value || !isOutlet)
      return withMessage({.kind = written.value ? Kind::Send : Kind::Receive, .range = written.range, .name = name},
                         written, channel);
    diagnostics.error(written.range, "only the buffer writes to '" + channel.name + "'; write to '" +
                                         channel.buffer->declaredName + "'");
    return nullptr;
  }
  // An unknown channel is not always an error. In possibly unreachable code, the statement fails at run time, like an index out of bounds. In a function that is checked without a caller, a call such as `m.f()` may supply a missing prefix.
  StringRef root = written.target->parts.front().name;
  auto mayBeMeant = [&](const ChannelModel &channel) {
    LabelPath path = analyzer.model->labels->path(channel.label);
    return values.checkContext.defersFailures
               ? root.empty() || is_contained(path, PathPart(root))
               : values.checkContext.lacksCaller && path.front().text() != root && is_contained(path, PathPart(root));
  };
  if (any_of(analyzer.model->channels, mayBeMeant))
    return ir::make(ir::Stmt{.kind = Kind::Send, .range = written.range, .operands = {ir::number(0)}, .name = name});
  unit.ports()->reportNoChannel(*name, values.find(root) || values.findShared(root));
  if (written.place)
    values.place(*written.place);
  else if (!isa<ast::ListExpr>(written.value))
    values.check(*written.value);
  return nullptr;
}

StmtRef StatementChecker::useQueue(const ast::SimpleStatement &written) {
  bool clears = written.kind == ast::SimpleStatement::Kind::Label;
  const ast::LabelPart &root = written.target->parts.front();
  ArrayRef<ast::LabelPart> indices = written.target->parts.drop_front();
  if (clears && (indices.empty() || indices.back().name != "clear")) {
    diagnostics.error(written.range, "'" + root.name + "' is a channel, which has only `!`, `?` and `.clear`");
    return nullptr;
  }
  indices = indices.drop_back(clears ? 1 : 0);
  ExprRef queue = unit.sharedVariable({root.name, root.range}, values.checkContext);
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
    ExprRef index = values.checkAs(*part.index.low, type, "this index of '" + root.name + "'");
    if (!index)
      return nullptr;
    values.warnOutside(index, type);
    queue = elementOf(queue, ordinalOf(index));
  }
  ir::Stmt use{clears ? Kind::Clear : written.value ? Kind::Enqueue : Kind::Dequeue, written.range, {}, {queue}};
  return clears ? ir::make(std::move(use))
                : withMessage(std::move(use), written,
                              {LabelTable::Tau, declared.name, queue->type.element(), declared.range});
}

} // namespace tenon
