//===- MinimalAutomata.h - What learned automata are compared with --------===//

#ifndef TENON_TEST_UNIT_MINIMALAUTOMATA_H
#define TENON_TEST_UNIT_MINIMALAUTOMATA_H

#include "tenon/Core/Lts/TreeAutomaton.h"
#include "tenon/Engines/AssumeGuarantee/TraceLanguage.h"

namespace tenon {

/// The recognizer with its reachable states written out, numbered in the order of discovery. Fails at a limit.
llvm::Expected<TreeDfa> explicitAutomaton(TreeRecognizer &source, uint32_t letters, const Budget &budget);
/// The unique smallest automaton with the same language, states numbered in the order in which a search from λ finds
/// them: equal languages give equal automata. Moore's refinement, O(n² (n + letters)).
TreeDfa minimized(const TreeDfa &automaton);

/// The states of the minimal complete automaton for T(program). Exponential at worst.
size_t minimalSize(const TraceAutomaton &automaton, size_t letterCount);

} // namespace tenon

#endif // TENON_TEST_UNIT_MINIMALAUTOMATA_H
