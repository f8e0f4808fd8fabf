//===- IgnoredOptions.cpp - Options that a call has no use for ------------===//

#include "IgnoredOptions.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::driver {

void remarkIfGiven(const Session &session, std::initializer_list<StringRef> names, const Twine &why) {
  for (StringRef name : names)
    if (session.options().givenNames.contains(name.str()))
      session.remark(Warning::IgnoredOption,
                     ((name.size() == 1 ? "-" : "--") + name + " has no effect here: " + why).str());
}

static bool isOneOf(const Options &options, std::initializer_list<Command> commands) {
  return is_contained(commands, options.command);
}

/// --format, -o, --quiet and --verbose are options of all commands.
static void remarkOnOutputOptions(const Session &session) {
  using enum Command;
  const Options &options = session.options();
  if (options.json && isOneOf(options, {Fmt, Lsp, Guide, Help, Completion, Man}))
    remarkIfGiven(session, {"format"}, "this command writes no report, so it has no JSON for one");

  if (options.command == Animate)
    remarkIfGiven(session, {"o"}, "animate answers on standard output, and its command 'save' writes a file");
  else if (options.command == Lsp)
    remarkIfGiven(session, {"o"}, "the server answers on standard output");
  else if (options.inPlace || options.checkFormat)
    remarkIfGiven(session, {"o"}, options.inPlace ? "-i rewrites the files themselves" : "--check writes nothing");

  bool printsVerdicts =
      isOneOf(options, {Check, Test, Verify, Interface, Repair, Synthesize, Compare, Follow, Drive, Grade});
  if (!printsVerdicts && !options.checkFormat)
    remarkIfGiven(session, {"quiet"}, "this call prints no verdicts that it could leave out");
  else if (printsVerdicts && (options.writesDocument() || options.csv))
    remarkIfGiven(session, {"quiet"}, "it shortens reports in text");

  if (isOneOf(options, {View, Grade, Fmt, Lsp, Guide, Help, Completion, Man}))
    remarkIfGiven(session, {"verbose"}, "this command has no further details to print");
  else if (options.json && !isOneOf(options, {Test, Animate})) // These two have text beside or within their JSON.
    remarkIfGiven(session, {"verbose"}, "JSON always has all details");
  if (options.sarif)
    remarkIfGiven(session, {"coverage"}, "only reports in text and JSON list what never runs");
}

/// So are the limits, and the options for reading a model.
static void remarkOnOptionsOfAnalysis(const Session &session) {
  using enum Command;
  if (isOneOf(session.options(), {Guide, Help, Completion, Man}))
    remarkIfGiven(session, {"timeout", "max-memory", "max-states", "jobs", "compat", "D"},
                  "this command reads no model");
  if (session.options().command == Fmt)
    remarkIfGiven(session, {"max-states", "jobs", "compat", "D"}, "the layout depends only on the text of a file");
}

void remarkOnOptionsOfOtherInputs(const Session &session, ArrayRef<std::string> files) {
  Command command = session.options().command;
  if (!session.options().droppedFlags.empty())
    session.remark(Warning::IgnoredOption, "the compiler's flag " + session.options().droppedFlags.front() +
                                               " has no effect here: it is none that Tenon passes on to Clang");
  if (none_of(files, isCFile)) {
    remarkIfGiven(session,
                  {"unwind", "int", "check-bounds", "undefined", "I", "p", "reader", "localization", "replay",
                   "max-threads", "max-blocks", "no-spurious"},
                  "it is for C programs");
  } else if (all_of(files, isCFile)) {
    remarkIfGiven(session, {"system", "each", "without", "constraints", "fair", "learner", "compat"},
                  "it is for models, and not for C programs");
    if (command != Command::Repair)
      remarkIfGiven(session, {"method", "seed"}, "it is for models, and not for C programs");
    if (command != Command::Test)
      remarkIfGiven(session, {"jobs"}, "one thread works on a C program");
  }
}

void remarkOnOptionsOfProgram(const Session &session, const seq::Program &program) {
  if (program.translated)
    remarkIfGiven(session, {"unwind"}, "the loops of a program that Clang reads are followed to their ends");
  else if (program.hasThreads)
    remarkIfGiven(session, {"unwind"}, "the loops of a program with threads are followed to their ends");
  if (program.hasThreads)
    return;
  remarkIfGiven(session, {"max-threads", "no-spurious"}, "the program has no threads");
  if (!session.options().programArguments.empty() && !program.takesArguments)
    session.remark(Warning::IgnoredOption, "the words after -- have no effect here: the program does not read `argv`");
}

static void remarkOnOptionsOfRules(const Session &session) {
  const Options &options = session.options();
  bool learns = (options.uses(Rule::AsymLearn) || options.uses(Rule::Symmetric)) && options.assumptionFile.empty();
  if (!learns)
    remarkIfGiven(session, {"learner"}, "only the methods asym-learn and symmetric learn, if no assumption is given");
  if (!learns && !options.uses(Rule::NWay))
    remarkIfGiven(session, {"alphabet-refinement"},
                  "it is for the assumptions that the methods asym-learn, symmetric and nway find");
  if (!options.uses(Rule::Circular) && !options.uses(Rule::NWay))
    remarkIfGiven(session, {"encoding"}, "it is for the methods circular and nway");
}

static void remarkOnOptionsOfRepair(const Session &session) {
  const Options &options = session.options();
  if (options.json)
    remarkIfGiven(session, {"diff"}, "the JSON has each diff as a member");
  if (options.givenNames.contains("first") && options.alternatives > 1U)
    remarkIfGiven(session, {"alternatives"}, "--first stops at one repair");
  if (options.repairMethod == RepairMethod::Restriction)
    remarkIfGiven(session, {"place"}, "the method restriction adds no condition on data");
  if (!options.isProgramRepair())
    return;
  remarkIfGiven(session, {"certify"}, "repairs of C programs have no certificates");
  if (!options.reference)
    remarkIfGiven(session, {"seed"}, "in C, only the inputs for --reference are random");
  if (options.tests)
    remarkIfGiven(session, {"unwind", "explain", "localization", "replay"},
                  "with --tests, programs are run, and no solver checks them");
}

void remarkOnIgnoredOptions(const Session &session) {
  using enum Command;
  const Options &options = session.options();
  remarkOnOutputOptions(session);
  remarkOnOptionsOfAnalysis(session);
  if (isOneOf(options, {Check, Repair, View})) // `test` has to find its files first.
    remarkOnOptionsOfOtherInputs(session, options.arguments);
  if (options.command == Verify)
    remarkOnOptionsOfRules(session);
  if (options.command == Repair)
    remarkOnOptionsOfRepair(session);
  if (options.command == Lts && options.json && options.emit != EmitFormat::Json)
    remarkIfGiven(session, {"emit", "labels"}, "--format=json prints the transition system as JSON");
}

} // namespace tenon::driver
