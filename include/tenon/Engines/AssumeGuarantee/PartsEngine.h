//===- tenon/Engines/AssumeGuarantee/PartsEngine.h - Compositional proofs -===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_PARTSENGINE_H
#define TENON_ENGINES_ASSUMEGUARANTEE_PARTSENGINE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Creates the engine `parts`, which checks a network for ERROR and deadlock compositionally, and chooses the
/// decomposition itself.
///
/// For each component that has ERROR, the engine checks a subset of the components. It adds the components that refute
/// a spurious counterexample, until the subset is safe or a counterexample is real. In the worst case the subset
/// becomes the whole system, after one iteration per component. Subsets are checked by decide(), with all other
/// engines.
///
/// If that takes long, the engine also tries circular assumptions and a learned assumption about the rest, under
/// growing work limits. These use Question::componentPartition, if it is set. A deadlock is ruled out by a subset that
/// can always move on its own.
///
/// Priority only removes runs, so proofs ignore it. If a counterexample does not respect priority, or no small subset
/// rules out a deadlock, the engine fails with an obstacle. If the user named this method, it checks the whole system
/// instead.
std::unique_ptr<Engine> partsEngine();

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_PARTSENGINE_H
