//===- AgrCorpusTest.cpp - The models of the agr corpus are read ----------===//

#include "Front/Syntax/RoundTrip.h"
#include "ModelText.h"

#include "tenon/Front/Sema/Frontend.h"

#include "llvm/Support/FileSystem.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>

namespace tenon::test {
namespace {

std::vector<std::string> models() {
  const char *root = std::getenv("TENON_CORPUS");
  std::vector<std::string> paths;
  std::error_code error;
  for (llvm::sys::fs::directory_iterator file(std::string(root ? root : "") + "/agr", error), end;
       !error && file != end; file.increment(error))
    if (llvm::StringRef(file->path()).ends_with(".fsp"))
      paths.push_back(file->path());
  std::sort(paths.begin(), paths.end());
  return paths;
}

/// Everything that Sema makes of a text, or what it reports.
std::string meaning(llvm::StringRef text) {
  std::string result;
  llvm::raw_string_ostream os(result);
  Frontend frontend;
  const Model *model = frontend.parseText(text, "model.fsp") ? frontend.analyze({}) : nullptr;
  if (!model) {
    frontend.diagnosticEngine().print(os);
    return result;
  }
  for (const ComponentModel &component : model->components)
    os << codeText(*component.code, *model) << labelsText(component.alphabet, *model);
  for (const SystemModel &system : model->systems)
    os << systemText(system, *model);
  for (const Goal &goal : model->goals)
    if (goal.observer)
      os << observerText(*goal.observer, *model);
  return result;
}

TEST(AgrCorpus, IsReadAndPrintedAsTheSame) {
  std::vector<std::string> paths = models();
  if (paths.empty())
    GTEST_SKIP() << "no agr/*.fsp in the folder that TENON_CORPUS names";
  EXPECT_EQ(paths.size(), 13u);
  for (const std::string &path : paths) {
    auto buffer = llvm::MemoryBuffer::getFile(path);
    ASSERT_TRUE(buffer) << path;
    llvm::StringRef text = (*buffer)->getBuffer();
    std::string before = meaning(text);
    EXPECT_NE(before.find("observer P"), std::string::npos) << path << '\n' << before;
    EXPECT_EQ(roundTripFailure(text), "") << path;
    EXPECT_EQ(meaning(ParsedText(text).print()), before) << path;
  }
}

} // namespace
} // namespace tenon::test
