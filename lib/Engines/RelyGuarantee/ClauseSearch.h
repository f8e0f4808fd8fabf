//===- ClauseSearch.h - Selects the few clauses that a proof needs --------===//
//
// Omitting a clause can fix a proof as well as break it, since the clause must itself be proved. But assuming a clause
// without proof only helps. So the candidates are sorted by length, and binary search finds the shortest prefix of that
// list that, when assumed, proves the goal and the clauses chosen so far. The last clause of the prefix is chosen, and
// the search repeats until nothing needs to be assumed. A chosen clause that all candidates together cannot prove is
// dropped for good, as in Houdini (Flanagan and Leino, 2001).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CLAUSESEARCH_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CLAUSESEARCH_H

#include "ClauseText.h"

#include "tenon/Check/Goals/Question.h"

namespace tenon::rely {

struct DraftedContract {
  std::string definition;
  std::vector<Atom> atoms;
  std::vector<DraftClause> assumptions = {}, guarantees = {};
};

/// Fills the contracts with clauses that prove the questions. In the model of `lowering`, each definition must have a
/// contract that lists its atoms as guarantees. With `tracks`, the threads' local variables are part of the proof's
/// state.
///
/// Returns false if the candidates do not suffice, or the budget runs out. Fails with a user-visible reason if
/// contracts do not apply.
llvm::Expected<bool> findClauses(llvm::MutableArrayRef<DraftedContract> contracts, llvm::ArrayRef<Question> questions,
                                 bool tracks, const SystemWithViews &system, Lowering &lowering, const Budget &budget);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CLAUSESEARCH_H
