//===- FaultyModel.h - The model that is repaired, and its goals ----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FAULTYMODEL_H
#define TENON_LIB_REPAIR_SELECTION_FAULTYMODEL_H

#include "Claims.h"
#include "GhostCode.h"
#include "Regret.h"

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

// The limits of the search, in StateSpace::work, of which a second has some millions.
constexpr uint64_t ShortWork = 30'000;    ///< For a look at one version.
constexpr uint64_t ProofWork = 1'500'000; ///< For the comparison of a version that is proved.
constexpr double ProofSeconds = 2;        ///< For a first attempt; a solver does not count its work.

/// A budget that ends with another, or after some seconds. Finite systems count the work of so many seconds.
struct Allowance : Budget {
  Allowance(const Budget &outer, double seconds, bool isTimed) {
    inherit(outer);
    isTimed ? limitTo(seconds) : limitWork(static_cast<Work>(seconds * 1000) * WorkPerMillisecond);
  }
};

/// A question that each version of the model is asked.
struct Aim {
  RepairQuestion question;
  Verdict before;
  bool wasVacuous;
  std::vector<BadRun> known, recent; ///< These are the counterexamples of proofs, and those of the last looks.

  std::string describeUntouched() const { return "'" + question.statement() + "' stays violated"; }
};

/// A counterexample that is known or quickly found.
struct Refutation {
  size_t depth = 0;   ///< Its length, or 0 if the version fails as the text before the edit did.
  std::string forLog; ///< It is made only while repairs are logged.
};

/// What is known about a model before any edit. All parts of a repair for one goal share this.
class FaultyModel {
public:
  /// In `A simulates B`, the other side is B. All that is done with this object adds to `work`.
  FaultyModel(llvm::StringRef text, llvm::StringRef file, const RepairQuestion &goal, RepairSettings given,
              const Budget &budget, uint64_t &work, bool editsOtherSide = false);

  /// Answers the questions of the file as it is. It has to be called first.
  llvm::Error prepare(const Answer *known = nullptr);
  /// Whether a version has dropped the goal that asks a question. It may then lack what the goal names, too.
  bool isDropped(const RepairQuestion &asked, const Model &version) const;
  /// Reads another version of the file.
  LoadedModel load(llvm::StringRef text) const { return {text, file, settings.sema, budget}; }

  // These are made when they are first needed. The first of them needs prepare().
  ClaimProver &claims();
  const CodeItems &items();
  const GhostCode &ghosts();

  /// Whether one run to ERROR or to a deadlock is a counterexample.
  bool isTraceAim(const RepairQuestion &asked) const;
  bool failsByStep(const RepairQuestion &asked) const;
  bool isOnlyVacuous() const;
  bool looksAtValues() const;
  bool isUnbounded(llvm::StringRef system);
  /// An edit can let any `int` grow, and then a solver runs, which only a clock stops.
  bool mayNeedSolver(llvm::StringRef system) const;

  /// Keeps the counterexample of a proof, and perhaps its values as samples.
  void learn(Aim &aim, const Answer &answer, bool takesValues);
  /// Looks for a counterexample, and first tries whether `same` is one. `found` gets any other run.
  std::optional<Refutation> refute(Aim &aim, Lowering &lowering, BadRun *found = nullptr, const BadRun *same = nullptr);
  /// Marks a revision that reaches a forbidden target. Returns false if that is not decided.
  bool checkTargets(Revision &revision, Lowering &lowering, const RepairSettings &how);
  /// A run without actions is told by its length.
  std::string describeSteps(const Run &run) const;

  llvm::StringRef file;
  const RepairQuestion &goal;
  RepairQuestion question;        ///< It is the goal, with the side that is edited as its system.
  RepairSettings settings, alone; ///< A look has one job, because the others have looks of their own.
  const Budget &budget;
  uint64_t &work;
  LoadedModel original;
  Answer asWritten;
  std::vector<Aim> aims;                 ///< The question comes first.
  std::vector<RepairQuestion> unreached; ///< The faulty model avoids these forbidden targets.
  std::vector<Rational> numbers;
  Regret regret{original, settings, numbers, budget};

private:
  BadRun badRunOf(const Run &run, const RepairQuestion &asked) const;
  std::vector<uint64_t> turnsOf(const Run &run, const std::string &system);

  std::optional<ClaimProver> prover;
  std::optional<CodeItems> codeItems;
  std::optional<GhostCode> ghostCode;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FAULTYMODEL_H
