//===- ValueNames.h - The names behind which a system has values ----------===//

#ifndef TENON_LIB_CHECK_GOALS_VALUENAMES_H
#define TENON_LIB_CHECK_GOALS_VALUENAMES_H

#include "tenon/Lower/Lower.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// How the values behind a name are spelled: the types of their scalars, in the order of the label. A type that
/// hasOtherSpelling() stays whole. It is never empty.
using LabelSignature = std::vector<DataType>;

/// The visible steps, channels and operations of a system that carry values. They are taken from the source, so dead
/// code and the goals of the model make no difference.
struct ValueNames {
  llvm::MapVector<LabelId, std::vector<LabelSignature>> signatures; ///< The different ones of each name.
  llvm::DenseSet<LabelId> steps;                                    ///< The names of steps among them.
  llvm::DenseSet<LabelId> unspelled;                                ///< The steps whose labels lack their arguments.
};

/// It takes time for each step and channel of each leaf, and lowers nothing.
ValueNames valueNamesOf(llvm::StringRef system, const Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_VALUENAMES_H
