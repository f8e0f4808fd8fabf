//===- FillingJudge.h - Whether a filling meets the goals -----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FILLINGJUDGE_H
#define TENON_LIB_REPAIR_SELECTION_FILLINGJUDGE_H

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// The work of a short look at one filling, as StateSpace::work.
constexpr uint64_t FillingLookWork = 30'000;

/// What is amiss in the systems of a filled model, whatever the goals say.
struct FillingFlaws {
  size_t faults = 0;  ///< It counts ERROR, deadlock, and threads that are stuck.
  size_t dead = 0;    ///< It counts the actions and statements that cannot happen.
  size_t actions = 0; ///< So many can happen. An action that a process never gets to may not even be in its alphabet.
  std::vector<std::string> sentences;

  auto rank() const { return std::pair(faults, static_cast<int64_t>(dead) - static_cast<int64_t>(actions)); }
};

class FillingJudge {
public:
  /// The draft is the model with any filling. The settings have its table of labels.
  FillingJudge(LoadedModel &draft, const RepairSettings &settings, const Budget &budget);

  /// Whether a known counterexample or a short search shows a run to ERROR or to a deadlock that a goal rules out.
  bool hasBadRun(Lowering &version);
  /// Whether the checker refutes one of the other goals within the limits of the version.
  bool missesOtherGoal(Lowering &version);
  SpaceOptions optionsFor(const std::string &system, bool showsStores = false) const;
  /// Returns a space for each of the `systems`, which is null at a limit.
  std::vector<std::unique_ptr<StateSpace>> spacesOf(Lowering &version, bool showsStores = true) const;
  void addFlaws(StateSpace &space, FillingFlaws &flaws);
  /// Reads a whole text, and decides with limited work whether it meets all goals.
  Verdict prove(llvm::StringRef text, llvm::StringRef file);
  /// Asks all goals. The result has only the verdict that they are all met, and what their certificates say.
  Answer askAll(LoadedModel &filled, bool certifies);
  /// The statement of the goal that has ruled out the most fillings. It is empty if none has ruled out any.
  std::string hardestGoal() const;
  /// Whether some goal that asks this question says `expect violated`.
  bool expectsViolation(const RepairQuestion &question) const;
  /// If goals contradict each other, as a `repair` goal does the check that records the fault, the question has to
  /// hold.
  Verdict wantedFor(const RepairQuestion &question) const;

  std::vector<RepairQuestion> questions;
  std::vector<std::string> systems;
  uint64_t work = 0; ///< As StateSpace::work.

private:
  struct Aim {
    RepairQuestion question;
    bool isAboutRuns;
    std::vector<Rational> numbers;
    std::vector<BadRun> known = {};
  };

  bool hasBadRun(Aim &aim, Lowering &version);

  const Model &model;
  RepairSettings settings;
  const Budget &budget;
  std::vector<Aim> aims; ///< The one that has last refuted a filling comes first.
  std::map<std::string, std::vector<Rational>> numbersOfSystem;
  std::map<std::string, uint64_t> refutations;
  bool isUnbounded = false;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FILLINGJUDGE_H
