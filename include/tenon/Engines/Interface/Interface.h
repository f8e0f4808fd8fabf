//===- tenon/Engines/Interface/Interface.h - Interfaces of open systems ---===//
//
// An interface says exactly which rules an environment has to follow so that a component never reaches ERROR. It is the
// weakest assumption (Giannakopoulou and Pasareanu, "Context Synthesis", §3 and §4).
//
// An interface alphabet holds the actions that an environment sees; all other actions of the system are its own and
// silent. A word over it is legal if the system cannot have come to ERROR after it, whatever it does by itself. An
// interface is safe if it allows legal words only, and permissive if it allows all of them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_INTERFACE_INTERFACE_H
#define TENON_ENGINES_INTERFACE_INTERFACE_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Engines/Learn/Learner.h"
#include "tenon/Support/Budget.h"

#include "llvm/Support/Error.h"

#include <optional>
#include <vector>

namespace tenon {

/// In which environments a system never comes to ERROR.
enum class Environments { All, None, Some };

/// An interface that was made, and what is known about it. It is always safe.
struct FoundInterface {
  /// None: the empty word is not legal, and there is no interface.
  Environments environments = Environments::None;
  /// The interface is a deterministic, minimal, canonically numbered LTS over the interface alphabet, without ERROR. A
  /// missing transition forbids its action. If all environments will do, it has one state that allows everything. It is
  /// absent if `environments` is None.
  std::optional<Lts> interface;
  /// If this is false, permissiveness was neither proved nor refuted.
  bool isProvedPermissive = true;
  /// Counts the words in the learner's last check that seemed wrongly forbidden but turned out to be illegal.
  uint64_t spuriousCounterexamples = 0;
  LearningStatistics statistics; ///< Learning.
  /// If this is not None, the budget ended first, and nothing above is known.
  Budget::Limit limit = Budget::Limit::None;
};

/// Constructs the weakest assumption (§4.1). Its states are subsets of the states that the system can be in after a
/// word, one of which is ERROR if any of its members is. A sink takes the words that the system cannot do. The cost is
/// O(transitions) where the system is deterministic for the alphabet, exponential in the worst case.
///
/// `system` is the component with a property's ERROR in it, if there is a property; nothing of it is hidden yet.
FoundInterface constructInterface(const Lts &system, const Alphabet &alphabet, const Budget &budget);

/// Learns an interface (§4.2). Membership queries are answered by simulation; a conjecture must be safe, which a search
/// of its product with the system decides, and permissive, which a search of its product with the completed system only
/// approximates where the system is not deterministic for the alphabet: each finding is asked as a word, and is
/// spurious if it is not legal. Permissiveness is proved if the last search has no spurious finding.
FoundInterface learnInterface(const Lts &system, const Alphabet &alphabet, LearnerKind kind, const Budget &budget);

/// A user's interface as a deterministic LTS over the interface alphabet without ERROR, as the functions below and
/// above take it. It may be a property or any process: it allows its traces, if not to ERROR. Actions that it does not
/// have are always allowed. Fails if it has an action that is not in the alphabet, or if the budget ends.
llvm::Expected<Lts> asInterface(const Lts &given, const Alphabet &alphabet, const Budget &budget);

/// The answer to the search for a word.
struct WordSearch {
  /// The least of the shortest words, if any was found.
  std::optional<std::vector<Action>> word;
  /// A run of the system into ERROR whose visible part is the word.
  std::vector<Action> run;
  Budget::Limit limit = Budget::Limit::None;
};

/// Checks safety (§3) by searching for a word that the interface allows and that is not legal. O(transitions of the
/// product).
WordSearch findWronglyAllowed(const Lts &system, const Lts &interface, const Budget &budget);

/// Checks permissiveness (§3) exactly, by searching for a legal word that the interface forbids. The system is
/// determinized as far as the interface follows it: exponential in the worst case.
WordSearch findWronglyForbidden(const Lts &system, const Lts &interface, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_INTERFACE_INTERFACE_H
