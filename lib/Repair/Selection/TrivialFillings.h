//===- TrivialFillings.h - Fillings that are constant or change nothing ---===//

#ifndef TENON_LIB_REPAIR_SELECTION_TRIVIALFILLINGS_H
#define TENON_LIB_REPAIR_SELECTION_TRIVIALFILLINGS_H

#include "FillingJudge.h"
#include "HoleSketch.h"

namespace tenon {

/// Detects, by comparing runs, whether the text chosen for a hole (`??`) behaves like `true`, `false` or an empty
/// statement.
class TrivialFillings {
public:
  /// All arguments must outlive this object.
  TrivialFillings(const HoleSketch &sketch, FillingJudge &judge, const RepairSettings &settings, const Budget &budget)
      : sketch(sketch), judge(judge), settings(settings), budget(budget) {}

  /// Returns an explanation if some hole could hold `true`, `false` or nothing instead, with the goals still met and
  /// the same actions and stores. `version` is the model with `filling`.
  std::optional<std::string> describeTriviality(const HoleFilling &filling, Lowering &version);

private:
  using Spaces = std::vector<std::unique_ptr<StateSpace>>;
  /// A version of the model in which one hole has a trivial text.
  struct TrivialVersion {
    std::unique_ptr<LoadedModel> model; ///< The parsed model, or null if it is not proved to meet all goals.
    Spaces spaces;
  };

  Spaces spacesOf(Lowering &version) const;
  const TrivialVersion &trivialVersionOf(const HoleFilling &filling, llvm::StringRef replaced, const std::string &text);

  const HoleSketch &sketch;
  FillingJudge &judge;
  const RepairSettings &settings;
  const Budget &budget;
  llvm::StringMap<TrivialVersion> trivialVersionCache;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_TRIVIALFILLINGS_H
