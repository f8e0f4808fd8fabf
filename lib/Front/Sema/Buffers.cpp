//===- Buffers.cpp - Buffered channels as components ----------------------===//

#include "Buffers.h"
#include "ComponentSummary.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Passes/Passes.h"
#include "tenon/IR/Passes/QueueCode.h"

#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon {

/// Builds the code of a buffer. Each of its steps ends by copying the contents into the mirrors in `mirrors`.
static ir::Unit codeOfBuffer(const ComponentModel &buffer, DataType type, ArrayRef<ir::ExprRef> mirrors = {}) {
  using Kind = ir::Stmt::Kind;
  using SendOutcome = ir::QueueCode::SendOutcome;
  std::vector<ir::ExprRef> fields;
  std::vector<ir::StmtRef> declarations;
  for (auto [name, field] : zip(type.memberNames(), type.parts())) {
    std::shared_ptr<ir::Variable> variable = ir::newVariable(name, field, ir::Storage::Own, buffer.range);
    variable->initial = ir::literalNearestZero(field)->constant;
    declarations.push_back(simpleStmt(Kind::Declare, {}, fields.emplace_back(ir::variableExpr(variable))));
  }
  ir::QueueCode queue(type, fields, /*isSorted=*/false);
  ir::State state{.name = "Buffer", .isIdle = true};
  auto add = [&](std::vector<ir::StmtRef> statements) {
    for (const ir::ExprRef &mirror : mirrors)
      for (auto [number, field] : enumerate(fields))
        statements.push_back(simpleStmt(Kind::Store, {}, memberOf(mirror, static_cast<uint32_t>(number)), field));
    state.transitions.push_back({ir::atomic(buffer.range, std::move(statements))});
  };
  ir::ExprRef message = ir::newTemporaryExpr("message", type.element(), {});
  for (SendOutcome fate : queue.sendOutcomes()) {
    StringRef remark = fate == SendOutcome::Lost ? "lost" : fate == SendOutcome::Duplicated ? "duplicated" : "";
    add({assume(queue.hasRoom()),
         ir::make(ir::Stmt{
             .kind = Kind::Receive, .target = message, .channel = buffer.reads.front(), .traceRemark = remark}),
         queue.insert(message, fate)});
  }
  for (uint32_t place = 0; place < queue.readableSlotCount(); ++place)
    add({assume(queue.isSlotInUse(place)),
         ir::make(ir::Stmt{.kind = Kind::Send, .operands = {queue.messageAt(place)}, .channel = buffer.writes.front()}),
         queue.remove(place)});
  add({ir::make(ir::Stmt{.kind = Kind::Action, .labels = buffer.alphabet}), queue.clear()});
  return {.name = buffer.name, .stage = ir::Stage::Restart, .body = ir::block({}, declarations), .states = {state}};
}

std::shared_ptr<const ComponentModel> makeBuffer(const Model &model, uint32_t input, uint32_t output, DataType queue,
                                                 const ast::ChannelDefinition &definition,
                                                 DiagnosticEngine &diagnostics) {
  const ChannelModel &channel = model.channels[input];
  auto buffer = std::make_shared<ComponentModel>();
  buffer->name = "buffer " + std::to_string(queue.size()) + (definition.lossy ? " lossy" : "") +
                 (definition.duplicating ? " duplicating" : "") + (definition.reordering ? " reordering" : "");
  buffer->declaredName = channel.name;
  buffer->range = buffer->extended = channel.range;
  buffer->definitionRange = definition.range;
  buffer->isAutomaton = buffer->isBuffer = true;
  buffer->reads = {input};
  buffer->writes = {output};
  buffer->alphabet = {model.labels->extended(channel.label, PathPart(channel.bufferWord("clear")))};
  ir::Unit code = codeOfBuffer(*buffer, queue);
  runPasses(code, {diagnostics});
  storeLoweredCode(*buffer, std::move(code));
  return buffer;
}

static std::string nameOfMirrorCopy(const ir::Variable &mirror, unsigned copy) {
  return copy == 0 ? mirror.name : mirror.name + "#" + std::to_string(copy);
}

/// The mirror's columns get names that cannot occur in source text, so that they do not clash with the buffer's own
/// `c.length`.
void renameMirrorColumns(ComponentModel &component, StringRef root, const ir::Variable &mirror, unsigned copy) {
  for (VariableModel &column : component.shared)
    if (column.sourcePath.variableName == root) {
      column.name = "_" + std::to_string(copy) + "_" + mirror.name + column.name.substr(column.name.find('.'));
      column.sourcePath.variableName = nameOfMirrorCopy(mirror, copy);
      column.isScratch = true;
    }
}

ComponentModel withCopiesToMirrors(ComponentModel buffer, ArrayRef<MirrorPlace> places, DiagnosticEngine &diagnostics) {
  MapVector<std::pair<const ir::Variable *, unsigned>, ir::VariableRef> copies;
  std::vector<ir::ExprRef> mirrors;
  for (const MirrorPlace &place : places) {
    ir::VariableRef &copy = copies[{place.mirror.get(), place.copyNumber}];
    if (!copy) {
      auto variable = std::make_shared<ir::Variable>(*place.mirror);
      variable->name = nameOfMirrorCopy(*place.mirror, place.copyNumber);
      copy = std::move(variable);
    }
    ir::ExprRef &mirror = mirrors.emplace_back(ir::variableExpr(copy));
    for (uint32_t position : place.arrayIndices)
      mirror = partOf(mirror, position);
  }
  ir::Unit code = codeOfBuffer(buffer, places.front().mirror->type.innermostElement(), mirrors);
  append_range(code.sharedVariables, make_second_range(copies));
  runPasses(code, {diagnostics});
  storeLoweredCode(buffer, std::move(code));
  for (const auto &[key, variable] : copies)
    renameMirrorColumns(buffer, variable->name, *key.first, key.second);
  for (uint32_t position = 1; position < buffer.shared.size(); ++position)
    buffer.sharedTogether.emplace_back(0, position);
  return buffer;
}

} // namespace tenon
