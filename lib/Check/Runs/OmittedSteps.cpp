//===- OmittedSteps.cpp - The middle of a long run ------------------------===//

#include "tenon/Check/Runs/OmittedSteps.h"

#include "Recorder.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

void StepLog::append(const Step &step) {
  encodedNetworkSteps.insert(encodedNetworkSteps.end(),
                             {step.label, step.visibleLabel, static_cast<uint32_t>(step.movers.size())});
  for (auto [mover, target] : zip(step.movers, step.targets))
    encodedNetworkSteps.insert(encodedNetworkSteps.end(), {mover, target});
}

Step StepLog::readNetworkStep(size_t &word) const {
  Step step;
  step.label = encodedNetworkSteps[word++];
  step.visibleLabel = encodedNetworkSteps[word++];
  for (uint32_t left = encodedNetworkSteps[word++]; left > 0; --left) {
    step.movers.push_back(encodedNetworkSteps[word++]);
    step.targets.push_back(encodedNetworkSteps[word++]);
  }
  return step;
}

static bool isSummary(const Run::Step &step) {
  return step.omittedSteps != nullptr;
}

bool hasOmittedSteps(const Run &run) {
  return any_of(run.trace, isSummary) || any_of(run.cycle, isSummary);
}

size_t lengthOf(ArrayRef<Run::Step> steps) {
  size_t length = 0;
  for (const Run::Step &step : steps)
    length += step.representedStepCount();
  return length;
}

size_t Run::Step::representedStepCount() const {
  return omittedSteps ? omittedSteps->stepCount : 1;
}

static void forEachOmittedChunk(const Run::Omission &omission, function_ref<void(ArrayRef<Run::Step>, size_t)> visit) {
  for (StepLog::Checkpoint at = omission.log->start; at.position < omission.stepCount;) {
    size_t first = at.position;
    Run piece = Recorder::expandLoggedChunk(*omission.log, at,
                                            std::min(omission.stepCount, first + tuning::OmittedStepsPerChunk));
    for (const auto &mark : omission.annotators)
      mark(piece, first);
    visit(ArrayRef(piece.trace).drop_front(), first);
  }
}

void forEachStepChunk(ArrayRef<Run::Step> steps, function_ref<void(ArrayRef<Run::Step>, size_t)> visit) {
  for (size_t done = 0; !steps.empty();) {
    ArrayRef<Run::Step> part = isSummary(steps.front()) ? steps.take_front() : steps.take_until(isSummary);
    if (isSummary(part.front()) && part.front().omittedSteps->log)
      forEachOmittedChunk(*part.front().omittedSteps,
                          [&](ArrayRef<Run::Step> piece, size_t first) { visit(piece, done + first); });
    else
      visit(part, done);
    done += lengthOf(part);
    steps = steps.drop_front(part.size());
  }
}

void forEachStep(ArrayRef<Run::Step> steps, function_ref<void(const Run::Step &)> visit) {
  forEachStepChunk(steps, [&](ArrayRef<Run::Step> piece, size_t) { for_each(piece, visit); });
}

InternedVector<ConcreteMove> movesOf(ArrayRef<Run::Step> steps) {
  InternedVector<ConcreteMove> moves;
  for (const Run::Step &step : steps)
    for (size_t i = 0; i < step.representedStepCount(); ++i)
      moves.append(step.omittedSteps ? step.omittedSteps->log->moves[i] : step.programMove);
  return moves;
}

void forEachNetworkStep(ArrayRef<Run::Step> steps, function_ref<bool(const Step &)> visit) {
  for (const Run::Step &step : steps)
    for (size_t i = 0, word = 0; i < step.representedStepCount(); ++i)
      if (!visit(step.omittedSteps ? step.omittedSteps->log->readNetworkStep(word) : step.networkStep))
        return;
}

/// Adds an annotation callback to the step that summarizes omitted steps. Its Run::Omission is copied first, because
/// copies of the run share it.
static void addAnnotator(Run::Step &summary, std::function<void(Run &, size_t)> mark) {
  auto own = std::make_shared<Run::Omission>(*summary.omittedSteps);
  own->annotators.push_back(std::move(mark));
  summary.omittedSteps = std::move(own);
}

void annotateSteps(MutableArrayRef<Run::Step> steps, const std::function<void(Run::Step &, size_t)> &mark) {
  size_t done = 0;
  for (Run::Step &step : steps) {
    if (step.omittedSteps)
      addAnnotator(step, [mark, done](Run &piece, size_t first) {
        for (auto [number, described] : enumerate(drop_begin(piece.trace)))
          mark(described, done + first + number);
      });
    done += step.representedStepCount();
    mark(step, done - 1);
  }
}

void annotateOmittedChunks(Run &run, const std::function<void(Run &)> &mark) {
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle))
    if (step.omittedSteps)
      addAnnotator(step, [mark](Run &piece, size_t) { mark(piece); });
}

} // namespace tenon
