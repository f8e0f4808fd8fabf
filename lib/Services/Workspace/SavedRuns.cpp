//===- SavedRuns.cpp - The runs that animate saves ------------------------===//

#include "tenon/Services/Workspace/SavedRuns.h"

#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

std::string describeMove(const Animation::Move &move) {
  if (!move.text.empty())
    return move.text;
  return move.hiddenAction.empty() ? move.action : move.action + " (" + move.hiddenAction + ")";
}

std::string savedTextOf(const Animation::Move &move) {
  return describeMove(move) + " by " + join(move.movers, ", ");
}

std::string savedLineOf(const Animation::Choice &step) {
  return std::to_string(step.move + 1) + (step.value.empty() ? "" : " ") + step.value + " is " +
         savedTextOf(step.offered);
}

std::unique_ptr<Animation> SavedRunLoader::animatePrograms() {
  const SystemModel *data = workspace.model().findSystem(system);
  Lowered<ProgramSystem> programs = data ? lowerSystem(*data, workspace.lowering()) : notLowered();
  if (!programs)
    return nullptr;
  Run empty;
  empty.programs = std::make_shared<const ProgramSystem>(std::move(*programs));
  std::unique_ptr<Animation> result = workspace.animate(system, &empty).value_or(nullptr);
  return result;
}

/// Animates a system that uses action priority as a single composed LTS, since a saved run may have been found on that
/// LTS. Returns null for other systems.
std::unique_ptr<Animation> SavedRunLoader::animateProduct() {
  if (workspace.model().findSystem(system))
    return nullptr;
  Lowered<Network> network = workspace.lowering().networkNamed(system);
  if (!network || !network->priority)
    return nullptr;
  LtsRef product = workspace.lowering().ltsNamed(system).value_or(nullptr);
  if (!product)
    return nullptr;
  Run empty;
  empty.network = std::make_shared<const Network>(singleComponentNetwork(product));
  std::unique_ptr<Animation> result = workspace.animate(system, &empty).value_or(nullptr);
  return result;
}

/// Animates the system with each nested composition of processes composed into one component, as saved runs of the
/// format versions 96de849 and ec144fd assume.
std::unique_ptr<Animation> SavedRunLoader::animatePrecomposed() {
  const Model &model = workspace.model();
  if (!precomposedLowering)
    precomposedLowering
        .emplace(model, workspace.diagnostics(), workspace.lowering().theBudget(), workspace.options().sema.language)
        .composeLikeLtsa();
  if (!model.findSystem(system)) {
    Lowered<Network> network = precomposedLowering->networkNamed(system);
    return network ? animate(std::move(*network), &*precomposedLowering) : nullptr;
  }
  const CompositeModel *composite = model.findComposite(system);
  auto isPlain = [&](const CompositeModel &inner) { return !model.findSystem(inner.name.text); };
  std::optional<SystemModel> leaves =
      composite ? flatten(composite, {}, model, precomposedLowering->theEvaluator(), {isPlain}) : std::nullopt;
  Lowered<ProgramSystem> programs = leaves ? lowerSystem(*leaves, *precomposedLowering) : notLowered();
  return programs ? animateWithSolver(std::move(*programs)) : nullptr;
}

static bool offersMove(const Animation &animation, size_t move, StringRef text) {
  std::vector<Animation::Move> moves = animation.moves();
  return move < moves.size() && savedTextOf(moves[move]) == text;
}

/// Replays the steps of `original` in `other`. Returns false if `other` does not offer one of them.
static bool replaySteps(const Animation &original, Animation &other) {
  // Copy the initial values that the user has chosen. A network of LTSs needs none, since it chooses them in a step.
  if (!other.run().network)
    for (const Valuation &value : original.initialChoices())
      if (errorToBool(other.setInitial(value.variable, value.text())))
        return false;
  return all_of(original.choices(), [&](const Animation::Choice &step) {
    return offersMove(other, step.move, savedTextOf(step.offered)) && !errorToBool(other.take(step.move, step.value));
  });
}

std::unique_ptr<Animation> SavedRunLoader::findMatchingAnimation(const Animation &current, size_t move,
                                                                 StringRef wanted) {
  std::unique_ptr<Animation> found;
  auto fits = [&](std::unique_ptr<Animation> form) {
    if (form && replaySteps(current, *form) && offersMove(*form, move, wanted))
      found = std::move(form);
    return found != nullptr;
  };
  bool isFound = fits(workspace.animate(system).value_or(nullptr)) || fits(animatePrograms()) ||
                 (wanted.ends_with(" by " + system) && fits(animateProduct())) || fits(animatePrecomposed());
  return isFound ? std::move(found) : nullptr;
}

} // namespace tenon
