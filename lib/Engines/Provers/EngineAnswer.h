//===- EngineAnswer.h - What engines say ----------------------------------===//

#ifndef TENON_LIB_ENGINES_PROVERS_ENGINEANSWER_H
#define TENON_LIB_ENGINES_PROVERS_ENGINEANSWER_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Core/Solver/Horn.h"

namespace tenon {

/// Of an engine that works in a process of its own.
struct EngineAnswer {
  Verdict verdict = Verdict::Unknown;
  std::vector<std::vector<Lemma>> lemmas;    ///< Holds: for each node.
  std::string reason;                        ///< Unknown: why, and how far it got.
  bool isCut = false;                        ///< Unknown: the solver was stopped, so a longer turn may decide.
  Budget::Limit limit = Budget::Limit::None; ///< Unknown: the limit that the process has reached.
  /// The search of sets may find more nodes than its parent knows. These are the places of all that have lemmas.
  std::vector<std::vector<Location>> places = {};
  std::vector<uint32_t> trace = {}; ///< See SymbolicSearch::trace().
  uint64_t sets = 0, depth = 0;

  /// Returns the bytes of a parcel (Support/Parcel.h).
  std::string pack() const;
  /// Returns nullopt if the bytes are not what pack() has made, as when the worker has crashed.
  static std::optional<EngineAnswer> unpack(TermContext &terms, llvm::StringRef bytes);
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_ENGINEANSWER_H
