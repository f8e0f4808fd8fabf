//===- ErrorCheckProtection.h - Protects error checks from edits ----------===//

#ifndef TENON_LIB_REPAIR_EDITS_ERRORCHECKPROTECTION_H
#define TENON_LIB_REPAIR_EDITS_ERRORCHECKPROTECTION_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// Returns true if the statement is an `assert`. Like hasAssertion() and onlyAsserts(), it accepts null.
bool isAssertion(const ast::Statement *statement);
/// Returns true if the statement contains an `assert`.
bool hasAssertion(const ast::Statement *statement);
/// Returns true if the statement consists only of assertions, with conditions and loops around them.
bool onlyAsserts(const ast::Statement *statement);
/// Returns true if the statement contains an `assert` or an `accept`.
bool hasAssertOrAccept(const ast::Statement &statement);

class SystemCode;
/// Removes the edits that change an `assert`, or the condition of an `if` that only leads to one. This is the part of
/// dropEditsOfErrorChecks() that does not depend on the goals.
void dropEditsOfAssertions(std::vector<ModelEdit> &edits, const SystemCode &system);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_ERRORCHECKPROTECTION_H
