//===- tenon/Lower/Properties/MappedTerms.h - One side of a mapping as terms -===//

#ifndef TENON_LOWER_PROPERTIES_MAPPEDTERMS_H
#define TENON_LOWER_PROPERTIES_MAPPEDTERMS_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// Lowers one side of a refinement mapping (Goal::Mapped). Returns the condition that it is defined, followed by a term
/// for each of its scalars. Marks the variables that these read as observed in `programs`, which comes from
/// lowerSystem(). Returns nothing after an error.
std::optional<std::vector<Term>> lowerRefinementMappingSide(const ir::Expr &tuple, const SystemModel &system,
                                                            ProgramSystem &programs, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LOWER_PROPERTIES_MAPPEDTERMS_H
