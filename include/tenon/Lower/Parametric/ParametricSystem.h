//===- tenon/Lower/Parametric/ParametricSystem.h - A system for every N ---===//
//
// A constant N is *parametric* if it stays a symbol while the model is analyzed and lowered. The threads or copies
// whose number depends on N form a *family*. Two *representatives* stand for all members of a family, because a step
// involves at most two members.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_PARAMETRIC_PARAMETRICSYSTEM_H
#define TENON_LOWER_PARAMETRIC_PARAMETRICSYSTEM_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

#include <array>
#include <variant>

namespace llvm {
class SourceMgr;
} // namespace llvm

namespace tenon {

class Model;

/// An overapproximation of the model for every N >= `minimumSize`. It reaches all values of the declared variables that
/// the model reaches, and reaches ERROR if the model does. It says nothing about deadlocks.
struct ParametricSystem {
  /// A family of N + `sizeOffset` members, whose positions count from 0.
  struct Family {
    std::string name;             ///< `Worker`, or `w` for `w[1..N]:Worker`.
    int64_t firstMemberIndex = 0; ///< The member at position p is called `name[firstMemberIndex + p]` in the source.
    int64_t sizeOffset = 0;
    /// The components of the two members that represent the family. Both have the same components, with the same
    /// variables, in the same order.
    std::array<std::vector<uint32_t>, 2> componentsByRepresentative = {};
    /// The variables of the representatives that hold their position in the family. No step changes them.
    std::vector<VariableId> positionVariables = {};
  };
  /// An array with (N + `sizeOffset`) * `width` elements, whatever length its sort states. It belongs to no family
  /// member, and the steps check their indices. In terms it occurs only as the array of a Select, Store or Copy, in an
  /// IfThenElse, or as an update. It may also be assigned a Fill or a Tabulate, which then covers all its elements.
  struct Array {
    VariableId variable = 0;
    int64_t sizeOffset = 0;
    uint32_t width = 1;
  };
  /// An array that holds one variable of all family members, so that `violation` can read `w[i].x` for any i. If the
  /// variable has w elements, those of the member at position p begin at index p * w.
  struct MemberVariableArray {
    VariableId array = 0;
    VariableId variable = 0; ///< The variable in the first representative.
  };

  /// The programs, without a monitor, a bound or Loop terms. A property is a component that goes to ERROR. Initial
  /// values and `initially` may mention N and the positions. A range that depends on N is checked by the steps, and is
  /// not recorded in its variable.
  ProgramSystem programs;
  Term size = nullptr; ///< The term for N: a Variable that no step changes, or a free Index.
  int64_t minimumSize = 1;
  std::vector<Family> families = {};
  std::vector<Array> arrays = {};
  std::vector<MemberVariableArray> memberVariableArrays = {};
  /// For each component, an extra guard on all its steps, or null. The guards block other components while an atomic
  /// loop over the members runs as several steps. Empty if there is no such loop.
  std::vector<Term> extraGuards = {};
  /// The condition that a state violates the invariant, or null if no invariant is checked.
  Term violation = nullptr;
  llvm::SMRange violationRange = {};
  std::shared_ptr<const void> keptAliveModel = {}; ///< Keeps alive the objects that the programs refer to.
};

/// The reason why a model cannot be proved for all sizes.
struct ParametricObstacle {
  llvm::SMRange range;    ///< Invalid if no particular place in the source is the cause.
  std::string reasonText; ///< User-visible text without a line number, such as "the capacity of 'line' depends on N".
};

/// Analyzes the model again with `constant` as a symbol, and lowers one of its systems. `property` names an invariant
/// or a safety property, or is empty. Each relevant use of the constant either stays symbolic or yields an obstacle, as
/// does each unsupported feature. Reports no diagnostics and does not change the model, so it can run alongside other
/// engines. The time does not depend on the constant's value in the model.
std::variant<ParametricSystem, ParametricObstacle>
lowerParametricSystem(const Model &model, const llvm::SourceMgr &sources, llvm::StringRef constant,
                      llvm::StringRef system, llvm::StringRef property, const Budget &budget);

} // namespace tenon

#endif // TENON_LOWER_PARAMETRIC_PARAMETRICSYSTEM_H
