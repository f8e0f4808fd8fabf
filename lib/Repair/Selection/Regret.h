//===- Regret.h - What a repair makes worse -------------------------------===//
//
// Goals never say everything, so the faulty model is part of the specification (von Essen and Jobstmann, "Program
// Repair without Regret", 2013).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REGRET_H
#define TENON_LIB_REPAIR_SELECTION_REGRET_H

#include "EditClaims.h"
#include "GuaranteedActions.h"

#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

/// What the violated goals ask a repair to take away.
struct Concessions {
  llvm::DenseSet<LabelId> forbidden, limited;
  llvm::DenseSet<LabelId> late;    ///< These values of an action occur only after a violation.
  llvm::DenseSet<LabelId> watched; ///< The goals speak of these actions.
  bool wantsNoneStuck = false;
};

/// Compares versions of a model with the faulty one.
class Regret {
public:
  /// `numbers` are the samples of unbounded data. All arguments must outlive this.
  Regret(LoadedModel &faulty, const RepairSettings &settings, const std::vector<Rational> &numbers,
         const Budget &budget)
      : faulty(faulty), settings(settings), numbers(numbers), budget(budget) {}

  /// What a violated goal never allows may stop, and what it allows only a few times may cease.
  void allowFor(const RepairQuestion &violated);
  /// Finds out whether a violation of safety needs a thread to be interrupted between two of its actions. Then each
  /// thread is right by itself, and a repair has to keep what it does.
  void findRace(const RepairQuestion &violated);
  /// The last words of the actions that such goals never allow, whatever their values, before and after relabelling.
  llvm::StringSet<> forbiddenWords() const;
  ActionFacts factsAbout(const std::string &system);

  /// Whether the fault has hidden a part of a system that a version shows: an action gets its partner, or one that the
  /// system or a goal has can happen for the first time. The faulty model says nothing about that part.
  bool uncovers(const std::string &system, const Behavior &after, uint64_t effort);

  /// Adds to a revision what has become worse in one of its systems, as far as so much work shows. For the system that
  /// is `asked` about, it also sets what the order of preference needs. Returns nothing if there is no such system.
  std::optional<Behavior> weigh(Revision &revision, const std::string &system, Lowering &lowering, uint64_t effort,
                                bool isAsked, uint64_t &work);

  /// The property process of a safety formula over actions, or null if the name is none of these.
  LtsRef processOf(llvm::StringRef formula) const;
  SpaceOptions optionsFor(llvm::StringRef property, bool showsStores = false) const;
  std::unique_ptr<StateSpace> spaceFor(llvm::StringRef system, llvm::StringRef property, Lowering &lowering,
                                       bool showsStores = false) const;

  bool measuresLosers = true; ///< The changed runs are counted even for a version that has lost something.
  bool trustsSamples = true;  ///< An action that a sample of the states lacks counts as lost.

private:
  struct Baseline {
    std::unique_ptr<StateSpace> space;
    Concessions allowed;
    llvm::DenseSet<LabelId> lone;  ///< One does these alone, and others with the same word are done together.
    llvm::DenseSet<LabelId> stray; ///< These lone ones differ only in their values from those that are done together.
    llvm::DenseSet<LabelId> clearing;          ///< These actions empty a buffer.
    llvm::StringSet<> jointNames;              ///< These actions are done together with some of their values.
    Behavior::Names absent;                    ///< A violated goal waits for these actions, which the system lacks.
    std::optional<GuaranteedActions> contract; ///< It is set if the system is a definition under its assumptions.
    Behavior::Names assigned;                  ///< Such a definition stores into these variables.
    /// These say what the system does within some work, if it avoids some actions.
    std::map<std::pair<uint64_t, std::set<LabelId>>, Behavior> behaviors;
    /// These say whether the system has a deadlock after some steps and turns.
    std::map<std::pair<std::vector<LabelId>, std::vector<uint64_t>>, bool> deadlocks;
  };
  Baseline &baselineOf(const std::string &system);
  const Behavior &behaviorWithout(const std::set<LabelId> &avoided, const std::string &system, uint64_t effort);
  bool hasDeadlock(const BadRun &run, const std::string &system);
  /// Whether a deadlock of a version is the doing of its edits.
  bool isNewDeadlock(const BadRun &run, const std::string &system, const Behavior &before);
  /// Compares two behaviors, and leaves out the actions that are only means, or have only changed their names.
  BehaviorChange changeOfActions(const Baseline &before, const Behavior &from, const Behavior &after,
                                 const Model &version, bool renames) const;
  /// Returns the sentences about the actions that the fault has kept from happening, and that still do not.
  std::vector<std::string> describeDead(const Baseline &before, const Behavior &all, StateSpace &space,
                                        const Behavior &after, Behavior::Names dead) const;
  Behavior::Names deadActions(const Baseline &before, const Behavior &all, const Behavior &allowed,
                              const Behavior &after) const;
  /// Counts the actions that a violated goal waits for, and that neither the faulty system has nor a version does.
  size_t countAbsent(const Baseline &before, const Behavior &after) const;
  size_t countLone(const Baseline &before, const Behavior &after) const;
  /// Counts the cases of a violated invariant that a revision has surely lost.
  void weighInvariants(Revision &revision, const std::string &system, Lowering &lowering, uint64_t effort,
                       uint64_t &work);
  /// A label without the values at its end.
  llvm::StringRef nameOf(LabelId label) const;
  llvm::StringRef wordOf(LabelId label) const { return lastWordOf(settings.sema.labels->path(label)); }

  LoadedModel &faulty;
  const RepairSettings &settings;
  const std::vector<Rational> &numbers;
  const Budget &budget;
  std::map<std::string, Concessions> allowances; ///< By the systems of the goals.
  std::map<std::string, Baseline> baselines;
  /// For each system, these are the violated invariants with the numbers of their cases (InvariantCases.h).
  std::map<std::string, std::map<std::string, size_t>> invariants;
  mutable llvm::StringMap<LtsRef> formulas;
  bool isRace = false;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REGRET_H
