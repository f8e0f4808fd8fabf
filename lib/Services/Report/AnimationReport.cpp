//===- AnimationReport.cpp - JSON output of an animation ------------------===//

#include "tenon/Services/Report/AnimationReport.h"

#include "RunJson.h"

#include "tenon/Config/Version.h"
#include "tenon/Support/FileEncoding.h"

using namespace llvm;

namespace tenon {

/// Writes the JSON members that are common to an executed step (Run::Step) and an enabled move (Animation::Move).
template <typename Event>
static void writeEvent(json::OStream &json, size_t index, const Event &event, const std::string &shown) {
  json.attribute("number", index + 1);
  json.attribute("action", toValidUtf8(event.action));
  if (!event.hiddenAction.empty())
    json.attribute("hidden_action", toValidUtf8(event.hiddenAction));
  if (!shown.empty())
    json.attribute("shown", toValidUtf8(shown));
  writeStringArray(json, "movers", event.movers);
}

static void writeValues(json::OStream &json, ArrayRef<Valuation> values) {
  json.attributeBegin("values");
  writeJson(values, json);
  json.attributeEnd();
}

static void writeCurrentState(json::OStream &json, ArrayRef<size_t> offered, const Animation &animation,
                              Lowering &lowering) {
  json.attribute("length", animation.trace().size());
  writeObjects(json, "components", animation.statesWithParts(), [&](const auto &component) {
    json.attribute("name", toValidUtf8(component.first));
    json.attribute("state", toValidUtf8(component.second));
  });
  writeValues(json, animation.values());
  std::vector<Animation::Move> moves = animation.moves();
  writeObjects(json, "moves", offered, [&](size_t index) {
    writeEvent(json, index, moves[index], moves[index].text);
    json.attribute("takes_value", moves[index].takesValue);
    json.attribute("leads_to_error", moves[index].leadsToError);
  });
  writeObjects(json, "violated", animation.breaches(), [&](const Animation::Breach &breach) {
    json.attribute("property", toValidUtf8(breach.property));
    json.attribute("step", breach.steps);
  });
  if (animation.ending() == Run::Ending::Unfinished)
    return;
  Run run = animation.run();
  addSourceInfo(&run, lowering);
  writeEnding(json, run);
}

void writeJson(const AnimationReply &reply, const Animation &animation, Lowering &lowering, raw_ostream &os) {
  json::OStream json(os);
  json.object([&] {
    json.attribute("tool", "tenon");
    json.attribute("version", TENON_VERSION_STRING);
    json.attribute("system", toValidUtf8(reply.system));
    json.attribute("command", reply.command ? json::Value(toValidUtf8(*reply.command)) : json::Value(nullptr));
    if (reply.errorMessage)
      json.attribute("error", toValidUtf8(*reply.errorMessage));
    writeObjects(json, "steps", reply.stepIndices, [&](size_t index) {
      Run::Step step = animation.trace()[index];
      addSourceInfo(step, lowering);
      writeEvent(json, index, step, step.text + step.traceNotes);
      writeValues(json, step.values);
      json.attribute("sources", sourceLocationsOf(step));
    });
    writeCurrentState(json, reply.enabledMoveIndices, animation, lowering);
    json.attribute("text", toValidUtf8(reply.text));
    writeDiagnostics(reply.diagnostics, json);
  });
  os << '\n';
}

} // namespace tenon
