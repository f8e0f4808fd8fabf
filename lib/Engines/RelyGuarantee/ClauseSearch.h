//===- ClauseSearch.h - The few clauses that carry a proof ----------------===//
//
// To leave a clause out can mend a proof as well as break it, since the clause has to be proved itself. But a proof
// only gains from clauses that it may trust. So the candidates are sorted by their length, and bisection finds the
// shortest front part whose trust proves the goal and the clauses chosen so far. Its last clause is chosen, too, until
// no trust is needed. A chosen clause that all candidates together cannot prove is dropped for good, as in Houdini
// (Flanagan and Leino, 2001).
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

/// Gives the contracts clauses with which the questions are proved. In the model of `lowering`, each definition has a
/// contract with its atoms as guarantees. With `tracks`, the proof follows the threads' own variables.
///
/// It returns false if the candidates are not enough, or if the budget ends. It fails with a clause if contracts do not
/// apply.
llvm::Expected<bool> findClauses(llvm::MutableArrayRef<DraftedContract> contracts, llvm::ArrayRef<Question> questions,
                                 bool tracks, const ViewedSystem &system, Lowering &lowering, const Budget &budget);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CLAUSESEARCH_H
