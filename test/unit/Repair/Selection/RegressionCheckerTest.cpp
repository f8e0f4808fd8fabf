//===- RegressionCheckerTest.cpp - The fixes of real bugs make nothing worse -===//

#include "Methods.h"
#include "RandomSystems.h"

#include "tenon/Repair/Selection/RepairSearch.h"

#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"

#include <gtest/gtest.h>

#include <cstdlib>

using namespace llvm;

namespace tenon {

namespace {

/// The conditions on a repair must not be so strict that they refuse what the projects themselves have done.
TEST(Regret, AcceptsTheFixesOfRealBugs) {
  if (!test::isLongSuite())
    GTEST_SKIP() << "it belongs to the long suite";
  const char *root = std::getenv("TENON_CORPUS");
  RepairSettings settings;
  settings.check = test::optionsFor();
  Budget budget;
  unsigned judged = 0;
  std::error_code error;
  for (sys::fs::directory_iterator file(Twine(root ? root : "") + "/bugs", error), end; !error && file != end;
       file.increment(error)) {
    StringRef name = file->path();
    if (!name.consume_back("-fixed.fsp"))
      continue;
    SCOPED_TRACE(name.str());
    auto faulty = MemoryBuffer::getFile(name + ".fsp"), fixed = MemoryBuffer::getFile(file->path());
    ASSERT_TRUE(faulty && fixed);
    LoadedModel model((*faulty)->getBuffer(), "bug.fsp", settings.sema, budget);
    for (const RepairQuestion &question : questionsOf(model.lowering(), settings)) {
      if (answerOf(question, model.lowering(), settings)->verdict != Verdict::Violated)
        continue;
      std::optional<FoundRepair> repair =
          cantFail(judgeRepair((*faulty)->getBuffer(), (*fixed)->getBuffer(), "bug.fsp", question, settings, budget));
      ASSERT_TRUE(repair);
      EXPECT_TRUE(repair->isAcceptable) << testing::PrintToString(repair->drawbacks);
      ++judged;
    }
  }
  if (judged == 0)
    GTEST_SKIP() << "TENON_CORPUS names no folder with bugs";
}

} // namespace

} // namespace tenon
