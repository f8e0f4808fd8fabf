//===- Buffers.cpp - Buffered channels as components ----------------------===//

#include "Buffers.h"
#include "ComponentSummary.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Passes/Passes.h"
#include "tenon/IR/Passes/QueueCode.h"

#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon {

/// Builds the code of a buffer. Each of its steps ends by copying the contents into the mirrors in `views`.
static ir::Unit codeOfBuffer(const ComponentModel &buffer, DataType type, ArrayRef<ir::ExprRef> views = {}) {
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
    for (const ir::ExprRef &view : views)
      for (auto [number, field] : enumerate(fields))
        statements.push_back(simple(Kind::Store, {}, memberOf(view, static_cast<uint32_t>(number)), field));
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
  for (uint32_t place = 0; place < queue.readableSlots(); ++place)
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

static std::string rootOfView(const ir::Variable &view, unsigned copy) {
  return copy == 0 ? view.name : view.name + "#" + std::to_string(copy);
}

/// The columns get names that no source can spell, since the buffer itself already has `c.length`.
void nameMirror(ComponentModel &component, StringRef root, const ir::Variable &view, unsigned copy) {
  for (VariableModel &column : component.shared)
    if (column.written.root == root) {
      column.name = "_" + std::to_string(copy) + "_" + view.name + column.name.substr(column.name.find('.'));
      column.written.root = rootOfView(view, copy);
      column.isScratch = true;
    }
}

ComponentModel withMirrors(ComponentModel buffer, ArrayRef<MirrorPlace> places, DiagnosticEngine &diagnostics) {
  MapVector<std::pair<const ir::Variable *, unsigned>, ir::VariableRef> copies;
  std::vector<ir::ExprRef> views;
  for (const MirrorPlace &place : places) {
    ir::VariableRef &copy = copies[{place.view.get(), place.copy}];
    if (!copy) {
      auto variable = std::make_shared<ir::Variable>(*place.view);
      variable->name = rootOfView(*place.view, place.copy);
      copy = std::move(variable);
    }
    ir::ExprRef &view = views.emplace_back(ir::use(copy));
    for (uint32_t position : place.positions)
      view = partOf(view, position);
  }
  ir::Unit code = codeOfBuffer(buffer, places.front().view->type.innermost(), views);
  append_range(code.shared, make_second_range(copies));
  runPasses(code, {diagnostics});
  adoptCode(buffer, std::move(code));
  for (const auto &[key, variable] : copies)
    nameMirror(buffer, variable->name, *key.first, key.second);
  for (uint32_t position = 1; position < buffer.shared.size(); ++position)
    buffer.sharedTogether.emplace_back(0, position);
  return buffer;
}

} // namespace tenon
