//===- InterfaceAlphabet.h - The visible actions of an interface ----------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_INTERFACEALPHABET_H
#define TENON_LIB_ENGINES_INTERFACE_INTERFACEALPHABET_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// Returns the visible labels of a component and an optional property, as specified for InterfaceOptions::alphabet.
/// Reports an error if a prefix matches no label.
Lowered<std::vector<LabelId>> visibleLabels(Lowering &lowering, const InterfaceQuestion &question, const Lts &component,
                                            const Lts *property, llvm::ArrayRef<LabelId> environmentActions,
                                            llvm::ArrayRef<std::string> prefixes);

/// Returns those `labels` that an environment sees if no alphabet is given. They include all of `environmentActions`,
/// the actions that only the environment performs.
Lowered<std::vector<LabelId>> visibleByDefault(Lowering &lowering, const InterfaceQuestion &question,
                                               std::vector<LabelId> labels, llvm::ArrayRef<LabelId> environmentActions,
                                               bool isMayMust);

/// Returns the labels of the named steps that the system's components declare with the keyword `step`.
std::vector<LabelId> namedStepsOf(const SystemModel &system, LabelTable &labels);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_INTERFACEALPHABET_H
