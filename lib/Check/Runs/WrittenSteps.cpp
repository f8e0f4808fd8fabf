//===- WrittenSteps.cpp - Printing steps in source syntax -----------------===//

#include "Recorder.h"
#include "StepMarks.h"

#include "tenon/Lower/Processes/StateNames.h"

using namespace llvm;

namespace tenon {

/// Returns the range of the statement with which a move receives from a buffer. The range is invalid for any other
/// move.
static SMRange rangeOfBufferReceive(const ProgramSystem &system, const ConcreteMove &move) {
  if (!programAt(system, move.movers.front().first).isBuffer)
    return {};
  for (auto mover : move.movers)
    if (const ProgramTransition &transition = transitionAt(system, mover);
        transition.action.kind == ActionKind::Read && programAt(system, mover.first).sourceLtsName.empty())
      return transition.range;
  return {};
}

static bool areAllProcesses(const ProgramSystem &system, ArrayRef<std::pair<uint32_t, uint32_t>> movers) {
  return all_of(movers, [&](auto mover) {
    return mover.first == system.components.size() || !programAt(system, mover.first).sourceLtsName.empty();
  });
}

std::string withBracketedIndices(std::string text, const ProgramSystem &system,
                                 ArrayRef<std::pair<uint32_t, uint32_t>> movers) {
  if (areAllProcesses(system, movers))
    return text;
  LabelPath label = system.labels->path(transitionAt(system, movers.front()).action.label);
  const std::string dotted = dottedText(label);
  size_t at = text.find(dotted);
  return at == std::string::npos ? text : text.replace(at, dotted.size(), sourceName(label));
}

void useSourceSpelling(Run &run) {
  const ProgramSystem &system = *run.programs;
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle)) {
    if (step.programMove.movers.empty())
      continue;
    SMRange receive = rangeOfBufferReceive(system, step.programMove);
    std::string text = receive.isValid()
                           ? shortSourceText(receive)
                           : withBracketedIndices(step.textWithoutReads(), system, step.programMove.movers);
    if (text != step.textWithoutReads()) {
      step.text = std::move(text);
      step.traceNotes.clear();
    }
  }
}

} // namespace tenon
