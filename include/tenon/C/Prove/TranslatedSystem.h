//===- tenon/C/Prove/TranslatedSystem.h - C for the engines ---------------===//

#ifndef TENON_C_PROVE_TRANSLATEDSYSTEM_H
#define TENON_C_PROVE_TRANSLATEDSYSTEM_H

#include "tenon/C/Lower/Translation.h"
#include "tenon/C/Machine/Runner.h"
#include "tenon/Core/Program/TraceFormula.h"

namespace tenon::seq {

/// The units of a translation, after the passes and the lowering that components go through.
struct TranslatedSystem {
  /// There is none if the translation has an obstacle, or if lowering reaches one of its limits.
  static std::optional<TranslatedSystem> of(const Translation &translation);

  /// The input that a move takes, or null.
  const Intake *intakeOf(const ConcreteMove &move) const;
  /// The values on which the C program does what this run does, as far as the translation follows it. A last row has
  /// what the library of threads has chosen.
  InputValues inputsOf(const Program &program, const ProgramRun &run) const;

  ProgramSystem system; ///< Its variables have the names that they have in the units.
  llvm::DenseMap<LabelId, Intake> intakes;
};

} // namespace tenon::seq

#endif // TENON_C_PROVE_TRANSLATEDSYSTEM_H
