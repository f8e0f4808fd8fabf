//===- tenon/Core/Program/DecisiveReads.h - What a value rests on ---------===//

#ifndef TENON_CORE_PROGRAM_DECISIVEREADS_H
#define TENON_CORE_PROGRAM_DECISIVEREADS_H

#include "tenon/Core/Program/Term.h"

#include <set>

namespace tenon {

/// A variable and the position of one of its elements, which is 0 unless it is an array.
using VariableElement = std::pair<VariableId, size_t>;

/// Elements that are enough to give a term without inputs the value that it has. Of a conjunction that is false, only
/// the first false operand counts, and likewise for a disjunction and a conditional. The time is linear in the term
/// unless it builds arrays.
std::set<VariableElement> decisiveReadsOf(Term term, llvm::ArrayRef<DataValue> values);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_DECISIVEREADS_H
