//===- Stepping.h - What a page needs to step by hand -----------*- C++ -*-===//

#ifndef TENON_LIB_VIEW_STEPPING_H
#define TENON_LIB_VIEW_STEPPING_H

#include "tenon/Program/ProgramSystem.h"
#include "tenon/Search/Compose.h"

#include "llvm/Support/JSON.h"

namespace tenon {

/// The page composes the automata of a network itself. Besides them it needs the labels that are `hidden`, those of
/// `low` priority, and `ltsa_end`.
llvm::json::Value steppingOf(const Network &network);

/// The page does not compute with data, so it gets the states near the beginning, or null if they cannot be listed:
///
///   table      an automaton whose `labels` are steps, and whose first `beginnings` states are initial
///   open       the states whose steps are not listed
///   columns    for each component and then each of the `variables`, a number in `texts` for each state, packed
llvm::json::Value steppingOf(const ProgramSystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_VIEW_STEPPING_H
