//===- KeptParts.h - The threads and assertions of an exercise ------------===//
//
// A fault is easy to remove together with the thread that causes it, or the assertion that shows it. Neither is an
// action, so `behavior` cannot see that they are gone.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_KEPTPARTS_H
#define TENON_LIB_SERVICES_GRADE_KEPTPARTS_H

#include "Exercise.h"

namespace tenon {

/// The most threads of a reference that run at the same time, as far as a bounded search finds them. A thread counts if
/// it is spawned or uses shared variables, and spawns no other. One that does counts only if the others never overlap,
/// since a submission may do its work before the spawn.
unsigned threadsToKeep(llvm::StringRef system, Lowering &lowering);

/// Says which thread or assertion of the exercise a submission has dropped, or returns nothing. `text` is what
/// `lowering` lowers, and has the includes of `loaded`. Each assertion costs a few searches of the submission.
std::string describeDroppedPart(const Exercise &exercise, const SystemVersions &versions, Lowering &lowering,
                                const LoadedModel &loaded, llvm::StringRef text);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_KEPTPARTS_H
