//===- OptionTable.cpp - The table of all options -------------------------===//
//
// A row is `add(name, commands, value, help)`. It may be followed by `withVariant`, for commands in which the option
// has another meaning or default, and by `inapplicableWhen`, for invocations in which the option does not apply.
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
constexpr CommandSet CProgramCommands = Check | Test | Repair | View; ///< The commands that also read C programs.
/// The commands that decide goals.
constexpr CommandSet GoalCommands = CProgramCommands | Verify | Animate | Grade | Lsp;
constexpr CommandSet ModelCommands = GoalCommands | LogCommands | Interface | Synthesize | Lts | Compare;
constexpr CommandSet AllCommands = ModelCommands | Fmt | Guide | Help | Completion | Man;

//===----------------------------------------------------------------------===//
// Conditions that several options share
//===----------------------------------------------------------------------===//

using InvocationRef = const Invocation &;

InapplicableCase ignoredIf(bool (*holds)(InvocationRef), std::string reason) {
  return {InapplicableCase::Response::Remark, holds, std::move(reason)};
}

InapplicableCase refusedIf(bool (*holds)(InvocationRef), std::string message) {
  return {InapplicableCase::Response::Refusal, holds, std::move(message)};
}

bool hasOnlyModels(InvocationRef call) {
  return !call.files.empty() && none_of(call.files, isCFile);
}

bool hasOnlyCPrograms(InvocationRef call) {
  return !call.files.empty() && all_of(call.files, isCFile);
}

bool repairsModel(InvocationRef call) {
  return call.options.command == Repair && !call.options.isProgramRepair();
}

bool repairsCProgram(InvocationRef call) {
  return call.options.command == Repair && call.options.isProgramRepair();
}

bool verifiesWithoutProofRule(InvocationRef call) {
  return call.options.command == Verify && !call.options.usesRule();
}

bool learnsAssumption(const Options &options) {
  return (options.uses(Rule::AsymLearn) || options.uses(Rule::Symmetric)) && options.assumptionFile.empty();
}

const InapplicableCase IgnoredForModels = ignoredIf(hasOnlyModels, "it is for C programs");
const InapplicableCase IgnoredForPrograms = ignoredIf(hasOnlyCPrograms, "it is for models, and not for C programs");
const InapplicableCase IgnoredWithTests = ignoredIf([](InvocationRef call) { return call.options.tests.has_value(); },
                                                    "with --tests, programs are run, and no solver checks them");
const InapplicableCase IgnoredForJsonLts =
    ignoredIf([](InvocationRef call) { return call.options.json && call.options.emit != EmitFormat::Json; },
              "--format=json prints the transition system as JSON");

const InapplicableCase RefusedInModelRepair = refusedIf(repairsModel, "{} is for C programs, files that end in .c");
const InapplicableCase RefusedInProgramRepair =
    refusedIf(repairsCProgram, "{} is for components with goals; a C program has its assertions");
const InapplicableCase RefusedWithoutTests =
    refusedIf([](InvocationRef call) { return !call.options.tests; }, "{} needs --tests with a folder");
const InapplicableCase RefusedWithTry = refusedIf([](InvocationRef call) { return call.options.tried.has_value(); },
                                                  "{} is for a search, and --try searches nothing");
const InapplicableCase RefusedWithTryOfModel =
    refusedIf([](InvocationRef call) { return repairsModel(call) && call.options.tried; }, RefusedWithTry.text);
const InapplicableCase RefusedWithoutMutation = refusedIf(
    [](InvocationRef call) { return repairsModel(call) && call.options.repairMethod && !call.options.isMutation(); },
    "{} is for --method=mutation");

//===----------------------------------------------------------------------===//
// Values with a syntax of their own
//===----------------------------------------------------------------------===//

OptionValue definitionNameValue(std::string &target, StringRef placeholder = "name") {
  return {Arity::Single, placeholder, [&target](StringRef word) {
            target = canonicalName(word);
            return Error::success();
          }};
}

OptionValue proofSidesValue(std::vector<std::string> &target) {
  return {Arity::Repeated, "A,B", [&target](StringRef names) {
            if (std::optional<SmallVector<StringRef, 8>> items = splitOutsideBrackets(names, ','))
              append_range(target, map_range(*items, canonicalName));
            else
              target.push_back(canonicalName(names));
            return Error::success();
          }};
}

OptionValue logFieldsValue(logs::FollowOptions &target) {
  return {Arity::Repeated, "NAME=PATH", [&target](StringRef field) { return target.addField(field); }};
}

OptionValue sessionFieldsValue(logs::FollowOptions &target) {
  return {Arity::Repeated, "a,b", [&target](StringRef names) {
            target.addSessionFields(names);
            return Error::success();
          }};
}

/// Parses -D. As in a C compiler, a macro without a value is 1, and a later definition replaces an earlier one. Its row
/// must follow that of -p.
OptionValue macroDefinitionsValue(Options &options) {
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
OptionValue everySizesValue(Options &options) {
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
  explicit TableBuilder(OptionTable &table) : rows(table.rows), parsedOptions(table.parsedOptions) {
    addSearchOptions();
    addPerCommandSearchOptions();
    addLogFormatOptions();
    addGoalSemanticsOptions();
    addProofOptions();
    addMutationOptions();
    addProgramOptions();
    addProgramRepairOptions();
    addSourceOptions();
    addLimits();
    addOutputOptions();
    currentHeading = {};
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
    return rows.emplace_back(name, commands, std::move(value), help, currentHeading);
  }

  void addSearchOptions() {
    currentHeading = {"How to search"};
    std::vector<NamedValue<const Engine *>> methods = {
        {"auto", nullptr, "try the suitable methods in turns until one decides (default)"}};
    for (const Engine &engine : methodTable().engines())
      if (!engine.name.empty())
        methods.push_back({engine.name, &engine, engine.summary});
    add("method", GoalCommands - Repair, choice(parsedOptions.method, nullptr, methods),
        "How to decide the goals without 'using'")
        .inapplicableWhen(IgnoredForPrograms);
    SearchOptions &search = parsedOptions.engines.search;
    add("without", GoalCommands,
        choiceWithCallback<bool *>([](bool *isEnabled) { *isEnabled = false; },
                                   {{"por", &search.reductions.partialOrder, "partial-order reduction"},
                                    {"symmetry", &search.reductions.symmetry, "symmetry reduction"},
                                    {"compression", &search.compress, "compression of stored states"}},
                                   Arity::CommaSeparated),
        "Turn off these optimizations, separated by commas")
        .inapplicableWhen(IgnoredForPrograms);
    add("seed", GoalCommands | Drive, number(parsedOptions.engines.seed, DefaultSeed, {.min = 0}),
        "The seed of the method walk (default: 1)")
        .withVariant({Repair, "The seed of random walks and of the inputs for --reference (default: 1)"})
        .withVariant({Drive, "The same seed gives the same random tests (default: 1)"})
        .inapplicableWhen(ignoredIf([](InvocationRef call) { return hasOnlyCPrograms(call) && !repairsCProgram(call); },
                                    IgnoredForPrograms.text))
        .inapplicableWhen(ignoredIf([](InvocationRef call) { return repairsCProgram(call) && !call.options.reference; },
                                    "in C, only the inputs for --reference are random"));
    add("learner", Verify | Interface | Repair,
        choice(parsedOptions.engines.assumeGuarantee.learning.learner, LearnerKind::ObservationTable,
               {{"table", LearnerKind::ObservationTable, "an observation table (default)"},
                {"tree", LearnerKind::DiscriminationTree, "a discrimination tree"}}),
        "The data structure for automata learning")
        .inapplicableWhen(RefusedWithTryOfModel)
        .inapplicableWhen(IgnoredForPrograms)
        .inapplicableWhen(ignoredIf(
            [](InvocationRef call) { return call.options.command == Verify && !learnsAssumption(call.options); },
            "only the methods asym-learn and symmetric learn, if no assumption is given"));
  }

  void addPerCommandSearchOptions() {
    using Method = InterfaceOptions::Method;
    using Abstraction = PredicateAbstraction::Kind;
    add("method", Interface,
        choice(parsedOptions.engines.interface.method, Method::Construct,
               {{"construct", Method::Construct, "compute it from all states of the component (default)"},
                {"learn", Method::Learn, "learn it by asking which traces are safe; the result may forbid too much"},
                {"maymust", Method::MayMust, "use predicate abstraction, so the data may be unbounded"}}),
        "How the interface is found");
    add("abstraction", Interface,
        choice(parsedOptions.engines.interface.abstraction, Abstraction::Boolean,
               {{"boolean", Abstraction::Boolean, "for all predicates together, which is exact (default)"},
                {"cartesian", Abstraction::Cartesian,
                 "for each predicate alone, and together only where that proves too coarse"}}),
        "With --method=maymust: how the solver finds the predicates that hold after a step");
    add("max-predicates", Interface, number(parsedOptions.engines.interface.maxPredicates, 200, {.min = 0}),
        "With --method=maymust: give up at this many predicates (default: 200)");

    add("method", Repair,
        choice(
            parsedOptions.repairMethod, std::nullopt,
            {{"exact", RepairMethod::Exact,
              "learn an assumption, and remove each error trace that turns up, and no other trace"},
             {"approximate", RepairMethod::Approximate,
              "like exact, but remove all traces that end with the same step"},
             {"aggressive", RepairMethod::Aggressive, "like exact, but remove all traces that end in the same state"},
             {"restriction", RepairMethod::Restriction, "search only edits that take behavior away; for FSP processes"},
             {"best", RepairMethod::Best, "search all kinds of edits, and take the best repair (default for models)"},
             {"mutation", RepairMethod::Mutation, "list small sets of edits that work (always used for C)"}}),
        "How repairs are found")
        .inapplicableWhen(RefusedWithTryOfModel)
        .inapplicableWhen(
            refusedIf([](InvocationRef call) { return repairsCProgram(call) && !call.options.isMutation(); },
                      "this {} is for components; C programs have mutation, or with threads a method of their own"));
    add("place", Repair,
        choice(
            parsedOptions.repair.constraintPlacement, Placement::Early,
            {{"early", Placement::Early, "as soon as its variables have their values (default)"},
             {"end", Placement::End,
              "at the end of the trace; the method best then also removes error traces, instead of searching edits"}}),
        "For exact, approximate and aggressive: where to put a condition that blocks an error trace")
        .inapplicableWhen(RefusedInProgramRepair)
        .inapplicableWhen(RefusedWithTry)
        .inapplicableWhen(refusedIf([](InvocationRef call) { return call.options.isMutation(); },
                                    "{} is for constraints, not for mutations"))
        .inapplicableWhen(
            ignoredIf([](InvocationRef call) { return call.options.repairMethod == RepairMethod::Restriction; },
                      "the method restriction adds no condition on data"));
  }

  void addLogFormatOptions() {
    currentHeading = {"How to read logs"};
    add("pattern", Follow, list(parsedOptions.follow.patterns, "regex"),
        "Read lines of text; the named groups are the fields of an event");
    add("field", Follow, logFieldsValue(parsedOptions.follow),
        "Read who, action, values, result, state, clock, time or a parameter from other fields, such as event.name or "
        "k,v; spans.*.name makes each element an event");
    add("number", Follow, list(parsedOptions.follow.numberedFields, "field", Arity::CommaSeparated),
        "Replace the IDs in this field, such as Task-17, with numbers that fit the model");
    add("null", Follow, text(parsedOptions.follow.nullMeaning, "value"),
        "Read null as this value, or as any value if it is null (default: none for an option)");
    add("by", Follow, sessionFieldsValue(parsedOptions.follow), "Follow one session for each value of these fields");
    add("merge", Follow, flag(parsedOptions.follow.mergesLogs),
        "The logs are parts of one run, and each keeps only its own order");
    add("skew", Follow, text(parsedOptions.follow.clockSkew, "time"),
        "Times order merged logs only where they differ by more than this (default: 0)");
    add("ignore-others", Follow, flag(parsedOptions.follow.ignoresUnknownLines),
        "Skip the records that are no events of the model, and count them");
    add("from-anywhere", Follow, flag(parsedOptions.follow.startsInAnyState), "A log may begin in any reachable state");
    add("require-end", Follow, flag(parsedOptions.follow.requiresEnd),
        "Reject a log that ends before one of its sessions does");
  }

  void addGoalSemanticsOptions() {
    currentHeading = {"What goals mean"};
    add("fair", GoalCommands,
        choice(parsedOptions.meaning.fairness, std::nullopt,
               {{"on", Choice::Fair, "a choice that comes up for ever is made in every possible way (default for FSP)"},
                {"weak", Choice::Weak, "a thread that stays able to move does so in the end (default with components)"},
                {"off", Choice::Arbitrary, "all infinite runs count"}}),
        "Fairness for LTL goals without 'fair'; weak also affects progress")
        .inapplicableWhen(IgnoredForPrograms);
    add("constraints", GoalCommands | Interface,
        choice(parsedOptions.meaning.constraintSemantics, ConstraintReading::Urgent,
               {{"urgent", ConstraintReading::Urgent, "at once, except in its initial state (default)"},
                {"interleaved", ConstraintReading::Interleaved, "at any later time; components may move first"}}),
        "When a property tests its conditions on data")
        .inapplicableWhen(IgnoredForPrograms);
  }

  void addProofOptions() {
    currentHeading = {"Proofs by parts (assume-guarantee, rely-guarantee)"};
    VerifyOptions &rules = parsedOptions.engines.assumeGuarantee;
    std::vector<StringRef> ruleNames;
    for (const Engine &engine : methodTable().engines())
      if (Options::isRule(engine))
        ruleNames.push_back(engine.name);
    InapplicableCase refusedWithoutRule =
        refusedIf(verifiesWithoutProofRule, "{} is for rules: " + join(ruleNames, ", "));

    add("split", Verify, proofSidesValue(rules.split.items),
        "Divide the system into sides for an assume-guarantee rule: A,B+C sets A against B and C (default: the "
        "operands of the composition, or its components for nway)")
        .inapplicableWhen(
            refusedIf([](InvocationRef call) { return call.options.method && verifiesWithoutProofRule(call); },
                      "{} is for auto and for rules: " + join(ruleNames, ", ")));
    add("emit-assumption", Verify | Repair, text(parsedOptions.emitAssumption, "file"),
        "Write the assumptions of the proof to this file")
        .inapplicableWhen(refusedWithoutRule)
        .inapplicableWhen(RefusedInProgramRepair)
        .inapplicableWhen(RefusedWithTry);
    add("assumption", Verify, text(parsedOptions.assumptionFile, "file"),
        "Check a rule with the assumptions in this file, instead of searching for some")
        .inapplicableWhen(refusedWithoutRule);
    add("assume", Verify, definitionNameValue(rules.assume, "side"),
        "For asym-learn, asym-sat and simulation: the side that the assumption is about (default: the second of two)")
        .inapplicableWhen(refusedIf(
            [](InvocationRef call) {
              return !call.options.uses(Rule::AsymLearn) && !call.options.uses(Rule::AsymSat) &&
                     !call.options.uses(Rule::Simulation);
            },
            "{} is for the methods that begin with asym-, and for simulation"));
    add("emit-contracts", Verify, text(parsedOptions.emitContracts, "file"),
        "Write rely-guarantee contracts that prove a safety property to this file");
    add("alphabet-refinement", Verify,
        choice(rules.learning.refineAlphabet, true,
               {{"on", true, "add actions as the proof needs them (default)"},
                {"off", false, "use all actions that the sides share, from the start"}}),
        "For asym-learn, symmetric and nway: which actions an assumption uses")
        .inapplicableWhen(ignoredIf(
            [](InvocationRef call) { return !learnsAssumption(call.options) && !call.options.uses(Rule::NWay); },
            "it is for the assumptions that the methods asym-learn, symmetric and nway find"));
    add("encoding", Verify,
        choice(rules.encoding, SatEncoding::OneHot,
               {{"onehot", SatEncoding::OneHot, "one variable for each pair of a trace and a state (default)"},
                {"binary", SatEncoding::Binary, "the bits of a state's number for each trace"}}),
        "For circular and nway: how the SAT solver encodes assumptions")
        .inapplicableWhen(ignoredIf(
            [](InvocationRef call) { return !call.options.uses(Rule::Circular) && !call.options.uses(Rule::NWay); },
            "it is for the methods circular and nway"));
  }

  void addMutationOptions() {
    currentHeading = MutationHeading;
    add("level", Repair, number(parsedOptions.mutation.mutations.level, 2, {.max = 3}, "1|2|3"),
        "Repair by mutation: higher levels try more kinds of edits (default: 2, or 3 with --tests)")
        .inapplicableWhen(RefusedWithTry)
        .inapplicableWhen(RefusedWithoutMutation);
    add("first", Repair, flag(parsedOptions.stopsAtFirstRepair), "Repair by mutation: stop at the first repair")
        .inapplicableWhen(RefusedWithTry)
        .inapplicableWhen(RefusedWithoutMutation);
    add("all", Repair, flag(parsedOptions.liftsMaxSize), "Repair by mutation: lift the limit of --max-size")
        .inapplicableWhen(refusedIf([](InvocationRef call) { return call.options.isGiven("max-size"); },
                                    "{} and --max-size exclude each other"))
        .inapplicableWhen(RefusedWithTry)
        .inapplicableWhen(RefusedWithoutMutation);
    add("max-size", Repair | View, number(parsedOptions.mutation.maxSize, 2),
        "Repair by mutation: make at most N edits in one repair (default: 2)")
        .withVariant({View, "Make at most N mutations in one repair (default: 1)", "1"})
        .inapplicableWhen(RefusedWithTry)
        .inapplicableWhen(RefusedWithoutMutation);
    add("explain", Repair, flag(parsedOptions.mutation.explainsRefutations),
        "Repair by mutation: show the lines at which an edit could avoid a counterexample; not with --tests, and for a "
        "model only after a complete search")
        .inapplicableWhen(RefusedWithTry)
        .inapplicableWhen(RefusedWithoutMutation)
        .inapplicableWhen(IgnoredWithTests);
    add("no-mutate", Repair, list(parsedOptions.mutation.mutations.unmutatedFunctions, "F,...", Arity::CommaSeparated),
        "Repair by mutation: never edit these functions, operations or components; name a component's functions and "
        "operations separately")
        .inapplicableWhen(RefusedWithTry)
        .inapplicableWhen(RefusedWithoutMutation);
  }

  void addProgramOptions() {
    currentHeading = {"For C programs", "C: "};
    add("unwind", CProgramCommands, number(parsedOptions.unwind, 5),
        "C: the bound of bounded model checking, on recursion and loops without a constant count (default: 5, and then "
        "an unbounded proof is tried). A program without input runs beyond it")
        .withVariant({Repair | View, "C: the bound on loops and recursion in bounded model checking (default: 5)"})
        .inapplicableWhen(RefusedInModelRepair)
        .inapplicableWhen(IgnoredForModels)
        .inapplicableWhen(IgnoredWithTests);
    add("int", CProgramCommands,
        choice(parsedOptions.isMath, false,
               {{"32", false, "as machine words; an int has 32 bits (default)"},
                {"math", true, "as in mathematics, without overflow or bit operators"}}),
        "C: how integers behave")
        .inapplicableWhen(RefusedInModelRepair)
        .inapplicableWhen(
            refusedIf([](InvocationRef call) { return hasOnlyModels(call) && !call.options.isMath; },
                      "{}=32 is for C programs; in a model, use a range, or `bits[32]` for numbers that wrap around"))
        .inapplicableWhen(IgnoredForModels);
    add("check-bounds", CProgramCommands, flag(parsedOptions.checkBounds),
        "C: report an access outside an array even with --undefined=ignore")
        .inapplicableWhen(RefusedInModelRepair)
        .inapplicableWhen(IgnoredForModels);
    add("undefined", CProgramCommands,
        choice(parsedOptions.checkUndefined, true,
               {{"error", true, "report it like a failed assertion (default)"},
                {"ignore", false, "give most of it a fixed meaning: numbers wrap around, x / 0 is 0"}}),
        "C: how undefined behavior is treated")
        .inapplicableWhen(RefusedInModelRepair)
        .inapplicableWhen(IgnoredForModels);
    add("I", CProgramCommands, list(parsedOptions.headerFolders, "folder", Arity::Attached),
        "C: also look for headers in this folder")
        .inapplicableWhen(RefusedInModelRepair)
        .inapplicableWhen(IgnoredForModels);
    add("p", CProgramCommands, text(parsedOptions.database, "folder"),
        "C: take flags and further source files from the compilation database in this folder")
        .inapplicableWhen(RefusedInModelRepair)
        .inapplicableWhen(IgnoredForModels);
    add("reader", CProgramCommands,
        choice(parsedOptions.reader, seq::Reader::Auto,
               {{"auto", seq::Reader::Auto, "the built-in reader where it can, and else Clang (default)"},
                {"built-in", seq::Reader::BuiltIn, "Tenon's own reader, which proofs and patches need"},
                {"clang", seq::Reader::Clang, "the installed Clang, or that of TENON_CLANG"}}),
        "C: what reads the program")
        .inapplicableWhen(RefusedInModelRepair)
        .inapplicableWhen(IgnoredForModels);
    add("max-threads", CProgramCommands,
        number(parsedOptions.maxThreads, seq::ThreadOptions().maxThreads, {.max = seq::MaxLibraryThreads}),
        "C: allow up to N threads at once (default: 128)")
        .inapplicableWhen(IgnoredForModels);
    add("max-blocks", CProgramCommands, number(parsedOptions.maxBlocks, seq::ThreadOptions().maxBlocks, {.min = 0}),
        "C: allow each thread N allocated blocks of each type at once (default: 65536)")
        .inapplicableWhen(IgnoredForModels);
    add("no-spurious", CProgramCommands, flag(parsedOptions.hasSpurious, false),
        "C: assume no spurious wakeups, and no spurious failures of compare-exchange")
        .inapplicableWhen(IgnoredForModels);
    add("stuckfree", CProgramCommands - Repair, flag(parsedOptions.stuckfree),
        "C: list the goal that nothing hangs even without threads, and ask it of a task of SV-COMP")
        .inapplicableWhen(
            refusedIf(hasOnlyModels, "{} is for C programs; in a model, write the goal `check stuckfree SYSTEM;`"));
  }

  void addProgramRepairOptions() {
    add("tests", Repair, text(parsedOptions.tests, "folder"),
        "C: judge repairs by the inputs and expected outputs in this folder")
        .inapplicableWhen(RefusedInModelRepair);
    add("reference", Repair, text(parsedOptions.reference, "file"),
        "C: a correct program, with which repairs must agree on variations of the inputs of --tests")
        .inapplicableWhen(RefusedInModelRepair)
        .inapplicableWhen(RefusedWithoutTests)
        .inapplicableWhen(refusedIf([](InvocationRef call) { return !isCFile(*call.options.reference); },
                                    "{} takes a C program, a file that ends in .c"));
    add("exact-output", Repair, flag(parsedOptions.exactOutput), "C: with --tests, trailing whitespace counts too")
        .inapplicableWhen(RefusedInModelRepair)
        .inapplicableWhen(RefusedWithoutTests);
    add("mutate", Repair, list(parsedOptions.mutation.mutations.nonReferenceFunctions, "F,...", Arity::CommaSeparated),
        "C: edit these functions, although a name such as sort_correct marks them as a reference solution")
        .inapplicableWhen(RefusedInModelRepair);
    add("test-file", Repair, list(parsedOptions.testFiles, "file"),
        "C: never edit this file, which is the program's test; repeatable")
        .inapplicableWhen(RefusedInModelRepair);
    add("localization", Repair,
        choice(parsedOptions.mutation.localization, true,
               {{"on", true, "all that change none of the statements that caused the failure (default)"},
                {"off", false, "only the one that failed"}}),
        "C: which candidate repairs are ruled out when one of them fails")
        .inapplicableWhen(IgnoredForModels)
        .inapplicableWhen(IgnoredWithTests);
    add("replay", Repair,
        choice(parsedOptions.mutation.replay, true,
               {{"on", true, "run it on the inputs that failed before, and only then ask the solver (default)"},
                {"off", false, "always ask the solver"}}),
        "C: how a candidate repair is tested")
        .inapplicableWhen(IgnoredForModels)
        .inapplicableWhen(IgnoredWithTests);
  }

  void addSourceOptions() {
    currentHeading = {"How to read the source"};
    add("D", ModelCommands, macroDefinitionsValue(parsedOptions), "Override a constant, or the default of a parameter")
        .withVariant({CProgramCommands | Lsp, "Override a constant, the default of a parameter, or a C macro"});
    add("compat", ModelCommands, choice(parsedOptions.ltsa, false, {{"ltsa", true, "LTSA; see ltsa.md"}}),
        "Behave like another tool")
        .inapplicableWhen(IgnoredForPrograms);
  }

  /// Adds the options for limits. Options.cpp computes the defaults that depend on the machine.
  void addLimits() {
    currentHeading = {"Limits"};
    add("timeout", ModelCommands | Fmt, positiveAmount(parsedOptions.timeout, 0, "seconds"),
        "Stop after this time (default: no limit)")
        .withVariant({Test, "The time for each file (default: 60)", "60"})
        .withVariant(
            {Grade, "The time for each submission (default: 10)", std::to_string(GradeOptions().secondsPerSubmission)})
        .withVariant({Lsp, "The time for each check or repair (default: 60)"});
    add("max-memory", ModelCommands | Fmt, positiveAmount(parsedOptions.maxMemory, 0, "GiB"),
        "Stop at this much memory (default: 85% of RAM)")
        .withVariant({Test, "The memory for each file (default: 2)", "2"})
        .withVariant(
            {Grade, "The memory for each submission (default: 1)", std::to_string(GradeOptions().memoryLimitGiB)})
        .withVariant({Lsp, "The memory for each check or repair (default: 4)"});
    add("max-states", ModelCommands, number(parsedOptions.maxStates, DefaultMaxStates),
        "Stop a search that has stored N states (default: no limit, but 1000000 for the transition system of one "
        "component with data)")
        .withVariant({View, "Build graphs of at most N states (default: 100000)"});
    add("jobs", ModelCommands - Drive, number(parsedOptions.jobs, 1), "Use up to N threads (default: 1)")
        .withVariant({Check | Verify, "Use up to N threads (default: all processors, at most 64)"})
        .withVariant({Repair, "Try up to N edits at once (default: all processors, at most 8)"})
        .withVariant({Test | Grade, "Check N files at once (default: as processors and memory allow)"})
        .inapplicableWhen(
            ignoredIf([](InvocationRef call) { return call.options.command == Follow && call.options.jobs > 1; },
                      "one thread follows a log"))
        .inapplicableWhen(
            ignoredIf([](InvocationRef call) { return hasOnlyCPrograms(call) && call.options.command != Test; },
                      "one thread works on a C program"));
  }

  void addOutputOptions() {
    currentHeading = {"Output"};
    auto select = [](bool *isSelected) {
      if (isSelected)
        *isSelected = true;
    };
    add("format", (ModelCommands - Lsp) | Man,
        choiceWithCallback<bool *>(select, {{"text", nullptr, "for people (default)"},
                                            {"json", &parsedOptions.json, "for programs; see schema.json"},
                                            {"sarif", &parsedOptions.sarif, "for code scanning"},
                                            {"csv", &parsedOptions.csv, "for spreadsheets"},
                                            {"markdown", &parsedOptions.markdown, "a reference of all options"}}),
        "How results are printed")
        .withVariant({Check | Test | Verify, "", "", {{"text", ""}, {"json", ""}, {"sarif", ""}}})
        .withVariant({Interface | Repair | Synthesize | Lts | Compare | Animate | LogCommands,
                      "",
                      "",
                      {{"text", ""}, {"json", ""}}})
        .withVariant({View, "What is written", "", {{"text", "the HTML report (default)"}, {"json", "only its data"}}})
        .withVariant({Grade, "", "", {{"text", ""}, {"json", ""}, {"csv", ""}}})
        .withVariant({Man, "What is written", "", {{"text", "a man page (default)"}, {"markdown", ""}}});
    add("o", AllCommands - Animate - Lsp, text(parsedOptions.output, "file"),
        "Write to this file instead of standard output")
        .withVariant({Man, "Write to this file, or all man pages into this folder"})
        .inapplicableWhen(
            ignoredIf([](InvocationRef call) { return call.options.inPlace; }, "-i rewrites the files themselves"))
        .inapplicableWhen(
            ignoredIf([](InvocationRef call) { return call.options.checkFormat; }, "--check writes nothing"));
    add("quiet", (ModelCommands - Lts - Animate - View - Lsp) | Fmt, flag(parsedOptions.quiet),
        "Leave out the verdicts that are as expected")
        .withVariant({Test | Grade, "Leave out the files that pass"})
        .withVariant({Follow, "Leave out the accepted logs"})
        .withVariant({Drive, "Print nothing if all tests pass"})
        .withVariant({Fmt, "With --check, list no files"})
        .inapplicableWhen(
            ignoredIf([](InvocationRef call) { return call.options.command == Fmt && !call.options.checkFormat; },
                      "this call prints no verdicts that it could leave out"))
        .inapplicableWhen(
            ignoredIf([](InvocationRef call) { return call.options.writesDocument() || call.options.csv; },
                      "it shortens reports in text"));
    add("verbose", ModelCommands - View - Grade - Lsp, flag(parsedOptions.verbose),
        "Show every step, times, memory and search statistics, and log the progress")
        .withVariant({Test, "Print the whole report of each file"})
        .withVariant({Lts, "Log the progress"})
        .withVariant({Animate, "Also show the library's variables, and all waiting threads"})
        .withVariant({LogCommands, "Shorten no list or trace, and add statistics"})
        // `test` and `animate` are exempt, since they also write text beside or within their JSON.
        .inapplicableWhen(ignoredIf(
            [](InvocationRef call) { return call.options.json && !(Test | Animate).contains(call.options.command); },
            "JSON always has all details"));
  }

  void addQuestionOptions() {
    add("system", CProgramCommands | Verify | Interface | Compare | LogCommands,
        definitionNameValue(parsedOptions.system), "The process or composite to work on")
        .withVariant({Check | Test | View, "Ignore the goals, and run the default checks on this process or composite"})
        .withVariant({Compare, "With two files, the definition to compare in each"})
        .inapplicableWhen(RefusedInProgramRepair)
        .inapplicableWhen(refusedIf(
            [](InvocationRef call) { return call.options.command == Compare && call.options.arguments.size() == 3; },
            "{} is for two files; in one file, two definitions are named"))
        .inapplicableWhen(IgnoredForPrograms);
    add("component", Interface | Repair, definitionNameValue(parsedOptions.component), "The component to repair")
        .withVariant({Interface, "The component whose interface is wanted"})
        .inapplicableWhen(RefusedInProgramRepair)
        .inapplicableWhen(RefusedWithTry);
    add("property", Verify | Interface | Repair, definitionNameValue(parsedOptions.property),
        "The property that must hold, or deadlockfree, errorfree, stuckfree or racefree")
        .withVariant({Interface, "The property that must hold"})
        .inapplicableWhen(RefusedInProgramRepair);
    add("each", Check | Test, flag(parsedOptions.each),
        "Ignore the goals, and run the default checks (deadlock, safety, progress, assertions, invariants) on every "
        "definition")
        .inapplicableWhen(refusedIf([](InvocationRef call) { return call.options.isGiven("system"); },
                                    "{} and --system exclude each other"))
        .inapplicableWhen(IgnoredForPrograms);
    add("every", CProgramCommands, everySizesValue(parsedOptions),
        "Check for all values of a constant, such as the number of threads: N from 1 on, N=2.. from 2 on, or N=1..8 "
        "from 1 to 8")
        .inapplicableWhen(refusedIf([](InvocationRef call) { return any_of(call.options.arguments, isCFile); },
                                    "{} is for models, and not for C programs"));
    add("strict", ModelCommands - Test - Lsp, flag(parsedOptions.strict), "Exit with 1 if there is a warning");
    add("certify", Check | Test | Verify | Interface | Repair | Follow, flag(parsedOptions.certify),
        "Confirm verdicts with an independent checker, where they have a certificate")
        .inapplicableWhen(ignoredIf(repairsCProgram, "repairs of C programs have no certificates"));
    add("coverage", Check | LogCommands, flag(parsedOptions.coverage),
        "List the statements, alternatives and actions that no run reaches")
        .withVariant({Follow, "List the parts of the model that no log reaches"})
        .withVariant({Drive, "List the parts of the model that no test reaches"})
        .inapplicableWhen(ignoredIf([](InvocationRef call) { return call.options.sarif; },
                                    "only reports in text and JSON list what never runs"));
    add("alphabet", Interface, list(parsedOptions.alphabet, "a,b[1..3],…"),
        "The interface is about the actions with these prefixes (default: those that the component shares with others "
        "or that only the property has, or all if it shares none)");
    add("given", Interface, text(parsedOptions.given, "file"),
        "Check that the interface in this file is safe (allows no error) and permissive (forbids nothing else)");
  }

  void addRepairOptions() {
    add("try", Repair, text(parsedOptions.tried, "file"),
        "Say whether your own fix is verified, is rejected or needs review; FILE is the new version of the model, or "
        "of a C or C++ program with threads")
        .inapplicableWhen(
            refusedIf([](InvocationRef call) { return repairsModel(call) && isCFile(*call.options.tried); },
                      "{} takes a file with the whole new version of the model"))
        .inapplicableWhen(refusedIf(
            [](InvocationRef call) { return call.options.tried == "-" && call.options.arguments.front() == "-"; },
            "the model and its new version cannot both come from standard input"));
    add("allow-trivial", Repair, flag(parsedOptions.repair.allowTrivial),
        "Take the best repair even if it makes an action impossible, breaks another goal or does other harm; with "
        "--try, take any text whose goals hold");
    add("no-guess", Repair, flag(parsedOptions.repair.allowsGuess, false),
        "Leave out guesses, and with --try reject a fix that needs review; not for repair by mutation");
    add("alternatives", Repair | View, number(parsedOptions.repair.maxAlternatives, 1),
        "Show up to N repairs, best first; in C, more can find better ones (default: 1; 3 guesses, all by mutation, 5 "
        "with --tests)")
        .withVariant({View, "Show up to N repairs of a model (default: 3)"})
        .inapplicableWhen(RefusedWithTry)
        .inapplicableWhen(ignoredIf(
            [](InvocationRef call) { return call.options.stopsAtFirstRepair && call.options.alternatives > 1U; },
            "--first stops at one repair"));
    add("diff", Repair, flag(parsedOptions.diff), "Print the repair as a unified diff, for patch -p0")
        .inapplicableWhen(
            ignoredIf([](InvocationRef call) { return call.options.json; }, "the JSON has each diff as a member"));
    add("edit-includes", Repair, flag(parsedOptions.editIncludes), "Also edit included files; implies --diff")
        .inapplicableWhen(
            refusedIf(repairsCProgram, "{} is for models; the repair of a C program may always change its headers"))
        .inapplicableWhen(RefusedWithTry);
    add("emit-source", Repair, text(parsedOptions.emitSource, "file"),
        "Also write the repaired source to this file, which may be the input itself")
        .inapplicableWhen(refusedIf([](InvocationRef call) { return call.options.arguments.size() > 1; },
                                    "{} is for a program in one file; --diff has the changes of several"));
  }

  void addLtsOptions() {
    add("stats", Lts, flag(parsedOptions.stats), "Print only the sizes of every system, or of the named one")
        .inapplicableWhen(refusedIf([](InvocationRef call) { return call.options.emit || call.options.minimize; },
                                    "{} excludes --emit and --minimize"));
    add("emit", Lts,
        choice(parsedOptions.emit, std::nullopt,
               {{"fsp", EmitFormat::Fsp, "an FSP process (default)"},
                {"aut", EmitFormat::Aut, "the Aldebaran format, which CADP and mCRL2 read"},
                {"dot", EmitFormat::Dot, "a graph for Graphviz"},
                {"hoa", EmitFormat::Hoa, "the Hanoi format for omega-automata"},
                {"svg", EmitFormat::Svg, "a drawing"},
                {"json", EmitFormat::Json, "the LTS object of schema.json"},
                {"promela", EmitFormat::Promela, "a model for Spin, which keeps the components apart"}}),
        "The output format")
        .inapplicableWhen(refusedIf(
            [](InvocationRef call) { return call.options.emit == EmitFormat::Promela && call.options.minimize; },
            "{} promela excludes --minimize"))
        .inapplicableWhen(IgnoredForJsonLts);
    auto hasNoSuchLabels = [](InvocationRef call) {
      EmitFormat format = call.options.emit.value_or(EmitFormat::Fsp);
      return call.options.labelStyle != LabelStyle::Plain &&
             !is_contained({EmitFormat::Aut, EmitFormat::Dot, EmitFormat::Hoa}, format);
    };
    add("labels", Lts,
        choice(parsedOptions.labelStyle, LabelStyle::Plain,
               {{"plain", LabelStyle::Plain, "as Tenon does: snd.1.true (default)"},
                {"mcrl2", LabelStyle::Mcrl2, "as mCRL2 does: snd(1,true)"},
                {"cadp", LabelStyle::Cadp, "as CADP does: snd !1 !true, and i for tau in aut"}}),
        "How the formats aut, dot and hoa spell the names of actions")
        .inapplicableWhen(refusedIf(hasNoSuchLabels, "{} is for --emit aut, dot and hoa"))
        .inapplicableWhen(IgnoredForJsonLts);
    add("minimize", Lts,
        choice(parsedOptions.minimize, std::nullopt,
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
      bool comparesStableFailures = false;
      std::optional<SimulationOptions> simulation = {};
    };
    auto store = [&options = parsedOptions](Relation chosen) {
      options.relation = chosen.equivalence;
      options.failures = chosen.comparesStableFailures;
      options.simulation = chosen.simulation;
    };
    add("relation", Compare,
        choiceWithCallback<Relation>(
            store, {{"trace", {Equivalence::Trace}, "equality of traces (default)"},
                    {"failures", {.comparesStableFailures = true}, "equality of traces and of stable failures"},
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
    add("unlogged", LogCommands, list(parsedOptions.follow.unloggedActions, "a,b", Arity::CommaSeparated),
        "These actions may happen without an event");
    add("ignore", LogCommands, list(parsedOptions.follow.ignoredActions, "a,b"), "Skip the events with these actions");
    add("page", LogCommands, text(parsedOptions.page, "file"),
        "Also write an HTML report that draws the run up to a failure");
    add("explain", Follow, flag(parsedOptions.follow.showsExplainingRun), "Show the run that explains an accepted log");
    add("calls", Drive, number(parsedOptions.drive.maxCalls, logs::DriveOptions().maxCalls),
        "Send about N inputs in all (default: 100000)");
    add("reply-timeout", Drive, positiveAmount(parsedOptions.replySeconds, 5, "seconds"),
        "Report a hang if a reply takes longer (default: 5)");
    add("save", Drive, text(parsedOptions.save, "file"), "Write a failing test to this file, as a log");
    add("repeat", Drive, text(parsedOptions.drive.repeatFile, "file"), "Send only the inputs of this log");
  }

  void addSuiteOptions() {
    add("junit", Test | LogCommands, text(parsedOptions.junit, "file"),
        "Also write the results to this file as JUnit XML");
    add("exclude", Test, list(parsedOptions.excluded, "pattern"),
        "Skip the files and folders whose name or path matches; * stands for any text");
    add("hints", Grade, number(parsedOptions.hints, 1, {.min = 0, .max = 3}, "0|1|2|3"),
        "How much a report gives away: 0 only verdicts, 1 also a failing run (default), 2 also the lines to change, 3 "
        "also the edits");
    add("pages", Grade, text(parsedOptions.pages, "folder"),
        "Write index.html, and an HTML report for each student or group of similar submissions, into this folder, "
        "replacing earlier ones");
    add("lenient", Grade, flag(parsedOptions.lenient),
        "Accept other names for the system and its actions, and errors in definitions that the system does not use");
    add("partial-credit", Grade, flag(parsedOptions.partialCredit),
        "Give a failing submission points for how near it is to a solution");
    add("by-student", Grade, flag(parsedOptions.byStudent),
        "Read an export of Moodle or Canvas, or a folder for each student, and grade each student once");
  }

  void addEditorOptions() {
    add("i", Fmt, flag(parsedOptions.inPlace), "Rewrite the files in place")
        .inapplicableWhen(
            refusedIf([](InvocationRef call) { return call.options.checkFormat; }, "{} and --check exclude each other"))
        .inapplicableWhen(refusedIf([](InvocationRef call) { return is_contained(call.options.arguments, "-"); },
                                    "standard input cannot be formatted in place"));
    add("check", Fmt, flag(parsedOptions.checkFormat),
        "Only list the files that need formatting, and exit with 1 if there are any");
    // Accept and ignore these two options, which editors pass to every language server.
    auto discard = [](StringRef) { return Error::success(); };
    add("stdio", Lsp, {Arity::Flag, "", discard}, "");
    add("clientProcessId", Lsp, {Arity::Single, "N", discard}, "");
  }

  std::deque<OptionRow> &rows;
  Options &parsedOptions;
  OptionHeading currentHeading; ///< The heading for the rows that are added next.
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

const InapplicableCase *OptionRow::findInapplicableCase(InapplicableCase::Response response,
                                                        const Invocation &call) const {
  if (isGiven(call.options))
    for (const InapplicableCase &condition : inapplicableCases)
      if (condition.response == response && condition.appliesTo(call))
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

std::string nameWithDashes(StringRef name) {
  return (name.size() == 1 ? "-" : "--") + name.str();
}

Invocation invocationOf(const Options &options) {
  bool showsFileNames = (CProgramCommands - Test).contains(options.command);
  return {options, showsFileNames ? ArrayRef(options.arguments) : ArrayRef<std::string>()};
}

} // namespace tenon::driver
