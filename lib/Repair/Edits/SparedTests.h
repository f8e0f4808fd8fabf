//===- SparedTests.h - Code that is only there to detect a fault ----------===//

#ifndef TENON_LIB_REPAIR_EDITS_SPAREDTESTS_H
#define TENON_LIB_REPAIR_EDITS_SPAREDTESTS_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// Whether a statement is an `assert`. It may be null, here and below.
bool isAssertion(const ast::Statement *statement);
/// Whether an `assert` stands anywhere in a statement.
bool hasAssertion(const ast::Statement *statement);
/// Whether a statement is nothing but assertions, with conditions and loops around them.
bool onlyAsserts(const ast::Statement *statement);
/// Whether an `assert` or an `accept` stands anywhere in a statement.
bool judgesRun(const ast::Statement &statement);

class SystemCode;
/// Removes the edits that change an `assert`, or a condition that is part of it. It is that part of spareTests() which
/// does not depend on the goals.
void spareAssertions(std::vector<ModelEdit> &edits, const SystemCode &system);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_SPAREDTESTS_H
