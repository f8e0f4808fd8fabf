//===- ProgramPage.cpp - The data of a C program's HTML page --------------===//

#include "Faults.h"
#include "PageData.h"
#include "Runs.h"

#include "tenon/C/Repair/RepairReport.h"
#include "tenon/C/Repair/RepairedText.h"
#include "tenon/C/Sync/SyncRepair.h"
#include "tenon/Services/Report/MutationOutput.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

static MutationReport repairsForPage(CFrontend &frontend, ArrayRef<seq::SourceFile> texts,
                                     const ProgramPageOptions &options, const Budget &budget) {
  constexpr size_t DefaultRepairCount = 3;
  size_t alternatives = options.mutation.maxRepairs ? options.mutation.maxRepairs : DefaultRepairCount;
  if (frontend.program().hasThreads)
    return seq::repairSynchronization(frontend, {options.check.threads, alternatives}, budget);
  seq::MutationRepairResult repaired = seq::repairByMutation(frontend.program(), options.mutation, budget);
  return reportOf(frontend.program(), repaired, texts, options.mutation, budget);
}

Page programPage(seq::ProgramReader &reader, ArrayRef<std::string> files, const ProgramPageOptions &options,
                 const Budget &budget) {
  const SourceMgr &sources = reader.diagnostics().sourceManager();
  CFrontend *frontend = reader.frontendWithSyntaxTrees();
  std::vector<unsigned> buffers;
  std::vector<seq::SourceFile> texts = frontend ? seq::sourceFilesOf(*frontend) : std::vector<seq::SourceFile>();
  buffers.reserve(sources.getNumBuffers());
  for (const seq::SourceFile &file : texts)
    buffers.push_back(sources.FindBufferContainingLoc(SMLoc::getFromPointer(file.text.data())));
  for (unsigned buffer = 1; !reader.builtInFrontendIfChosen() && buffer <= sources.getNumBuffers(); ++buffer)
    if (!is_contained(buffers, buffer))
      buffers.push_back(buffer);
  std::string name = join(files, " ");
  std::vector<Answer> results = checkGoals(reader.program(), sources, options.check, budget).answers;

  std::string title = join(map_range(files, [](StringRef file) { return sys::path::filename(file); }), " ");
  return {title, pageData(name, sources, buffers, [&](json::OStream &json) {
            json.attributeArray("results", [&] {
              for (const Answer &result : results)
                writeJson(result, json);
            });
            json.attributeArray("runs", [&] {
              for (size_t i = 0; i < results.size(); ++i)
                if (const std::optional<Run> &run = results[i].counterexample)
                  Runs::writePlain(*run, i, json);
            });
            writeFaults(results, json);
            json.attributeArray("repairs", [&] {
              if (frontend && any_of(results, [](const Answer &result) { return result.verdict == Verdict::Violated; }))
                writeJson(repairsForPage(*frontend, texts, options, budget), json);
            });
          })};
}

} // namespace tenon
