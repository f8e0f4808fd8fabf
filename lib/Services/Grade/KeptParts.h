//===- KeptParts.h - Threads and assertions that a submission must keep ---===//
//
// A student could remove a fault by deleting the thread that causes it, or the assertion that detects it. Neither is an
// action, so comparing the submission's traces with the reference solution's would not notice the deletion.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_KEPTPARTS_H
#define TENON_LIB_SERVICES_GRADE_KEPTPARTS_H

#include "Exercise.h"

namespace tenon {

/// Returns how many threads a submission must run concurrently: the maximum that a bounded search finds in the
/// reference solution. Only threads that are spawned or use shared variables count. Threads that spawn others count
/// only if the remaining threads never overlap, since a submission may do a parent's work before spawning.
unsigned requiredThreadCount(llvm::StringRef system, Lowering &lowering);

/// Describes a thread or assertion of the exercise that a submission has dropped, or returns an empty string. `text` is
/// the source that `lowering` lowers, and `loaded` supplies its included files. Each assertion costs a few state-space
/// searches of the submission.
std::string describeDroppedPart(const Exercise &exercise, const SystemVersions &versions, Lowering &lowering,
                                const LoadedModel &loaded, llvm::StringRef text);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_KEPTPARTS_H
