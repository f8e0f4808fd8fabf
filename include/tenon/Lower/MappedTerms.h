//===- tenon/Lower/MappedTerms.h - One side of a mapping as terms ---------===//

#ifndef TENON_LOWER_MAPPEDTERMS_H
#define TENON_LOWER_MAPPEDTERMS_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// The condition that one side of a Goal::Mapped is defined, and then its scalars. The programs, which lowerSystem()
/// has made of the system, observe their variables from now on. There is nothing after an error.
std::optional<std::vector<Term>> mappedTerms(const ir::Expr &tuple, const SystemModel &system, ProgramSystem &programs,
                                             DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LOWER_MAPPEDTERMS_H
