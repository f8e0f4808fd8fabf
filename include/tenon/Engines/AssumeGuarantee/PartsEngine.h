//===- tenon/Engines/AssumeGuarantee/PartsEngine.h - Proofs by parts ------===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_PARTSENGINE_H
#define TENON_ENGINES_ASSUMEGUARANTEE_PARTSENGINE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// The engine `parts`, which decides ERROR and deadlock of a network and finds the division by itself.
///
/// For each component that has ERROR, a subset of the components grows by those that refuse its counterexamples, until
/// it is safe or a counterexample is a run of the whole. If that takes long, it alternates under growing shares of work
/// with circular assumptions and with a learned assumption about the rest, and uses Question::sides if there are any. A
/// deadlock is ruled out by a subset that can always move by itself. Subsets are searched by decide(), with all other
/// engines. In the worst case the subset becomes the whole system, after as many rounds as there are components.
///
/// Priority only removes runs, so proofs ignore it. If a violation does not respect it, or if no small subset rules a
/// deadlock out, the engine fails with an obstacle; as the named method it then asks about the whole system instead.
std::unique_ptr<Engine> partsEngine();

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_PARTSENGINE_H
