//===- tenon/Services/Workspace/SavedRuns.h - The runs that animate saves -===//
//
// A run that `tenon animate` saves has a line for each step, such as `2 is enter by Car`. The number is the position of
// the move among the enabled moves, and the rest confirms that it is still the same move.
//
// Both depend on how the system was lowered, for example to a network of LTSs or to programs, and the file does not
// record that. So the loader tries each lowering that any release has used.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_WORKSPACE_SAVEDRUNS_H
#define TENON_SERVICES_WORKSPACE_SAVEDRUNS_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// Returns the action of a move with its values. A hidden move reads `tau (a)`.
std::string describeMove(const Animation::Move &move);

/// Returns the text that identifies a move in a saved run: `enter by Car`.
std::string savedTextOf(const Animation::Move &move);

/// Returns the line of a saved run that repeats this step.
std::string savedLineOf(const Animation::Choice &step);

/// Finds the lowering of a system on which a saved run can be replayed. The loader must outlive the animations that it
/// returns.
class SavedRunLoader {
public:
  SavedRunLoader(Workspace &workspace, std::string system) : workspace(workspace), system(std::move(system)) {}

  /// Tries each lowering of the system, and returns an animation that can replay the steps of `current` and then offers
  /// the move `wanted` (a savedTextOf()) at index `move`. Returns null if there is none. Each attempt costs one
  /// lowering and one replay.
  std::unique_ptr<Animation> findMatchingAnimation(const Animation &current, size_t move, llvm::StringRef wanted);

  /// Returns the animation of the system as programs with variables, or null if the system has no data.
  std::unique_ptr<Animation> animatePrograms();

private:
  std::unique_ptr<Animation> animateProduct();
  std::unique_ptr<Animation> animatePrecomposed();

  Workspace &workspace;
  std::string system;
  std::optional<Lowering> precomposedLowering; ///< The lowering that makes one component of each nested composition.
};

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_SAVEDRUNS_H
