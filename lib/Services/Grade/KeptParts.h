//===- KeptParts.h - Threads and assertions that a submission must keep ---===//
//
// A student could remove a fault by deleting the thread that causes it, or the assertion that shows it. Neither is an
// action, so the criterion `behavior` cannot see that they are gone.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_KEPTPARTS_H
#define TENON_LIB_SERVICES_GRADE_KEPTPARTS_H

#include "Exercise.h"

namespace tenon {

/// Returns the maximum number of the reference's threads that run at the same time, as far as a bounded search finds. A
/// thread counts if it is spawned or uses shared variables, and spawns no other. A spawning thread counts only if the
/// others never overlap, since a submission may do its work before the spawn.
unsigned requiredThreadCount(llvm::StringRef system, Lowering &lowering);

/// Describes a thread or assertion of the exercise that a submission has dropped, or returns an empty string. `text` is
/// the source that `lowering` lowers, with the includes of `loaded`. Each assertion costs a few searches of the
/// submission.
std::string describeDroppedPart(const Exercise &exercise, const SystemVersions &versions, Lowering &lowering,
                                const LoadedModel &loaded, llvm::StringRef text);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_KEPTPARTS_H
