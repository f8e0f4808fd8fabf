//===- tenon/Services/Report/Alerts.h - Findings with source locations ----===//
//
// Code scanning and editors want one list in which each entry has a rule, a place and a message, whether it comes from
// a goal or from a diagnostic. An alert is such an entry. It is plain data, so a worker can send it back.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_REPORT_ALERTS_H
#define TENON_SERVICES_REPORT_ALERTS_H

#include "tenon/Services/Report/Report.h"
#include "tenon/Support/Parcel.h"

namespace tenon {

/// The rule names of alerts that come neither from a goal nor from a named warning or remark.
constexpr llvm::StringRef InputErrorRule = "input-error", UndecidedRule = "undecided";

/// The message of the related place that points to the goal which has found a fault.
constexpr llvm::StringRef GoalNote = "the goal is checked here";

struct Alert {
  enum class Level { Error, Warning, Note };

  /// Lines and columns count from 1, and are 0 if they are not known. Columns count units of UTF-16.
  struct Place {
    std::string file; ///< Empty if the place is not in a file that the user could open.
    size_t line = 0, column = 0;
    size_t endLine = 0, endColumn = 0; ///< The position just after the last character.
    std::string message = {};
    llvm::SMRange range = {}; ///< May be set for a place of a run. Valid only while the source exists.
    /// If the place is part of the fault itself, a key that distinguishes this kind of fault from others at the same
    /// place. It does not depend on the goal, and is not shown to the user.
    std::string blame = {};
  };

  /// A step of the run that leads to the fault.
  struct Step {
    std::string thread;
    Place place;
    bool isInCycle = false; ///< True if the step is in the cycle that repeats forever after the trace.
  };

  std::string rule; ///< The checkKindName() of a goal, the name of a warning or remark, or one of the two above.
  Level level = Level::Error;
  std::string message;
  Place place;
  std::vector<Place> related = {};
  std::vector<Step> steps = {}; ///< The steps of the run. Beyond a thousand, only the first and last ones are kept.
  bool abortsCheck = false;     ///< True if an error or a limit has kept Tenon from completing the check.
};

/// Returns the alert of a goal that is unknown or has an unexpected verdict, followed by one for each further race.
///
/// An alert points to the line at fault: the statement that fails, the condition that is false, the step that a
/// property forbids, the first access of a race, or a statement at which a thread is stuck. The other access, the other
/// stuck threads and the step that has made the condition false are related places. The goal is not among these places,
/// so the alert's place has no file if the run blames no line.
std::vector<Alert> faultsOf(const Answer &result);

/// Returns an alert for each diagnostic, each goal that is unknown or has an unexpected verdict, and each further race.
///
/// The alerts of a goal are those of faultsOf(), with the goal as a further place. An alert without any place is put
/// into the file that `fileOf` returns for the name of its input, which may be empty.
std::vector<Alert> alertsOf(llvm::ArrayRef<FileReport> reports, llvm::ArrayRef<PlacedDiagnostic> diagnostics,
                            llvm::function_ref<std::string(llvm::StringRef input)> fileOf);

void serializeMembers(Parcel &parcel, Alert::Place &place);
void serializeMembers(Parcel &parcel, Alert::Step &step);
void serializeMembers(Parcel &parcel, Alert &alert);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_ALERTS_H
