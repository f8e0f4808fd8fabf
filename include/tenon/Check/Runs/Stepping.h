//===- tenon/Check/Runs/Stepping.h - Data for stepping through a system in HTML -===//

#ifndef TENON_CHECK_RUNS_STEPPING_H
#define TENON_CHECK_RUNS_STEPPING_H

#include "tenon/Check/Runs/Watchers.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Search/Compose.h"

#include "llvm/Support/JSON.h"

namespace tenon {

/// Encodes numbers as `W:TEXT`. TEXT is base64 with W little-endian bytes per number, where W is the least of 1, 2 and
/// 4 that fits.
std::string encodeNumbersAsBase64(llvm::ArrayRef<uint32_t> numbers);

/// Stores the user-visible form of a value in `shownValues[variable][text]`, if it differs from the value's text().
void recordShownValue(const Valuation &value, llvm::json::Object &shownValues);

/// Returns the JSON with which the HTML page steps through a network. The page composes the automata itself, so the
/// JSON has the rules for that: the `hidden` labels, those of `low` priority, and in `rest` the states where stopping
/// is no deadlock.
llvm::json::Value steppingJson(const Network &network);

/// Returns the JSON for stepping through programs: the states near the initial ones, or null if they cannot be listed.
///
///   table      an automaton whose `labels` are steps, and whose first `beginnings` states are initial
///   open       the states whose steps are not listed
///   columns    for each component and then each of the `variables`, a number in `texts` for each state, packed
///   shown_values  see recordShownValue()
///   broken     for each watcher, its `name` and the `states` in which it is violated
///
/// A system with watchers has no monitor.
llvm::json::Value steppingJson(const ProgramSystem &system, const Budget &budget,
                               llvm::ArrayRef<Watcher> watchers = {});

} // namespace tenon

#endif // TENON_CHECK_RUNS_STEPPING_H
