//===- tenon/Lower/ColumnMessages.h - Systems that pass lists whole -------===//
//
// Whoever asks lowerSystem() to keep choices as loops also gets long lists in columns (Program/MessageColumns.h), so
// that no term grows with their capacity. The exceptions are systems in which the environment sends such a list, or a
// relabelling names its values or changes its type.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_COLUMNMESSAGES_H
#define TENON_LOWER_COLUMNMESSAGES_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// Lowers the parts of a system in that form, and keeps them for the next search. It is false if lowerParts() fails.
bool prepareParts(const SystemModel &system, Lowering &lowering);

/// Lowers a component in that form, only for the errors that Lowering::program() would report.
void reportErrorsOf(const ComponentModel &component, Lowering &lowering);

/// This is followValues() for the monitor of programs whose messages may pass in columns.
void followValuesInMonitor(ProgramSystem &programs, const SystemModel &system, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_COLUMNMESSAGES_H
