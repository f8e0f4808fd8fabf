//===- tenon/Lower/Properties/MappedTerms.h - One side of a mapping as terms -===//

#ifndef TENON_LOWER_PROPERTIES_MAPPEDTERMS_H
#define TENON_LOWER_PROPERTIES_MAPPEDTERMS_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// Returns the condition under which one side of a Goal::Mapped is defined, followed by that side's scalars. Marks the
/// variables that they read as observed in `programs`, which comes from lowerSystem(). Returns nothing after an error.
std::optional<std::vector<Term>> mappedTerms(const ir::Expr &tuple, const SystemModel &system, ProgramSystem &programs,
                                             DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LOWER_PROPERTIES_MAPPEDTERMS_H
