//===- tenon/C/Prove/TranslatedSystem.h - A C program as a ProgramSystem --===//

#ifndef TENON_C_PROVE_TRANSLATEDSYSTEM_H
#define TENON_C_PROVE_TRANSLATEDSYSTEM_H

#include "tenon/C/Lower/Translation.h"
#include "tenon/C/Machine/Runner.h"
#include "tenon/Core/Program/TraceFormula.h"

namespace tenon::seq {

/// A C program's IR translation, lowered to a ProgramSystem by the same passes as Tenon's own components.
struct TranslatedSystem {
  /// Lowers a translation. Returns nothing if the translation has failed, or if lowering reaches a limit.
  static std::optional<TranslatedSystem> of(const Translation &translation);

  /// Returns the input that a move reads, or null.
  const InputChannel *inputChannelOf(const ConcreteMove &move) const;
  /// Returns the inputs on which the C program reproduces this run, as far as the translation models it. The result has
  /// one list for each input, plus a last one with the nondeterministic choices of the thread library.
  InputValues inputsOf(const Program &program, const ProgramRun &run) const;

  ProgramSystem system; ///< The lowered system. Its variables keep their names from the units.
  llvm::DenseMap<LabelId, InputChannel> inputChannels;
};

} // namespace tenon::seq

#endif // TENON_C_PROVE_TRANSLATEDSYSTEM_H
