//===- tenon/Support/ExpensiveChecks.h - Assertions on request ------------===//

#ifndef TENON_SUPPORT_EXPENSIVECHECKS_H
#define TENON_SUPPORT_EXPENSIVECHECKS_H

namespace tenon {

/// Whether the environment variable TENON_EXPENSIVE_CHECKS is 1, as it is in the tests. It is read at the first call.
///
/// Users run Tenon with assertions enabled. So write an assertion that costs about as much as the work it checks as
/// `assert(!hasExpensiveChecks() || condition)`.
bool hasExpensiveChecks();

} // namespace tenon

#endif // TENON_SUPPORT_EXPENSIVECHECKS_H
