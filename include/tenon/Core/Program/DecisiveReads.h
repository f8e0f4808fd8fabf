//===- tenon/Core/Program/DecisiveReads.h - The reads that determine a value -===//

#ifndef TENON_CORE_PROGRAM_DECISIVEREADS_H
#define TENON_CORE_PROGRAM_DECISIVEREADS_H

#include "tenon/Core/Program/Term.h"

#include <set>

namespace tenon {

/// A variable and the position of one of its elements, which is 0 unless it is an array.
using VariableElement = std::pair<VariableId, size_t>;

/// Returns variables and array elements whose current `values` suffice to determine the value of `term`, which must not
/// mention inputs. For example, if `a` is false, then `a && b` needs only `a`. Disjunctions and conditionals are
/// treated likewise. Takes time linear in the term, unless the term builds arrays.
std::set<VariableElement> decisiveReadsOf(Term term, llvm::ArrayRef<DataValue> values);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_DECISIVEREADS_H
