//===- tenon/Engines/Interface/InterfaceGoals.h - Questions about interfaces -===//
//
// These functions answer the goal `interface M for P` and the command `tenon interface` for a model.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_INTERFACE_INTERFACEGOALS_H
#define TENON_ENGINES_INTERFACE_INTERFACEGOALS_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Engines/Interface/Interface.h"
#include "tenon/Engines/Interface/MayMust.h"
#include "tenon/Lower/Lower.h"

#include "llvm/Support/Error.h"

namespace tenon {

struct InterfaceOptions {
  enum class Method {
    Construct,
    Learn,
    MayMust, ///< For data of any size (Interface/MayMust.h).
  };
  Method method = Method::Construct;
  PredicateAbstraction::Kind abstraction = PredicateAbstraction::Kind::Boolean; ///< MayMust.
  size_t maxPredicates = MayMustOptions().maxPredicates;                        ///< MayMust.
  ConstraintReading reading = ConstraintReading::Urgent;                        ///< MayMust.
  LearnerKind learner = LearnerKind::DiscriminationTree;
  /// The interface alphabet, as dot-prefixes of labels. Empty: what the component shares with the rest of the model,
  /// and what the property has beyond the component's alphabet.
  ///
  /// If composites put the component beside other parts that are not properties, the rest means those parts. Otherwise
  /// it means all other processes. An action that the component has and the rest does not is internal; but if the rest
  /// has none of its actions, none of them is.
  std::vector<std::string> alphabet;
  /// Check the result again with a plain checker that shares no code with how it was found.
  bool certify = false;
};

/// Names the component and the property. Without a property, the component's own ERROR must be avoided.
struct InterfaceQuestion {
  DefinitionRef component;
  std::optional<DefinitionRef> property;
  /// With MayMust, this may name a property or observer with constraints on data, instead of `property`.
  std::string observer;

  llvm::StringRef componentName(const Model &model) const { return model.definitionName(component); }
  /// It is empty if there is neither a property nor an observer.
  llvm::StringRef propertyName(const Model &model) const {
    return property ? model.definitionName(*property) : llvm::StringRef(observer);
  }
};

/// Computes the interface of a component. The verdict is Holds if some environment will do, and Violated, with a run of
/// the component by itself, if none does. Nullopt, with diagnostics in the lowering, if the model is wrong or the
/// alphabet is.
std::optional<InterfaceEvidence> findInterface(Lowering &lowering, const InterfaceQuestion &question,
                                               const InterfaceOptions &options);

/// Computes the interface with may and must abstractions, for a component whose data may be unbounded: a process, a
/// component, or a composite of components. At a limit the verdict is Unknown, and comes with approximations.
std::optional<InterfaceEvidence> findDataInterface(Lowering &lowering, const InterfaceQuestion &question,
                                                   const InterfaceOptions &options);

/// Whether a given interface is safe and permissive; violated, with words, if it is not both. Without an alphabet in
/// the options, the actions of the interface are visible too. `given` may have a table of labels of its own.
std::optional<InterfaceEvidence> checkInterface(Lowering &lowering, const InterfaceQuestion &question, const Lts &given,
                                                const InterfaceOptions &options);

/// The engine for the goals `interface M for P`. It takes may and must abstractions where the data needs them. Of the
/// options, `reading` and `certify` play no part.
std::unique_ptr<Engine> interfaceEngine(InterfaceOptions options);

} // namespace tenon

#endif // TENON_ENGINES_INTERFACE_INTERFACEGOALS_H
