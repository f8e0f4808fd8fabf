//===- tenon/Check/Runs/Stepping.h - What a page needs to step by hand ----===//

#ifndef TENON_CHECK_RUNS_STEPPING_H
#define TENON_CHECK_RUNS_STEPPING_H

#include "tenon/Check/Runs/Watchers.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Search/Compose.h"

#include "llvm/Support/JSON.h"

namespace tenon {

/// Text that may stem from a file in any encoding, as JSON wants it.
std::string utf8(llvm::StringRef text);

/// Numbers as `W:TEXT`: W bytes each (1, 2 or 4, little endian, as few as the largest needs), in base64.
std::string packed(llvm::ArrayRef<uint32_t> numbers);

/// If people are shown a value otherwise than by its text(), this stores that in `shownValues[variable][text]`.
void noteShownValue(const Valuation &value, llvm::json::Object &shownValues);

/// The page composes the automata of a network itself. Besides them it needs the labels that are `hidden`, those of
/// `low` priority, and `ltsa_end`.
llvm::json::Value steppingOf(const Network &network);

/// The page does not compute with data, so it gets the states near the beginning, or null if they cannot be listed:
///
///   table      an automaton whose `labels` are steps, and whose first `beginnings` states are initial
///   open       the states whose steps are not listed
///   columns    for each component and then each of the `variables`, a number in `texts` for each state, packed
///   shown_values  see noteShownValue()
///   broken     for each watcher, its `name` and the `states` in which it is violated
///
/// A system with watchers has no monitor.
llvm::json::Value steppingOf(const ProgramSystem &system, const Budget &budget, llvm::ArrayRef<Watcher> watchers = {});

} // namespace tenon

#endif // TENON_CHECK_RUNS_STEPPING_H
