//===- IdleFillings.h - Fillings that are constant or change nothing ------===//

#ifndef TENON_LIB_REPAIR_SELECTION_IDLEFILLINGS_H
#define TENON_LIB_REPAIR_SELECTION_IDLEFILLINGS_H

#include "FillingJudge.h"
#include "HoleSketch.h"

namespace tenon {

/// Finds out on runs whether some text of a filling only disguises `true`, `false` or the empty statement.
class IdleFillings {
public:
  /// All arguments must outlive this.
  IdleFillings(const HoleSketch &sketch, FillingJudge &judge, const RepairSettings &settings, const Budget &budget)
      : sketch(sketch), judge(judge), settings(settings), budget(budget) {}

  /// If the goals are met as well with such a plain text for one hole, and the systems then do the same actions and
  /// change the same values, this returns a sentence about that hole. `version` is the model with the filling.
  std::optional<std::string> objectionTo(const HoleFilling &filling, Lowering &version);

private:
  using Spaces = std::vector<std::unique_ptr<StateSpace>>;
  /// A text in which one hole has no effect.
  struct Plain {
    std::unique_ptr<LoadedModel> model; ///< It is null if the text misses a goal.
    Spaces spaces;
  };

  Spaces spacesOf(Lowering &version) const;
  const Plain &plainOf(const HoleFilling &filling, llvm::StringRef replaced, const std::string &text);

  const HoleSketch &sketch;
  FillingJudge &judge;
  const RepairSettings &settings;
  const Budget &budget;
  llvm::StringMap<Plain> known;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_IDLEFILLINGS_H
