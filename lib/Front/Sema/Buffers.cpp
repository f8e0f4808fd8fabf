//===- Buffers.cpp - Buffered channels as components ----------------------===//

#include "Buffers.h"
#include "ComponentSummary.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Passes/Passes.h"
#include "tenon/IR/Passes/QueueCode.h"

using namespace llvm;

namespace tenon {

static ir::Unit codeOfBuffer(const ComponentModel &buffer, DataType type) {
  using Kind = ir::Stmt::Kind;
  using Fate = ir::QueueCode::Fate;
  std::vector<ir::ExprRef> fields;
  std::vector<ir::StmtRef> declarations;
  for (auto [name, field] : zip(type.members(), type.parts())) {
    std::shared_ptr<ir::Variable> variable = ir::newVariable(name, field, ir::Storage::Own, buffer.range);
    variable->initial = ir::leastOf(field)->constant;
    declarations.push_back(simple(Kind::Declare, {}, fields.emplace_back(ir::use(variable))));
  }
  ir::QueueCode queue(type, fields, /*isSorted=*/false);
  ir::State state{.name = "Buffer", .isIdle = true};
  auto add = [&](std::vector<ir::StmtRef> statements) {
    state.transitions.push_back({ir::atomic(buffer.range, std::move(statements))});
  };
  ir::ExprRef message = ir::temporary("message", type.element(), {});
  for (Fate fate : queue.fates()) {
    StringRef remark = fate == Fate::Lost ? "lost" : fate == Fate::Duplicated ? "duplicated" : "";
    add({assume(queue.hasRoom()),
         ir::make(
             ir::Stmt{.kind = Kind::Receive, .target = message, .channel = buffer.reads.front(), .remark = remark}),
         queue.insert(message, fate)});
  }
  for (uint32_t place = 0; place < queue.readablePlaces(); ++place)
    add({assume(queue.isFilled(place)),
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
  adoptCode(*buffer, std::move(code));
  return buffer;
}

} // namespace tenon
