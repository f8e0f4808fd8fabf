//===- SourceFolder.h - Where the files of the project are ----------------===//

#ifndef TENON_TEST_UNIT_SOURCEFOLDER_H
#define TENON_TEST_UNIT_SOURCEFOLDER_H

#include <string>

namespace tenon::test {

/// The absolute path of the clone that this program was built from.
std::string sourceFolder();

} // namespace tenon::test

#endif // TENON_TEST_UNIT_SOURCEFOLDER_H
