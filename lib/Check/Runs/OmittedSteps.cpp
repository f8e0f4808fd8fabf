//===- OmittedSteps.cpp - The middle of a long run ------------------------===//

#include "tenon/Check/Runs/OmittedSteps.h"

#include "Recorder.h"

using namespace llvm;

namespace tenon {

void StepLog::append(const Step &step) {
  inNetwork.insert(inNetwork.end(), {step.label, step.visibleLabel, static_cast<uint32_t>(step.movers.size())});
  for (auto [mover, target] : zip(step.movers, step.targets))
    inNetwork.insert(inNetwork.end(), {mover, target});
}

Step StepLog::read(size_t &word) const {
  Step step;
  step.label = inNetwork[word++];
  step.visibleLabel = inNetwork[word++];
  for (uint32_t left = inNetwork[word++]; left > 0; --left) {
    step.movers.push_back(inNetwork[word++]);
    step.targets.push_back(inNetwork[word++]);
  }
  return step;
}

static bool isSummary(const Run::Step &step) {
  return step.omitted != nullptr;
}

bool hasOmissions(const Run &run) {
  return any_of(run.trace, isSummary) || any_of(run.cycle, isSummary);
}

size_t lengthOf(ArrayRef<Run::Step> steps) {
  size_t length = 0;
  for (const Run::Step &step : steps)
    length += step.length();
  return length;
}

size_t Run::Step::length() const {
  return omitted ? omitted->count : 1;
}

static void forEachOmittedPiece(const Run::Omission &omission, function_ref<void(ArrayRef<Run::Step>, size_t)> visit) {
  constexpr size_t StepsOfPiece = 500;
  for (StepLog::Checkpoint at = omission.log->start; at.position < omission.count;) {
    size_t first = at.position;
    Run piece = Recorder::pieceOf(*omission.log, at, std::min(omission.count, first + StepsOfPiece));
    for (const auto &mark : omission.marks)
      mark(piece, first);
    visit(ArrayRef(piece.trace).drop_front(), first);
  }
}

void forEachPiece(ArrayRef<Run::Step> steps, function_ref<void(ArrayRef<Run::Step>, size_t)> visit) {
  for (size_t done = 0; !steps.empty();) {
    ArrayRef<Run::Step> part = isSummary(steps.front()) ? steps.take_front() : steps.take_until(isSummary);
    if (isSummary(part.front()))
      forEachOmittedPiece(*part.front().omitted,
                          [&](ArrayRef<Run::Step> piece, size_t first) { visit(piece, done + first); });
    else
      visit(part, done);
    done += lengthOf(part);
    steps = steps.drop_front(part.size());
  }
}

void forEachStep(ArrayRef<Run::Step> steps, function_ref<void(const Run::Step &)> visit) {
  forEachPiece(steps, [&](ArrayRef<Run::Step> piece, size_t) { for_each(piece, visit); });
}

InternedVector<ConcreteMove> movesOf(ArrayRef<Run::Step> steps) {
  InternedVector<ConcreteMove> moves;
  for (const Run::Step &step : steps)
    for (size_t i = 0; i < step.length(); ++i)
      moves.append(step.omitted ? step.omitted->log->moves[i] : step.inPrograms);
  return moves;
}

void forEachNetworkStep(ArrayRef<Run::Step> steps, function_ref<bool(const Step &)> visit) {
  for (const Run::Step &step : steps)
    for (size_t i = 0, word = 0; i < step.length(); ++i)
      if (!visit(step.omitted ? step.omitted->log->read(word) : step.inNetwork))
        return;
}

/// Adds an annotation callback to the step that summarizes omitted steps. Its Run::Omission is copied first, because copies of the run share it.
static void addMark(Run::Step &summary, std::function<void(Run &, size_t)> mark) {
  auto own = std::make_shared<Run::Omission>(*summary.omitted);
  own->marks.push_back(std::move(mark));
  summary.omitted = std::move(own);
}

void annotateSteps(MutableArrayRef<Run::Step> steps, const std::function<void(Run::Step &, size_t)> &mark) {
  size_t done = 0;
  for (Run::Step &step : steps) {
    if (step.omitted)
      addMark(step, [mark, done](Run &piece, size_t first) {
        for (auto [number, described] : enumerate(drop_begin(piece.trace)))
          mark(described, done + first + number);
      });
    done += step.length();
    mark(step, done - 1);
  }
}

void annotateOmittedPieces(Run &run, const std::function<void(Run &)> &mark) {
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle))
    if (step.omitted)
      addMark(step, [mark](Run &piece, size_t) { mark(piece); });
}

} // namespace tenon
