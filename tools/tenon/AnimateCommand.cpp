//===- AnimateCommand.cpp - tenon animate ---------------------------------===//

#include "CommandReader.h"
#include "Session.h"

#include "tenon/Check/Runs/ValueNamer.h"
#include "tenon/Lower/Components/ShownNames.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Services/Report/AnimationReport.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Services/Workspace/EverySize.h"
#include "tenon/Services/Workspace/SavedRuns.h"
#include "tenon/Support/Characters.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/LabelSets.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Process.h"
#include "llvm/Support/SaveAndRestore.h"

#include <random>

using namespace llvm;

namespace tenon::driver {

static Expected<size_t> parseCount(StringRef text, size_t otherwise) {
  size_t count = otherwise;
  if (!text.empty() && text.getAsInteger(10, count))
    return problem("'" + text + "' is no number");
  return count;
}

/// A move in the list from which the user chooses.
static std::string describeOffer(const Animation::Move &move) {
  return move.statement.empty() ? describeMove(move) : move.statement;
}

std::string shownNames(const Animation &animation, llvm::ArrayRef<std::string> movers) {
  return llvm::join(llvm::map_range(movers, [&](const std::string &name) { return animation.shown(name); }), ", ");
}

/// Reads commands line by line, and answers.
class Console {
public:
  Console(Session &session, Workspace &workspace, std::string name, std::unique_ptr<Animation> steps,
          llvm::raw_fd_ostream &out)
      : session(session), workspace(workspace), system(std::move(name)), animation(std::move(steps)), out(out),
        os(session.options().json ? static_cast<raw_ostream &>(replyText) : out) {}

  /// False if a command failed and nobody is there to correct it, or if the last `save` failed.
  bool run();

private:
  bool answer(llvm::StringRef line);
  void sendReply();
  /// What a command needs, or why it is refused.
  llvm::Error execute(llvm::StringRef line);
  llvm::Error executeWord(llvm::StringRef word, llvm::StringRef rest);
  llvm::Error takeNamed(llvm::StringRef line);
  llvm::Error takeNumbered(size_t number, llvm::StringRef rest);
  llvm::Error take(size_t number, llvm::StringRef value);
  llvm::Error takeStep(llvm::StringRef line);
  llvm::Error setVariable(llvm::StringRef arguments);
  llvm::Error undo(llvm::StringRef count);
  llvm::Error goTo(llvm::StringRef step);
  llvm::Error next();
  llvm::Error runUnlisted(llvm::StringRef count);
  llvm::Error runRandomly(llvm::StringRef arguments);
  llvm::Error chooseMenu(llvm::StringRef name);
  llvm::Error follow(const Run &run);
  llvm::Error loadViolation(llvm::StringRef number);
  llvm::Error save(llvm::StringRef file);
  llvm::Error load(llvm::StringRef file);

  std::vector<size_t> offered(llvm::ArrayRef<Animation::Move> moves) const;
  bool isListed(const Animation::Move &move) const;
  std::string commandOf(size_t step) const;
  bool isOnPlan(size_t steps) const;
  void forgetPlan();
  void showMoves();
  void nameValuesOf(Run::Step &step, size_t number);
  void showStep(size_t number);
  void showBreach(Animation::Breach breach, llvm::StringRef before, llvm::StringRef after);
  void showState();
  void showTrace();

  Session &session;
  Workspace &workspace;
  Lowering &lowering = workspace.lowering();
  std::string system;
  SavedRunLoader loader{workspace, system};
  std::unique_ptr<Animation> animation;
  llvm::raw_fd_ostream &out;
  AnimationReply reply{system}; ///< What JSON is to tell of the current command.
  llvm::raw_string_ostream replyText{reply.text};
  std::vector<PlacedDiagnostic> sentDiagnostics;
  llvm::raw_ostream &os; ///< It takes what is said to a person, which with JSON becomes a part of the reply.
  const Menu *menu = nullptr;
  bool isLoading = false;
  std::vector<std::string> plan; ///< Commands of the run that was loaded, one a step.
  /// Of a run that violates something: the property that watches, in which steps it takes part, and what is to be said
  /// at the end.
  std::string watcher;
  std::vector<bool> isWatched;
  std::optional<ValueNamer> namer;
  size_t namedSteps = 0; ///< How many steps of the animation it has followed.
  std::string violated, howViolated;
  bool isOver = false, isUnsaved = false;
};

//===----------------------------------------------------------------------===//
// tenon animate
//===----------------------------------------------------------------------===//

static constexpr const char *Help =
    R"(  N [VALUE]       do the action with this number; a value is for what is read from outside
  ACTION [VALUE]  do the action of this name, if only one is called so; for `c?x` the name `c` is enough
  undo [N], u     go back one step, or N
  reset           go back to the beginning
  goto N          go back, or forward within a run that was loaded, to after step N
  next, n         go on with the run that was loaded
  state, s        the states of components, and the variables
  trace, t        the steps done
  set VAR VALUE   begin with another value
  run [N]         do up to N actions that are not in the menu, the first that is possible each time; without N
                  until one of the menu is possible, or 20
  random N [SEED] do N actions by chance
  menu [NAME|off] offer only the actions of a menu; without a name, list the menus
  violation [N]   load the N-th counterexample that 'tenon check' finds (1), and go to its end; the runs of
                  'reaches' goals come after the counterexamples
  save FILE       write the steps done, so that 'load' or standard input can do them again
  load FILE       do the steps of a file
  quit, q         end
)";

namespace {

/// Whether a command begins with this name of an action; then its value is left.
bool consumeName(StringRef &line, StringRef name) {
  // The source writes the label `a.1` as `a[1]`.
  auto [word, rest] = line.split(' ');
  std::string dotted = word.str();
  std::ranges::replace(dotted, '[', '.');
  std::erase(dotted, ']');
  if (dotted != name) {
    rest = line;
    if (!rest.consume_front(name) || (!rest.empty() && rest.front() != ' '))
      return false;
  }
  if (name.empty())
    return false;
  line = rest.trim();
  return true;
}

} // namespace

//===----------------------------------------------------------------------===//
// Output
//===----------------------------------------------------------------------===//

bool Console::isListed(const Animation::Move &move) const {
  if (!menu)
    return true;
  const LabelTable &labels = *lowering.theModel().labels;
  return any_of(menu->labels, [&](LabelId label) { return labels.covers(label, move.label); });
}

std::vector<size_t> Console::offered(ArrayRef<Animation::Move> moves) const {
  std::vector<size_t> numbers;
  for (auto [number, move] : enumerate(moves))
    if (isListed(move))
      numbers.push_back(number);
  return numbers;
}

void Console::showMoves() {
  std::vector<Animation::Move> moves = animation->moves();
  size_t width = 0;
  for (size_t number : offered(moves))
    width = std::max(width, describeOffer(moves[number]).size());
  for (size_t number : offered(moves)) {
    const Animation::Move &move = moves[number];
    os << right_justify(std::to_string(number + 1), 5) << "  " << left_justify(describeOffer(move), width) << "  "
       << shownNames(*animation, move.movers) << (move.takesValue ? "  takes a value" : "")
       << (move.leadsToError ? "  leads to ERROR" : "") << '\n';
  }
  size_t done = animation->trace().size();
  bool endsPlan = !violated.empty() && done >= plan.size() && isOnPlan(plan.size());
  for (const Animation::Breach &breach : animation->breaches())
    if (done == 0)
      showBreach(breach, "", " is violated from the beginning");
    else if (breach.steps < done && !(endsPlan && breach.property == violated))
      os << "  " << breach.property << " is violated already, since "
         << (breach.steps == 0 ? "the beginning" : "step " + std::to_string(breach.steps)) << '\n';
  if (endsPlan)
    os << "  " << violated << (done == plan.size() ? " is violated: " + howViolated : " is violated already") << '\n';
  if (animation->ending() != Run::Ending::Unfinished) {
    Run run = animation->run();
    std::string outcome = run.ending == Run::Ending::Error      ? "ERROR of " + run.failingComponent
                          : run.ending == Run::Ending::Deadlock ? "deadlock"
                          : animation->hasEnd()                 ? "END"
                                                                : "idle";
    os << "  " << outcome << '\n';
    addSourceInfo(&run, lowering);
    // The outcome has said as much as the heading of a deadlock, or as the sentence about a run that has ended.
    std::vector<std::string> lines = run.describeEnding(session.options().verbose);
    for (const std::string &line : drop_begin(lines, run.failure || lines.empty() ? 0 : 1))
      os << "  " << line << '\n';
  } else if (offered(moves).empty())
    os << "  nothing of the menu '" << menu->name << "' is possible; 'run' does other actions\n";
}

void Console::nameValuesOf(Run::Step &step, size_t number) {
  if (std::exchange(namedSteps, number + 1) != number || number == 0) {
    namer.reset();
    Run run = animation->run();
    if (run.programs)
      namer.emplace(run);
    for (size_t i = 0; namer && i < number; ++i)
      namer->describeNextStep(run.trace[i]);
  }
  if (namer && step.isInitialChoice)
    namedSteps = 0;
  else if (namer)
    namer->describeNextStep(step);
}

void Console::showStep(size_t number) {
  reply.stepIndices.push_back(number);
  Run::Step step = animation->trace()[number];
  addSourceInfo(step, lowering);
  nameValuesOf(step, number);
  if (number < isWatched.size() && isWatched[number] && isOnPlan(number + 1))
    step.movers.push_back(watcher);
  os << number + 1 << ": " << step.textWithoutReads() << "  " << shownNames(*animation, step.movers);
  for (const std::string &part :
       {join(describeValues(step.values, session.options().verbose), ", "), step.describeSourceLines()})
    os << (part.empty() ? "" : "  ") << part;
  os << '\n';
  for (Animation::Breach breach : animation->breaches())
    if (breach.steps == number + 1) {
      if (namer && breach.condition)
        namer->describeConditionReads(*breach.condition);
      showBreach(breach, "this step breaks ", "");
    }
}

void Console::showBreach(Animation::Breach breach, StringRef before, StringRef after) {
  os << "  " << before << breach.property << after;
  if (breach.condition) {
    addSourceInfo(breach.condition->source, lowering);
    addSourceInfo(breach.condition->decidingPartSource, lowering);
    os << ": " << breach.condition->describe();
  }
  os << '\n';
}

/// Says where each component stands after a run. The source has names only for the states of local processes.
static StringMap<std::string> statementsAfter(const Run &run, StringRef system, Lowering &lowering) {
  StringMap<std::string> statements;
  const SystemModel *source = lowering.theModel().findSystem(system);
  if (!run.programs || !source)
    return statements;
  std::map<size_t, Location> arrivals;
  for (const Run::Step &step : run.trace)
    for (auto [number, location] : step.newLocations)
      arrivals[number] = location;
  for (auto [number, program, leaf] :
       zip(llvm::seq<size_t>(0, source->leaves.size()), run.programs->components, source->leaves)) {
    Location location = arrivals.contains(number) ? arrivals[number] : program.initial;
    if (!leaf.component || location == ErrorLocation || program.locations[location].end)
      continue;
    const ProgramLocation &own = program.locations[location];
    ArrayRef<ProgramTransition> next = program.transitionsFrom(location);
    SourcePlace place{own.range.isValid() || own.idle || next.empty() ? own.range : next.front().range};
    addSourceInfo(place, lowering);
    bool isAtStatement = !leaf.component->isAutomaton && !(program.isSpawned && location == program.initial);
    statements[program.name] = isAtStatement && place.line != 0
                                   ? "at `" + shortSourceText(place.range) + "`, " + place.text()
                                   : describeLocationForUser(program, location);
  }
  return statements;
}

void Console::showState() {
  Run run = animation->run();
  std::vector<Valuation> values = animation->values();
  if (run.programs && !values.empty())
    ValueNamer(run).describeState(values);
  StringMap<std::string> statements = statementsAfter(run, system, lowering);
  for (const auto &[component, state] : animation->statesWithParts())
    os << "  " << animation->shown(component) << ": "
       << (statements.contains(component) ? statements[component] : state) << '\n';
  for (const std::string &value : describeValues(values, /*withInternal=*/true))
    os << "  " << value << '\n';
}

void Console::showTrace() {
  for (size_t i = 0; i < animation->trace().size(); ++i)
    showStep(i);
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

Error Console::take(size_t number, StringRef value) {
  std::vector<Animation::Move> moves = animation->moves();
  if (number == 0 || number > moves.size() || !isListed(moves[number - 1]))
    return problem(moves.empty() ? Twine("nothing is possible here")
                                 : "there is no action " + Twine(static_cast<uint64_t>(number)) + " here");
  if (Error problem = animation->take(number - 1, value))
    return problem;
  showStep(animation->trace().size() - 1);
  return Error::success();
}

/// `N`, `N VALUE`, or what a file of steps has: either with ` is ACTION by COMPONENTS`, which has to be right.
Error Console::takeNumbered(size_t number, StringRef rest) {
  auto [value, wanted] = rest.starts_with("is ") ? std::pair(StringRef(), rest.drop_front(3)) : rest.split(" is ");
  std::vector<Animation::Move> moves = animation->moves();
  std::string found = number > 0 && number <= moves.size() ? savedTextOf(moves[number - 1]) : "";
  if (!wanted.empty() && found != wanted.trim()) {
    std::unique_ptr<Animation> fitting = loader.findMatchingAnimation(*animation, number - 1, wanted.trim());
    if (!fitting)
      return problem("action " + Twine(static_cast<uint64_t>(number)) + " is " +
                     (found.empty() ? "not there" : "'" + found + "' here") + ", it should be '" + wanted.trim() +
                     "': the steps are those of another model, or begin elsewhere");
    animation = std::move(fitting);
    namedSteps = 0;
  }
  return take(number, value.trim());
}

/// Of a run that was loaded. Menus are for those who choose.
Error Console::takeStep(StringRef line) {
  SaveAndRestore<const Menu *> all(menu, nullptr);
  SaveAndRestore<bool> loading(isLoading, true);
  line = line.split("//").first.trim();
  auto [word, rest] = line.split(' ');
  size_t number = 0;
  return word.getAsInteger(10, number) ? takeNamed(line) : takeNumbered(number, rest.trim());
}

Error Console::takeNamed(StringRef line) {
  std::string canonical = canonicalName(line.trim());
  StringRef typed = line.trim();
  line = canonical;
  std::vector<Animation::Move> moves = animation->moves();
  std::vector<size_t> found;
  StringRef value;
  for (size_t number : offered(moves)) {
    const Animation::Move &move = moves[number];
    StringRef rest = line;
    if (!typed.empty() && typed == move.statement)
      rest = {};
    else if (!consumeName(rest, move.text) && !consumeName(rest, move.action) &&
             !consumeName(rest, move.hiddenAction) &&
             (move.label == LabelTable::Tau || !consumeName(rest, lowering.theModel().labels->text(move.label))))
      continue;
    found.push_back(number);
    value = rest;
  }
  if (found.empty())
    return problem("'" + line +
                   (isLoading ? "' is not possible here; a file that is loaded has steps only"
                              : "' is neither possible now nor a command; 'help' lists the commands"));
  if (found.size() > 1)
    return problem("'" + line + "' is possible in several ways; their numbers tell them apart");
  return take(found.front() + 1, value);
}

Error Console::setVariable(StringRef arguments) {
  auto [name, value] = arguments.split(' ');
  if (name.empty() || value.trim().empty())
    return problem("set needs a variable and a value: 'set x 5'");
  // Transition systems have no variables, so a system that has some goes on as programs.
  std::unique_ptr<Animation> programs =
      animation->trace().empty() && animation->run().network ? loader.animatePrograms() : nullptr;
  if (Error error = (programs ? programs : animation)->setInitial(name, value.trim()))
    return error;
  if (programs)
    animation = std::move(programs);
  namedSteps = 0;
  return Error::success();
}

Error Console::undo(StringRef text) {
  Expected<size_t> count = parseCount(text, 1);
  if (!count)
    return count.takeError();
  size_t done = animation->trace().size();
  if (*count > done)
    return problem(done == 0 ? Twine("this is the beginning")
                             : "only " + Twine(static_cast<uint64_t>(done)) +
                                   (done == 1 ? " step was done" : " steps were done"));
  animation->goBack(done - *count);
  return Error::success();
}

Error Console::goTo(StringRef text) {
  Expected<size_t> step = text.empty() ? problem("goto needs the number of a step") : parseCount(text, 0);
  if (!step)
    return step.takeError();
  if (*step <= animation->trace().size()) {
    animation->goBack(*step);
    return Error::success();
  }
  if (*step > plan.size())
    return problem("there is no step " + Twine(static_cast<uint64_t>(*step)));
  while (animation->trace().size() < *step)
    if (Error problem = next())
      return problem;
  return Error::success();
}

Error Console::next() {
  size_t done = animation->trace().size();
  if (done >= plan.size())
    return problem(plan.empty() ? "no run was loaded" : "the run that was loaded ends here");
  return takeStep(plan[done]);
}

static constexpr const char *OnlyInputs = "  stopped, because each possible action takes a value; 'N VALUE' does one\n";

Error Console::runUnlisted(StringRef text) {
  constexpr size_t Most = 1000, MostShown = 20;
  Expected<size_t> count = parseCount(text, menu ? Most : MostShown);
  if (!count)
    return count.takeError();
  for (size_t i = 0; i < *count; ++i) {
    std::vector<Animation::Move> moves = animation->moves();
    if (menu && !offered(moves).empty())
      break;
    auto possible = find_if(moves, [](const Animation::Move &move) { return !move.takesValue; });
    if (possible == moves.end()) {
      if (!moves.empty())
        os << OnlyInputs;
      break;
    }
    if (Error problem = animation->take(static_cast<size_t>(possible - moves.begin())))
      return problem;
    showStep(animation->trace().size() - 1);
    if (text.empty() && i + 1 == *count)
      os << "  these were " << static_cast<uint64_t>(*count) << " actions; 'run N' does N\n";
  }
  return Error::success();
}

Error Console::runRandomly(StringRef arguments) {
  auto [countText, seedText] = arguments.split(' ');
  Expected<size_t> count = parseCount(countText.trim(), 1), seed = parseCount(seedText.trim(), 1);
  if (!count || !seed)
    return joinErrors(count ? Error::success() : count.takeError(), seed ? Error::success() : seed.takeError());
  std::mt19937_64 generator(*seed);
  for (size_t i = 0; i < *count; ++i) {
    std::vector<Animation::Move> moves = animation->moves();
    std::vector<size_t> numbers = offered(moves);
    erase_if(numbers, [&](size_t number) { return moves[number].takesValue; });
    if (numbers.empty()) {
      if (!offered(moves).empty())
        os << OnlyInputs;
      break;
    }
    if (Error problem = animation->take(numbers[generator() % numbers.size()]))
      return problem;
    showStep(animation->trace().size() - 1);
  }
  return Error::success();
}

Error Console::chooseMenu(StringRef name) {
  const std::vector<Menu> &menus = lowering.theModel().menus;
  if (name == "off") {
    menu = nullptr;
    return Error::success();
  }
  if (name.empty()) {
    if (menus.empty())
      return problem("the file has no menus");
    for (const Menu &known : menus) {
      os << "  " << known.name << ":";
      for (LabelId label : known.labels)
        os << ' ' << lowering.theModel().labels->text(label);
      os << '\n';
    }
    return Error::success();
  }
  auto found = find_if(menus, [&](const Menu &known) { return known.name == name; });
  if (found == menus.end())
    return problem("there is no menu '" + name + "'");
  menu = &*found;
  return Error::success();
}

//===----------------------------------------------------------------------===//
// Commands
//===----------------------------------------------------------------------===//

Error Console::executeWord(StringRef word, StringRef rest) {
  if (word == "undo" || word == "u")
    return undo(rest);
  if (word == "reset")
    return animation->goBack(0), Error::success();
  if (word == "goto")
    return goTo(rest);
  if (word == "next" || word == "n")
    return next();
  if (word == "state" || word == "s")
    return showState(), Error::success();
  if (word == "trace" || word == "t")
    return showTrace(), Error::success();
  if (word == "set") {
    if (Error problem = setVariable(rest))
      return problem;
    for (const Valuation &value : animation->initialChoices())
      if (value.variable == rest.split(' ').first)
        os << "  " << value.variable << " = " << value.text() << '\n';
    return Error::success();
  }
  if (word == "run")
    return runUnlisted(rest);
  if (word == "random")
    return runRandomly(rest);
  if (word == "menu")
    return chooseMenu(rest);
  if (word == "violation")
    return loadViolation(rest);
  if (word == "save")
    return save(rest);
  if (word == "load")
    return load(rest);
  if (word == "help" || word == "h")
    return os << Help, Error::success();
  if (word == "quit" || word == "q")
    return isOver = true, Error::success();
  return takeNamed((word + " " + rest).str());
}

Error Console::execute(StringRef line) {
  line = line.split("//").first.trim();
  auto [word, rest] = line.split(' ');
  rest = rest.trim();
  size_t number = 0;
  // An action of the model goes before a command of the same name.
  std::vector<Animation::Move> moves = animation->moves();
  if (any_of(moves, [&](const Animation::Move &move) { return isListed(move) && move.action == line; }))
    return takeNamed(line);
  if (!word.getAsInteger(10, number))
    return takeNumbered(number, rest);
  return executeWord(word, rest);
}

void Console::sendReply() {
  if (session.options().json) {
    reply.enabledMoveIndices = offered(animation->moves());
    for (const PlacedDiagnostic &diagnostic : session.outcome().diagnostics())
      if (!is_contained(sentDiagnostics, diagnostic))
        reply.diagnostics.push_back(diagnostic);
    append_range(sentDiagnostics, reply.diagnostics);
    writeJson(reply, *animation, lowering, out);
  }
  reply = {system};
}

/// Returns false if the command was refused.
bool Console::answer(StringRef line) {
  size_t before = animation->trace().size();
  reply.command = line.str();
  if (Error problem = execute(line)) {
    reply.errorMessage = toString(std::move(problem));
    os << "  " << *reply.errorMessage << '\n';
  }
  bool isDone = !reply.errorMessage;
  StringRef word = line.trim().split(' ').first;
  bool isElsewhere = isDone && (line.starts_with("menu ") || is_contained({"set", "violation", "load"}, word));
  if (!isOver && (isElsewhere || animation->trace().size() != before))
    showMoves();
  sendReply();
  return isDone;
}

bool Console::run() {
  bool isTerminal = sys::Process::StandardInIsUserInput();
  raw_ostream &prompts = session.options().json ? nulls() : out;
  os << system << ", " << countWithNoun(animation->states().size(), "component")
     << (isTerminal ? "; 'help' lists the commands" : "") << '\n';
  showMoves();
  sendReply();
  CommandReader commands;
  bool isGood = true;
  while (!isOver) {
    prompts << "> ";
    out.flush();
    std::optional<std::string> line;
    if (Error error = out.has_error() ? Error::success() : commands.next().moveInto(line)) {
      session.fail(std::move(error));
      isGood = false;
    }
    if (!line)
      break;
    bool isBlank = StringRef(*line).split("//").first.trim().empty();
    if (!isTerminal)
      prompts << (isBlank ? "" : *line) << '\n';
    if (!isBlank && !answer(*line))
      isGood = false;
  }
  prompts << (isOver ? "" : "\n");
  out.flush();
  return (isGood || isTerminal) && !isUnsaved;
}

//===----------------------------------------------------------------------===//
// The command
//===----------------------------------------------------------------------===//

/// The last composite of the file, or DEFAULT.
static std::string chosenSystem(const Options &options, const Model &model) {
  if (options.arguments.size() > 1)
    return options.arguments[1];
  std::string last;
  for (const DefinitionRef &definition : model.definitions)
    if (definition.kind == DefinitionKind::Composite)
      last = model.definitionName(definition).str();
  return last.empty() ? "DEFAULT" : last;
}

ExitCode runAnimate(Session &session) {
  const Options &options = session.options();
  WorkspaceOptions how = session.workspaceOptions();
  how.check.reviewsResults = false;
  how.sema.writesOutDecisions = true;
  std::unique_ptr<Workspace> workspace = session.open(options.arguments[0], how);
  if (!workspace)
    return ExitCode::BadInput;
  const Model &model = workspace->model();
  std::string name = chosenSystem(options, model);
  if (Error unknown = checkSystemName(model, name))
    return session.fail(std::move(unknown));
  Lowered<std::unique_ptr<Animation>> animation = workspace->animate(name);
  if (session.printDiagnostics(*workspace))
    return ExitCode::BadInput;
  if (!animation)
    return session.undecided(animation.error().reason, name);
  recordInputFile("-");
  session.outcome().beginInteractiveOutput();
  bool isGood = Console(session, *workspace, name, std::move(*animation), outs()).run();
  return isGood ? ExitCode::Success : ExitCode::BadInput;
}

//===----------------------------------------------------------------------===//
// Runs that are loaded and saved
//===----------------------------------------------------------------------===//

/// Says how to get a violation of a goal with `every`. It is empty if there is none.
static std::string violationAtOtherSize(Workspace &workspace, StringRef system) {
  for (const Goal *goal : workspace.model().goalsAbout(system))
    for (const Answer &result : goal->every ? workspace.ask(workspace.question(*goal)) : std::vector<Answer>())
      if (result.sizeReport->smallestViolatingSize)
        return system.str() + " fails " + describeSizes(*result.sizeReport) + "; start again with -D " +
               goal->every->constant + "=" + std::to_string(*result.sizeReport->smallestViolatingSize);
  return "";
}

/// Those of the goals of the file; if there are none, of the default checks. Fails with the reason if none has a run.
static Expected<std::vector<Answer>> violationsOf(Workspace &workspace, StringRef system) {
  std::string why;
  for (StringRef target : {StringRef(), system}) {
    // Only a run at the size of this model can be followed, whatever a goal says with `every`.
    std::vector<Answer> results = Checker(workspace.lowering(), workspace.options().check).run(target);
    erase_if(results, [&](const Answer &result) { return result.system != system; });
    for (const Answer &result : results)
      if (why.empty() && result.verdict == Verdict::Unknown)
        why = "no violation of " + system.str() + " was found, but a check is undecided: " + result.reason;
      else if (why.empty() && result.verdict == Verdict::Violated && result.kind == CheckKind::Reachability)
        why = "no run of " + system.str() + " reaches " + result.property + ", so there is none to show";
      else if (why.empty() && result.verdict == Verdict::Violated && result.kind == CheckKind::Contract)
        why = "the run that violates the contract of " + system.str() +
              " includes its environment, so it cannot be loaded; tenon check shows it";
      else if (why.empty() && result.verdict == Verdict::Violated)
        why = "the violation of " + system.str() + " is no single run; tenon check shows it";
    erase_if(results,
             [&](const Answer &result) { return !result.counterexample || result.kind == CheckKind::Contract; });
    // The runs that reach targets come last, so that the first one is a violation if there is any.
    std::ranges::stable_sort(results, {}, [](const Answer &result) { return result.kind == CheckKind::Reachability; });
    if (!results.empty())
      return results;
  }
  if (workspace.lowering().theDiagnostics().hasErrors())
    return problem("the goals of " + system + " have errors; tenon check shows them");
  if (why.empty())
    why = violationAtOtherSize(workspace, system);
  return problem(why.empty() ? "no violation of " + system.str() + " was found" : why);
}

/// Takes the steps of a run, and makes them the plan.
Error Console::follow(const Run &run) {
  if (!run.network && !run.programs)
    return problem("the violation is a word of labels, and no run of the components");
  std::unique_ptr<Animation> fitting = workspace.animate(system, &run).value_or(nullptr);
  if (!fitting)
    return problem("the system has no transition system");
  animation = std::move(fitting);
  namedSteps = 0;
  forgetPlan();
  Lowered<Network> network = run.network ? lowering.networkNamed(system) : notLowered();
  if (network && run.componentsOfSystem(*network).begin() != run.network->components.data())
    watcher = run.network->components.front().name;
  else if (run.programs && run.programs->monitor)
    watcher = run.programs->monitor->program.name;
  Expected<std::vector<size_t>> taken = animation->follow(run);
  if (!taken)
    return taken.takeError();
  for (size_t number : *taken) {
    isWatched.push_back(number < run.trace.size() && is_contained(run.trace[number].movers, watcher));
    plan.push_back(commandOf(plan.size()));
  }
  return Error::success();
}

Error Console::loadViolation(StringRef text) {
  Expected<size_t> number = parseCount(text, 1);
  if (!number)
    return number.takeError();
  Expected<std::vector<Answer>> found = violationsOf(workspace, system);
  if (!found)
    return found.takeError();
  const std::vector<Answer> &results = *found;
  if (*number == 0 || *number > results.size())
    return problem((results.size() == 1 ? "there is " : "there are ") + countWithNoun(results.size(), "violation"));
  const Answer &result = results[*number - 1];
  os << checkKindName(result.kind) << (result.property.empty() ? "" : " " + result.property) << ", "
     << static_cast<uint64_t>(*number) << " of " << static_cast<uint64_t>(results.size()) << '\n';
  const Run &run = *result.counterexample;
  if (Error error = follow(run))
    return error;
  if (result.kind == CheckKind::Reachability)
    os << "  this run is no violation: it gets there\n";
  if (result.kind == CheckKind::Ltl && (run.cycle.empty() || !run.neverOccurringNames.empty())) {
    violated = result.property;
    howViolated = run.cycle.empty() ? "however the run goes on" : formatLabelSet(run.neverOccurringNames) + " starves";
  } else if (!result.terminalSets().empty() && !result.terminalSets().front().missingActions.empty() &&
             !run.cycle.empty()) {
    violated = result.property.empty() ? "progress" : result.property;
    howViolated = formatLabelSet(result.terminalSets().front().missingActions) + " starves";
  } else if (!watcher.empty() && watcher == run.failingComponent) {
    violated = run.failingComponent;
    howViolated = "it is in ERROR";
  }
  showTrace();
  if (!run.race.empty())
    for (const std::string &line : run.describeEnding(/*complete=*/true))
      os << "  " << line << '\n';
  return Error::success();
}

/// Whether so many of the steps done are those of the run that was loaded.
bool Console::isOnPlan(size_t steps) const {
  for (size_t i = 0; i < steps; ++i)
    if (i >= animation->trace().size() || i >= plan.size() || commandOf(i) != plan[i])
      return false;
  return true;
}

void Console::forgetPlan() {
  plan.clear();
  watcher.clear();
  isWatched.clear();
  violated.clear();
}

std::string Console::commandOf(size_t step) const {
  return savedLineOf(animation->choices()[step]);
}

Error Console::save(StringRef file) {
  if (file.empty())
    return problem("save needs the name of a file");
  auto writeSteps = [&](raw_ostream &script) {
    for (const Valuation &value : animation->initialChoices())
      script << "set " << value.variable << ' ' << value.text() << '\n';
    for (size_t i = 0; i < animation->trace().size(); ++i)
      script << commandOf(i) << '\n';
    return Error::success();
  };
  // Standard output has nothing but replies in JSON, so there the steps are the text of one.
  Error error = file == "-" && session.options().json ? writeSteps(os) : writeOutput(file.str(), writeSteps);
  isUnsaved = static_cast<bool>(error);
  return error;
}

Error Console::load(StringRef file) {
  if (file.empty())
    return problem("load needs the name of a file");
  constexpr uint64_t Largest = uint64_t(64) << 20;
  sys::fs::file_status status;
  if (std::error_code error = sys::fs::status(file, status))
    return problem("cannot read '" + file + "': " + error.message());
  if (!sys::fs::is_regular_file(status) || status.getSize() > Largest)
    return problem("'" + file + "' has no steps: it is " +
                   (sys::fs::is_regular_file(status) ? "larger than 64 MiB" : "no regular file"));
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = readInput(file);
  if (!buffer)
    return problem("cannot read '" + file + "': " + buffer.getError().message());
  animation->goBack(0);
  forgetPlan();
  for (StringRef line : split((*buffer)->getBuffer(), '\n')) {
    if (line.starts_with("set ")) {
      if (Error error = setVariable(line.split("//").first.drop_front(4).trim()))
        return problem("'" + line + "' of '" + file + "': " + toString(std::move(error)));
    } else if (!line.split("//").first.trim().empty()) {
      plan.push_back(line.str());
    }
  }
  while (animation->trace().size() < plan.size()) {
    size_t step = animation->trace().size() + 1;
    if (Error error = next())
      return problem("step " + Twine(static_cast<uint64_t>(step)) + " of '" + file +
                     "': " + toString(std::move(error)));
  }
  return Error::success();
}

} // namespace tenon::driver
