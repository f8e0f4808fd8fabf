//===- tenon/Check/SafetyMethod.h - Ways to decide deadlock and safety ----===//

#ifndef TENON_CHECK_SAFETYMETHOD_H
#define TENON_CHECK_SAFETYMETHOD_H

#include "tenon/Search/Reduce.h"

#include "llvm/ADT/StringRef.h"

namespace tenon {

enum class SafetyMethod {
  /// Searches directly up to a million states, then compositionally up to half a million, and then directly without a
  /// limit. The choice depends on the network alone.
  Auto,
  Direct,        ///< searchSafety()
  Reduced,       ///< searchReduced()
  Compositional, ///< searchCompositional()
};

/// How deadlock and ERROR are decided, and with how many threads.
struct SafetyEngine {
  SafetyMethod method = SafetyMethod::Auto;
  Reductions reductions; ///< For Reduced.
  unsigned jobs = 1;
  bool compress = true; ///< See SafetyOptions.
  /// If set, it takes the place of searchSafety(): a search whose states are shared among several processes.
  std::function<SafetySearch(const Network &, const SafetyOptions &, const Budget &)> sharedSearch = {};
};

/// What a search found, and how.
struct SafetyAnswer {
  SafetySearch search;
  SafetyMethod method = SafetyMethod::Direct; ///< The method of the last search, which is never Auto.
  std::vector<std::string> notes; ///< For the user: which reductions were used, why a method does not apply.
  /// The search was shared, and this process alone has no room for a search of the same states for liveness.
  bool exceedsOneProcess = false;
};

/// Decides by the engine's method. A method that does not apply to the network is replaced by the direct one, and a
/// note says so. Of `options`, the engine sets `jobs` and `compress`. With Auto, traces of systems with up to a million
/// states are shortest; those found by composing need not be.
SafetyAnswer decideSafety(const Network &network, SafetyOptions options, const SafetyEngine &engine,
                          const Budget &budget);

/// `direct`, `reduced`, …
llvm::StringRef safetyMethodName(SafetyMethod method);

} // namespace tenon

#endif // TENON_CHECK_SAFETYMETHOD_H
