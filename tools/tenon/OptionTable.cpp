//===- OptionTable.cpp - The table of all options -------------------------===//
//
// A row is `add(name, commands, value, help)`. It may be followed by `withVariant`, for commands in which the option has another meaning or default, and by `inapplicableWhen`, for invocations in which the option does not apply.
//
//===----------------------------------------------------------------------===//

#include "OptionTable.h"

#include "tenon/C/Read/ThreadPrimitives.h"
#include "tenon/C/Threads/ThreadCheck.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Services/Grade/Grade.h"
#include "tenon/Support/BracketSplit.h"
#include "tenon/Support/Characters.h"

using namespace llvm;

namespace tenon::driver {

namespace {

using enum Command;
using namespace values;
using Arity = OptionValue::Arity;

//===----------------------------------------------------------------------===//
// Sets of commands
//===----------------------------------------------------------------------===//

constexpr CommandSet LogCommands = Follow | Drive;
constexpr CommandSet ProgramCommands = Check | Test | Repair | View; ///< The commands that also read C programs.
/// The commands that decide goals.
constexpr CommandSet GoalCommands = ProgramCommands | Verify | Animate | Grade | Lsp;
constexpr CommandSet ModelCommands = GoalCommands | LogCommands | Interface | Synthesize | Lts | Compare;
constexpr CommandSet AllCommands = ModelCommands | Fmt | Guide | Help | Completion | Man;

//===----------------------------------------------------------------------===//
// Conditions that several options share
//===----------------------------------------------------------------------===//

using Call = const Invocation &;

OptionCondition ignoredIf(bool (*holds)(Call), std::string reason) {
  return {OptionCondition::Response::Remark, holds, std::move(reason)};
}

OptionCondition refusedIf(bool (*holds)(Call), std::string message) {
  return {OptionCondition::Response::Refusal, holds, std::move(message)};
}

bool hasOnlyModels(Call call) {
  return !call.files.empty() && none_of(call.files, isCFile);
}

bool hasOnlyPrograms(Call call) {
  return !call.files.empty() && all_of(call.files, isCFile);
}

bool repairsModel(Call call) {
  return call.options.command == Repair && !call.options.isProgramRepair();
}

bool repairsProgram(Call call) {
  return call.options.command == Repair && call.options.isProgramRepair();
}

bool verifiesWithoutRule(Call call) {
  return call.options.command == Verify && !call.options.usesRule();
}

bool learnsAssumption(const Options &options) {
  return (options.uses(Rule::AsymLearn) || options.uses(Rule::Symmetric)) && options.assumptionFile.empty();
}

const OptionCondition IgnoredForModels = ignoredIf(hasOnlyModels, "it is for C programs");
const OptionCondition IgnoredForPrograms = ignoredIf(hasOnlyPrograms, "it is for models, and not for C programs");
const OptionCondition IgnoredWithTests = ignoredIf([](Call call) { return call.options.tests.has_value(); },
                                                   "with --tests, programs are run, and no solver checks them");
const OptionCondition IgnoredForJsonLts =
    ignoredIf([](Call call) { return call.options.json && call.options.emit != EmitFormat::Json; },
              "--format=json prints the transition system as JSON");

const OptionCondition RefusedInModelRepair = refusedIf(repairsModel, "{} is for C programs, files that end in .c");
const OptionCondition RefusedInProgramRepair =
    refusedIf(repairsProgram, "{} is for components with goals; a C program has its assertions");
const OptionCondition RefusedWithoutTests =
    refusedIf([](Call call) { return !call.options.tests; }, "{} needs --tests with a folder");
const OptionCondition RefusedWithTry = refusedIf([](Call call) { return call.options.tried.has_value(); },
                                                 "{} is for a search, and --try searches nothing");
const OptionCondition RefusedWithTryOfModel =
    refusedIf([](Call call) { return repairsModel(call) && call.options.tried; }, RefusedWithTry.text);
const OptionCondition RefusedWithoutMutation =
    refusedIf([](Call call) { return repairsModel(call) && call.options.repairMethod && !call.options.isMutation(); },
              "{} is for --method=mutation");

//===----------------------------------------------------------------------===//
// Values with a syntax of their own
//===----------------------------------------------------------------------===//

OptionValue definitionName(std::string &target, StringRef placeholder = "name") {
  return {Arity::Single, placeholder, [&target](StringRef word) {
            target = canonicalName(word);
            return Error::success();
          }};
}

OptionValue sides(std::vector<std::string> &target) {
  return {Arity::Repeated, "A,B", [&target](StringRef names) {
            if (std::optional<SmallVector<StringRef, 8>> items = splitOutsideBrackets(names, ','))
              append_range(target, map_range(*items, canonicalName));
            else
              target.push_back(canonicalName(names));
            return Error::success();
          }};
}

OptionValue logFields(logs::FollowOptions &target) {
  return {Arity::Repeated, "NAME=PATH", [&target](StringRef field) { return target.addField(field); }};
}

OptionValue sessionFields(logs::FollowOptions &target) {
  return {Arity::Repeated, "a,b", [&target](StringRef names) {
            target.addSessionFields(names);
            return Error::success();
          }};
}

/// Parses -D. As in a C compiler, a macro without a value is 1, and a later definition replaces an earlier one. Its row
/// must follow that of -p.
OptionValue definitions(Options &options) {
  return {Arity::Attached, "NAME=VALUE", [&options](StringRef word) -> Error {
            auto [name, value] = word.split('=');
            bool hasValue = word.contains('=');
            if (name.empty() || (!hasValue && options.database.empty() && none_of(options.arguments, isCFile)))
              return problem("takes NAME=VALUE, and not '" + word + "'");
            options.definitions[name.str()] = hasValue ? value : "1";
            return Error::success();
          }};
}

/// Parses --every. Its row must follow that of -D.
OptionValue sizes(Options &options) {
  return {Arity::Single, "constant", [&options](StringRef word) -> Error {
            auto [name, range] = word.split('=');
            Sizes &every = options.every.emplace(canonicalName(name));
            bool isName = !name.empty() && !llvm::isDigit(name.front()) &&
                          all_of(name, [](char c) { return llvm::isAlnum(c) || c == '_' || !isASCII(c); });
            auto [first, last] = range.split("..");
            bool isRange = range.contains("..") && to_integer(first, every.from, 10) && every.from >= 0 &&
                           (last.empty() || to_integer(last, every.to.emplace(), 10)) && every.contains(every.from);
            if (!isName || (word.contains('=') && !isRange))
              return problem("takes a constant and possibly its values, as in N, N=2.. or N=1..8, and not '" + word +
                             "'");
            if (is_contained(map_range(make_first_range(options.definitions), canonicalName), every.constant))
              return problem(name + " and -D " + name + " exclude each other; --every " + name + "=2.. begins at 2");
            return Error::success();
          }};
}

//===----------------------------------------------------------------------===//
// The rows
//===----------------------------------------------------------------------===//

class TableBuilder {
public:
  explicit TableBuilder(OptionTable &table) : rows(table.rows), o(table.parsed) {
    addSearchOptions();
    addSearchOptionsOfOneCommand();
    addLogFormatOptions();
    addMeaningOptions();
    addProofOptions();
    addMutationOptions();
    addProgramOptions();
    addProgramRepairOptions();
    addSourceOptions();
    addLimits();
    addOutputOptions();
    heading = {};
    addQuestionOptions();
    addRepairOptions();
    addLtsOptions();
    addCompareOptions();
    addLogOptions();
    addSuiteOptions();
    addEditorOptions();
  }

private:
  OptionRow &add(StringRef name, CommandSet commands, OptionValue value, StringRef help) {
    return rows.emplace_back(name, commands, std::move(value), help, heading);
  }

  void addSearchOptions() {
    heading = {"How to search"};
    std::vector<NamedValue<const Engine *>> methods = {
        {"auto", nullptr, "try the suitable methods in turns until one decides (default)"}};
    for (const Engine &engine : methodTable().engines())
      if (!engine.name.empty())
        methods.push_back({engine.name, &engine, engine.summary});
    add("method", GoalCommands - Repair, choice(o.method, nullptr, methods), "How to decide the goals without 'using'")
        .unless(IgnoredForPrograms);
    SearchOptions &search = o.engines.search;
    add("without", GoalCommands,
        choiceFor<bool *>([](bool *isEnabled) { *isEnabled = false; },
                          {{"por", &search.reductions.partialOrder, "partial-order reduction"},
                           {"symmetry", &search.reductions.symmetry, "symmetry reduction"},
                           {"compression", &search.compress, "compression of stored states"}},
                          Arity::CommaSeparated),
        "Turn off these optimizations, separated by commas")
        .unless(IgnoredForPrograms);
    add("seed", GoalCommands | Drive, number(o.engines.seed, DefaultSeed, {.min = 0}),
        "The seed of the method walk (default: 1)")
        .except({Repair, "The seed of random walks and of the inputs for --reference (default: 1)"})
        .except({Drive, "The same seed gives the same random tests (default: 1)"})
        .unless(ignoredIf([](Call call) { return hasOnlyPrograms(call) && !repairsProgram(call); },
                          IgnoredForPrograms.text))
        .unless(ignoredIf([](Call call) { return repairsProgram(call) && !call.options.reference; },
                          "in C, only the inputs for --reference are random"));
    add("learner", Verify | Interface | Repair,
        choice(o.engines.rules.learning.learner, LearnerKind::ObservationTable,
               {{"table", LearnerKind::ObservationTable, "an observation table (default)"},
                {"tree", LearnerKind::DiscriminationTree, "a discrimination tree"}}),
        "The data structure for automata learning")
        .unless(RefusedWithTryOfModel)
        .unless(IgnoredForPrograms)
        .unless(ignoredIf([](Call call) { return call.options.command == Verify && !learnsAssumption(call.options); },
                          "only the methods asym-learn and symmetric learn, if no assumption is given"));
  }

  void addSearchOptionsOfOneCommand() {
    using Method = InterfaceOptions::Method;
    using Abstraction = PredicateAbstraction::Kind;
    add("method", Interface,
        choice(o.engines.interface.method, Method::Construct,
               {{"construct", Method::Construct, "compute it from all states of the component (default)"},
                {"learn", Method::Learn, "learn it by asking which traces are safe; the result may forbid too much"},
                {"maymust", Method::MayMust, "use predicate abstraction, so the data may be unbounded"}}),
        "How the interface is found");
    add("abstraction", Interface,
        choice(o.engines.interface.abstraction, Abstraction::Boolean,
               {{"boolean", Abstraction::Boolean, "for all predicates together, which is exact (default)"},
                {"cartesian", Abstraction::Cartesian,
                 "for each predicate alone, and together only where that proves too coarse"}}),
        "With --method=maymust: how the solver finds the predicates that hold after a step");
    add("max-predicates", Interface, number(o.engines.interface.maxPredicates, 200, {.min = 0}),
        "With --method=maymust: give up at this many predicates (default: 200)");

    add("method", Repair,
        choice(
            o.repairMethod, std::nullopt,
            {{"exact", RepairMethod::Exact,
              "learn an assumption, and remove each error trace that turns up, and no other trace"},
             {"approximate", RepairMethod::Approximate,
              "like exact, but remove all traces that end with the same step"},
             {"aggressive", RepairMethod::Aggressive, "like exact, but remove all traces that end in the same state"},
             {"restriction", RepairMethod::Restriction, "search only edits that take behavior away; for FSP processes"},
             {"best", RepairMethod::Best, "search all kinds of edits, and take the best repair (default for models)"},
             {"mutation", RepairMethod::Mutation, "list small sets of edits that work (always used for C)"}}),
        "How repairs are found")
        .unless(RefusedWithTryOfModel)
        .unless(
            refusedIf([](Call call) { return repairsProgram(call) && !call.options.isMutation(); },
                      "this {} is for components; C programs have mutation, or with threads a method of their own"));
    add("place", Repair,
        choice(
            o.repair.place, Placement::Early,
            {{"early", Placement::Early, "as soon as its variables have their values (default)"},
             {"end", Placement::End,
              "at the end of the trace; the method best then also removes error traces, instead of searching edits"}}),
        "For exact, approximate and aggressive: where to put a condition that blocks an error trace")
        .unless(RefusedInProgramRepair)
        .unless(RefusedWithTry)
        .unless(
            refusedIf([](Call call) { return call.options.isMutation(); }, "{} is for constraints, not for mutations"))
        .unless(ignoredIf([](Call call) { return call.options.repairMethod == RepairMethod::Restriction; },
                          "the method restriction adds no condition on data"));
  }

  void addLogFormatOptions() {
    heading = {"How to read logs"};
    add("pattern", Follow, list(o.follow.patterns, "regex"),
        "Read lines of text; the named groups are the fields of an event");
    add("field", Follow, logFields(o.follow),
        "Read who, action, values, result, state, clock, time or a parameter from other fields, such as event.name or "
        "k,v; spans.*.name makes each element an event");
    add("number", Follow, list(o.follow.numberedFields, "field", Arity::CommaSeparated),
        "Replace the IDs in this field, such as Task-17, with numbers that fit the model");
    add("null", Follow, text(o.follow.null, "value"),
        "Read null as this value, or as any value if it is null (default: none for an option)");
    add("by", Follow, sessionFields(o.follow), "Follow one session for each value of these fields");
    add("merge", Follow, flag(o.follow.merge), "The logs are parts of one run, and each keeps only its own order");
    add("skew", Follow, text(o.follow.skew, "time"),
        "Times order merged logs only where they differ by more than this (default: 0)");
    add("ignore-others", Follow, flag(o.follow.ignoresOthers),
        "Skip the records that are no events of the model, and count them");
    add("from-anywhere", Follow, flag(o.follow.startsInAnyState), "A log may begin in any reachable state");
    add("require-end", Follow, flag(o.follow.requiresEnd), "Reject a log that ends before one of its sessions does");
  }

  void addMeaningOptions() {
    heading = {"What goals mean"};
    add("fair", GoalCommands,
        choice(o.meaning.fair, std::nullopt,
               {{"on", Choice::Fair, "a choice that comes up for ever is made in every possible way (default for FSP)"},
                {"weak", Choice::Weak, "a thread that stays able to move does so in the end (default with components)"},
                {"off", Choice::Arbitrary, "all infinite runs count"}}),
        "Fairness for LTL goals without 'fair'; weak also affects progress")
        .unless(IgnoredForPrograms);
    add("constraints", GoalCommands | Interface,
        choice(o.meaning.reading, ConstraintReading::Urgent,
               {{"urgent", ConstraintReading::Urgent, "at once, except in its initial state (default)"},
                {"interleaved", ConstraintReading::Interleaved, "at any later time; components may move first"}}),
        "When a property tests its conditions on data")
        .unless(IgnoredForPrograms);
  }

  void addProofOptions() {
    heading = {"Proofs by parts (assume-guarantee, rely-guarantee)"};
    VerifyOptions &rules = o.engines.rules;
    std::vector<StringRef> ruleNames;
    for (const Engine &engine : methodTable().engines())
      if (Options::isRule(engine))
        ruleNames.push_back(engine.name);
    OptionCondition refusedWithoutRule = refusedIf(verifiesWithoutRule, "{} is for rules: " + join(ruleNames, ", "));

    add("split", Verify, sides(rules.split.items),
        "Divide the system into sides for an assume-guarantee rule: A,B+C sets A against B and C (default: the "
        "operands of the composition, or its components for nway)")
        .unless(refusedIf([](Call call) { return call.options.method && verifiesWithoutRule(call); },
                          "{} is for auto and for rules: " + join(ruleNames, ", ")));
    add("emit-assumption", Verify | Repair, text(o.emitAssumption, "file"),
        "Write the assumptions of the proof to this file")
        .unless(refusedWithoutRule)
        .unless(RefusedInProgramRepair)
        .unless(RefusedWithTry);
    add("assumption", Verify, text(o.assumptionFile, "file"),
        "Check a rule with the assumptions in this file, instead of searching for some")
        .unless(refusedWithoutRule);
    add("assume", Verify, definitionName(rules.assume, "side"),
        "For asym-learn, asym-sat and simulation: the side that the assumption is about (default: the second of two)")
        .unless(refusedIf(
            [](Call call) {
              return !call.options.uses(Rule::AsymLearn) && !call.options.uses(Rule::AsymSat) &&
                     !call.options.uses(Rule::Simulation);
            },
            "{} is for the methods that begin with asym-, and for simulation"));
    add("emit-contracts", Verify, text(o.emitContracts, "file"),
        "Write rely-guarantee contracts that prove a safety property to this file");
    add("alphabet-refinement", Verify,
        choice(rules.learning.refineAlphabet, true,
               {{"on", true, "add actions as the proof needs them (default)"},
                {"off", false, "use all actions that the sides share, from the start"}}),
        "For asym-learn, symmetric and nway: which actions an assumption uses")
        .unless(ignoredIf([](Call call) { return !learnsAssumption(call.options) && !call.options.uses(Rule::NWay); },
                          "it is for the assumptions that the methods asym-learn, symmetric and nway find"));
    add("encoding", Verify,
        choice(rules.encoding, SatEncoding::OneHot,
               {{"onehot", SatEncoding::OneHot, "one variable for each pair of a trace and a state (default)"},
                {"binary", SatEncoding::Binary, "the bits of a state's number for each trace"}}),
        "For circular and nway: how the SAT solver encodes assumptions")
        .unless(
            ignoredIf([](Call call) { return !call.options.uses(Rule::Circular) && !call.options.uses(Rule::NWay); },
                      "it is for the methods circular and nway"));
  }

  void addMutationOptions() {
    heading = MutationHeading;
    add("level", Repair, number(o.mutation.mutations.level, 2, {.max = 3}, "1|2|3"),
        "Repair by mutation: higher levels try more kinds of edits (default: 2, or 3 with --tests)")
        .unless(RefusedWithTry)
        .unless(RefusedWithoutMutation);
    add("first", Repair, flag(o.stopsAtFirstRepair), "Repair by mutation: stop at the first repair")
        .unless(RefusedWithTry)
        .unless(RefusedWithoutMutation);
    add("all", Repair, flag(o.liftsMaxSize), "Repair by mutation: lift the limit of --max-size")
        .unless(refusedIf([](Call call) { return call.options.isGiven("max-size"); },
                          "{} and --max-size exclude each other"))
        .unless(RefusedWithTry)
        .unless(RefusedWithoutMutation);
    add("max-size", Repair | View, number(o.mutation.maxSize, 2),
        "Repair by mutation: make at most N edits in one repair (default: 2)")
        .except({View, "Make at most N mutations in one repair (default: 1)", "1"})
        .unless(RefusedWithTry)
        .unless(RefusedWithoutMutation);
    add("explain", Repair, flag(o.mutation.explain),
        "Repair by mutation: show the lines at which an edit could avoid a counterexample; not with --tests, and for a "
        "model only after a complete search")
        .unless(RefusedWithTry)
        .unless(RefusedWithoutMutation)
        .unless(IgnoredWithTests);
    add("no-mutate", Repair, list(o.mutation.mutations.fixedFunctions, "F,...", Arity::CommaSeparated),
        "Repair by mutation: never edit these functions, operations or components; name a component's functions and "
        "operations separately")
        .unless(RefusedWithTry)
        .unless(RefusedWithoutMutation);
  }

  void addProgramOptions() {
    heading = {"For C programs", "C: "};
    add("unwind", ProgramCommands, number(o.unwind, 5),
        "C: the bound of bounded model checking, on recursion and loops without a constant count (default: 5, and then "
        "an unbounded proof is tried). A program without input runs beyond it")
        .except({Repair | View, "C: the bound on loops and recursion in bounded model checking (default: 5)"})
        .unless(RefusedInModelRepair)
        .unless(IgnoredForModels)
        .unless(IgnoredWithTests);
    add("int", ProgramCommands,
        choice(o.isMath, false,
               {{"32", false, "as machine words; an int has 32 bits (default)"},
                {"math", true, "as in mathematics, without overflow or bit operators"}}),
        "C: how integers behave")
        .unless(RefusedInModelRepair)
        .unless(
            refusedIf([](Call call) { return hasOnlyModels(call) && !call.options.isMath; },
                      "{}=32 is for C programs; in a model, use a range, or `bits[32]` for numbers that wrap around"))
        .unless(IgnoredForModels);
    add("check-bounds", ProgramCommands, flag(o.checkBounds),
        "C: report an access outside an array even with --undefined=ignore")
        .unless(RefusedInModelRepair)
        .unless(IgnoredForModels);
    add("undefined", ProgramCommands,
        choice(o.checkUndefined, true,
               {{"error", true, "report it like a failed assertion (default)"},
                {"ignore", false, "give most of it a fixed meaning: numbers wrap around, x / 0 is 0"}}),
        "C: how undefined behavior is treated")
        .unless(RefusedInModelRepair)
        .unless(IgnoredForModels);
    add("I", ProgramCommands, list(o.headerFolders, "folder", Arity::Attached),
        "C: also look for headers in this folder")
        .unless(RefusedInModelRepair)
        .unless(IgnoredForModels);
    add("p", ProgramCommands, text(o.database, "folder"),
        "C: take flags and further source files from the compilation database in this folder")
        .unless(RefusedInModelRepair)
        .unless(IgnoredForModels);
    add("reader", ProgramCommands,
        choice(o.reader, seq::Reader::Auto,
               {{"auto", seq::Reader::Auto, "the built-in reader where it can, and else Clang (default)"},
                {"built-in", seq::Reader::BuiltIn, "Tenon's own reader, which proofs and patches need"},
                {"clang", seq::Reader::Clang, "the installed Clang, or that of TENON_CLANG"}}),
        "C: what reads the program")
        .unless(RefusedInModelRepair)
        .unless(IgnoredForModels);
    add("max-threads", ProgramCommands,
        number(o.maxThreads, seq::ThreadOptions().maxThreads, {.max = seq::MostThreads}),
        "C: allow up to N threads at once (default: 128)")
        .unless(IgnoredForModels);
    add("max-blocks", ProgramCommands, number(o.maxBlocks, seq::ThreadOptions().maxBlocks, {.min = 0}),
        "C: allow each thread N allocated blocks of each type at once (default: 65536)")
        .unless(IgnoredForModels);
    add("no-spurious", ProgramCommands, flag(o.hasSpurious, false),
        "C: assume no spurious wakeups, and no spurious failures of compare-exchange")
        .unless(IgnoredForModels);
    add("stuckfree", ProgramCommands - Repair, flag(o.stuckfree),
        "C: list the goal that nothing hangs even without threads, and ask it of a task of SV-COMP")
        .unless(refusedIf(hasOnlyModels, "{} is for C programs; in a model, write the goal `check stuckfree SYSTEM;`"));
  }

  void addProgramRepairOptions() {
    add("tests", Repair, text(o.tests, "folder"), "C: judge repairs by the inputs and expected outputs in this folder")
        .unless(RefusedInModelRepair);
    add("reference", Repair, text(o.reference, "file"),
        "C: a correct program, with which repairs must agree on variations of the inputs of --tests")
        .unless(RefusedInModelRepair)
        .unless(RefusedWithoutTests)
        .unless(refusedIf([](Call call) { return !isCFile(*call.options.reference); },
                          "{} takes a C program, a file that ends in .c"));
    add("exact-output", Repair, flag(o.exactOutput), "C: with --tests, trailing whitespace counts too")
        .unless(RefusedInModelRepair)
        .unless(RefusedWithoutTests);
    add("mutate", Repair, list(o.mutation.mutations.freeFunctions, "F,...", Arity::CommaSeparated),
        "C: edit these functions, although a name such as sort_correct marks them as a reference solution")
        .unless(RefusedInModelRepair);
    add("test-file", Repair, list(o.testFiles, "file"),
        "C: never edit this file, which is the program's test; repeatable")
        .unless(RefusedInModelRepair);
    add("localization", Repair,
        choice(o.mutation.localization, true,
               {{"on", true, "all that change none of the statements that caused the failure (default)"},
                {"off", false, "only the one that failed"}}),
        "C: which candidate repairs are ruled out when one of them fails")
        .unless(IgnoredForModels)
        .unless(IgnoredWithTests);
    add("replay", Repair,
        choice(o.mutation.replay, true,
               {{"on", true, "run it on the inputs that failed before, and only then ask the solver (default)"},
                {"off", false, "always ask the solver"}}),
        "C: how a candidate repair is tested")
        .unless(IgnoredForModels)
        .unless(IgnoredWithTests);
  }

  void addSourceOptions() {
    heading = {"How to read the source"};
    add("D", ModelCommands, definitions(o), "Override a constant, or the default of a parameter")
        .except({ProgramCommands | Lsp, "Override a constant, the default of a parameter, or a C macro"});
    add("compat", ModelCommands, choice(o.ltsa, false, {{"ltsa", true, "LTSA; see ltsa.md"}}),
        "Behave like another tool")
        .unless(IgnoredForPrograms);
  }

  /// Adds the options for limits. Options.cpp computes the defaults that depend on the machine.
  void addLimits() {
    heading = {"Limits"};
    add("timeout", ModelCommands | Fmt, amount(o.timeout, 0, "seconds"), "Stop after this time (default: no limit)")
        .except({Test, "The time for each file (default: 60)", "60"})
        .except({Grade, "The time for each submission (default: 10)", std::to_string(GradeOptions().seconds)})
        .except({Lsp, "The time for each check or repair (default: 60)"});
    add("max-memory", ModelCommands | Fmt, amount(o.maxMemory, 0, "GiB"),
        "Stop at this much memory (default: 85% of RAM)")
        .except({Test, "The memory for each file (default: 2)", "2"})
        .except({Grade, "The memory for each submission (default: 1)", std::to_string(GradeOptions().memory)})
        .except({Lsp, "The memory for each check or repair (default: 4)"});
    add("max-states", ModelCommands, number(o.maxStates, DefaultMaxStates),
        "Stop a search that has stored N states (default: no limit, but 1000000 for the transition system of one "
        "component with data)")
        .except({View, "Build graphs of at most N states (default: 100000)"});
    add("jobs", ModelCommands - Drive, number(o.jobs, 1), "Use up to N threads (default: 1)")
        .except({Check | Verify, "Use up to N threads (default: all processors, at most 64)"})
        .except({Repair, "Try up to N edits at once (default: all processors, at most 8)"})
        .except({Test | Grade, "Check N files at once (default: as processors and memory allow)"})
        .unless(ignoredIf([](Call call) { return call.options.command == Follow && call.options.jobs > 1; },
                          "one thread follows a log"))
        .unless(ignoredIf([](Call call) { return hasOnlyPrograms(call) && call.options.command != Test; },
                          "one thread works on a C program"));
  }

  void addOutputOptions() {
    heading = {"Output"};
    auto select = [](bool *isSelected) {
      if (isSelected)
        *isSelected = true;
    };
    add("format", (ModelCommands - Lsp) | Man,
        choiceFor<bool *>(select, {{"text", nullptr, "for people (default)"},
                                   {"json", &o.json, "for programs; see schema.json"},
                                   {"sarif", &o.sarif, "for code scanning"},
                                   {"csv", &o.csv, "for spreadsheets"},
                                   {"markdown", &o.markdown, "a reference of all options"}}),
        "How results are printed")
        .except({Check | Test | Verify, "", "", {{"text", ""}, {"json", ""}, {"sarif", ""}}})
        .except({Interface | Repair | Synthesize | Lts | Compare | Animate | LogCommands,
                 "",
                 "",
                 {{"text", ""}, {"json", ""}}})
        .except({View, "What is written", "", {{"text", "the HTML report (default)"}, {"json", "only its data"}}})
        .except({Grade, "", "", {{"text", ""}, {"json", ""}, {"csv", ""}}})
        .except({Man, "What is written", "", {{"text", "a man page (default)"}, {"markdown", ""}}});
    add("o", AllCommands - Animate - Lsp, text(o.output, "file"), "Write to this file instead of standard output")
        .except({Man, "Write to this file, or all man pages into this folder"})
        .unless(ignoredIf([](Call call) { return call.options.inPlace; }, "-i rewrites the files themselves"))
        .unless(ignoredIf([](Call call) { return call.options.checkFormat; }, "--check writes nothing"));
    add("quiet", (ModelCommands - Lts - Animate - View - Lsp) | Fmt, flag(o.quiet),
        "Leave out the verdicts that are as expected")
        .except({Test | Grade, "Leave out the files that pass"})
        .except({Follow, "Leave out the accepted logs"})
        .except({Drive, "Print nothing if all tests pass"})
        .except({Fmt, "With --check, list no files"})
        .unless(ignoredIf([](Call call) { return call.options.command == Fmt && !call.options.checkFormat; },
                          "this call prints no verdicts that it could leave out"))
        .unless(ignoredIf([](Call call) { return call.options.writesDocument() || call.options.csv; },
                          "it shortens reports in text"));
    add("verbose", ModelCommands - View - Grade - Lsp, flag(o.verbose),
        "Show every step, times, memory and search statistics, and log the progress")
        .except({Test, "Print the whole report of each file"})
        .except({Lts, "Log the progress"})
        .except({Animate, "Also show the library's variables, and all waiting threads"})
        .except({LogCommands, "Shorten no list or trace, and add statistics"})
        // `test` and `animate` are exempt, since they also write text beside or within their JSON.
        .unless(
            ignoredIf([](Call call) { return call.options.json && !(Test | Animate).contains(call.options.command); },
                      "JSON always has all details"));
  }

  void addQuestionOptions() {
    add("system", ProgramCommands | Verify | Interface | Compare | LogCommands, definitionName(o.system),
        "The process or composite to work on")
        .except({Check | Test | View, "Ignore the goals, and run the default checks on this process or composite"})
        .except({Compare, "With two files, the definition to compare in each"})
        .unless(RefusedInProgramRepair)
        .unless(
            refusedIf([](Call call) { return call.options.command == Compare && call.options.arguments.size() == 3; },
                      "{} is for two files; in one file, two definitions are named"))
        .unless(IgnoredForPrograms);
    add("component", Interface | Repair, definitionName(o.component), "The component to repair")
        .except({Interface, "The component whose interface is wanted"})
        .unless(RefusedInProgramRepair)
        .unless(RefusedWithTry);
    add("property", Verify | Interface | Repair, definitionName(o.property),
        "The property that must hold, or deadlockfree, errorfree, stuckfree or racefree")
        .except({Interface, "The property that must hold"})
        .unless(RefusedInProgramRepair);
    add("each", Check | Test, flag(o.each),
        "Ignore the goals, and run the default checks (deadlock, safety, progress, assertions, invariants) on every "
        "definition")
        .unless(
            refusedIf([](Call call) { return call.options.isGiven("system"); }, "{} and --system exclude each other"))
        .unless(IgnoredForPrograms);
    add("every", ProgramCommands, sizes(o),
        "Check for all values of a constant, such as the number of threads: N from 1 on, N=2.. from 2 on, or N=1..8 "
        "from 1 to 8")
        .unless(refusedIf([](Call call) { return any_of(call.options.arguments, isCFile); },
                          "{} is for models, and not for C programs"));
    add("strict", ModelCommands - Test - Lsp, flag(o.strict), "Exit with 1 if there is a warning");
    add("certify", Check | Test | Verify | Interface | Repair | Follow, flag(o.certify),
        "Confirm verdicts with an independent checker, where they have a certificate")
        .unless(ignoredIf(repairsProgram, "repairs of C programs have no certificates"));
    add("coverage", Check | LogCommands, flag(o.coverage),
        "List the statements, alternatives and actions that no run reaches")
        .except({Follow, "List the parts of the model that no log reaches"})
        .except({Drive, "List the parts of the model that no test reaches"})
        .unless(ignoredIf([](Call call) { return call.options.sarif; },
                          "only reports in text and JSON list what never runs"));
    add("alphabet", Interface, list(o.alphabet, "a,b[1..3],…"),
        "The interface is about the actions with these prefixes (default: those that the component shares with others "
        "or that only the property has, or all if it shares none)");
    add("given", Interface, text(o.given, "file"),
        "Check that the interface in this file is safe (allows no error) and permissive (forbids nothing else)");
  }

  void addRepairOptions() {
    add("try", Repair, text(o.tried, "file"),
        "Say whether your own fix is verified, is rejected or needs review; FILE is the new version of the model, or "
        "of a C or C++ program with threads")
        .unless(refusedIf([](Call call) { return repairsModel(call) && isCFile(*call.options.tried); },
                          "{} takes a file with the whole new version of the model"))
        .unless(refusedIf([](Call call) { return call.options.tried == "-" && call.options.arguments.front() == "-"; },
                          "the model and its new version cannot both come from standard input"));
    add("allow-trivial", Repair, flag(o.repair.allowTrivial),
        "Take the best repair even if it makes an action impossible, breaks another goal or does other harm; with "
        "--try, take any text whose goals hold");
    add("no-guess", Repair, flag(o.repair.allowsGuess, false),
        "Leave out guesses, and with --try reject a fix that needs review; not for repair by mutation");
    add("alternatives", Repair | View, number(o.repair.alternatives, 1),
        "Show up to N repairs, best first; in C, more can find better ones (default: 1; 3 guesses, all by mutation, 5 "
        "with --tests)")
        .except({View, "Show up to N repairs of a model (default: 3)"})
        .unless(RefusedWithTry)
        .unless(ignoredIf([](Call call) { return call.options.stopsAtFirstRepair && call.options.alternatives > 1U; },
                          "--first stops at one repair"));
    add("diff", Repair, flag(o.diff), "Print the repair as a unified diff, for patch -p0")
        .unless(ignoredIf([](Call call) { return call.options.json; }, "the JSON has each diff as a member"));
    add("edit-includes", Repair, flag(o.editIncludes), "Also edit included files; implies --diff")
        .unless(refusedIf(repairsProgram, "{} is for models; the repair of a C program may always change its headers"))
        .unless(RefusedWithTry);
    add("emit-source", Repair, text(o.emitSource, "file"),
        "Also write the repaired source to this file, which may be the input itself")
        .unless(refusedIf([](Call call) { return call.options.arguments.size() > 1; },
                          "{} is for a program in one file; --diff has the changes of several"));
  }

  void addLtsOptions() {
    add("stats", Lts, flag(o.stats), "Print only the sizes of every system, or of the named one")
        .unless(refusedIf([](Call call) { return call.options.emit || call.options.minimize; },
                          "{} excludes --emit and --minimize"));
    add("emit", Lts,
        choice(o.emit, std::nullopt,
               {{"fsp", EmitFormat::Fsp, "an FSP process (default)"},
                {"aut", EmitFormat::Aut, "the Aldebaran format, which CADP and mCRL2 read"},
                {"dot", EmitFormat::Dot, "a graph for Graphviz"},
                {"hoa", EmitFormat::Hoa, "the Hanoi format for omega-automata"},
                {"svg", EmitFormat::Svg, "a drawing"},
                {"json", EmitFormat::Json, "the LTS object of schema.json"},
                {"promela", EmitFormat::Promela, "a model for Spin, which keeps the components apart"}}),
        "The output format")
        .unless(refusedIf([](Call call) { return call.options.emit == EmitFormat::Promela && call.options.minimize; },
                          "{} promela excludes --minimize"))
        .unless(IgnoredForJsonLts);
    auto hasNoSuchLabels = [](Call call) {
      EmitFormat format = call.options.emit.value_or(EmitFormat::Fsp);
      return call.options.labelStyle != LabelStyle::Plain &&
             !is_contained({EmitFormat::Aut, EmitFormat::Dot, EmitFormat::Hoa}, format);
    };
    add("labels", Lts,
        choice(o.labelStyle, LabelStyle::Plain,
               {{"plain", LabelStyle::Plain, "as Tenon does: snd.1.true (default)"},
                {"mcrl2", LabelStyle::Mcrl2, "as mCRL2 does: snd(1,true)"},
                {"cadp", LabelStyle::Cadp, "as CADP does: snd !1 !true, and i for tau in aut"}}),
        "How the formats aut, dot and hoa spell the names of actions")
        .unless(refusedIf(hasNoSuchLabels, "{} is for --emit aut, dot and hoa"))
        .unless(IgnoredForJsonLts);
    add("minimize", Lts,
        choice(o.minimize, std::nullopt,
               {{"strong", Equivalence::Strong, "strong bisimilarity"},
                {"weak", Equivalence::Weak, "weak bisimilarity"},
                {"branching", Equivalence::Branching, "branching bisimilarity"},
                {"trace", Equivalence::Trace, "equality of traces"},
                {"simulation", Equivalence::Simulation, "mutual simulation"}}),
        "Minimize by this equivalence first");
  }

  void addCompareOptions() {
    struct Relation {
      Equivalence equivalence = Equivalence::Trace;
      bool failures = false;
      std::optional<SimulationOptions> simulation = {};
    };
    auto store = [&options = o](Relation chosen) {
      options.relation = chosen.equivalence;
      options.failures = chosen.failures;
      options.simulation = chosen.simulation;
    };
    add("relation", Compare,
        choiceFor<Relation>(
            store, {{"trace", {Equivalence::Trace}, "equality of traces (default)"},
                    {"failures", {.failures = true}, "equality of traces and of stable failures"},
                    {"strong", {Equivalence::Strong}, "strong bisimilarity"},
                    {"weak", {Equivalence::Weak}, "weak bisimilarity"},
                    {"branching", {Equivalence::Branching}, "branching bisimilarity"},
                    {"simulation", {.simulation = SimulationOptions{.weak = false}}, "the second simulates the first"},
                    {"weak-simulation",
                     {.simulation = SimulationOptions{.weak = true}},
                     "the second simulates the first if silent steps are ignored"}}),
        "The relation to check");
  }

  void addLogOptions() {
    add("unlogged", LogCommands, list(o.follow.unlogged, "a,b", Arity::CommaSeparated),
        "These actions may happen without an event");
    add("ignore", LogCommands, list(o.follow.ignored, "a,b"), "Skip the events with these actions");
    add("page", LogCommands, text(o.page, "file"), "Also write an HTML report that draws the run up to a failure");
    add("explain", Follow, flag(o.follow.explain), "Show the run that explains an accepted log");
    add("calls", Drive, number(o.drive.calls, logs::DriveOptions().calls),
        "Send about N inputs in all (default: 100000)");
    add("reply-timeout", Drive, amount(o.replySeconds, 5, "seconds"),
        "Report a hang if a reply takes longer (default: 5)");
    add("save", Drive, text(o.save, "file"), "Write a failing test to this file, as a log");
    add("repeat", Drive, text(o.drive.repeat, "file"), "Send only the inputs of this log");
  }

  void addSuiteOptions() {
    add("junit", Test | LogCommands, text(o.junit, "file"), "Also write the results to this file as JUnit XML");
    add("exclude", Test, list(o.excluded, "pattern"),
        "Skip the files and folders whose name or path matches; * stands for any text");
    add("hints", Grade, number(o.hints, 1, {.min = 0, .max = 3}, "0|1|2|3"),
        "How much a report gives away: 0 only verdicts, 1 also a failing run (default), 2 also the lines to change, 3 "
        "also the edits");
    add("pages", Grade, text(o.pages, "folder"),
        "Write index.html, and an HTML report for each student or group of similar submissions, into this folder, "
        "replacing earlier ones");
    add("lenient", Grade, flag(o.lenient),
        "Accept other names for the system and its actions, and errors in definitions that the system does not use");
    add("partial-credit", Grade, flag(o.partialCredit),
        "Give a failing submission points for how near it is to a solution");
    add("by-student", Grade, flag(o.byStudent),
        "Read an export of Moodle or Canvas, or a folder for each student, and grade each student once");
  }

  void addEditorOptions() {
    add("i", Fmt, flag(o.inPlace), "Rewrite the files in place")
        .unless(refusedIf([](Call call) { return call.options.checkFormat; }, "{} and --check exclude each other"))
        .unless(refusedIf([](Call call) { return is_contained(call.options.arguments, "-"); },
                          "standard input cannot be formatted in place"));
    add("check", Fmt, flag(o.checkFormat),
        "Only list the files that need formatting, and exit with 1 if there are any");
    // Accept and ignore these two options, which editors pass to every language server.
    auto discard = [](StringRef) { return Error::success(); };
    add("stdio", Lsp, {Arity::Flag, "", discard}, "");
    add("clientProcessId", Lsp, {Arity::Single, "N", discard}, "");
  }

  std::deque<OptionRow> &rows;
  Options &o;
  OptionHeading heading; ///< The heading for the rows that are added next.
};

} // namespace

OptionTable &optionTable() {
  static OptionTable table;
  static const TableBuilder builder(table);
  return table;
}

const OptionVariant *OptionRow::variantFor(Command command) const {
  auto found = find_if(variants, [&](const OptionVariant &variant) { return variant.commands.contains(command); });
  return found == variants.end() ? nullptr : &*found;
}

bool OptionRow::isGiven(const Options &options) const {
  return commands.contains(options.command) && options.isGiven(name);
}

const OptionCondition *OptionRow::findCondition(OptionCondition::Response response, const Invocation &call) const {
  if (isGiven(call.options))
    for (const OptionCondition &condition : conditions)
      if (condition.response == response && condition.holds(call))
        return &condition;
  return nullptr;
}

bool OptionRow::matches(StringRef word) const {
  if (!word.consume_front("-"))
    return false;
  return word.ltrim('-').split('=').first == name || (value.arity == Arity::Attached && word.starts_with(name));
}

const OptionRow *findOption(StringRef word, Command command) {
  for (const OptionRow &row : optionTable().rows)
    if (row.commands.contains(command) && row.matches(word))
      return &row;
  return nullptr;
}

std::string spellingOf(StringRef name) {
  return (name.size() == 1 ? "-" : "--") + name.str();
}

Invocation invocationOf(const Options &options) {
  bool showsFileNames = (ProgramCommands - Test).contains(options.command);
  return {options, showsFileNames ? ArrayRef(options.arguments) : ArrayRef<std::string>()};
}

} // namespace tenon::driver
