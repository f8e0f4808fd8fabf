//===- ContractDrafts.cpp - Drafts that are read back and proved ----------===//

#include "tenon/Services/Workspace/ContractDrafts.h"

#include "DraftConstants.h"

#include "tenon/Engines/Contracts/Drafts.h"
#include "tenon/Engines/RelyGuarantee/ThreadDrafts.h"
#include "tenon/Front/Syntax/Printer.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon {

constexpr StringLiteral DraftFileName = "contracts";

static bool readBeside(Workspace &both, const Workspace &model, StringRef text) {
  const SourceMgr &sources = model.frontend().sourceManager();
  StringRef file = sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier();
  return both.frontend().parseText(model.text(), file) && both.frontend().parseText(text, DraftFileName) &&
         both.analyze();
}

static std::vector<unsigned> wrongLinesOfDraft(const Workspace &both) {
  const SourceMgr &sources = both.frontend().sourceManager();
  std::vector<unsigned> lines;
  for (const Diagnostic &diagnostic : both.diagnostics().all()) {
    if (diagnostic.severity != Severity::Error)
      continue;
    // An error within a function or an invariant has a note on its use.
    for (const Diagnostic &part : concat<const Diagnostic>(ArrayRef(diagnostic), diagnostic.notes))
      if (unsigned file = sources.FindBufferContainingLoc(part.range.Start);
          file != 0 && sources.getMemoryBuffer(file)->getBufferIdentifier() == DraftFileName)
        lines.push_back(sources.FindLineNumber(part.range.Start));
  }
  return lines;
}

static std::optional<ContractDraft> readBack(StringRef contracts, Workspace &workspace, ArrayRef<Question> questions) {
  std::string text;
  for (const Question &question : questions)
    text += "// Contracts for `check " +
            (question.property.empty() ? "errorfree " + question.system
                                       : question.system + " satisfies " + question.property) +
            " using contracts;`\n";
  text = contracts.empty() ? "// The contracts of the model are enough.\n" : text + "\n" + contracts.str();
  Workspace both(workspace.options(), workspace.lowering().theBudget());
  if (!readBeside(both, workspace, text))
    return std::nullopt;
  ContractDraft draft;
  for (const Question &question : questions) {
    Question asked = both.question(question.system, question.aim, question.property);
    asked.method = *workspace.options().check.engines->findMethod(ContractsMethod);
    asked.expectation = question.expectation;
    std::vector<Answer> answers = both.ask(asked);
    if (answers.empty() || answers.front().verdict != Verdict::Holds)
      return std::nullopt;
    draft.proofs.push_back(std::move(answers.front()));
  }
  raw_string_ostream os(draft.source);
  printSource(both.frontend().files().back(), both.frontend().sourceManager(), os);
  return draft;
}

/// By itself, the contract of a thread is checked in the file's first system that spawns it, and may be vacuous.
static void noteFailingContracts(ContractDraft &draft, Workspace &workspace) {
  Workspace both(workspace.options(), workspace.lowering().theBudget());
  if (!readBeside(both, workspace, draft.source))
    return;
  for (const Goal &goal : both.model().goals)
    for (const Answer &result : goal.contract ? both.ask(both.question(goal)) : std::vector<Answer>())
      if (!result.asWanted())
        draft.notes.push_back("the contract of " + result.system +
                              " carries this proof, but as a goal by itself it is " + result.word().str());
}

Expected<ContractDraft> provedDraft(Workspace &workspace, ArrayRef<Question> questions, const Answer &answer) {
  const Question &first = questions.front();
  if (!all_equal(map_range(questions, std::mem_fn(&Question::system))))
    return problem("the goals are about several systems; name one with --system");
  ContractDraft draft;
  auto proves = [&](StringRef contracts) {
    std::optional<ContractDraft> proved = readBack(contracts, workspace, questions);
    if (proved)
      draft = std::move(*proved);
    return proved.has_value();
  };
  Expected<DraftedText> found =
      draftContracts(first, answer, *workspace.options().check.engines, workspace.lowering(), proves);
  if (found) {
    if (found->hasProtocols)
      if (std::string general = withConstants(found->source, workspace, first); general != found->source)
        proves(general);
    return draft;
  }
  std::string why = toString(found.takeError());
  if (!hasThreadsToDraft(first.system, workspace.model()))
    return problem(why + (questions.size() > 1 ? "; --property asks for those of one goal" : ""));

  auto read = [&](StringRef text, function_ref<void(Lowering &)> use) {
    Workspace both(workspace.options(), workspace.lowering().theBudget());
    if (readBeside(both, workspace, text))
      use(both.lowering());
    return wrongLinesOfDraft(both);
  };
  if (Error error = draftThreadContracts(questions, workspace.lowering(), read, proves).takeError())
    return error;
  noteFailingContracts(draft, workspace);
  return draft;
}

} // namespace tenon
