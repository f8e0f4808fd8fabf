//===- tenon/Lower/OpenSystem.h - A system for all values of a constant ---===//
//
// A constant N is *open* if it stays a symbol while the model is analyzed and lowered. The threads or copies that come
// N times are then a *family*. Two representatives stand for all its members, because a step involves at most two.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_OPENSYSTEM_H
#define TENON_LOWER_OPENSYSTEM_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

#include <array>
#include <variant>

namespace llvm {
class SourceMgr;
} // namespace llvm

namespace tenon {

class Model;

/// For each N from `leastSize` on, it reaches all values of the declared variables that the model reaches with that N,
/// and ERROR if the model does. It may reach more, so it says nothing about deadlocks.
struct OpenSystem {
  /// It has N + `surplus` members, at the positions from 0 on.
  struct Family {
    std::string name;        ///< `Worker`, or `w` for `w[1..N]:Worker`.
    int64_t firstNumber = 0; ///< The source calls the member at position p `name[firstNumber + p]`.
    int64_t surplus = 0;
    /// The components of each representative. Both have the same ones, with the same variables, in the same order.
    std::array<std::vector<uint32_t>, 2> components = {};
    /// These variables of the components hold the position of their member. No step changes them.
    std::vector<VariableId> positions = {};
  };
  /// A variable with (N + `surplus`) * `width` elements, whatever its sort says. It belongs to no member, and the steps
  /// test their indices. Terms have it only as the array of a Select, Store or Copy, in an IfThenElse, or as an update.
  /// It may also get a Fill or a Tabulate, which then stands for all its elements.
  struct Array {
    VariableId variable = 0;
    int64_t surplus = 0;
    uint32_t width = 1;
  };
  /// An array by which `violation` reads a variable of any member. If that has w elements, those of the member at
  /// position p begin at p * w.
  struct Selector {
    VariableId array = 0;
    VariableId variable = 0; ///< Of the first representative.
  };

  /// It has no monitor, no bound and no Loop. A property is a component that goes to ERROR. Initial values and
  /// `initially` may mention N and the positions. A range that depends on N is not at its variable; the steps test it.
  ProgramSystem programs;
  Term size = nullptr; ///< N. It is a Variable that no step changes, or a free Index.
  int64_t leastSize = 1;
  std::vector<Family> families = {};
  std::vector<Array> arrays = {};
  std::vector<Selector> selectors = {};
  /// By component, a further condition of all its steps, or null. It keeps the others out while an atomic step that
  /// loops over the members runs in pieces. It is empty if there is no such step.
  std::vector<Term> mayMove = {};
  /// It holds in the states that violate the invariant, and is null if none is asked.
  Term violation = nullptr;
  llvm::SMRange violationRange = {};
  std::shared_ptr<const void> store = {}; ///< It keeps alive what the programs refer to.
};

/// Why the proof for all sizes does not take a model.
struct SizeObstacle {
  llvm::SMRange range; ///< It is invalid if no place in the source is to blame.
  std::string clause;  ///< In the user's names and without a line, as in "the capacity of 'line' depends on N".
};

/// Analyzes the model again with `constant` open, and lowers one of its systems. `property` names an invariant or a
/// safety property, or is empty. Each use of the constant that can matter is either kept as a symbol or is an obstacle,
/// and so is each feature that this does not handle. It reports nothing and leaves the model as it is, so it can run
/// beside other engines. The time does not depend on the value that the constant has in the model.
std::variant<OpenSystem, SizeObstacle> lowerOpenSystem(const Model &model, const llvm::SourceMgr &sources,
                                                       llvm::StringRef constant, llvm::StringRef system,
                                                       llvm::StringRef property, const Budget &budget);

} // namespace tenon

#endif // TENON_LOWER_OPENSYSTEM_H
