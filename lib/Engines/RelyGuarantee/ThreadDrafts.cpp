//===- ThreadDrafts.cpp - Inferred contracts ------------------------------===//

#include "tenon/Engines/RelyGuarantee/ThreadDrafts.h"

#include "ClauseSearch.h"
#include "DraftProtocols.h"
#include "GoalMonitor.h"
#include "PremisePrograms.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace rely {

namespace {

class ThreadDrafter {
public:
  ThreadDrafter(ArrayRef<Question> questions, Lowering &lowering, DraftReader read,
                function_ref<bool(StringRef)> proves)
      : questions(questions), lowering(lowering), read(read), proves(proves) {
    budget.inherit(lowering.theBudget());
    budget.limitWork(WorkOfAllTries);
  }

  Expected<std::string> run();

private:
  static constexpr Work WorkOfViews = 500 * WorkPerMillisecond, WorkOfTry = 1500 * WorkPerMillisecond,
                        WorkOfAllTries = 5000 * WorkPerMillisecond;
  static constexpr unsigned LargestView = 3;

  bool isOver() const { return !found.empty() || budget.exceeded() != Budget::Limit::None; }
  std::vector<StringRef> openDefinitions() const;
  void tryDefinitions(ArrayRef<StringRef> definitions, const ProgramSystem &programs);
  void tryProtocols(std::vector<DraftedContract> &contracts, const DraftedProtocols &protocols,
                    const SystemWithViews &viewed);
  void tryClauses(std::vector<DraftedContract> contracts, const DraftedProtocols &protocols, bool tracks,
                  const SystemWithViews &viewed, Lowering &withAtoms);
  std::string whyNone() const;

  ArrayRef<Question> questions;
  Lowering &lowering;
  DraftReader read;
  function_ref<bool(StringRef)> proves;
  const Model &model = lowering.theModel();
  const SystemModel &system = *model.findSystem(questions.front().system);
  Budget budget;
  std::string found, obstacle;
  bool hasViews = false, wasCutShort = false, wasTooLong = false;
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

static std::string headOf(const DraftedContract &contract, const DraftedProtocols &protocols) {
  std::string followed = protocols.followed.lookup(contract.definition);
  return "contract " + contract.definition + (followed.empty() ? "" : " follows " + followed);
}

static std::string sourceOf(ArrayRef<DraftedContract> contracts, const DraftedProtocols &protocols) {
  std::string text = protocols.properties;
  for (const DraftedContract &contract : contracts) {
    text += headOf(contract, protocols);
    if (!contract.assumptions.empty())
      text += "\n  assumes " + textOfClauses(contract.assumptions, contract.atoms);
    if (!contract.guarantees.empty())
      text += "\n  guarantees " + textOfClauses(contract.guarantees, contract.atoms);
    else if (contract.assumptions.empty() && !protocols.followed.contains(contract.definition))
      text += " guarantees [true]";
    text += ";\n";
  }
  return text;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): findClauses() changes the contracts.
void ThreadDrafter::tryClauses(std::vector<DraftedContract> contracts, const DraftedProtocols &protocols, bool tracks,
                               const SystemWithViews &viewed, Lowering &withAtoms) {
  Budget share;
  share.inherit(budget);
  share.limitWork(WorkOfTry);
  bool isFound = false;
  if (Error error = findClauses(contracts, questions, tracks, viewed, withAtoms, share).moveInto(isFound))
    obstacle = toString(std::move(error));
  wasCutShort |= share.exceeded() != Budget::Limit::None;
  if (!isFound)
    return;
  std::string text = sourceOf(contracts, protocols);
  if (lengthOfCode(text) > lengthOfModel(system, model, lowering.theDiagnostics().sourceManager()))
    wasTooLong = true;
  else if (proves(text))
    found = std::move(text);
}

/// Searches for clauses, given these protocols. The front end decides which atoms are valid in a contract: each is
/// printed on its own line, and those with errors are dropped.
void ThreadDrafter::tryProtocols(std::vector<DraftedContract> &contracts, const DraftedProtocols &protocols,
                                 const SystemWithViews &viewed) {
  for (bool hasLostAtoms = true; std::exchange(hasLostAtoms, false) && !isOver();) {
    std::string text;
    std::vector<Atom *> lines{nullptr};
    for (DraftedContract &contract : contracts) {
      text += headOf(contract, protocols) + " guarantees\n";
      lines.push_back(nullptr);
      for (Atom &atom : contract.atoms) {
        text += (atom.isInvariantName ? atom.text : "[" + atom.text + "]") +
                (&atom == &contract.atoms.back() ? ";\n" : ",\n");
        lines.push_back(&atom);
      }
    }
    std::vector<unsigned> wrong = read(text + protocols.properties, [&](Lowering &withAtoms) {
      for (bool tracks : {false, true})
        if (!isOver() && !withAtoms.theDiagnostics().hasErrors())
          tryClauses(contracts, protocols, tracks, viewed, withAtoms);
    });
    for (unsigned line : wrong)
      if (line < lines.size() && lines[line])
        lines[line]->text.clear();
    for (DraftedContract &contract : contracts)
      hasLostAtoms |= std::erase_if(contract.atoms, [](const Atom &atom) { return atom.text.empty(); }) > 0;
  }
}

void ThreadDrafter::tryDefinitions(ArrayRef<StringRef> definitions, const ProgramSystem &programs) {
  std::vector<uint32_t> threads;
  for (auto [number, leaf] : enumerate(system.leaves))
    if (is_contained(definitions, leaf.definition))
      threads.push_back(number);
  size_t largest = std::min<size_t>(LargestView, threads.size());
  for (unsigned size = 1; size <= largest && !isOver(); ++size) {
    Budget share;
    share.inherit(budget);
    share.limitWork(WorkOfViews);
    SystemWithViews viewed{system, programs, computeViewFixpoint(programs, threads, size, share)};
    if (viewed.graph.outcome == ViewGraph::Outcome::TooManyValues)
      obstacle = "a variable or a message has too many values to be tried; give it a range";
    // Report a lack of budget only for the views with the most threads, because coarser abstractions often have unbounded counters although the system does not.
    wasCutShort |= size == largest && viewed.graph.outcome == ViewGraph::Outcome::OutOfBudget;
    if (viewed.graph.outcome != ViewGraph::Outcome::Closed || viewed.graph.views.empty())
      continue;
    hasViews = true;

    std::vector<DraftedContract> contracts;
    for (StringRef definition : definitions)
      contracts.push_back({definition.str(), atomsFor(definition, viewed, lowering)});
    StringSet<> tried;
    for (ProtocolDetail detail :
         {ProtocolDetail::None, ProtocolDetail::Values, ProtocolDetail::Order, ProtocolDetail::Joint})
      if (std::optional<DraftedProtocols> protocols =
              isOver() ? std::nullopt : protocolsOf(viewed, detail, model, budget);
          protocols && tried.insert(protocols->properties).second)
        tryProtocols(contracts, *protocols, viewed);
  }
}

/// Returns the components that could have a contract, but have none.
std::vector<StringRef> ThreadDrafter::openDefinitions() const {
  SetVector<StringRef> open;
  for (const SystemLeaf &leaf : system.leaves)
    if (const ComponentModel *part = leaf.component;
        part && !part->isShared && !part->isBuffer && !model.library.contains(leaf.definition))
      open.insert(leaf.definition);
  for (const SystemLeaf &leaf : system.leaves)
    if (leaf.component && leaf.component->descendants > 0)
      open.remove(leaf.definition);
  for (const ContractCopy &copy : copiesIn({system}, model))
    for (uint32_t leaf : copy.leaves)
      open.remove(system.leaves[leaf].definition);
  return open.getArrayRef();
}

std::string ThreadDrafter::whyNone() const {
  if (Budget::Limit limit = lowering.theBudget().exceeded(); limit != Budget::Limit::None)
    return lowering.theBudget().describe(limit);
  if (wasTooLong)
    return "those that were found are longer than the model";
  if (!obstacle.empty())
    return obstacle;
  if (wasCutShort || budget.exceeded() != Budget::Limit::None)
    return "none were found within the fixed work of the search; fewer threads or smaller numbers may help";
  if (!hasViews)
    return "a proof has to relate more than " + std::to_string(LargestView) + " threads at a time";
  return "the short clauses that were tried do not prove it; it may need longer ones, or a variable in a thread's "
         "outermost block that says where the thread is";
}

Expected<std::string> ThreadDrafter::run() {
  if (!all_of(questions, [&](const Question &question) { return canProve(question, model); }))
    return problem("they are for invariants, errorfree, and properties and safety formulas over actions");
  if (std::string why = whyDeclined(featuresOf(system), FeaturesOfPremises); !why.empty())
    return problem(why);
  bool hasContracts = !copiesIn({system}, model).empty();
  if (hasContracts && proves(""))
    return "";
  std::vector<StringRef> definitions = openDefinitions();
  if (definitions.empty())
    return problem(hasContracts ? "those of the model do not prove it; take them out to have others inferred"
                                : "no thread of '" + system.name + "' can have one");
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering);
  if (!programs)
    return problem(programs.error().reason);
  VariableId id = 0;
  for (const SystemLeaf &leaf : make_filter_range(system.leaves, std::mem_fn(&SystemLeaf::component)))
    for (const VariableModel &column : leaf.component->variables) {
      if (is_contained(definitions, leaf.definition) && isNameable(column))
        programs->observed.push_back(id);
      ++id;
    }

  tryDefinitions(definitions, *programs);
  // Next, try a contract for one definition at a time, and keep the other threads as they are.
  for (StringRef definition : definitions)
    if (definitions.size() > 1)
      tryDefinitions(definition, *programs);
  if (found.empty())
    return problem(whyNone());
  return found;
}

} // namespace rely

bool hasThreadsToDraft(StringRef system, const Model &model) {
  const SystemModel *data = model.findSystem(system);
  auto sharesVariables = [](const SystemLeaf &leaf) { return leaf.component && !leaf.component->shared.empty(); };
  return data && count_if(data->leaves, sharesVariables) > 1;
}

Expected<std::string> draftThreadContracts(ArrayRef<Question> questions, Lowering &lowering, DraftReader read,
                                           function_ref<bool(StringRef)> proves) {
  return rely::ThreadDrafter(questions, lowering, read, proves).run();
}

} // namespace tenon
