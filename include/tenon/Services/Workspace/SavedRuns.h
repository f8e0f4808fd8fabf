//===- tenon/Services/Workspace/SavedRuns.h - The runs that animate saves -===//
//
// A saved run has a line for each step, such as `2 is enter by Car`. The number is the position of the move among the
// possible moves, and the rest confirms that it is still the same move.
//
// Both depend on the form in which the system was lowered, and the file does not name that form. So the loader tries
// each form that any release has used.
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

/// Finds the form of a system that a saved run fits. It must outlive the animations that it returns.
class SavedRunLoader {
public:
  SavedRunLoader(Workspace &workspace, std::string system) : workspace(workspace), system(std::move(system)) {}

  /// Returns an animation that has taken the same steps as `current`, and whose move at index `move` has the
  /// savedTextOf() `wanted`. Returns null if no form fits. Each form costs one lowering and one replay.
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
