//===- Options.cpp - The command line of tenon ----------------------------===//

#include "Options.h"

#include "GivenFlags.h"
#include "Help.h"
#include "OptionChecks.h"
#include "Session.h"
#include "Version.h"

#include "tenon/C/Read/ThreadPrimitives.h"
#include "tenon/Config/Version.h"
#include "tenon/Lower/FiniteProgram.h"
#include "tenon/Services/Grade/Grade.h"
#include "tenon/Support/BracketSplit.h"
#include "tenon/Support/Characters.h"
#include "tenon/Support/CommandLine.h"
#include "tenon/Support/CommandManual.h"
#include "tenon/Support/ExitCode.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Threads.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/CommandLine.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/raw_ostream.h"

#include <algorithm>

using namespace llvm;

namespace tenon::driver {

namespace {

/// In seconds, thirty years: longer times do not fit the clock, and are meant to be no limit.
constexpr double LongestTimeout = 1e9;
/// In GiB, for the same reason.
constexpr double LargestMemory = 1e9;
/// More threads than this, and than processors, are of no use, and the system may not give them.
constexpr unsigned MaxJobs = 64;
/// The default limits of each file of a suite. They are no share of the machine, so that the jobs change no verdict.
constexpr double SecondsOfTest = 60, MemoryOfTest = 2;

cl::SubCommand checkCommand("check", "Check the goals of a model (deadlock, invariants, LTL), or a C or C++ program "
                                     "for failures, races, deadlocks and hangs");
cl::SubCommand testCommand("test", "Check each model and C program in some folders, as a test suite");
cl::SubCommand interfaceCommand("interface", "Find what a component needs from its environment");
cl::SubCommand verifyCommand(
    "verify", "Prove the goals of a model, or one property, directly or by assume-guarantee and rely-guarantee rules");
cl::SubCommand repairCommand("repair", "Find a fix for a model or a C program, or judge your own");
cl::SubCommand synthesizeCommand("synthesize", "Build a controller for a plant, or show why none exists");
cl::SubCommand ltsCommand("lts", "Print the labelled transition system of a definition");
cl::SubCommand compareCommand("compare", "Check whether two definitions are equivalent, and show a difference");
cl::SubCommand fmtCommand("fmt", "Format a model in the standard layout");
cl::SubCommand animateCommand("animate", "Step through a system by hand; commands are read from standard input");
cl::SubCommand viewCommand("view", "Write an HTML report with verdicts, traces, graphs and repairs");
cl::SubCommand followCommand("follow",
                             "Check JSON, EDN, CSV or text logs against a model (trace validation, linearizability)");
cl::SubCommand driveCommand("drive", "Test a running program against a model (model-based testing)");
cl::SubCommand gradeCommand("grade", "Grade the submissions to an exercise, and give hints");
cl::SubCommand lspCommand("lsp", "Run the language server (LSP) for an editor");
cl::SubCommand guideCommand("guide", "Print a short guide, which a coding agent can use as its skill tenon/SKILL.md");
cl::SubCommand helpCommand("help", "List the commands, or explain one of them");
cl::SubCommand completionCommand("completion", "Print a completion script for bash, zsh or fish");
cl::SubCommand manCommand("man", "Print a man page, or a reference of all options");

cl::OptionCategory category("Options");

struct CommandRow {
  Command command;
  ExitCode (*run)(Session &);
  CommandEntry entry;
};

/// Every command, in the order of manuals.
ArrayRef<CommandRow> commandTable() {
  static const CommandRow rows[] = {
      {Command::Check, runCheck, {&checkCommand, "FILE...", ""}},
      {Command::Test, runTest, {&testCommand, "PATH...", ""}},
      {Command::Verify, runVerify, {&verifyCommand, "FILE [--system S] [--property P]", ""}},
      {Command::Interface, runInterface, {&interfaceCommand, "FILE --component M", ""}},
      {Command::Repair, runRepair, {&repairCommand, "FILE | PROGRAM.c...", ""}},
      {Command::Synthesize, runSynthesize, {&synthesizeCommand, "FILE [CONTROLLER]", ""}},
      {Command::Lts, runLts, {&ltsCommand, "FILE [DEFINITION]", ""}},
      {Command::Compare, runCompare, {&compareCommand, "FILE P Q | FILE FILE [--system NAME]", ""}},
      {Command::Animate, runAnimate, {&animateCommand, "FILE [SYSTEM]", ""}},
      {Command::View, runView, {&viewCommand, "FILE | PROGRAM.c...", ""}},
      {Command::Follow, runFollow, {&followCommand, "MODEL LOG...", ""}},
      {Command::Drive, runDrive, {&driveCommand, "MODEL -- COMMAND...", ""}},
      {Command::Grade, runGrade, {&gradeCommand, "EXERCISE SUBMISSION...", ""}},
      {Command::Fmt, runFmt, {&fmtCommand, "FILE...", ""}},
      {Command::Lsp, runLsp, {&lspCommand, "", ""}},
      {Command::Guide, runGuide, {&guideCommand, "", ""}},
      {Command::Help, runHelp, {&helpCommand, "[COMMAND]", "COMMAND"}},
      {Command::Completion, runCompletion, {&completionCommand, "SHELL", "bash zsh fish"}},
      {Command::Man, runMan, {&manCommand, "[COMMAND]", "COMMAND"}},
  };
  return rows;
}

//===----------------------------------------------------------------------===//
// Options of all commands
//
// A description is about the commands that have the option in common. OptionUses.cpp says where one differs.
//===----------------------------------------------------------------------===//

cl::list<std::string> arguments(cl::Positional, cl::desc("FILE..."), cl::sub(cl::SubCommand::getAll()),
                                cl::cat(category));
enum class OutputFormat { Text, Json, Sarif, Csv, Markdown };
ChoiceOption<OutputFormat>
    format("format", cl::desc("How results are printed"), cl::init(OutputFormat::Text),
           cl::values(clEnumValN(OutputFormat::Text, "text", "for people (default)"),
                      clEnumValN(OutputFormat::Json, "json", "for programs; see schema.json"),
                      clEnumValN(OutputFormat::Sarif, "sarif", "for code scanning"),
                      clEnumValN(OutputFormat::Csv, "csv", "for spreadsheets"),
                      clEnumValN(OutputFormat::Markdown, "markdown", "a reference of all options")),
           cl::sub(cl::SubCommand::getAll()), cl::cat(category));
cl::opt<bool> quiet("quiet", cl::desc("Leave out the verdicts that are as expected"), cl::sub(cl::SubCommand::getAll()),
                    cl::cat(category));
cl::opt<bool> verbose("verbose", cl::desc("Show every step, times, memory and search statistics, and log the progress"),
                      cl::sub(cl::SubCommand::getAll()), cl::cat(category));
cl::opt<std::string> output("o", cl::desc("Write to this file instead of standard output"), cl::value_desc("file"),
                            cl::init("-"), cl::sub(cl::SubCommand::getAll()), cl::cat(category));
cl::opt<double> timeout("timeout", cl::desc("Stop after this time (default: no limit)"), cl::value_desc("seconds"),
                        cl::init(0), cl::sub(cl::SubCommand::getAll()), cl::cat(category));
cl::opt<double> maxMemory("max-memory", cl::desc("Stop at this much memory (default: 85% of RAM)"),
                          cl::value_desc("GiB"), cl::init(0), cl::sub(cl::SubCommand::getAll()), cl::cat(category));
cl::opt<uint64_t> maxStates("max-states",
                            cl::desc("Stop a search that has stored N states (default: no limit, but 1000000 for the "
                                     "transition system of one component with data)"),
                            cl::value_desc("N"), cl::init(DefaultMaxStates), cl::sub(cl::SubCommand::getAll()),
                            cl::cat(category));
cl::opt<unsigned> jobs("jobs", cl::desc("Use up to N threads (default: 1)"), cl::value_desc("N"), cl::init(1),
                       cl::sub(cl::SubCommand::getAll()), cl::cat(category));
enum class Compatibility { None, Ltsa };
ChoiceOption<Compatibility> compatibility("compat", cl::desc("Behave like another tool"), cl::init(Compatibility::None),
                                          cl::values(clEnumValN(Compatibility::Ltsa, "ltsa", "LTSA; see ltsa.md")),
                                          cl::sub(cl::SubCommand::getAll()), cl::cat(category));
cl::list<std::string> definitions("D", cl::Prefix, cl::desc("Override a constant, or the default of a parameter"),
                                  cl::value_desc("NAME=VALUE"), cl::sub(cl::SubCommand::getAll()), cl::cat(category));

//===----------------------------------------------------------------------===//
// Options of one command
//===----------------------------------------------------------------------===//

/// `test` checks each file as `check` does.
cl::SubCommandGroup checkingCommands{&checkCommand, &testCommand};
cl::SubCommandGroup logCommands{&followCommand, &driveCommand};

cl::opt<std::string> systemName("system", cl::desc("The process or composite to work on"), cl::value_desc("name"),
                                cl::sub(checkingCommands), cl::sub(verifyCommand), cl::sub(repairCommand),
                                cl::sub(viewCommand), cl::sub(compareCommand), cl::sub(interfaceCommand),
                                cl::sub(logCommands), cl::cat(category));
cl::opt<bool> each("each",
                   cl::desc("Ignore the goals, and run the default checks (deadlock, safety, progress, assertions, "
                            "invariants) on every definition"),
                   cl::sub(checkingCommands), cl::cat(category));
cl::opt<std::string>
    every("every",
          cl::desc("Check for all values of a constant, such as the number of threads: N from 1 on, N=2.. from 2 on, "
                   "or N=1..8 from 1 to 8"),
          cl::value_desc("constant"), cl::sub(checkingCommands), cl::sub(repairCommand), cl::sub(viewCommand),
          cl::cat(category));
cl::opt<bool> strict("strict", cl::desc("Exit with 1 if there is a warning"), cl::sub(checkingCommands),
                     cl::sub(verifyCommand), cl::sub(interfaceCommand), cl::sub(repairCommand),
                     cl::sub(synthesizeCommand), cl::sub(ltsCommand), cl::sub(compareCommand), cl::sub(animateCommand),
                     cl::sub(viewCommand), cl::sub(gradeCommand), cl::sub(logCommands), cl::cat(category));
cl::opt<bool> certify("certify",
                      cl::desc("Confirm verdicts with an independent checker, where they have a certificate"),
                      cl::sub(checkingCommands), cl::sub(verifyCommand), cl::sub(interfaceCommand),
                      cl::sub(repairCommand), cl::sub(followCommand), cl::cat(category));
cl::opt<bool> coverage("coverage", cl::desc("List the statements, alternatives and actions that no run reaches"),
                       cl::sub(checkCommand), cl::sub(logCommands), cl::cat(category));

/// The commands that answer goals, and so take the options that say how.
cl::SubCommandGroup askingCommands{&checkCommand,   &testCommand, &verifyCommand, &repairCommand,
                                   &animateCommand, &viewCommand, &gradeCommand,  &lspCommand};

/// Adds the methods of the table as the values of an option.
struct TableMethods {
  std::shared_ptr<const EngineTable> table = standardEngines();

  template <typename Option> void apply(Option &option) const {
    option.getParser().addLiteralOption("auto", nullptr,
                                        "try the suitable methods in turns until one decides (default)");
    for (const Engine &engine : table->engines())
      if (!engine.name.empty())
        option.getParser().addLiteralOption(engine.name, &engine, engine.summary);
  }
} const tableMethods;
ChoiceOption<const Engine *> method("method", cl::desc("How to decide the goals without 'using'"), cl::init(nullptr),
                                    tableMethods, cl::sub(checkingCommands), cl::sub(verifyCommand),
                                    cl::sub(animateCommand), cl::sub(viewCommand), cl::sub(gradeCommand),
                                    cl::sub(lspCommand), cl::cat(category));
enum class EnginePart { PartialOrder, Symmetry, Compression };
ChoiceListOption<EnginePart>
    without("without", cl::desc("Turn off these optimizations, separated by commas"), cl::CommaSeparated,
            cl::values(clEnumValN(EnginePart::PartialOrder, "por", "partial-order reduction"),
                       clEnumValN(EnginePart::Symmetry, "symmetry", "symmetry reduction"),
                       clEnumValN(EnginePart::Compression, "compression", "compression of stored states")),
            cl::sub(askingCommands), cl::cat(category));
cl::opt<uint64_t> seed("seed", cl::desc("The seed of the method walk (default: 1)"), cl::value_desc("N"),
                       cl::init(DefaultSeed), cl::sub(askingCommands), cl::sub(driveCommand), cl::cat(category));

cl::opt<unsigned>
    unwind("unwind",
           cl::desc("C: the bound of bounded model checking, on recursion and loops without a constant count (default: "
                    "5, and then an unbounded proof is tried). A program without input runs beyond it"),
           cl::value_desc("N"), cl::init(5), cl::sub(checkingCommands), cl::sub(repairCommand), cl::sub(viewCommand),
           cl::cat(category));
cl::opt<unsigned> maxThreads("max-threads", cl::desc("C: allow up to N threads at once (default: 128)"),
                             cl::value_desc("N"), cl::init(seq::ThreadOptions().maxThreads), cl::sub(checkingCommands),
                             cl::sub(repairCommand), cl::sub(viewCommand), cl::cat(category));
cl::opt<unsigned> maxBlocks("max-blocks",
                            cl::desc("C: allow each thread N allocated blocks of each type at once (default: 65536)"),
                            cl::value_desc("N"), cl::init(seq::ThreadOptions().maxBlocks), cl::sub(checkingCommands),
                            cl::sub(repairCommand), cl::sub(viewCommand), cl::cat(category));
cl::opt<bool> noSpurious("no-spurious",
                         cl::desc("C: assume no spurious wakeups, and no spurious failures of compare-exchange"),
                         cl::sub(checkingCommands), cl::sub(repairCommand), cl::sub(viewCommand), cl::cat(category));
cl::opt<bool>
    stuckfree("stuckfree",
              cl::desc("C: list the goal that nothing hangs even without threads, and ask it of a task of SV-COMP"),
              cl::sub(checkingCommands), cl::sub(viewCommand), cl::cat(category));
enum class Integers { Words, Math };
ChoiceOption<Integers>
    integers("int", cl::desc("C: how integers behave"), cl::init(Integers::Words),
             cl::values(clEnumValN(Integers::Words, "32", "as machine words; an int has 32 bits (default)"),
                        clEnumValN(Integers::Math, "math", "as in mathematics, without overflow or bit operators")),
             cl::sub(checkingCommands), cl::sub(repairCommand), cl::sub(viewCommand), cl::cat(category));
cl::opt<bool> checkBounds("check-bounds", cl::desc("C: report an access outside an array even with --undefined=ignore"),
                          cl::sub(checkingCommands), cl::sub(repairCommand), cl::sub(viewCommand), cl::cat(category));
enum class UndefinedBehavior { Error, Ignore };
ChoiceOption<UndefinedBehavior> undefinedBehavior(
    "undefined", cl::desc("C: how undefined behavior is treated"), cl::init(UndefinedBehavior::Error),
    cl::values(clEnumValN(UndefinedBehavior::Error, "error", "report it like a failed assertion (default)"),
               clEnumValN(UndefinedBehavior::Ignore, "ignore",
                          "give most of it a fixed meaning: numbers wrap around, x / 0 is 0")),
    cl::sub(checkingCommands), cl::sub(repairCommand), cl::sub(viewCommand), cl::cat(category));
cl::list<std::string> headerFolders("I", cl::Prefix, cl::desc("C: also look for headers in this folder"),
                                    cl::value_desc("folder"), cl::sub(checkingCommands), cl::sub(repairCommand),
                                    cl::sub(viewCommand), cl::cat(category));
ChoiceOption<seq::Reader> reader(
    "reader", cl::desc("C: what reads the program"), cl::init(seq::Reader::Auto),
    cl::values(clEnumValN(seq::Reader::Auto, "auto", "the built-in reader where it can, and else Clang (default)"),
               clEnumValN(seq::Reader::BuiltIn, "built-in", "Tenon's own reader, which proofs and patches need"),
               clEnumValN(seq::Reader::Clang, "clang", "the installed Clang, or that of TENON_CLANG")),
    cl::sub(checkingCommands), cl::sub(repairCommand), cl::sub(viewCommand), cl::cat(category));
cl::opt<std::string>
    database("p", cl::desc("C: take flags and further source files from the compilation database in this folder"),
             cl::value_desc("folder"), cl::sub(checkingCommands), cl::sub(repairCommand), cl::sub(viewCommand),
             cl::cat(category));
cl::opt<std::string> testFolder("tests", cl::desc("C: judge repairs by the inputs and expected outputs in this folder"),
                                cl::value_desc("folder"), cl::sub(repairCommand), cl::cat(category));
cl::list<std::string> testFiles("test-file",
                                cl::desc("C: never edit this file, which is the program's test; repeatable"),
                                cl::value_desc("file"), cl::sub(repairCommand), cl::cat(category));
cl::opt<std::string>
    reference("reference",
              cl::desc("C: a correct program, with which repairs must agree on variations of the inputs of --tests"),
              cl::value_desc("file"), cl::sub(repairCommand), cl::cat(category));
cl::opt<bool> exactOutput("exact-output", cl::desc("C: with --tests, trailing whitespace counts too"),
                          cl::sub(repairCommand), cl::cat(category));
cl::list<std::string> freeFunctions(
    "mutate",
    cl::desc("C: edit these functions, although a name such as sort_correct marks them as a reference solution"),
    cl::value_desc("F,..."), cl::CommaSeparated, cl::sub(repairCommand), cl::cat(category));

cl::opt<unsigned>
    level("level",
          cl::desc("Repair by mutation: higher levels try more kinds of edits (default: 2, or 3 with --tests)"),
          cl::value_desc("1|2|3"), cl::init(2), cl::sub(repairCommand), cl::cat(category));
cl::opt<bool> firstRepair("first", cl::desc("Repair by mutation: stop at the first repair"), cl::sub(repairCommand),
                          cl::cat(category));
cl::opt<bool> allRepairs("all", cl::desc("Repair by mutation: lift the limit of --max-size"), cl::sub(repairCommand),
                         cl::cat(category));
cl::opt<unsigned> maxSize("max-size", cl::desc("Repair by mutation: make at most N edits in one repair (default: 2)"),
                          cl::value_desc("N"), cl::init(2), cl::sub(repairCommand), cl::sub(viewCommand),
                          cl::cat(category));
cl::list<std::string>
    fixedFunctions("no-mutate",
                   cl::desc("Repair by mutation: never edit these functions, operations or components; name a "
                            "component's functions and operations separately"),
                   cl::value_desc("F,..."), cl::CommaSeparated, cl::sub(repairCommand), cl::cat(category));
cl::opt<bool> explain("explain",
                      cl::desc("Repair by mutation: show the lines at which an edit could avoid a counterexample; not "
                               "with --tests, and for a model only after a complete search"),
                      cl::sub(repairCommand), cl::sub(followCommand), cl::cat(category));

cl::opt<std::string> componentName("component", cl::desc("The component to repair"), cl::value_desc("name"),
                                   cl::sub(interfaceCommand), cl::sub(repairCommand), cl::cat(category));
cl::opt<std::string>
    propertyName("property", cl::desc("The property that must hold, or deadlockfree, errorfree, stuckfree or racefree"),
                 cl::value_desc("name"), cl::sub(verifyCommand), cl::sub(interfaceCommand), cl::sub(repairCommand),
                 cl::cat(category));
ChoiceOption<InterfaceOptions::Method>
    interfaceMethod("method", cl::desc("How the interface is found"), cl::init(InterfaceOptions::Method::Construct),
                    cl::values(clEnumValN(InterfaceOptions::Method::Construct, "construct",
                                          "compute it from all states of the component (default)"),
                               clEnumValN(InterfaceOptions::Method::Learn, "learn",
                                          "learn it by asking which traces are safe; the result may forbid too much"),
                               clEnumValN(InterfaceOptions::Method::MayMust, "maymust",
                                          "use predicate abstraction, so the data may be unbounded")),
                    cl::sub(interfaceCommand), cl::cat(category));
ChoiceOption<LearnerKind>
    learner("learner", cl::desc("The data structure for automata learning"), cl::init(LearnerKind::ObservationTable),
            cl::values(clEnumValN(LearnerKind::ObservationTable, "table", "an observation table (default)"),
                       clEnumValN(LearnerKind::DiscriminationTree, "tree", "a discrimination tree")),
            cl::sub(verifyCommand), cl::sub(interfaceCommand), cl::sub(repairCommand), cl::cat(category));
ChoiceOption<PredicateAbstraction::Kind>
    abstraction("abstraction",
                cl::desc("With --method=maymust: how the solver finds the predicates that hold after a step"),
                cl::init(PredicateAbstraction::Kind::Boolean),
                cl::values(clEnumValN(PredicateAbstraction::Kind::Boolean, "boolean",
                                      "for all predicates together, which is exact (default)"),
                           clEnumValN(PredicateAbstraction::Kind::Cartesian, "cartesian",
                                      "for each predicate alone, and together only where that proves too coarse")),
                cl::sub(interfaceCommand), cl::cat(category));
cl::opt<unsigned> maxPredicates("max-predicates",
                                cl::desc("With --method=maymust: give up at this many predicates (default: 200)"),
                                cl::init(200), cl::value_desc("N"), cl::sub(interfaceCommand), cl::cat(category));
cl::list<std::string> interfaceAlphabet("alphabet",
                                        cl::desc("The interface is about the actions with these prefixes (default: "
                                                 "those that the component shares with others or that only the "
                                                 "property has, or all if it shares none)"),
                                        cl::value_desc("a,b[1..3],…"), cl::sub(interfaceCommand), cl::cat(category));
cl::opt<std::string> given(
    "given",
    cl::desc("Check that the interface in this file is safe (allows no error) and permissive (forbids nothing else)"),
    cl::value_desc("file"), cl::sub(interfaceCommand), cl::cat(category));

enum class OnOff { Off, On };
ChoiceOption<OnOff> alphabetRefinement(
    "alphabet-refinement", cl::desc("For asym-learn, symmetric and nway: which actions an assumption uses"),
    cl::init(OnOff::On),
    cl::values(clEnumValN(OnOff::On, "on", "add actions as the proof needs them (default)"),
               clEnumValN(OnOff::Off, "off", "use all actions that the sides share, from the start")),
    cl::sub(verifyCommand), cl::cat(category));
ChoiceOption<OnOff> localization(
    "localization", cl::desc("C: which candidate repairs are ruled out when one of them fails"), cl::init(OnOff::On),
    cl::values(clEnumValN(OnOff::On, "on", "all that change none of the statements that caused the failure (default)"),
               clEnumValN(OnOff::Off, "off", "only the one that failed")),
    cl::sub(repairCommand), cl::cat(category));
ChoiceOption<OnOff>
    replay("replay", cl::desc("C: how a candidate repair is tested"), cl::init(OnOff::On),
           cl::values(clEnumValN(OnOff::On, "on",
                                 "run it on the inputs that failed before, and only then ask the solver (default)"),
                      clEnumValN(OnOff::Off, "off", "always ask the solver")),
           cl::sub(repairCommand), cl::cat(category));
ChoiceOption<ConstraintReading> constraints("constraints", cl::desc("When a property tests its conditions on data"),
                                            cl::init(ConstraintReading::Urgent),
                                            cl::values(clEnumValN(ConstraintReading::Urgent, "urgent",
                                                                  "at once, except in its initial state (default)"),
                                                       clEnumValN(ConstraintReading::Interleaved, "interleaved",
                                                                  "at any later time; components may move first")),
                                            cl::sub(askingCommands), cl::sub(interfaceCommand), cl::cat(category));
ChoiceOption<Choice>
    fair("fair", cl::desc("Fairness for LTL goals without 'fair'; weak also affects progress"),
         cl::values(clEnumValN(Choice::Fair, "on",
                               "a choice that comes up for ever is made in every possible way (default for FSP)"),
                    clEnumValN(Choice::Weak, "weak",
                               "a thread that stays able to move does so in the end (default with components)"),
                    clEnumValN(Choice::Arbitrary, "off", "all infinite runs count")),
         cl::sub(askingCommands), cl::cat(category));

ChoiceOption<SatEncoding> encoding(
    "encoding", cl::desc("For circular and nway: how the SAT solver encodes assumptions"),
    cl::init(SatEncoding::OneHot),
    cl::values(clEnumValN(SatEncoding::OneHot, "onehot", "one variable for each pair of a trace and a state (default)"),
               clEnumValN(SatEncoding::Binary, "binary", "the bits of a state's number for each trace")),
    cl::sub(verifyCommand), cl::cat(category));
cl::list<std::string> splitNames(
    "split",
    cl::desc("Divide the system into sides for an assume-guarantee rule: A,B+C sets A against B and C (default: the "
             "operands of the composition, or its components for nway)"),
    cl::value_desc("A,B"), cl::sub(verifyCommand), cl::cat(category));
cl::opt<std::string> assume(
    "assume",
    cl::desc(
        "For asym-learn, asym-sat and simulation: the side that the assumption is about (default: the second of two)"),
    cl::value_desc("side"), cl::sub(verifyCommand), cl::cat(category));
cl::opt<std::string>
    assumptionFile("assumption",
                   cl::desc("Check a rule with the assumptions in this file, instead of searching for some"),
                   cl::value_desc("file"), cl::sub(verifyCommand), cl::cat(category));
cl::opt<std::string> emitSource("emit-source",
                                cl::desc("Also write the repaired source to this file, which may be the input itself"),
                                cl::value_desc("file"), cl::sub(repairCommand), cl::cat(category));
cl::opt<std::string> emitContracts("emit-contracts",
                                   cl::desc("Write rely-guarantee contracts that prove a safety property to this file"),
                                   cl::value_desc("file"), cl::sub(verifyCommand), cl::cat(category));
cl::opt<std::string> emitAssumption("emit-assumption", cl::desc("Write the assumptions of the proof to this file"),
                                    cl::value_desc("file"), cl::sub(verifyCommand), cl::sub(repairCommand),
                                    cl::cat(category));

ChoiceOption<RepairMethod> repairMethod(
    "method", cl::desc("How repairs are found"), cl::init(RepairMethod::Best),
    cl::values(clEnumValN(RepairMethod::Exact, "exact",
                          "learn an assumption, and remove each error trace that turns up, and no other trace"),
               clEnumValN(RepairMethod::Approximate, "approximate",
                          "like exact, but remove all traces that end with the same step"),
               clEnumValN(RepairMethod::Aggressive, "aggressive",
                          "like exact, but remove all traces that end in the same state"),
               clEnumValN(RepairMethod::Restriction, "restriction",
                          "search only edits that take behavior away; for FSP processes"),
               clEnumValN(RepairMethod::Best, "best",
                          "search all kinds of edits, and take the best repair (default for models)"),
               clEnumValN(RepairMethod::Mutation, "mutation",
                          "list small sets of edits that work (always used for C)")),
    cl::sub(repairCommand), cl::cat(category));
ChoiceOption<Placement> place(
    "place", cl::desc("For exact, approximate and aggressive: where to put a condition that blocks an error trace"),
    cl::init(Placement::Early),
    cl::values(
        clEnumValN(Placement::Early, "early", "as soon as its variables have their values (default)"),
        clEnumValN(
            Placement::End, "end",
            "at the end of the trace; the method best then also removes error traces, instead of searching edits")),
    cl::sub(repairCommand), cl::cat(category));
cl::opt<bool> allowTrivial(
    "allow-trivial",
    cl::desc("Take the best repair even if it makes an action impossible, breaks another goal or does other harm; with "
             "--try, take any text whose goals hold"),
    cl::sub(repairCommand), cl::cat(category));
cl::opt<bool>
    noGuess("no-guess",
            cl::desc("Leave out guesses, and with --try reject a fix that needs review; not for repair by mutation"),
            cl::sub(repairCommand), cl::cat(category));
cl::opt<unsigned> alternatives("alternatives",
                               cl::desc("Show up to N repairs, best first; in C, more can find better ones (default: "
                                        "1; 3 guesses, all by mutation, 5 with --tests)"),
                               cl::value_desc("N"), cl::init(1), cl::sub(repairCommand), cl::sub(viewCommand),
                               cl::cat(category));
cl::opt<std::string> tried("try",
                           cl::desc("Say whether your own fix is verified, is rejected or needs review; FILE is the "
                                    "new version of the model, or of a C or C++ program with threads"),
                           cl::value_desc("file"), cl::sub(repairCommand), cl::cat(category));
cl::opt<bool> editIncludes("edit-includes", cl::desc("Also edit included files; implies --diff"),
                           cl::sub(repairCommand), cl::cat(category));
cl::opt<bool> diff("diff", cl::desc("Print the repair as a unified diff, for patch -p0"), cl::sub(repairCommand),
                   cl::cat(category));

ChoiceOption<EmitFormat>
    emit("emit", cl::desc("The output format"), cl::init(EmitFormat::Fsp),
         cl::values(clEnumValN(EmitFormat::Fsp, "fsp", "an FSP process (default)"),
                    clEnumValN(EmitFormat::Aut, "aut", "the Aldebaran format, which CADP and mCRL2 read"),
                    clEnumValN(EmitFormat::Dot, "dot", "a graph for Graphviz"),
                    clEnumValN(EmitFormat::Hoa, "hoa", "the Hanoi format for omega-automata"),
                    clEnumValN(EmitFormat::Svg, "svg", "a drawing"),
                    clEnumValN(EmitFormat::Json, "json", "the LTS object of schema.json"),
                    clEnumValN(EmitFormat::Promela, "promela", "a model for Spin, which keeps the components apart")),
         cl::sub(ltsCommand), cl::cat(category));
ChoiceOption<LabelStyle>
    labelStyle("labels", cl::desc("How the formats aut, dot and hoa spell the names of actions"),
               cl::init(LabelStyle::Plain),
               cl::values(clEnumValN(LabelStyle::Plain, "plain", "as Tenon does: snd.1.true (default)"),
                          clEnumValN(LabelStyle::Mcrl2, "mcrl2", "as mCRL2 does: snd(1,true)"),
                          clEnumValN(LabelStyle::Cadp, "cadp", "as CADP does: snd !1 !true, and i for tau in aut")),
               cl::sub(ltsCommand), cl::cat(category));
ChoiceOption<Equivalence> minimize("minimize", cl::desc("Minimize by this equivalence first"),
                                   cl::init(Equivalence::Strong),
                                   cl::values(clEnumValN(Equivalence::Strong, "strong", "strong bisimilarity"),
                                              clEnumValN(Equivalence::Weak, "weak", "weak bisimilarity"),
                                              clEnumValN(Equivalence::Branching, "branching", "branching bisimilarity"),
                                              clEnumValN(Equivalence::Trace, "trace", "equality of traces"),
                                              clEnumValN(Equivalence::Simulation, "simulation", "mutual simulation")),
                                   cl::sub(ltsCommand), cl::cat(category));
cl::opt<bool> stats("stats", cl::desc("Print only the sizes of every system, or of the named one"), cl::sub(ltsCommand),
                    cl::cat(category));

enum class Relation { Trace, Failures, Strong, Weak, Branching, Simulation, WeakSimulation };
ChoiceOption<Relation>
    relation("relation", cl::desc("The relation to check"), cl::init(Relation::Trace),
             cl::values(clEnumValN(Relation::Trace, "trace", "equality of traces (default)"),
                        clEnumValN(Relation::Failures, "failures", "equality of traces and of stable failures"),
                        clEnumValN(Relation::Strong, "strong", "strong bisimilarity"),
                        clEnumValN(Relation::Weak, "weak", "weak bisimilarity"),
                        clEnumValN(Relation::Branching, "branching", "branching bisimilarity"),
                        clEnumValN(Relation::Simulation, "simulation", "the second simulates the first"),
                        clEnumValN(Relation::WeakSimulation, "weak-simulation",
                                   "the second simulates the first if silent steps are ignored")),
             cl::sub(compareCommand), cl::cat(category));

cl::opt<std::string> junit("junit", cl::desc("Also write the results to this file as JUnit XML"),
                           cl::value_desc("file"), cl::sub(testCommand), cl::sub(logCommands), cl::cat(category));
cl::list<std::string> excluded("exclude",
                               cl::desc("Skip the files and folders whose name or path matches; * stands for any text"),
                               cl::value_desc("pattern"), cl::sub(testCommand), cl::cat(category));

cl::list<std::string> unlogged("unlogged", cl::desc("These actions may happen without an event"), cl::value_desc("a,b"),
                               cl::CommaSeparated, cl::sub(logCommands), cl::cat(category));
cl::list<std::string> ignored("ignore", cl::desc("Skip the events with these actions"), cl::value_desc("a,b"),
                              cl::sub(logCommands), cl::cat(category));
cl::list<std::string> fields("field",
                             cl::desc("Read who, action, values, result, state, clock, time or a parameter from other "
                                      "fields, such as event.name or k,v; spans.*.name makes each element an event"),
                             cl::value_desc("NAME=PATH"), cl::sub(followCommand), cl::cat(category));
cl::list<std::string> linePatterns("pattern",
                                   cl::desc("Read lines of text; the named groups are the fields of an event"),
                                   cl::value_desc("regex"), cl::sub(followCommand), cl::cat(category));
cl::list<std::string>
    numberedFields("number",
                   cl::desc("Replace the IDs in this field, such as Task-17, with numbers that fit the model"),
                   cl::value_desc("field"), cl::CommaSeparated, cl::sub(followCommand), cl::cat(category));
cl::list<std::string> sessionFields("by", cl::desc("Follow one session for each value of these fields"),
                                    cl::value_desc("a,b"), cl::sub(followCommand), cl::cat(category));
cl::opt<bool> requireEnd("require-end", cl::desc("Reject a log that ends before one of its sessions does"),
                         cl::sub(followCommand), cl::cat(category));
cl::opt<std::string>
    nullValue("null", cl::desc("Read null as this value, or as any value if it is null (default: none for an option)"),
              cl::value_desc("value"), cl::sub(followCommand), cl::cat(category));
cl::opt<std::string> skew("skew",
                          cl::desc("Times order merged logs only where they differ by more than this (default: 0)"),
                          cl::value_desc("time"), cl::sub(followCommand), cl::cat(category));
cl::opt<bool> ignoreOthers("ignore-others",
                           cl::desc("Skip the records that are no events of the model, and count them"),
                           cl::sub(followCommand), cl::cat(category));
cl::opt<bool> fromAnywhere("from-anywhere", cl::desc("A log may begin in any reachable state"), cl::sub(followCommand),
                           cl::cat(category));
cl::opt<bool> mergeLogs("merge", cl::desc("The logs are parts of one run, and each keeps only its own order"),
                        cl::sub(followCommand), cl::cat(category));
cl::opt<std::string> page("page", cl::desc("Also write an HTML report that draws the run up to a failure"),
                          cl::value_desc("file"), cl::sub(logCommands), cl::cat(category));
cl::opt<uint64_t> calls("calls", cl::desc("Send about N inputs in all (default: 100000)"), cl::value_desc("N"),
                        cl::init(logs::DriveOptions().calls), cl::sub(driveCommand), cl::cat(category));
cl::opt<double> replyTimeout("reply-timeout", cl::desc("Report a hang if a reply takes longer (default: 5)"),
                             cl::value_desc("seconds"), cl::init(5), cl::sub(driveCommand), cl::cat(category));
cl::opt<std::string> save("save", cl::desc("Write a failing test to this file, as a log"), cl::value_desc("file"),
                          cl::sub(driveCommand), cl::cat(category));
cl::opt<std::string> repeatedLog("repeat", cl::desc("Send only the inputs of this log"), cl::value_desc("file"),
                                 cl::sub(driveCommand), cl::cat(category));

cl::opt<unsigned> hints("hints",
                        cl::desc("How much a report gives away: 0 only verdicts, 1 also a failing run (default), 2 "
                                 "also the lines to change, 3 also the edits"),
                        cl::value_desc("0|1|2|3"), cl::init(1), cl::sub(gradeCommand), cl::cat(category));
cl::opt<std::string> pages("pages",
                           cl::desc("Write index.html, and an HTML report for each student or group of similar "
                                    "submissions, into this folder, replacing earlier ones"),
                           cl::value_desc("folder"), cl::sub(gradeCommand), cl::cat(category));
cl::opt<bool> lenient(
    "lenient",
    cl::desc(
        "Accept other names for the system and its actions, and errors in definitions that the system does not use"),
    cl::sub(gradeCommand), cl::cat(category));
cl::opt<bool> partialCredit("partial-credit",
                            cl::desc("Give a failing submission points for how near it is to a solution"),
                            cl::sub(gradeCommand), cl::cat(category));
cl::opt<bool>
    byStudent("by-student",
              cl::desc("Read an export of Moodle or Canvas, or a folder for each student, and grade each student once"),
              cl::sub(gradeCommand), cl::cat(category));

cl::opt<bool> stdio("stdio", cl::desc("Many editors pass this"), cl::sub(lspCommand), cl::cat(category));
cl::opt<std::string> clientProcessId("clientProcessId", cl::desc("Some editors pass this"), cl::value_desc("N"),
                                     cl::sub(lspCommand), cl::cat(category));
cl::opt<bool> inPlace("i", cl::desc("Rewrite the files in place"), cl::sub(fmtCommand), cl::cat(category));
cl::opt<bool> checkFormat("check",
                          cl::desc("Only list the files that need formatting, and exit with 1 if there are any"),
                          cl::sub(fmtCommand), cl::cat(category));

//===----------------------------------------------------------------------===//
// From what was given to Options
//===----------------------------------------------------------------------===//

bool parseDefinitions(Options &options) {
  for (const std::string &text : definitions) {
    auto [name, value] = StringRef(text).split('=');
    bool hasValue = StringRef(text).contains('=');
    if (name.empty() || (!hasValue && options.database.empty() && none_of(options.arguments, isCFile)))
      return usageError("-D" + text + ": NAME=VALUE is needed");
    // A macro without a value is 1, as for a C compiler.
    options.definitions[name.str()] = hasValue ? value : "1";
  }
  return true;
}

bool parseSizes(Options &options) {
  if (every.getNumOccurrences() == 0)
    return true;
  if (every.getNumOccurrences() > 1)
    return usageError("--every takes only one constant");
  StringRef text = every;
  auto [name, range] = text.split('=');
  Sizes sizes{canonicalName(name)};
  bool isName = !name.empty() && !llvm::isDigit(name.front()) &&
                all_of(name, [](char c) { return llvm::isAlnum(c) || c == '_' || !isASCII(c); });
  auto [first, last] = range.split("..");
  bool isRange = range.contains("..") && to_integer(first, sizes.from, 10) && sizes.from >= 0 &&
                 (last.empty() || to_integer(last, sizes.to.emplace(), 10)) && sizes.contains(sizes.from);
  if (!isName || (text.contains('=') && !isRange))
    return usageError("--every takes a constant and possibly its values, as in N, N=2.. or N=1..8, and not '" + text +
                      "'");
  if (is_contained(map_range(make_first_range(options.definitions), canonicalName), sizes.constant))
    return usageError("--every " + name + " and -D " + name + " exclude each other; --every " + name +
                      "=2.. begins at 2");
  if (any_of(options.arguments, isCFile))
    return usageError("--every is for models, and not for C programs");
  options.every = std::move(sizes);
  return true;
}

void parseInterface(Options &options) {
  options.engines.interface.method = interfaceMethod;
  options.engines.interface.learner = learner;
  options.engines.interface.abstraction = abstraction;
  options.engines.interface.maxPredicates = maxPredicates;
  options.alphabet = interfaceAlphabet;
}

} // namespace

const ProgramEntry &programEntry() {
  static const ProgramEntry program = [] {
    ProgramEntry entry = {"tenon",
                          TENON_VERSION_STRING,
                          "check and repair models of concurrent systems, and C programs",
                          &category,
                          {},
                          "fsp|lts|aut|dot|gv|hoa|agr|c",
                          "0 Every goal is as wanted, or what was asked for is written.\n"
                          "1 A goal is not as wanted, or nothing could be repaired.\n"
                          "2 The input or the usage is wrong.\n"
                          "3 Undecided: a budget ran out, or the question cannot be decided here."};
    std::string names;
    for (const CommandRow &row : commandTable()) {
      entry.commands.push_back(row.entry);
      names += (names.empty() ? "" : " ") + row.entry.command->getName().str();
    }
    for (CommandEntry &command : entry.commands)
      if (command.words == "COMMAND")
        command.words = names;
    addGuidance(entry);
    return entry;
  }();
  return program;
}

/// Options that are silently of no use would mislead.
static void noteRepairOptions(Options &options) {
  auto given = [](ArrayRef<std::pair<StringRef, int>> candidates) {
    for (auto [name, occurrences] : candidates)
      if (occurrences)
        return (name.size() == 1 ? "-" : "--") + name.str();
    return std::string();
  };
  auto count = [](const auto &option) { return std::pair(StringRef(option.ArgStr), option.getNumOccurrences()); };
  options.forMutations = given(
      {count(level), count(firstRepair), count(allRepairs), count(maxSize), count(explain), count(fixedFunctions)});
  options.forPrograms = given({count(unwind), count(integers), count(checkBounds), count(undefinedBehavior),
                               count(headerFolders), count(reader), count(database), count(testFolder),
                               count(reference), count(exactOutput), count(freeFunctions), count(testFiles)});
  options.forComponents =
      given({count(componentName), count(systemName), count(propertyName), count(place), count(emitAssumption)});
  options.hasPlace = place.getNumOccurrences();
  for (const cl::opt<std::string> *name : {&componentName, &systemName, &propertyName})
    options.hasNoNames |= name->getNumOccurrences() && name->empty();
}

static void readCommonOptions(Options &options) {
  for (const CommandRow &row : commandTable())
    if (*row.entry.command) {
      options.command = row.command;
      options.run = row.run;
      for (const auto &entry : row.entry.command->OptionsMap)
        if (entry.second->getNumOccurrences())
          options.givenNames.insert(entry.second->ArgStr.str());
    }
  options.arguments.assign(arguments.begin(), arguments.end());
  options.json = format == OutputFormat::Json;
  options.sarif = format == OutputFormat::Sarif;
  options.quiet = quiet;
  options.strict = strict;
  options.verbose = verbose;
  options.output = output;
  options.timeout = std::min<double>(timeout, LongestTimeout);
  options.maxMemory = std::min<double>(maxMemory, LargestMemory);
  options.maxStates = maxStates;
  if (maxStates.getNumOccurrences())
    options.searchStates = maxStates;
  // Under ulimit, the stacks and buffers of the threads have to leave most of the memory to the search.
  constexpr size_t BytesForJob = size_t(64) << 20;
  size_t mostJobs =
      std::clamp<size_t>(systemLimits().reservable() / BytesForJob, 1, std::max(MaxJobs, processorCount()));
  // A repair has thousands of edits to try, but few enough at a time that more jobs than these would wait.
  constexpr size_t JobsOfRepair = 8;
  size_t wanted = jobs;
  if (jobs.getNumOccurrences() == 0 && options.command == Command::Repair)
    wanted = std::min<size_t>(processorCount(), JobsOfRepair);
  else if (jobs.getNumOccurrences() == 0 && is_contained({Command::Check, Command::Verify}, options.command))
    wanted = std::min(processorCount(), MaxJobs);
  options.jobs = std::clamp<size_t>(wanted, 1, mostJobs);
  options.ltsa = compatibility == Compatibility::Ltsa;
}

/// What is checked, and how; for other commands, too.
static void readCheckOptions(Options &options) {
  options.method = method;
  options.engines.search.reductions = {!is_contained(without, EnginePart::PartialOrder),
                                       !is_contained(without, EnginePart::Symmetry)};
  options.engines.search.compress = !is_contained(without, EnginePart::Compression);
  options.engines.seed = seed;
  options.system = canonicalName(systemName);
  options.component = canonicalName(componentName);
  options.property = canonicalName(propertyName);
  options.each = each;
  options.certify = certify;
  options.coverage = coverage;
  options.meaning.reading = constraints;
  if (fair.getNumOccurrences() != 0)
    options.meaning.fair = fair;
  options.unwind = unwind;
  options.isUnwindGiven = unwind.getNumOccurrences() != 0;
  options.isMath = integers == Integers::Math;
  options.checkBounds = checkBounds;
  options.checkUndefined = undefinedBehavior == UndefinedBehavior::Error;
  options.headerFolders = headerFolders;
  options.reader = reader;
  options.database = database;
  options.maxThreads = maxThreads;
  options.maxBlocks = maxBlocks;
  options.hasSpurious = !noSpurious;
  options.stuckfree = stuckfree;
  if (testFolder.getNumOccurrences())
    options.tests = testFolder;
  if (reference.getNumOccurrences())
    options.reference = reference;
  options.exactOutput = exactOutput;
}

static void readProofOptions(Options &options) {
  VerifyOptions &rules = options.engines.rules;
  for (StringRef names : splitNames)
    if (std::optional<SmallVector<StringRef, 8>> items = splitOutsideBrackets(names, ','))
      append_range(rules.split.items, map_range(*items, canonicalName));
    else
      rules.split.items.push_back(canonicalName(names));
  rules.assume = canonicalName(assume);
  // In these calls, names of definitions follow the file.
  if (options.command == Command::Lts || options.command == Command::Animate ||
      (options.command == Command::Compare && options.arguments.size() == 3))
    for (size_t i = 1; i < options.arguments.size(); ++i)
      options.arguments[i] = canonicalName(options.arguments[i]);
  options.assumptionFile = assumptionFile;
  options.emitAssumption = emitAssumption;
  options.emitContracts = emitContracts;
  options.given = given;
  rules.learning = {learner, alphabetRefinement == OnOff::On};
  rules.encoding = encoding;
  // Who speaks of an assumption wants a rule that has one.
  if (options.command == Command::Verify && method.getNumOccurrences() == 0 &&
      !(assume.empty() && assumptionFile.empty() && emitAssumption.empty()))
    options.method = tableMethods.table->findMethod(ruleName(Rule::AsymLearn))->engine;
}

static void readRepairOptions(Options &options) {
  seq::MutationRepairOptions &mutation = options.mutation;
  mutation.mutations = {testFolder.getNumOccurrences() && !level.getNumOccurrences() ? 3U : level, fixedFunctions,
                        freeFunctions};
  mutation.bound = options.unwind;
  mutation.checkBounds = options.checkBounds;
  mutation.checkUndefined = options.checkUndefined;
  mutation.maxSize = allRepairs ? 0 : maxSize;
  if (options.command == Command::View && !maxSize.getNumOccurrences())
    mutation.maxSize = 1; // Larger repairs take long, and a page has much else to show.
  mutation.explain = explain;
  mutation.localization = localization == OnOff::On;
  mutation.replay = replay == OnOff::On;
  if (repairMethod.getNumOccurrences())
    options.repairMethod = repairMethod;
  options.repair.place = place;
  options.repair.allowTrivial = allowTrivial;
  options.repair.allowsGuess = !noGuess;
  options.repair.alternatives = alternatives;
  options.repair.needsAssumption = !emitAssumption.empty();
  options.repair.showsAssumption = options.json || options.verbose || options.command != Command::Repair;
  options.repair.learner = learner;
  if (alternatives.getNumOccurrences())
    options.alternatives = options.repair.guesses = alternatives;
  mutation.maxRepairs = firstRepair ? 1 : options.alternatives.value_or(0);
  options.diff = diff || editIncludes;
  options.editIncludes = editIncludes;
  options.emitSource = emitSource;
  options.testFiles = testFiles;
  if (tried.getNumOccurrences())
    options.tried = tried;
  if (options.command == Command::Repair)
    noteRepairOptions(options);
}

static void readOutputOptions(Options &options) {
  if (emit.getNumOccurrences())
    options.emit = emit;
  if (minimize.getNumOccurrences())
    options.minimize = minimize;
  options.labelStyle = labelStyle;
  options.stats = stats;
  if (relation == Relation::Simulation || relation == Relation::WeakSimulation)
    options.simulation = SimulationOptions{/*weak=*/relation == Relation::WeakSimulation};
  else
    options.relation = relation == Relation::Strong      ? Equivalence::Strong
                       : relation == Relation::Weak      ? Equivalence::Weak
                       : relation == Relation::Branching ? Equivalence::Branching
                                                         : Equivalence::Trace;
  options.failures = relation == Relation::Failures;
  options.inPlace = inPlace;
  options.checkFormat = checkFormat;
  options.csv = format == OutputFormat::Csv;
  options.hints = hints;
  options.pages = pages;
  options.lenient = lenient;
  options.partialCredit = partialCredit;
  options.byStudent = byStudent;
  options.markdown = format == OutputFormat::Markdown;
  options.junit = junit;
  options.excluded = excluded;
}

static void readLogOptions(Options &options) {
  options.follow = {options.system, unlogged, ignored, fields, certify, coverage};
  options.follow.explain = explain;
  options.follow.merge = mergeLogs;
  options.follow.ignoresOthers = ignoreOthers;
  options.follow.requiresEnd = requireEnd;
  options.follow.fromAnywhere = fromAnywhere;
  options.follow.patterns = linePatterns;
  options.follow.numbered = numberedFields;
  for (const std::string &names : sessionFields)
    options.follow.addSessionFields(names);
  options.follow.null = nullValue;
  options.follow.skew = skew;
  options.drive = {calls, seed, repeatedLog};
  if (!save.empty())
    options.drive.testName = save;
  options.page = page;
  options.save = save;
  options.replySeconds = replyTimeout;
  for (const cl::opt<std::string> *single : {&systemName, &nullValue, &skew, &repeatedLog, &save, &page, &junit})
    if (single->getNumOccurrences() > 1)
      options.repeatedNames.push_back(single->ArgStr.str());
}

/// For the commands that work on each file in a process of its own.
static void readLimitsOfFiles(Options &options) {
  if (options.command != Command::Grade && options.command != Command::Test)
    return;
  options.secondsEach = std::exchange(options.timeout, 0);
  options.memoryEach = std::exchange(options.maxMemory, 0);
  bool isTest = options.command == Command::Test;
  if (!(options.secondsEach > 0))
    options.secondsEach = isTest ? SecondsOfTest : GradeOptions().seconds;
  if (!(options.memoryEach > 0))
    options.memoryEach = isTest ? std::min(MemoryOfTest, defaultMaxMemory()) : GradeOptions().memory;
  if (jobs.getNumOccurrences() == 0) {
    double fitting = defaultMaxMemory(systemLimits().container) / options.memoryEach;
    options.jobs = static_cast<unsigned>(std::max(1.0, std::min<double>(fitting, processorCount())));
  }
}

static bool checkNumbers() {
  auto isBad = [](const cl::opt<double> &option) { return option.getNumOccurrences() > 0 && !(option > 0); };
  if (isBad(timeout) || isBad(maxMemory) || jobs == 0)
    return usageError("--timeout, --max-memory and --jobs take positive numbers");
  if (unwind == 0 || maxStates == 0)
    return usageError(maxStates == 0 ? "--max-states takes a positive number" : "--unwind takes a positive number");
  if (maxThreads == 0 || maxThreads > seq::MostThreads)
    return usageError("--max-threads takes a number from 1 to " + Twine(seq::MostThreads));
  if (junit.getNumOccurrences() && junit.empty())
    return usageError("--junit takes the name of a file");
  if (alternatives == 0)
    return usageError("--alternatives is at least 1");
  if (allRepairs && maxSize.getNumOccurrences())
    return usageError("--all and --max-size exclude each other");
  return maxSize == 0 ? usageError("--max-size is at least 1") : true;
}

/// After a C file, the words behind `--` are the arguments of its program. They stay files if all are sources or
/// folders.
static void readProgramArguments(ArrayRef<char *> words, Options &options) {
  ArrayRef<char *> rest = words.drop_until([](StringRef word) { return word == "--"; });
  rest = rest.drop_front(!rest.empty());
  auto isInputFile = [](StringRef word) {
    return isCFile(word) || word.ends_with(".fsp") || word.ends_with(".lts") || sys::fs::is_directory(word);
  };
  if (!is_contained({Command::Check, Command::Test, Command::Repair, Command::View}, options.command) ||
      rest.size() >= options.arguments.size() || all_of(rest, isInputFile) ||
      none_of(drop_end(options.arguments, rest.size()), isCFile))
    return;
  options.programArguments.assign(rest.begin(), rest.end());
  options.arguments.resize(options.arguments.size() - rest.size());
}

std::optional<Options> parseCommandLine(int argc, char **argv, int &exitCode) {
  exitCode = static_cast<int>(ExitCode::BadInput);
  std::vector<cl::SubCommand *> commands;
  for (const CommandRow &row : commandTable())
    commands.push_back(row.entry.command);
  acceptOnly(category, commands);
  if (std::optional<ExitCode> answer = answerBeforeParsing(ArrayRef(argv, argc).drop_front())) {
    exitCode = static_cast<int>(*answer);
    return std::nullopt;
  }
  cl::SetVersionPrinter(printVersion);
  Options options;
  std::vector<const char *> words = withoutCompilerFlags(ArrayRef(argv, argc), commands, options);
  if (!cl::ParseCommandLineOptions(static_cast<int>(words.size()), words.data(),
                                   "Tenon checks and repairs models and C programs\n", &errs()))
    return std::nullopt;
  if (hasShortHelp()) { // Alone, it has been answered before.
    usageError("-h cannot be combined with other letters");
    return std::nullopt;
  }
  options.words.assign(words.begin(), words.end());
  readCommonOptions(options);
  readProgramArguments(ArrayRef(argv, argc), options);
  readCheckOptions(options);
  readProofOptions(options);
  readRepairOptions(options);
  readOutputOptions(options);
  readLogOptions(options);
  readLimitsOfFiles(options);
  parseInterface(options);
  if (!checkNumbers() || !parseDefinitions(options) || !parseSizes(options) || !checkArguments(options))
    return std::nullopt;
  return options;
}

} // namespace tenon::driver
