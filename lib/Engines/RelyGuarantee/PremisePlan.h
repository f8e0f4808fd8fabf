//===- PremisePlan.h - A premise and its parts, before any diagram --------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H

#include "Cast.h"

namespace tenon::rely {

/// The programs and clauses of a premise, and those of its parts. The order of the bits depends on all of them.
struct PremisePlan {
  /// Lowers the subject and its parts. The plan may lack some if the context has stopped.
  PremisePlan(Subject given, Context &context);

  const Subject original;
  Subject subject; ///< It has the variables that the clauses need.
  Cast cast;
  std::vector<std::shared_ptr<PremisePlan>> parts; ///< Equal copies have one.
  std::vector<uint32_t> partNumbers;               ///< By copy.
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H
