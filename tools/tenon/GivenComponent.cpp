//===- GivenComponent.cpp - An assumption that is a component -------------===//

#include "GivenComponent.h"

#include "tenon/Engines/AssumeGuarantee/DataRule.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/IR/Code/Printer.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::driver {

bool definesComponent(StringRef file) {
  Frontend frontend;
  return frontend.parse(file) && any_of(frontend.files().back().definitions, [](const ast::Definition *definition) {
           return isa<ast::ComponentDefinition>(definition);
         });
}

/// Returns the name and the printed IR of each part of the system, so that two analyses of the model can be compared.
static std::vector<std::string> printedPartsOf(StringRef name, const Model &model) {
  std::vector<std::string> parts;
  const SystemModel *system = model.findSystem(name);
  if (!system)
    return parts;
  auto nameOfChannel = [&](uint32_t channel) { return model.channels[channel].name; };
  for (const SystemLeaf &leaf : system->leaves) {
    parts.push_back(leaf.name);
    if (leaf.component && leaf.component->checked)
      parts.back() += "\n" + ir::print(*leaf.component->checked, {model.labels.get(), nameOfChannel});
  }
  return parts;
}

static void appendNamesIn(StringRef text, std::vector<StringRef> &names) {
  for (const TextToken &token : tokenize(text))
    if (token.kind == TextToken::Kind::UpperName || token.kind == TextToken::Kind::LowerName)
      names.push_back(token.text);
}

static StringRef textOf(SMRange range) {
  return StringRef(range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer()));
}

/// Returns the global names that a definition introduces. They point into its source text.
static std::vector<StringRef> namesDefinedBy(const ast::Definition &definition) {
  std::vector<StringRef> names;
  if (!definition.name.name.empty())
    names.push_back(definition.name.name);
  if (const auto *set = dyn_cast<ast::SetDefinition>(&definition); set && set->isEnum())
    appendNamesIn(textOf(set->value->range), names);
  if (const auto *channels = dyn_cast<ast::ChannelDefinition>(&definition))
    for (const ast::LabelElement *channel : channels->names)
      appendNamesIn(textOf(channel->range), names);
  if (const auto *shared = dyn_cast<ast::SharedDefinition>(&definition))
    for (const ast::Declarator &variable : shared->declaration.items)
      names.push_back(variable.name.name);
  if (const auto *record = dyn_cast<ast::StructDefinition>(&definition))
    for (const ast::StructDefinition::Alternative &alternative : record->alternatives)
      names.push_back(alternative.tag.name);
  return names;
}

/// Fails if the assumption's files define a name that the model mentions. Both are analyzed in one scope, so such a
/// definition could shadow a built-in function, the library or a composition, and the proof would be about another
/// system. The model's files come first in `frontend`.
static Error checkNoNameIsShadowed(const Frontend &frontend, size_t numModelFiles) {
  std::vector<StringRef> mentioned;
  for (const ast::SourceFile &file : make_range(frontend.files().begin(), frontend.files().begin() + numModelFiles))
    appendNamesIn(frontend.sourceManager().getMemoryBuffer(file.bufferId)->getBuffer(), mentioned);
  DenseSet<StringRef> taken(mentioned.begin(), mentioned.end());
  for (const ast::SourceFile &file : drop_begin(frontend.files(), numModelFiles))
    for (const ast::Definition *definition : file.definitions)
      for (StringRef name : namesDefinedBy(*definition))
        if (taken.contains(name))
          return problem("'" + frontend.sourceManager().getMemoryBuffer(file.bufferId)->getBufferIdentifier() +
                         "' defines '" + name + "', which the model uses; give it another name there");
  return Error::success();
}

using Components = std::vector<const ComponentModel *>;

/// Loads the model and the assumptions into `both`, and returns the assumptions. The list is empty if loading reported
/// an error.
static Expected<Components> loadModelWithAssumptions(Workspace &both, const Session &session,
                                                     const Workspace &workspace, const Question &question,
                                                     MemoryBufferRef given) {
  Frontend &frontend = both.frontend();
  bool hasModel = frontend.parseText(workspace.text(), session.options().arguments[0]);
  size_t numModelFiles = frontend.files().size();
  Components assumptions;
  if (!hasModel || !frontend.parseText(given.getBuffer(), given.getBufferIdentifier()) || !both.analyze())
    return assumptions;
  for (const ComponentModel &component : both.model().components)
    if (frontend.sourceManager().FindBufferContainingLoc(component.range.Start) == frontend.files().back().bufferId)
      assumptions.push_back(&component);
  if (assumptions.empty())
    return problem("there is no component in the file of the assumption that the model does not have");
  if (Error error = checkNoNameIsShadowed(frontend, numModelFiles))
    return error;
  // Even without a name clash, a new component can change the system, by joining DEFAULT or by making buffers shared.
  if (printedPartsOf(question.system, both.model()) != printedPartsOf(question.system, workspace.model()))
    return problem("the definitions in '" + given.getBufferIdentifier() + "' would change '" + question.system +
                   "' itself; name a composition of the model, such as `||System = (A || B).`, and let "
                   "no step of the assumption use several unshared buffers");
  return assumptions;
}

/// Returns the message of the first error. An error in the assumption also quotes its source line, since that text is
/// not in a file yet.
static std::string firstErrorIn(const Workspace &both) {
  const SourceMgr &sources = both.frontend().sourceManager();
  for (const Diagnostic &diagnostic : both.diagnostics().all()) {
    if (diagnostic.severity != Severity::Error)
      continue;
    if (sources.FindBufferContainingLoc(diagnostic.range.Start) != both.frontend().files().back().bufferId)
      return diagnostic.message;
    SMDiagnostic place = sources.GetMessage(diagnostic.range.Start, SourceMgr::DK_Error, "");
    return diagnostic.message + ", in its line `" + place.getLineContents().trim().str() + "`";
  }
  return "it does not compile";
}

/// Returns why the emitted `source` does not prove the question when it is read back, or an empty string if it does.
static std::string whyRoundTripFails(const Session &session, const Workspace &workspace, const Question &question,
                                     StringRef source, VerifyOptions how) {
  if (question.goalKind == Goal::Kind::Reaches)
    return "--assumption takes no component for a target";
  Workspace both(workspace.options(), session.budget());
  Expected<Components> assumptions =
      loadModelWithAssumptions(both, session, workspace, question, {source, session.options().emitAssumption});
  if (!assumptions)
    return toString(assumptions.takeError());
  how.jobs = workspace.options().check.jobs;
  how.certify = false;
  SMRange unmatched;
  std::optional<AssumeGuaranteeEvidence> proof =
      assumptions->empty() ? std::nullopt : verifyWithData(question, both.lowering(), how, *assumptions, &unmatched);
  if (!proof)
    return firstErrorIn(both);
  if (proof->verdict == Verdict::Holds)
    return "";
  const SourceMgr &sources = both.frontend().sourceManager();
  if (unsigned file = sources.FindBufferContainingLoc(unmatched.Start))
    return ("its source cannot express the step in line " + Twine(sources.FindLineNumber(unmatched.Start)) + " of '" +
            sources.getMemoryBuffer(file)->getBufferIdentifier() + "'")
        .str();
  return proof->reason.empty() ? "it does not prove the goal" : proof->reason;
}

void checkAssumptionRoundTrip(const Session &session, const Workspace &workspace, const Question &question,
                              StringRef source, const VerifyOptions &how) {
  std::string why = whyRoundTripFails(session, workspace, question, source, how);
  if (!why.empty() && session.budget().exceeded() == Budget::Limit::None)
    session.remark(Warning::IgnoredConstruct, "the emitted assumption cannot be read back: " + why);
}

ExitCode verifyWithComponentAssumption(Session &session, Workspace &workspace, const Question &question,
                                       Answer &answer) {
  const Options &options = session.options();
  if (!options.emitContracts.empty())
    return session.fail(problem("--emit-contracts: an assumption that is a component cannot become a contract"));
  if (question.goalKind == Goal::Kind::Reaches)
    return session.fail(problem("--assumption: a component may do more than the one that it stands for, so it cannot "
                                "show that a target is reached"));
  ErrorOr<std::unique_ptr<MemoryBuffer>> given = readInput(options.assumptionFile);
  if (!given)
    return session.fail(problem("cannot read '" + options.assumptionFile + "': " + given.getError().message()));
  Workspace both(workspace.options(), session.budget());
  Expected<Components> assumptions =
      loadModelWithAssumptions(both, session, workspace, question, {(*given)->getBuffer(), options.assumptionFile});
  if (!assumptions)
    return session.fail(assumptions.takeError());
  std::optional<Answer> result = assumptions->empty()
                                     ? std::nullopt
                                     : both.askWithAssumptions(question, *assumptions, options.engines.assumeGuarantee);
  if (!result) {
    session.printDiagnostics(both);
    return ExitCode::BadInput;
  }
  if (result->assumptions.size() == 1)
    result->assumptions.front().automaton.source = (*given)->getBuffer().str();
  workspace.review({.system = result->system, .component = "", .property = result->property}, *result,
                   /*isAsWritten=*/true);
  if (isInvariant(question.property, workspace.model()))
    result->kind = CheckKind::Invariant;
  answer = std::move(*result);
  return ExitCode::Success;
}

} // namespace tenon::driver
