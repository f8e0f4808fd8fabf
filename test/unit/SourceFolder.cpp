//===- SourceFolder.cpp - Where the files of the project are --------------===//
//
// Only this file is compiled with the path, so that all clones can share the compiler's cache for the others.
//
//===----------------------------------------------------------------------===//

#include "SourceFolder.h"

namespace tenon::test {

std::string sourceFolder() {
  return TENON_SOURCE_DIR;
}

} // namespace tenon::test
