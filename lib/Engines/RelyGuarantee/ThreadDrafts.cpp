//===- ThreadDrafts.cpp - Inferred contracts ------------------------------===//

#include "tenon/Engines/RelyGuarantee/ThreadDrafts.h"

#include "ClauseSearch.h"
#include "DraftProtocols.h"
#include "GoalMonitor.h"
#include "PremisePrograms.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace rely {

namespace {

class ThreadDrafter {
public:
  ThreadDrafter(ArrayRef<Question> questions, Lowering &lowering, DraftCompiler read,
                function_ref<bool(StringRef)> proves)
      : questions(questions), lowering(lowering), compileDraft(read), provesGoals(proves) {
    budget.inherit(lowering.theBudget());
    budget.limitWork(tuning::MaxThreadContractInferenceWork);
  }

  Expected<std::string> run();

private:
  static constexpr unsigned MaxThreadsPerView = 3;

  bool isFoundOrOutOfBudget() const { return !foundContractText.empty() || budget.exceeded() != Budget::Limit::None; }
  std::vector<StringRef> definitionsWithoutContract() const;
  void inferForDefinitions(ArrayRef<StringRef> definitions, const ProgramSystem &programs);
  void inferWithProtocols(std::vector<DraftedContract> &contracts, const DraftedProtocols &protocols,
                          const SystemWithViews &viewed);
  void findAndProveClauses(std::vector<DraftedContract> contracts, const DraftedProtocols &protocols, bool tracks,
                           const SystemWithViews &viewed, Lowering &withAtoms);
  std::string whyNoContractsFound() const;

  ArrayRef<Question> questions;
  Lowering &lowering;
  DraftCompiler compileDraft;
  function_ref<bool(StringRef)> provesGoals;
  const Model &model = lowering.theModel();
  const SystemModel &system = *model.findSystem(questions.front().system);
  Budget budget;
  std::string foundContractText, declineReason;
  bool reachedViewFixpoint = false, attemptRanOutOfWork = false, draftWasLongerThanModel = false;
};

} // namespace

/// Returns the number of characters in a text, excluding comments and white space.
static size_t lengthOfCode(StringRef text) {
  size_t length = 0;
  for (const TextToken &token : tokenize(text))
    length += token.kind == TextToken::Kind::Comment ? 0 : token.text.size();
  return length;
}

/// Returns the total code length of the main file and the files that define the system's components.
static size_t lengthOfModel(const SystemModel &system, const Model &model, const SourceMgr &sources) {
  std::set<unsigned> files{sources.getMainFileID()};
  for (const SystemLeaf &leaf : system.leaves)
    if (leaf.component && leaf.component->definitionRange.isValid() && !model.library.contains(leaf.definition))
      files.insert(sources.FindBufferContainingLoc(leaf.component->definitionRange.Start));
  size_t length = 0;
  for (unsigned file : files)
    length += file == 0 ? 0 : lengthOfCode(sources.getMemoryBuffer(file)->getBuffer());
  return length;
}

static std::string contractHeaderOf(const DraftedContract &contract, const DraftedProtocols &protocols) {
  std::string followed = protocols.namesByDefinition.lookup(contract.definition);
  return "contract " + contract.definition + (followed.empty() ? "" : " follows " + followed);
}

static std::string sourceOf(ArrayRef<DraftedContract> contracts, const DraftedProtocols &protocols) {
  std::string text = protocols.sourceText;
  for (const DraftedContract &contract : contracts) {
    text += contractHeaderOf(contract, protocols);
    if (!contract.assumptions.empty())
      text += "\n  assumes " + textOfClauses(contract.assumptions, contract.atoms);
    if (!contract.guarantees.empty())
      text += "\n  guarantees " + textOfClauses(contract.guarantees, contract.atoms);
    else if (contract.assumptions.empty() && !protocols.namesByDefinition.contains(contract.definition))
      text += " guarantees [true]";
    text += ";\n";
  }
  return text;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): findClauses() changes the contracts.
void ThreadDrafter::findAndProveClauses(std::vector<DraftedContract> contracts, const DraftedProtocols &protocols,
                                        bool tracks, const SystemWithViews &viewed, Lowering &withAtoms) {
  Budget share;
  share.inherit(budget);
  share.limitWork(tuning::MaxWorkPerClauseSearch);
  bool isFound = false;
  if (Error error = findClauses(contracts, questions, tracks, viewed, withAtoms, share).moveInto(isFound))
    declineReason = toString(std::move(error));
  attemptRanOutOfWork |= share.exceeded() != Budget::Limit::None;
  if (!isFound)
    return;
  std::string text = sourceOf(contracts, protocols);
  if (lengthOfCode(text) > lengthOfModel(system, model, lowering.theDiagnostics().sourceManager()))
    draftWasLongerThanModel = true;
  else if (provesGoals(text))
    foundContractText = std::move(text);
}

/// Searches for clauses, given these protocols. The front end decides which atoms are valid in a contract: each is
/// printed on its own line, and those with errors are dropped.
void ThreadDrafter::inferWithProtocols(std::vector<DraftedContract> &contracts, const DraftedProtocols &protocols,
                                       const SystemWithViews &viewed) {
  for (bool hasLostAtoms = true; std::exchange(hasLostAtoms, false) && !isFoundOrOutOfBudget();) {
    std::string text;
    std::vector<Atom *> lines{nullptr};
    for (DraftedContract &contract : contracts) {
      text += contractHeaderOf(contract, protocols) + " guarantees\n";
      lines.push_back(nullptr);
      for (Atom &atom : contract.atoms) {
        text += (atom.isInvariantName ? atom.text : "[" + atom.text + "]") +
                (&atom == &contract.atoms.back() ? ";\n" : ",\n");
        lines.push_back(&atom);
      }
    }
    std::vector<unsigned> wrong = compileDraft(text + protocols.sourceText, [&](Lowering &withAtoms) {
      for (bool tracks : {false, true})
        if (!isFoundOrOutOfBudget() && !withAtoms.theDiagnostics().hasErrors())
          findAndProveClauses(contracts, protocols, tracks, viewed, withAtoms);
    });
    for (unsigned line : wrong)
      if (line < lines.size() && lines[line])
        lines[line]->text.clear();
    for (DraftedContract &contract : contracts)
      hasLostAtoms |= std::erase_if(contract.atoms, [](const Atom &atom) { return atom.text.empty(); }) > 0;
  }
}

void ThreadDrafter::inferForDefinitions(ArrayRef<StringRef> definitions, const ProgramSystem &programs) {
  std::vector<uint32_t> threads;
  for (auto [number, leaf] : enumerate(system.leaves))
    if (is_contained(definitions, leaf.definition))
      threads.push_back(number);
  size_t largest = std::min<size_t>(MaxThreadsPerView, threads.size());
  for (unsigned size = 1; size <= largest && !isFoundOrOutOfBudget(); ++size) {
    Budget share;
    share.inherit(budget);
    share.limitWork(tuning::MaxWorkPerInferenceViews);
    SystemWithViews viewed{system, programs, computeViewFixpoint(programs, threads, size, share)};
    if (viewed.graph.outcome == ViewGraph::Outcome::TooManyValues)
      declineReason = "a variable or a message has too many values to be tried; give it a range";
    // Report a lack of budget only for the views with the most threads, because coarser abstractions often have
    // unbounded counters although the system does not.
    attemptRanOutOfWork |= size == largest && viewed.graph.outcome == ViewGraph::Outcome::OutOfBudget;
    if (viewed.graph.outcome != ViewGraph::Outcome::FixpointReached || viewed.graph.views.empty())
      continue;
    reachedViewFixpoint = true;

    std::vector<DraftedContract> contracts;
    for (StringRef definition : definitions)
      contracts.push_back({definition.str(), candidateAtomsFor(definition, viewed, lowering)});
    StringSet<> tried;
    for (ProtocolDetail detail : {ProtocolDetail::None, ProtocolDetail::MessageSet, ProtocolDetail::OrderPerChannel,
                                  ProtocolDetail::OrderAcrossChannels})
      if (std::optional<DraftedProtocols> protocols =
              isFoundOrOutOfBudget() ? std::nullopt : inferProtocols(viewed, detail, model, budget);
          protocols && tried.insert(protocols->sourceText).second)
        inferWithProtocols(contracts, *protocols, viewed);
  }
}

/// Returns the components that could have a contract, but have none.
std::vector<StringRef> ThreadDrafter::definitionsWithoutContract() const {
  SetVector<StringRef> open;
  for (const SystemLeaf &leaf : system.leaves)
    if (const ComponentModel *part = leaf.component;
        part && !part->isShared && !part->isBuffer && !model.library.contains(leaf.definition))
      open.insert(leaf.definition);
  for (const SystemLeaf &leaf : system.leaves)
    if (leaf.component && leaf.component->descendants > 0)
      open.remove(leaf.definition);
  for (const ContractCopy &copy : replaceableCopiesIn({system}, model))
    for (uint32_t leaf : copy.leaves)
      open.remove(system.leaves[leaf].definition);
  return open.getArrayRef();
}

std::string ThreadDrafter::whyNoContractsFound() const {
  if (Budget::Limit limit = lowering.theBudget().exceeded(); limit != Budget::Limit::None)
    return lowering.theBudget().describe(limit);
  if (draftWasLongerThanModel)
    return "those that were found are longer than the model";
  if (!declineReason.empty())
    return declineReason;
  if (attemptRanOutOfWork || budget.exceeded() != Budget::Limit::None)
    return "none were found within the fixed work of the search; fewer threads or smaller numbers may help";
  if (!reachedViewFixpoint)
    return "a proof has to relate more than " + std::to_string(MaxThreadsPerView) + " threads at a time";
  return "the short clauses that were tried do not prove it; it may need longer ones, or a variable in a thread's "
         "outermost block that says where the thread is";
}

Expected<std::string> ThreadDrafter::run() {
  if (!all_of(questions, [&](const Question &question) { return isSupportedGoal(question, model); }))
    return problem("they are for invariants, errorfree, and properties and safety formulas over actions");
  if (std::string why = whyDeclined(featuresOf(system), FeaturesOfPremises); !why.empty())
    return problem(why);
  bool hasContracts = !replaceableCopiesIn({system}, model).empty();
  if (hasContracts && provesGoals(""))
    return "";
  std::vector<StringRef> definitions = definitionsWithoutContract();
  if (definitions.empty())
    return problem(hasContracts ? "those of the model do not prove it; take them out to have others inferred"
                                : "no thread of '" + system.name + "' can have one");
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering);
  if (!programs)
    return problem(programs.error().reason);
  VariableId id = 0;
  for (const SystemLeaf &leaf : make_filter_range(system.leaves, std::mem_fn(&SystemLeaf::component)))
    for (const VariableModel &column : leaf.component->variables) {
      if (is_contained(definitions, leaf.definition) && canContractMention(column))
        programs->observed.push_back(id);
      ++id;
    }

  inferForDefinitions(definitions, *programs);
  // Next, try a contract for one definition at a time, and keep the other threads as they are.
  for (StringRef definition : definitions)
    if (definitions.size() > 1)
      inferForDefinitions(definition, *programs);
  if (foundContractText.empty())
    return problem(whyNoContractsFound());
  return foundContractText;
}

} // namespace rely

bool hasThreadsToDraft(StringRef system, const Model &model) {
  const SystemModel *data = model.findSystem(system);
  auto sharesVariables = [](const SystemLeaf &leaf) { return leaf.component && !leaf.component->shared.empty(); };
  return data && count_if(data->leaves, sharesVariables) > 1;
}

Expected<std::string> draftThreadContracts(ArrayRef<Question> questions, Lowering &lowering, DraftCompiler read,
                                           function_ref<bool(StringRef)> proves) {
  return rely::ThreadDrafter(questions, lowering, read, proves).run();
}

} // namespace tenon
