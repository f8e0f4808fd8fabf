//===- InterfaceNames.h - What interfaces are called ------------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_INTERFACE_INTERFACENAMES_H
#define TENON_LIB_ENGINES_INTERFACE_INTERFACENAMES_H

#include "tenon/Front/Sema/Model.h"

#include <string>

namespace tenon {

/// `InputInterface`, `INPUT_INTERFACE`, or `Worker0Interface` for the thread `Worker[0]`.
std::string interfaceNameOf(llvm::StringRef component);
/// The same, with a number if the model has that name already.
std::string freshInterfaceName(const Model &model, llvm::StringRef component);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_INTERFACENAMES_H
