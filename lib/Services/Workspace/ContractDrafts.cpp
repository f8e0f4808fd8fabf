//===- ContractDrafts.cpp - Drafting and proving contracts ----------------===//

#include "tenon/Services/Workspace/ContractDrafts.h"

#include "DraftConstants.h"

#include "tenon/Engines/Contracts/Drafts.h"
#include "tenon/Engines/RelyGuarantee/ThreadDrafts.h"
#include "tenon/Front/Syntax/Printer.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon {

constexpr StringLiteral DraftFileName = "contracts";

static bool loadModelWithDraft(Workspace &both, const Workspace &model, StringRef text) {
  const SourceMgr &sources = model.frontend().sourceManager();
  StringRef file = sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier();
  return both.frontend().parseText(model.text(), file) && both.frontend().parseText(text, DraftFileName) &&
         both.analyze();
}

static std::vector<unsigned> draftLinesWithErrors(const Workspace &both) {
  const SourceMgr &sources = both.frontend().sourceManager();
  std::vector<unsigned> lines;
  for (const Diagnostic &diagnostic : both.diagnostics().all()) {
    if (diagnostic.severity != Severity::Error)
      continue;
    // Look at the notes too. If the error lies inside a function or an invariant, only a note points to its use in the
    // draft.
    for (const Diagnostic &part : concat<const Diagnostic>(ArrayRef(diagnostic), diagnostic.notes))
      if (unsigned file = sources.FindBufferContainingLoc(part.range.Start);
          file != 0 && sources.getMemoryBuffer(file)->getBufferIdentifier() == DraftFileName)
        lines.push_back(sources.FindLineNumber(part.range.Start));
  }
  return lines;
}

static std::optional<ContractDraft> proveWithDraftText(StringRef contracts, Workspace &workspace,
                                                       ArrayRef<Question> questions) {
  std::string text;
  for (const Question &question : questions)
    text += "// Contracts for `check " +
            (question.property.empty() ? "errorfree " + question.system
                                       : question.system + " satisfies " + question.property) +
            " using contracts;`\n";
  if (!contracts.empty())
    text += "\n" + contracts.str();
  else if (any_of(workspace.model().goals, [](const Goal &goal) { return goal.contract != nullptr; }))
    text = "// The contracts of the model are enough.\n";
  else
    text = "// The proof needs no contracts.\n";
  Workspace both(workspace.options(), workspace.lowering().theBudget());
  if (!loadModelWithDraft(both, workspace, text))
    return std::nullopt;
  ContractDraft draft;
  for (const Question &question : questions) {
    Question asked = both.question(question.system, question.goalKind, question.property);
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

namespace {

/// The result of checking each drafted contract as a standalone goal.
struct StandaloneCheckResult {
  std::string remainingContracts; ///< The draft without the contracts that are violated or vacuous.
  std::vector<std::string> notes;
  std::string violatedDefinition; ///< The name of a definition whose drafted contract is violated, or empty.
};

} // namespace

/// Checks each drafted contract as a standalone goal. A thread's contract is checked in the file's first system that
/// spawns the thread. If the thread never starts there, the check uses the declared initial values. The contract was
/// not inferred for those, so it may fail.
static StandaloneCheckResult checkContractsStandalone(StringRef contracts, Workspace &workspace) {
  StandaloneCheckResult verdicts;
  Workspace both(workspace.options(), workspace.lowering().theBudget());
  if (!loadModelWithDraft(both, workspace, contracts))
    return {.remainingContracts = contracts.str(), .notes = {}, .violatedDefinition = {}};
  const SourceMgr &sources = both.frontend().sourceManager();
  unsigned draftFile = both.frontend().files().back().bufferId;
  StringRef text = sources.getMemoryBuffer(draftFile)->getBuffer();
  const char *copied = text.begin();
  for (const Goal &goal : both.model().goals) {
    bool isDrafted = sources.FindBufferContainingLoc(goal.range.Start) == draftFile, fails = false;
    for (const Answer &result : goal.contract ? both.ask(both.question(goal)) : std::vector<Answer>()) {
      if (result.meetsExpectation())
        continue;
      verdicts.notes.push_back("the contract of " + result.system +
                               " carries this proof, but as a goal by itself it is " + result.verdictText().str());
      fails |= isDrafted && result.verdict != Verdict::Unknown;
      if (isDrafted && result.verdict == Verdict::Violated)
        verdicts.violatedDefinition = result.system;
    }
    if (fails) {
      verdicts.remainingContracts.append(copied, goal.range.Start.getPointer());
      copied = goal.range.End.getPointer();
    }
  }
  verdicts.remainingContracts.append(copied, text.end());
  return verdicts;
}

/// Removes the contracts that fail as standalone goals, since a model that includes the draft would check them too. The
/// proof then uses those threads' code instead. `proves` retries the proof with the remaining contracts, and updates
/// `draft` on success.
static Error dropFailingContracts(std::string contracts, ContractDraft &draft, Workspace &workspace,
                                  function_ref<bool(StringRef)> proves) {
  StandaloneCheckResult verdicts = checkContractsStandalone(contracts, workspace);
  while (verdicts.remainingContracts != contracts && proves(StringRef(verdicts.remainingContracts).trim())) {
    contracts = verdicts.remainingContracts;
    verdicts = checkContractsStandalone(contracts, workspace);
  }
  if (!verdicts.violatedDefinition.empty())
    return problem("the one that was found for " + verdicts.violatedDefinition +
                   " is violated as a goal by itself, and no proof was found without it");
  draft.notes = std::move(verdicts.notes);
  return Error::success();
}

Expected<ContractDraft> draftAndProveContracts(Workspace &workspace, ArrayRef<Question> questions,
                                               const Answer &answer) {
  const Question &first = questions.front();
  if (!all_equal(map_range(questions, std::mem_fn(&Question::system))))
    return problem("the goals are about several systems; name one with --system");
  ContractDraft draft;
  auto proves = [&](StringRef contracts) {
    std::optional<ContractDraft> proved = proveWithDraftText(contracts, workspace, questions);
    if (proved)
      draft = std::move(*proved);
    return proved.has_value();
  };
  Expected<DraftedText> found =
      draftContracts(first, answer, *workspace.options().check.engines, workspace.lowering(), proves);
  if (found) {
    if (found->hasProtocols)
      if (std::string general = withSymbolicConstants(found->source, workspace, first); general != found->source)
        proves(general);
    return draft;
  }
  std::string why = toString(found.takeError());
  if (!hasThreadsToDraft(first.system, workspace.model()))
    return problem(why + (questions.size() > 1 ? "; --property asks for those of one goal" : ""));

  auto read = [&](StringRef text, function_ref<void(Lowering &)> use) {
    Workspace both(workspace.options(), workspace.lowering().theBudget());
    if (loadModelWithDraft(both, workspace, text))
      use(both.lowering());
    return draftLinesWithErrors(both);
  };
  std::string contracts;
  if (Error error = draftThreadContracts(questions, workspace.lowering(), read, proves).moveInto(contracts))
    return error;
  if (Error error = dropFailingContracts(std::move(contracts), draft, workspace, proves))
    return error;
  return draft;
}

} // namespace tenon
