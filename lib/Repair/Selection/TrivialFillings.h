//===- TrivialFillings.h - Fillings that are constant or change nothing ---===//

#ifndef TENON_LIB_REPAIR_SELECTION_TRIVIALFILLINGS_H
#define TENON_LIB_REPAIR_SELECTION_TRIVIALFILLINGS_H

#include "FillingJudge.h"
#include "HoleSketch.h"

namespace tenon {

/// Detects, by comparing runs, whether a text in a filling is only a disguised `true`, `false` or empty statement.
class TrivialFillings {
public:
  /// All arguments must outlive this.
  TrivialFillings(const HoleSketch &sketch, FillingJudge &judge, const RepairSettings &settings, const Budget &budget)
      : sketch(sketch), judge(judge), settings(settings), budget(budget) {}

  /// Returns an objection if some hole could have a trivial text instead, with the goals still met and the same actions
  /// and stores. `version` is the model with the filling.
  std::optional<std::string> describeTriviality(const HoleFilling &filling, Lowering &version);

private:
  using Spaces = std::vector<std::unique_ptr<StateSpace>>;
  /// A version of the model in which one hole has a trivial text.
  struct TrivialVersion {
    std::unique_ptr<LoadedModel> model; ///< Null if the version misses a goal.
    Spaces spaces;
  };

  Spaces spacesOf(Lowering &version) const;
  const TrivialVersion &trivialVersionOf(const HoleFilling &filling, llvm::StringRef replaced, const std::string &text);

  const HoleSketch &sketch;
  FillingJudge &judge;
  const RepairSettings &settings;
  const Budget &budget;
  llvm::StringMap<TrivialVersion> known;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_TRIVIALFILLINGS_H
