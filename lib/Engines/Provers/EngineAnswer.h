//===- EngineAnswer.h - The answer of an engine in a worker process -------===//

#ifndef TENON_LIB_ENGINES_PROVERS_ENGINEANSWER_H
#define TENON_LIB_ENGINES_PROVERS_ENGINEANSWER_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Core/Solver/Horn.h"

namespace tenon {

/// The answer of an engine that runs in a separate process.
struct EngineAnswer {
  Verdict verdict = Verdict::Unknown;
  std::vector<std::vector<Lemma>> lemmas; ///< If the verdict is Holds, the invariant at each node of the StepGraph.
  std::string reason;                     ///< If the verdict is Unknown, why, and how far the engine got.
  bool wasInterrupted =
      false; ///< True if the solver was interrupted, so that it may still decide with a higher effort limit.
  Budget::Limit limit = Budget::Limit::None; ///< If the verdict is Unknown, the limit that the process reached.
  /// The control state that each entry of `lemmas` belongs to. The symbolic search sets this, since it may find control
  /// states that the parent process does not know.
  std::vector<std::vector<Location>> controlStates = {};
  std::vector<uint32_t> trace = {}; ///< If the verdict is Violated, the result of SymbolicSearch::trace().
  uint64_t stateSetCount = 0, depth = 0;

  /// Serializes the answer for sending to another process (Support/Parcel.h).
  std::string pack() const;
  /// Deserializes the result of pack(). Returns nullopt for other bytes, as after a crash of the worker.
  static std::optional<EngineAnswer> unpack(TermContext &terms, llvm::StringRef bytes);
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_ENGINEANSWER_H
