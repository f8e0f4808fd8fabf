//===- StepSampler.h - Sampling the successors of a state -----------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPSAMPLER_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPSAMPLER_H

#include "tenon/Core/CompiledSteps/CompiledSteps.h"

namespace tenon {

/// A successor generator that can also produce just a few random successors. Every generator of CompiledSteps is one.
class StepSampler : public NextState::Generator {
public:
  /// Like expand(), but it begins with rules that `random` selects, and may stop once a successor differs from the
  /// state. The actions of the successors mean nothing.
  virtual void sample(const uint64_t *state, uint64_t random, SuccessorBuffer &out) = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPSAMPLER_H
