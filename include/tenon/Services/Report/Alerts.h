//===- tenon/Services/Report/Alerts.h - Findings with source locations ----===//
//
// Code scanning and editors need a single list in which each entry has a rule, a source location and a message, whether
// it comes from a goal or from a diagnostic. An *alert* is such an entry. It is plain data, so that a worker process
// can serialize it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_REPORT_ALERTS_H
#define TENON_SERVICES_REPORT_ALERTS_H

#include "tenon/Services/Report/Report.h"
#include "tenon/Support/Parcel.h"

namespace tenon {

/// The values of Alert::rule for unnamed diagnostics: errors in the input, and checks that a limit has ended.
constexpr llvm::StringRef InputErrorRule = "input-error", UndecidedRule = "undecided";

/// The message of an alert's secondary location that points to the violated goal.
constexpr llvm::StringRef GoalLocationMessage = "the goal is checked here";

struct Alert {
  enum class Level { Error, Warning, Note };

  /// A source location. Lines and columns count from 1, and are 0 if unknown. Columns count UTF-16 code units.
  struct Place {
    std::string file; ///< Empty if the place is not in a file that the user could open.
    size_t line = 0, column = 0;
    size_t endLine = 0, endColumn = 0; ///< The position just after the last character.
    std::string message = {};
    llvm::SMRange range =
        {}; ///< May be set for a location in a counterexample. Valid only while the source buffer exists.
    /// A key for merging alerts about the same fault, such as "races on x". It is set only if this location is part of
    /// the fault itself, does not depend on the goal, and is never shown to the user.
    std::string faultKey = {};
  };

  /// A step of the run that leads to the fault.
  struct Step {
    std::string thread;
    Place place;
    bool isInCycle = false; ///< True if the step is in the cycle that repeats forever after the trace.
  };

  std::string
      rule; ///< The checkKindName() of a goal, the name of a warning or remark, InputErrorRule or UndecidedRule.
  Level level = Level::Error;
  std::string message;
  Place place;
  std::vector<Place> relatedPlaces = {};
  std::vector<Step> steps = {}; ///< The steps of the run. Beyond a thousand, only the first and last ones are kept.
  bool abortsCheck = false;     ///< True if an error or a limit has kept Tenon from completing the check.
};

/// Returns the alert for a goal that is unknown or has an unexpected verdict, followed by one for each additional data
/// race.
///
/// An alert's primary location is the line at fault: the failing statement, the false condition, the step that a
/// property forbids, the first access of a race, or a statement at which a thread is stuck. Its related locations are
/// the second access, the other stuck threads, or the step that made the condition false. The goal's own location is
/// not added, so the primary location has no file if no line is at fault.
std::vector<Alert> alertsOfAnswer(const Answer &result);

/// Returns an alert for each diagnostic, each goal that is unknown or has an unexpected verdict, and each additional
/// data race.
///
/// A goal's alerts are those of alertsOfAnswer(), plus the location of the goal. An alert without any location gets the
/// file that `fileOf` returns for the name of its input. That file name may be empty.
std::vector<Alert> alertsOf(llvm::ArrayRef<FileReport> reports, llvm::ArrayRef<PlacedDiagnostic> diagnostics,
                            llvm::function_ref<std::string(llvm::StringRef input)> fileOf);

void serializeMembers(Parcel &parcel, Alert::Place &place);
void serializeMembers(Parcel &parcel, Alert::Step &step);
void serializeMembers(Parcel &parcel, Alert &alert);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_ALERTS_H
