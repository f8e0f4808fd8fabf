//===- tenon-opt.cpp - The pass runner ------------------------------------===//
//
// Lowers the definitions of a model to LTSs, runs named passes over each, and prints the
// results as FSP; or its components to programs, and prints these; or a system with data, and prints the plan of its
// search; or it prints the IR of its components, or of a C program, after one of their passes; or their control
// graphs. For tests.
//
//===----------------------------------------------------------------------===//

#include "tenon/C/Lower/Translation.h"
#include "tenon/C/Read/CFrontend.h"
#include "tenon/Config/Version.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Formats/Formats.h"
#include "tenon/Core/Lts/Passes.h"
#include "tenon/Core/Program/Passes.h"
#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Lower/Components/ControlGraph.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Support/CommandLine.h"
#include "tenon/Support/ExitCode.h"
#include "tenon/Support/Host/Supervisor.h"
#include "tenon/Support/InputFormat.h"
#include "tenon/Support/Output.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/CommandLine.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/raw_ostream.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/IR/Code/Printer.h"
#include "tenon/IR/Passes/Passes.h"
#include "tenon/Lower/Parametric/ParametricPrinter.h"

using namespace llvm;
using namespace tenon;

static cl::OptionCategory category("Options");
static cl::opt<std::string> input(cl::Positional, cl::desc("FILE"), cl::cat(category));
static cl::list<std::string> passNames("passes", cl::CommaSeparated, cl::desc("Passes to run, in this order"),
                                       cl::value_desc("a,b,c"), cl::cat(category));
static cl::opt<std::string>
    printAfter("ir-after", cl::desc("Print the IR of components after this pass, after 'sema', or after 'all'"),
               cl::value_desc("pass"), cl::cat(category));
static cl::opt<bool> printControl("control-graph", cl::desc("Verify and print the control graphs of components"),
                                  cl::cat(category));
static cl::opt<std::string>
    parametricConstant("open", cl::desc("Print the system of --definition with this constant as a symbol"),
                       cl::value_desc("name"), cl::cat(category));
static cl::opt<bool> listPasses("list-passes", cl::desc("Print the passes there are"), cl::cat(category));
static cl::opt<std::string> only("definition", cl::desc("Only this definition (default: all)"), cl::value_desc("name"),
                                 cl::cat(category));

static cl::opt<std::string> watcher("property",
                                    cl::desc("With --open or passes over steps: the property that watches the system"),
                                    cl::value_desc("name"), cl::cat(category));

namespace {
struct StepPass {
  StringRef name, description;
  bool StepPasses::*isOn;
};
} // namespace

static constexpr StepPass StepPassTable[] = {
    {"reset-dead", "steps of a system: forget variables that are written before they are read",
     &StepPasses::resetDeadVariables},
    {"drop-unused", "steps of a system: after reset-dead, forget variables that nothing depends on",
     &StepPasses::dropUnused},
    {"merge-local", "steps of a system: take those without a partner at once", &StepPasses::mergeLocal},
    {"order-buffers", "steps of a system: take those of the only reader or writer of a buffer at once",
     &StepPasses::orderBuffers},
    {"merge-private", "steps of a system: after merge-local, take calls that concern nobody else at once",
     &StepPasses::mergePrivate},
    {"persistent-sets", "steps of a system: postpone those that are independent of others",
     &StepPasses::persistentSets},
    {"symmetry", "steps of a system: find and prove permutations of equal threads", &StepPasses::symmetry},
    {"narrow-fields", "steps of a system: find the values that each number can reach", &StepPasses::narrowFields},
};

static ExitCode fail(const Twine &message, ExitCode code = ExitCode::BadInput) {
  errs() << "tenon-opt: " << message << '\n';
  return code;
}

static ExitCode print(function_ref<Error(raw_ostream &)> write) {
  Error problem = writeOutput("-", write);
  return problem ? fail(toString(std::move(problem))) : ExitCode::Success;
}

static ExitCode printPasses() {
  return print([](raw_ostream &os) {
    for (const ir::Pass &pass : ir::allPasses())
      os << formatv("{0,-20} IR: {1}\n", pass.name, pass.description);
    for (const Pass &pass : allPasses())
      os << formatv("{0,-20} {1}\n", pass.name, pass.description);
    for (const ProgramPass &pass : allProgramPasses())
      os << formatv("{0,-20} {1}\n", pass.name, pass.description);
    for (const StepPass &pass : StepPassTable)
      os << formatv("{0,-20} {1}\n", pass.name, pass.description);
    return Error::success();
  });
}

static Expected<Lts> runPasses(Lts lts, ArrayRef<const Pass *> passes, const Budget &budget) {
  for (const Pass *pass : passes) {
    Expected<Lts> result = pass->run(lts, budget);
    if (!result)
      return result;
    lts = std::move(*result);
  }
  return lts;
}

static ExitCode runOnModel(const Model &model, Frontend &frontend, ArrayRef<const Pass *> passes) {
  Budget budget;
  LanguageOptions language;
  Lowering lowering(model, frontend.diagnosticEngine(), budget, language);
  bool found = false;
  for (const DefinitionRef &definition : model.definitions) {
    StringRef name = model.definitionName(definition);
    if (!only.empty() && name != only)
      continue;
    found = true;
    LtsRef lts = lowering.lts(definition).value_or(nullptr);
    if (!lts)
      break;
    Expected<Lts> result = runPasses(*lts, passes, budget);
    if (!result)
      return fail(toString(result.takeError()));
    ExitCode written = print([&](raw_ostream &os) { return writeFsp(*result, name, os); });
    if (written != ExitCode::Success)
      return written;
  }
  frontend.diagnosticEngine().print(errs());
  if (frontend.diagnosticEngine().hasErrors())
    return ExitCode::BadInput;
  return found ? ExitCode::Success : fail("no definition named '" + only + "'");
}

namespace {

/// `power(3)`, or `power(M,3)` for component M only; most passes are a name.
struct ProgramPassUse {
  const ProgramPass *pass;
  std::string component; ///< Empty: all.
  unsigned count = 1;
};

} // namespace

/// The words between commas, but for commas within parentheses.
static std::vector<std::string> splitPasses() {
  std::vector<std::string> words;
  for (const std::string &part : passNames)
    if (!words.empty() && StringRef(words.back()).count('(') > StringRef(words.back()).count(')'))
      words.back() += "," + part;
    else
      words.push_back(part);
  return words;
}

static Expected<ProgramPassUse> findPassUse(StringRef text) {
  auto problem = [](const Twine &message) { return createStringError(inconvertibleErrorCode(), message); };
  auto [name, arguments] = text.split('(');
  ProgramPassUse use{findProgramPass(name), {}, 1};
  if (!use.pass)
    return problem("no pass named '" + name + "'; --list-passes lists them");
  if (use.pass->takesCount == arguments.empty())
    return problem("'" + name + "' takes " + (use.pass->takesCount ? "a number: " + name + "(3)" : Twine("no number")));
  if (arguments.empty())
    return use;
  if (!arguments.consume_back(")"))
    return problem("')' is missing in '" + text + "'");
  auto [first, second] = arguments.split(',');
  if (!second.empty())
    use.component = first.trim().str();
  if ((second.empty() ? first : second).trim().getAsInteger(10, use.count) || use.count == 0)
    return problem("'" + text + "' needs a number greater than 0");
  return use;
}

/// The channels and operations, each after the types that it needs.
static std::string printChannels(const Model &model) {
  std::string text;
  StringSet<> known;
  auto declare = [&](const std::string &line) { text += known.insert(line).second ? line + "\n" : ""; };
  std::function<std::string(const DataType &)> use = [&](const DataType &type) {
    if (type.isArray() || type.isSet())
      use(type.element());
    if (type.kind() == DataType::Kind::Enum)
      declare("set " + type.name() + " = {" + join(type.memberNames(), ", ") + "}");
    if (type.kind() == DataType::Kind::Record) {
      std::string members;
      for (auto [name, member] : zip(type.memberNames(), type.parts()))
        members += use(member) + " " + name + "; ";
      declare("struct " + type.name() + " { " + members + "}");
    }
    return toString(type);
  };
  for (auto [number, channel] : enumerate(model.channels))
    if (channel.isOperation()) {
      std::string result = channel.message->result ? use(*channel.message->result) : "void";
      declare("operation " + result + " " + lastWordOf(model.labels->path(channel.label)).str() + "(" +
              join(map_range(channel.message->parameters, use), ", ") + ");");
    } else if (!channel.buffer || channel.buffer->reads.front() == number) {
      declare("channel " + channel.name + " : " + use(channel.type) +
              (channel.buffer ? " " + channel.buffer->name : "") + ";");
    }
  return text;
}

/// Passes over programs: prints the components, and what they communicate on.
static ExitCode runOnComponents(const Model &model, ArrayRef<ProgramPassUse> passes) {
  for (const ProgramPassUse &use : passes)
    if (!use.component.empty() && none_of(model.components, [&](const ComponentModel &component) {
          return component.declaredName == use.component;
        }))
      return fail("no component named '" + use.component + "'");
  std::string text = printChannels(model);
  bool found = false;
  for (const ComponentModel &component : model.components) {
    if (!only.empty() && component.declaredName != only)
      continue;
    found = true;
    TermContext terms;
    Program program = lowerComponent(component, model, terms, {.clean = false});
    if (std::optional<ExpansionFailure> failure = expandBinders(program, program.variables, terms, Budget()))
      return fail(failure->describe(nullptr, Budget()));
    for (const ProgramPassUse &use : passes) {
      if (!use.component.empty() && use.component != component.declaredName)
        continue;
      Expected<Program> next = use.pass->run(std::move(program), terms, use.count);
      if (!next)
        return fail(toString(next.takeError()));
      program = std::move(*next);
    }
    text += "\n" + printPart(std::move(program), model);
  }
  if (!found)
    return fail(only.empty() ? "the file has no component" : "no component named '" + only + "'");
  return print([&](raw_ostream &os) {
    os << text;
    return Error::success();
  });
}

static ExitCode runOnSystem(const Model &model, Frontend &frontend, StepPasses passes) {
  const SystemModel *data = model.findSystem(only);
  if (!data)
    return fail("--definition has to name a system with data");
  if (!watcher.empty() && !model.findDefinition(watcher) && !model.findObserver(watcher))
    return fail("no property named '" + watcher + "'");
  Budget budget;
  LanguageOptions language;
  Lowering lowering(model, frontend.diagnosticEngine(), budget, language);
  Lowered<ProgramSystem> system = lowerSystem(*data, lowering, {.keepsChoices = true});
  bool isLowered = system && (watcher.empty() || addMonitor(*system, *data, watcher, nullptr, lowering));
  frontend.diagnosticEngine().print(errs());
  if (!isLowered)
    return ExitCode::BadInput;
  return print([&](raw_ostream &os) {
    StepPlan plan = planWithExpansion(*system, passes, budget);
    os << describePlan(plan.expandedSystem ? *plan.expandedSystem : *system, plan);
    return Error::success();
  });
}

static const ir::Pass *findIrPass(StringRef name) {
  const ir::Pass *found = find_if(ir::allPasses(), [&](const ir::Pass &pass) { return pass.name == name; });
  return found == ir::allPasses().end() ? nullptr : found;
}

/// The text of a unit if the options ask for it at its present stage, and else nothing.
static std::string textIfWanted(const ir::Unit &unit, StringRef wanted, const ir::PrintNames &names) {
  StringRef pass =
      unit.stage == ir::Stage::Checked ? "sema" : ir::allPasses()[static_cast<size_t>(unit.stage) - 1].name;
  if ((wanted != "all" && wanted != pass) || (!only.empty() && unit.name != only))
    return "";
  return (wanted == "all" ? "// after " + pass.str() + "\n" : "") + ir::print(unit, names);
}

static ExitCode printIrOfProgram(StringRef wanted) {
  CFrontend frontend;
  const seq::Program *program = frontend.parse(input) ? frontend.analyze(/*isMath=*/false) : nullptr;
  frontend.diagnosticEngine().print(errs());
  if (!program)
    return ExitCode::BadInput;
  seq::Translation translation = seq::translate(*program, {}, Budget());
  if (translation.obstacle)
    return fail("the IR cannot express " + translation.obstacle->description);
  auto channelName = [](uint32_t channel) { return "input" + std::to_string(channel); };
  return print([&](raw_ostream &os) {
    for (ir::Unit &unit : translation.units) {
      auto show = [&] { os << textIfWanted(unit, wanted, {nullptr, channelName}); };
      show();
      ir::runPasses(unit, {frontend.diagnosticEngine()}, show);
    }
    return Error::success();
  });
}

/// Each pass over the IR needs those before it, so they always run in their own order.
static ExitCode printIr(StringRef wanted) {
  if (wanted != "all" && wanted != "sema" && !findIrPass(wanted))
    return fail("no pass over the IR is named '" + wanted + "'; --list-passes lists them");
  if (isCFile(input))
    return printIrOfProgram(wanted);
  std::string text;
  Frontend frontend;
  SemaOptions options;
  options.afterPass = [&](const ir::Unit &unit, const Model &model) {
    text += textIfWanted(unit, wanted,
                         {model.labels.get(), [&](uint32_t channel) { return model.channels[channel].name; }});
  };
  bool isGood = frontend.parse(input) && frontend.analyze(options);
  if (isGood && text.empty())
    return fail(only.empty() ? "the file has no component" : "no component named '" + only + "'");
  ExitCode written = print([&](raw_ostream &os) {
    os << text;
    return Error::success();
  });
  frontend.diagnosticEngine().print(errs());
  return isGood ? written : ExitCode::BadInput;
}

static ExitCode printControlGraphs() {
  Frontend frontend;
  const Model *model = frontend.parse(input) ? frontend.analyze({}) : nullptr;
  frontend.diagnosticEngine().print(errs());
  if (!model)
    return ExitCode::BadInput;
  auto channelName = [&](uint32_t channel) { return model->channels[channel].name; };
  std::string text;
  for (const ComponentModel &component : model->components) {
    if (!only.empty() && component.declaredName != only)
      continue;
    ControlGraph graph = controlGraphOf(component);
    if (std::string fault = findInvariantViolation(graph); !fault.empty())
      return fail("the control graph of '" + component.name + "' is broken: " + fault);
    text += "component " + component.name + " {\n" + tenon::print(graph, {model->labels.get(), channelName}) + "}\n";
  }
  if (text.empty())
    return fail(only.empty() ? "the file has no component" : "no component named '" + only + "'");
  return print([&](raw_ostream &os) {
    os << text;
    return Error::success();
  });
}

static ExitCode printParametricSystem() {
  Frontend frontend;
  const Model *model = frontend.parse(input) ? frontend.analyze({}) : nullptr;
  if (!model) {
    frontend.diagnosticEngine().print(errs());
    return ExitCode::BadInput;
  }
  const SourceMgr &sources = frontend.diagnosticEngine().sourceManager();
  auto result = lowerParametricSystem(*model, sources, parametricConstant, only, watcher, Budget());
  return print([&](raw_ostream &os) {
    if (const auto *system = std::get_if<ParametricSystem>(&result))
      os << tenon::print(*system);
    if (const auto *obstacle = std::get_if<ParametricObstacle>(&result)) {
      os << "obstacle";
      if (obstacle->range.isValid())
        os << " in line " << sources.FindLineNumber(obstacle->range.Start);
      os << ": " << obstacle->reasonText << '\n';
    }
    return Error::success();
  });
}

static ExitCode run() {
  if (listPasses)
    return printPasses();
  if (input.empty())
    return fail("a file is needed ('-' is standard input)");
  if (!parametricConstant.empty())
    return only.empty() ? fail("--open needs --definition") : printParametricSystem();
  if (printControl)
    return printAfter.empty() && passNames.empty()
               ? printControlGraphs()
               : fail("--control-graph goes with no pass; all over the IR run before it");
  if (!printAfter.empty() || any_of(passNames, findIrPass))
    return printAfter.getNumOccurrences() + passNames.size() == 1
               ? printIr(printAfter.empty() ? passNames.front() : printAfter)
               : fail("name only the last pass over the IR; those before it run too");
  SmallVector<const Pass *, 8> passes;
  SmallVector<ProgramPassUse, 8> programPasses;
  std::optional<StepPasses> stepPasses;
  for (const std::string &text : splitPasses()) {
    if (const auto *pass = find_if(StepPassTable, [&](const StepPass &p) { return p.name == text; });
        pass != std::end(StepPassTable)) {
      stepPasses = stepPasses.value_or(StepPasses{.resetDeadVariables = false});
      *stepPasses.*pass->isOn = true;
      continue;
    }
    if (const Pass *pass = findPass(text)) {
      passes.push_back(pass);
      continue;
    }
    Expected<ProgramPassUse> use = findPassUse(text);
    if (!use)
      return fail(toString(use.takeError()));
    programPasses.push_back(std::move(*use));
  }
  if (!passes.empty() && !programPasses.empty())
    return fail("'" + programPasses.front().pass->name + "' is for components, '" + passes.front()->name +
                "' for transition systems");
  if (stepPasses && (!passes.empty() || !programPasses.empty()))
    return fail("passes over the steps of a system go with no others");
  Frontend frontend;
  const Model *model = frontend.parse(input) ? frontend.analyze({}) : nullptr;
  if (!model) {
    frontend.diagnosticEngine().print(errs());
    return ExitCode::BadInput;
  }
  if (stepPasses)
    return runOnSystem(*model, frontend, *stepPasses);
  return programPasses.empty() ? runOnModel(*model, frontend, passes) : runOnComponents(*model, programPasses);
}

int main(int argc, char **argv) {
  installFailureHandlers();
  acceptOnly(category);
  cl::SetVersionPrinter([](raw_ostream &os) { os << "tenon-opt " << TENON_VERSION_STRING << '\n'; });
  if (!cl::ParseCommandLineOptions(argc, argv, "Tenon's pass runner\n", &errs()))
    return static_cast<int>(ExitCode::BadInput);
  if (hasShortHelp()) {
    cl::PrintHelpMessage();
    return static_cast<int>(ExitCode::Success);
  }
  return static_cast<int>(run());
}
