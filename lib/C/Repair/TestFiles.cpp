//===- TestFiles.cpp - The files that no repair edits ---------------------===//

#include "tenon/C/Repair/TestFiles.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace tenon::seq {

Expected<std::vector<std::string>> findTestFiles(ArrayRef<SourceFile> files, ArrayRef<std::string> paths) {
  std::vector<std::string> names;
  for (const std::string &path : paths) {
    size_t known = names.size();
    for (const SourceFile &file : files)
      if (file.name == path || sys::fs::equivalent(file.name, path))
        names.push_back(file.name);
    if (names.size() == known)
      return problem("'" + path + "' is neither among the files of the program nor a header that they include");
  }
  if (all_of(files, [&](const SourceFile &file) { return is_contained(names, file.name); }))
    return problem("all files of the program are tests, so nothing is left to repair");
  return names;
}

void protectTestFiles(Program &program, ArrayRef<SourceFile> files, ArrayRef<std::string> names) {
  for (const SourceFile &file : files) {
    if (!is_contained(names, file.name))
      continue;
    for (RepairUnit &unit : program.repairUnits)
      if (const char *start = unit.range.Start.getPointer(); file.text.begin() <= start && start < file.text.end())
        unit.isProtected = true;
  }
}

} // namespace tenon::seq
