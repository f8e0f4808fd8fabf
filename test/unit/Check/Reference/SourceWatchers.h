//===- SourceWatchers.h - Random processes, properties and invariants -----===//

#ifndef TENON_TEST_UNIT_REFERENCE_SOURCEWATCHERS_H
#define TENON_TEST_UNIT_REFERENCE_SOURCEWATCHERS_H

#include "SourceScope.h"

namespace tenon::test::source {

/// Defines a process without data over some of the labels, of which there must be one.
std::string randomProcess(Choices &choices, const std::string &name, const std::vector<std::string> &labels);

/// Defines the properties, observers and invariants of the system `S`, with their goals. The scope has the variables
/// under the names that they have outside of their components.
std::string randomGoals(Draft &draft, Scope &scope, const std::vector<std::string> &labels);

} // namespace tenon::test::source

#endif // TENON_TEST_UNIT_REFERENCE_SOURCEWATCHERS_H
