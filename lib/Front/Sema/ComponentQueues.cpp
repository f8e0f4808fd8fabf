//===- ComponentQueues.cpp - The uses of shared channels with buffers -----===//

#include "ComponentElaborator.h"

using namespace llvm;

namespace tenon {
namespace {

/// Makes the statements for one queue. Free places hold the least value, so that equal contents are one state.
class QueueStatements {
public:
  QueueStatements(const DataTarget &queue, const ast::ChannelDefinition &channel, DataTyper &typer)
      : channel(channel), typer(typer), length(memberOf(queue, 0)), rows{memberOf(queue, 1)},
        capacity(rows.front().type.size) {
    if (channel.duplicating)
      rows.push_back(memberOf(queue, 2));
  }

  StatementRef write(const DataExprRef &value) {
    std::vector<StatementRef> fates{insert({value, truthValue(false)})};
    if (channel.duplicating)
      fates.push_back(insert({value, truthValue(true)}));
    if (channel.lossy)
      fates.push_back(makeStatement(Statement::Kind::Block, {}));
    return makeStatement(Statement::Kind::Block, {},
                         {makeAssume(DataTyper::negation(isFilled(capacity - 1))), anyOf(fates)});
  }

  StatementRef read(const DataTarget &message) {
    std::vector<StatementRef> ways;
    for (uint32_t i = 0; i < (channel.reordering ? capacity : 1); ++i)
      ways.push_back(
          makeStatement(Statement::Kind::Block, {},
                        {makeAssume(isFilled(i)), makeAssign(message, valueAt(at(rows.front(), i)), {}), remove(i)}));
    return anyOf(ways);
  }

private:
  static DataTarget at(const DataTarget &row, uint32_t i) { return elementOf(row, numberValue(i)); }
  static StatementRef anyOf(const std::vector<StatementRef> &ways) {
    return ways.size() == 1 ? ways.front() : makeStatement(Statement::Kind::Select, {}, ways);
  }
  DataExprRef isFilled(uint32_t i) { return typer.compute(DataOp::Less, numberValue(i), valueAt(length)); }

  /// The ranges alone show that the new length fits, so the step needs no way to ERROR.
  StatementRef grow(bool isUp) {
    DataExprRef value = numberValue(isUp ? 1 : 0);
    for (uint32_t i = 1; i < capacity; ++i)
      value = choiceOf(isFilled(isUp ? i - 1 : i), numberValue(isUp ? i + 1 : i), value);
    return makeAssign(length, value, {});
  }

  /// Whether there is a message at this place that stays in front of a new one.
  DataExprRef stays(uint32_t i, const DataExprRef &value) {
    DataExprRef isAtMost = truthValue(true);
    std::vector<DataExprRef> old = scalarsOf(valueAt(at(rows.front(), i))), fresh = scalarsOf(value);
    for (size_t k = channel.reordering ? old.size() : 0; k-- > 0;) {
      DataExprRef a = typer.ordinalOf(old[k]), b = typer.ordinalOf(fresh[k]);
      isAtMost = choiceOf(typer.compute(DataOp::Equal, a, b), isAtMost, typer.compute(DataOp::Less, a, b));
    }
    return bothOf(isFilled(i), isAtMost);
  }

  StatementRef insert(ArrayRef<DataExprRef> values) {
    std::vector<StatementRef> parts;
    for (uint32_t i = capacity; i-- > 0;)
      for (size_t row = rows.size(); row-- > 0;) {
        DataExprRef old = valueAt(at(rows[row], i)), value = values[row];
        if (i > 0)
          value =
              choiceOf(stays(i - 1, values.front()), value, channel.reordering ? valueAt(at(rows[row], i - 1)) : old);
        parts.push_back(makeAssign(at(rows[row], i), choiceOf(stays(i, values.front()), old, value), {}));
      }
    parts.push_back(grow(/*isUp=*/true));
    return makeStatement(Statement::Kind::Block, {}, std::move(parts));
  }

  StatementRef remove(uint32_t position) {
    std::shared_ptr<Statement> removal = makeStatement(Statement::Kind::Block, {}, {grow(/*isUp=*/false)});
    for (const DataTarget &row : rows)
      for (uint32_t i = position; i < capacity; ++i)
        removal->children.push_back(
            makeAssign(at(row, i), i + 1 < capacity ? valueAt(at(row, i + 1)) : leastOf(row.type.element()), {}));
    if (!channel.duplicating)
      return removal;
    removal =
        makeStatement(Statement::Kind::If, {}, {makeAssign(at(rows.back(), position), truthValue(false), {}), removal});
    removal->condition = valueAt(at(rows.back(), position));
    return removal;
  }

  const ast::ChannelDefinition &channel;
  DataTyper &typer;
  DataTarget length;
  std::vector<DataTarget> rows; ///< The items, and perhaps which of them will be read twice.
  uint32_t capacity;
};

} // namespace

/// `parts` gets the statements that check the indices, and keep them while the step changes what they are made of.
std::optional<DataTarget> ComponentElaborator::queueAt(const ast::LabelElement &label,
                                                       std::vector<StatementRef> &parts) {
  const ast::LabelPart &root = label.parts.front();
  const SharedDeclaration &declared = analyzer.shared->at(root.name);
  Symbol symbol = *findVariable({root.name, root.range});
  if (symbol.isBroken)
    return std::nullopt;
  Operands indices = indicesOf(&label);
  if (indices.size() != declared.indices.size() || label.parts.size() != indices.size() + 1) {
    diagnostics
        .error(label.range, "the channel '" + root.name + "' needs one value in brackets for each of its indices")
        .note(declared.range, "it is declared here; `choose` picks one of several channels");
    return std::nullopt;
  }
  DataTarget queue = wholeOf(symbol.variable, symbol.type, label.range);
  for (auto [written, type] : zip(indices, declared.indices)) {
    DataExprRef index = typer.typeAs(*written, type, "this index of '" + root.name + "'");
    if (!index)
      return std::nullopt;
    warnOutside(index, type);
    DataTarget kept = addTemporary("index", type, written->range);
    parts.push_back(makeAssign(kept, index, written->range));
    queue = elementOf(queue, typer.ordinalOf(valueAt(kept)));
  }
  return queue;
}

ComponentElaborator::Flow ComponentElaborator::useQueue(const ast::SimpleStatement &step) {
  bool clears = step.kind == ast::SimpleStatement::Kind::Label;
  ArrayRef<ast::LabelPart> name = step.target->parts;
  if (clears && (name.size() == 1 || name.back().name != "clear")) {
    diagnostics.error(step.range, "'" + name.front().name + "' is a channel, which has only `!`, `?` and `.clear`");
    return {};
  }
  std::vector<StatementRef> parts;
  std::optional<DataTarget> queue = queueAt({step.target->range, name.drop_back(clears ? 1 : 0)}, parts);
  if (!queue)
    return {};
  QueueStatements statements(*queue, *analyzer.shared->at(name.front().name).channel, typer);
  DataTarget message = addTemporary("message", memberOf(*queue, 1).type.element(), step.target->range);
  if (clears) {
    parts.push_back(makeAssign(*queue, leastOf(queue->type), step.range));
  } else if (step.value) {
    DataExprRef value = typer.typeAs(*step.value, message.type, "channel '" + name.front().name + "'");
    warnOutside(value, message.type);
    parts.insert(parts.end(), {makeAssign(message, value, step.range), statements.write(valueAt(message))});
  } else if (std::optional<DataTarget> target = place(*step.place, &message.type)) {
    if (isSharedPlace(*target))
      component.sharedTogether.emplace_back(queue->variable - FirstShared, target->variable - FirstShared);
    if (target->index && !target->index->isConstant()) {
      DataTarget index = addTemporary("index", {}, step.range);
      parts.push_back(makeAssign(index, dependingOn(valueAt(*target), target->index), step.range));
      target->index = valueAt(index);
    }
    parts.push_back(statements.read(message));
    parts.push_back(
        makeAssign(*target, typer.convert(valueAt(message), target->type, nameOfPlace(*target)), step.range));
  }
  DataAction action = makeAtomic(step.range, std::move(parts));
  action.chosen = chosenValues();
  return {makeAction(std::move(action))};
}

} // namespace tenon
