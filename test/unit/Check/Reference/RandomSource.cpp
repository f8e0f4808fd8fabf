//===- RandomSource.cpp - Small models from the grammar of components -----===//

#include "RandomSource.h"

#include "SourceComponents.h"
#include "SourceText.h"
#include "SourceWatchers.h"

#include <algorithm>

namespace tenon::test::source {

static constexpr int MaxStarts = 27, MaxLines = 110, MaxInterleavings = 12000;

namespace {

/// An operand of the system.
struct Part {
  std::string name;
  std::string arguments = {};
  std::vector<Variable> variables = {};
  /// This is what stands before the colon, and before the names of variables.
  std::string prefix = {}, owner = {};
};

/// A component of the library, with types that are narrower than its own, so that it has few states.
struct LibraryPart {
  std::string file;
  Part part;
  std::vector<Callable> calls = {};
  std::vector<Bracket> brackets = {};
};

class SystemWriter {
public:
  explicit SystemWriter(uint64_t seed)
      : draft(seed), choices(draft.choices), clientCount(choices.pick<int>({1, 1, 2, 2, 2, 2, 3})) {}

  std::string write();
  bool isSmall() const;

private:
  void addConstants();
  void addShared();
  void addMutexes();
  void addLockProvider();
  void addChannels();
  void addLibrary();
  void addFunctions();
  void addProvider();
  void addClient(int number);
  void addPart(const Component &component, int copies);
  std::vector<std::string> usedLabels();
  std::string renaming(std::vector<std::string> &labels, bool isWhole);
  std::vector<Variable> fileVariables(bool keepsChannels) const;
  void addConditionFunctions(Scope &outside);
  void addSystem();

  Draft draft;
  Choices &choices;
  int clientCount;
  /// The first client has two copies with prefixes, which share all other parts.
  bool hasCopies = false;
  Scope file;
  std::vector<Part> parts;
  /// This is a rough estimate of the states.
  int64_t interleavings = 1;
  std::string text;
};

} // namespace

//===----------------------------------------------------------------------===//
// Definitions of the file
//===----------------------------------------------------------------------===//

void SystemWriter::addConstants() {
  int value = choices.below(3);
  text += concat({"const K = ", value, "\ndef Flip(n) = 1 - n\n"});
  file.variables.push_back({"K", Type::range(value, value), Variable::Kind::Constant});
}

void SystemWriter::addShared() {
  for (int i = 0, count = choices.between(1, 2); i < count; ++i) {
    // Loops over arrays need a number that bounds them.
    bool isBound = i == 0 && choices.has(Feature::Arrays) && choices.uses(Feature::Loops, 22);
    auto fits = [&](const Type &type) {
      return isBound ? type.kind == Type::Kind::Range && type.high > 2 && type.low == 0 : type.valueCount() <= 81;
    };
    Variable variable{concat({"s", i}), draft.palette.pick(fits), Variable::Kind::Shared, 3};
    const Type &type = variable.type;
    bool isUnset = draft.leavesUnset(type);
    text += concat(
        {"shared ", type.declaring(variable.name), isUnset ? "" : " = " + draft.palette.initializer(type), ";\n"});
    file.variables.push_back(variable);
  }
}

void SystemWriter::addMutexes() {
  int indices = choices.pick<int>({0, 1, 1, 1, 2});
  text += concat({"shared mutex door, fork", indices > 0 ? "[2]" : "", indices > 1 ? "[2]" : "", ";\n"});
  file.locks = {{"door"}, {"fork", indices}};
}

void SystemWriter::addLockProvider() {
  text = "include <mutex>\n" + text;
  Lock lock{"", 0, /*isMutex=*/false};
  if (!hasCopies && choices.percent(75)) {
    lock.name = "gate";
    lock.indices = choices.pick<int>({0, 1, 1});
  }
  parts.push_back({"Mutex"});
  parts.back().prefix = lock.name + (lock.indices > 0 ? "[0..1]" : "");
  file.locks.push_back(lock);
}

void SystemWriter::addChannels() {
  for (int i = 0, count = choices.pick<int>({1, 1, 1, 2}); i < count; ++i) {
    Channel channel{concat({"c", i}), draft.palette.small()};
    channel.isIndexed = choices.uses(Feature::Indices, 30);
    channel.isBuffered = i == 0 && choices.uses(Feature::Buffers, 80);
    // The environment could send any `int`, so such a channel is for two clients.
    if (clientCount > 1 && choices.uses(Feature::Ints, 12))
      channel.type = Type::integer();
    text += concat(
        {"channel ", channel.name, channel.isIndexed ? "[0..1] : " : " : ", channel.type.name, channel.type.sizes()});
    if (channel.isBuffered) {
      bool isLarge = channel.isIndexed || channel.type.valueCount() > 3;
      text += concat({" buffer ", isLarge ? 1 : choices.between(1, 2)});
      for (const char *trait : {" lossy", " duplicating", " reordering"})
        text += choices.percent(25) ? trait : "";
    }
    text += ";\n";
    file.channels.push_back(channel);
    interleavings *= channel.isBuffered ? 2 * channel.type.valueCount() : 2;
  }
}

void SystemWriter::addLibrary() {
  Type few = Type::range(0, 2);
  LibraryPart chosen = choices.pick<LibraryPart>({
      {"variable",
       {"Variable"},
       {{"get", {}, few}, {"set", {few}}, {"is", {few}, Type()}, {"compareAndSet", {few, few}, Type()}}},
      {"mutex", {"Mutex"}, {}, {{"lock", "unlock"}}},
      {"semaphore", {"Semaphore", "(1)"}, {}, {{"down", "up"}}},
      {"monitor",
       {"Monitor", "(2)"},
       {},
       {{"lock", "unlock", {{"wait", {}, {}, Rights()}, {"notify"}, {"notifyAll"}}}}},
      {"barrier", {"Barrier", concat({"(", std::min(clientCount, 2), ")"})}, {{"await", {}, {}, Rights()}}},
      {"readwrite", {"ReadWrite"}, {}, {{"lockRead", "unlockRead"}, {"lockWrite", "unlockWrite"}}},
      {"clock", {"Clock", "(2)"}, {{"now", {}, few}, {"sleepUntil", {few}}}},
      {"link", {"Link"}, {{"send", {few}}, {"receive", {}, few}, {"connected", {}, Type()}}},
  });
  text = concat({"include <", chosen.file, ">\n", text});
  parts.push_back(chosen.part);
  file.callables.insert(file.callables.end(), chosen.calls.begin(), chosen.calls.end());
  file.brackets = chosen.brackets;
}

/// A prefix would also apply to the channels of a function, and there are no such channels.
void SystemWriter::addFunctions() {
  bool hasPrefix = choices.uses(Feature::Prefixes, 50);
  Scope scope = file;
  if (hasPrefix)
    scope.channels.clear();
  for (int i = 0; i < 2 && choices.uses(Feature::Functions, i == 0 ? 55 : 20); ++i) {
    text += randomFunction(draft, scope, concat({"g", i}));
    file.callables.push_back(scope.callables.back());
    if (hasPrefix)
      file.callables.back().prefix =
          choices.pick<Callable::Prefix>({Callable::Prefix::Plain, Callable::Prefix::Indexed});
  }
}

//===----------------------------------------------------------------------===//
// Components
//===----------------------------------------------------------------------===//

void SystemWriter::addPart(const Component &component, int copies) {
  text += component.text;
  for (int i = 0; i < copies; ++i)
    interleavings *= component.positions;
  parts.push_back(
      {component.name, component.hasParameter ? concat({"(", choices.below(2), ")"}) : "", component.variables});
}

void SystemWriter::addProvider() {
  Scope scope = file;
  scope.ownAction = "serve";
  // The body of an operation cannot call a function with a prefix.
  for (Callable &callee : scope.callables)
    callee.prefix = Callable::Prefix::None;
  scope.channels.clear();
  Component provider = randomComponent(draft, scope, "Provider", choices.percent(25) ? 1 : 0, /*isProvider=*/true);
  addPart(provider, 1);
  auto prefix = Callable::Prefix::None;
  if (!hasCopies && choices.uses(Feature::Prefixes, 60)) {
    bool isIndexed = choices.percent(50);
    prefix = isIndexed ? Callable::Prefix::Indexed : Callable::Prefix::Plain;
    parts.back().prefix = isIndexed ? "m[0..1]" : "m";
    parts.back().owner = isIndexed ? "m[1]" : "m";
  }
  for (Callable operation : provider.operations) {
    operation.prefix = prefix;
    file.callables.push_back(operation);
    draft.labels.insert(parts.back().owner + (prefix == Callable::Prefix::None ? "" : ".") + operation.name);
  }
  if (choices.uses(Feature::Functions, 12))
    text += randomWrapper(draft, file, file.callables.size() - 1);
}

void SystemWriter::addClient(int number) {
  Scope scope = file;
  scope.ownAction = concat({"act", number});
  // Most channels lead from one client to the next, because partners that both write would only wait.
  int writer = 0;
  for (Channel &channel : scope.channels) {
    if (clientCount > 1 && choices.percent(85)) {
      channel.mayWrite = number == writer % clientCount;
      channel.mayRead = number == (writer + 1) % clientCount;
    }
    ++writer;
  }
  int actors = clientCount + (hasCopies ? 1 : 0);
  int size = actors == 1 ? choices.between(4, 6) : actors == 2 ? choices.between(2, 4) : choices.between(1, 3);
  addPart(randomComponent(draft, scope, concat({"C", number}), size, /*isProvider=*/false),
          hasCopies && number == 0 ? 2 : 1);
  if (hasCopies && number == 0) {
    parts.back().prefix = "w[i:0..1]";
    parts.back().owner = concat({"w[", choices.below(2), "]"});
    if (!parts.back().arguments.empty())
      parts.back().arguments = "(i)";
  }
}

//===----------------------------------------------------------------------===//
// The system
//===----------------------------------------------------------------------===//

static std::string valueInLabel(Choices &choices, const Type &type) {
  if (type.kind == Type::Kind::Bool)
    return choices.word({".true", ".false"});
  if (type.kind == Type::Kind::Enum)
    return "." + choices.pick(type.members);
  if (type.parts.empty())
    return concat({"[", choices.between(type.low, type.high), "]"});
  std::string text;
  for (int i = 0; i <= type.high; ++i)
    for (const Type &part : type.parts)
      text += valueInLabel(choices, part);
  return text;
}

/// Now and then, a channel or operation is named with its values, or a channel by the reading end of its buffer.
std::vector<std::string> SystemWriter::usedLabels() {
  std::vector<std::string> labels;
  for (std::string label : draft.labels) {
    for (const Channel &channel : file.channels) {
      if (!label.starts_with(channel.name))
        continue;
      if (channel.isBuffered && choices.percent(50))
        label += ".out";
      if (channel.type.isFinite() && choices.percent(40))
        label += valueInLabel(choices, channel.type);
    }
    for (const Callable &callee : file.callables)
      if (label.ends_with(callee.name) && (!callee.result || callee.result->isFinite()) && choices.percent(25)) {
        for (const Type &parameter : callee.parameters)
          label += valueInLabel(choices, parameter);
        label += callee.result ? valueInLabel(choices, *callee.result) : "";
      }
    labels.push_back(label);
  }
  return labels;
}

/// Relabels or hides whole actions and channels, and updates the list of the labels that remain.
std::string SystemWriter::renaming(std::vector<std::string> &labels, bool isWhole) {
  if (draft.labels.empty() || !choices.uses(Feature::Renaming, 60))
    return "";
  std::vector<std::string> whole(draft.labels.begin(), draft.labels.end());
  std::string old = choices.pick(whole), other = choices.pick(whole);
  auto isAction = [](const std::string &label) { return label == "a" || label == "b" || label.starts_with("act"); };
  // A part of the system must not take an operation away from the rest.
  if (!isWhole && old.find("op") != std::string::npos)
    return "";
  std::erase_if(labels, [&](const std::string &label) { return label.starts_with(old); });
  auto renamed = [&](const std::string &clauses) {
    if (std::find(labels.begin(), labels.end(), "e") == labels.end())
      labels.emplace_back("e");
    return concat({"/{", clauses, "}"});
  };
  auto keepOnly = [&] {
    labels = {other};
    return concat({"@{", other, "}"});
  };
  bool areActions = isAction(old) && isAction(other) && old != other;
  return choices.oneOf({
      {3, [&] { return renamed("e/" + old); }},
      {areActions ? 3 : 0,
       [&] {
         return concat({"/{", other, "/", old, "}"});
       }},
      {isAction(old) ? 2 : 0, [&] { return renamed("{e, h}/" + old); }},
      {isWhole || isAction(old) ? 5 : 0,
       [&] {
         return concat({"\\{", old, "}"});
       }},
      {isWhole ? 1 : 0, keepOnly},
  });
}

/// These are the names that conditions can use besides the variables of components.
std::vector<Variable> SystemWriter::fileVariables(bool keepsChannels) const {
  std::vector<Variable> variables = file.variables;
  // A shared variable that nobody uses is not a part of the system.
  std::erase_if(variables, [&](const Variable &variable) {
    return variable.kind == Variable::Kind::Shared &&
           text.find(variable.name, text.find("component")) == std::string::npos;
  });
  for (const Channel &channel : file.channels)
    if (keepsChannels && channel.isBuffered && draft.labels.contains(channel.name)) {
      variables.push_back({channel.name + ".length", Type::range(0, 2)});
      variables.push_back({channel.name + ".item[0]", channel.type});
    }
  return variables;
}

void SystemWriter::addConditionFunctions(Scope &outside) {
  outside.isForCondition = true;
  for (int i = 0; i < 2 && choices.uses(Feature::Functions, 20); ++i)
    text += randomFunction(draft, outside, concat({"h", i}));
}

void SystemWriter::addSystem() {
  std::vector<std::string> labels = usedLabels(), operands;
  if (!labels.empty() && choices.has(Feature::Processes)) {
    text += randomProcess(choices, "Process", labels);
    parts.push_back({"Process"});
  }
  bool hasCommonPrefix = !hasCopies && choices.uses(Feature::Prefixes, 20);
  Scope outside;
  outside.mayFail = choices.uses(Feature::Errors, 20);
  outside.variables = fileVariables(!hasCopies && !hasCommonPrefix && !choices.has(Feature::Renaming));
  for (const Part &part : parts) {
    std::string prefix = !part.prefix.empty() ? part.prefix + ":" : hasCopies ? "w[0..1]::" : "";
    operands.push_back(concat({prefix, part.name, part.arguments}));
    std::string owner = concat({hasCommonPrefix ? "p." : "", part.owner.empty() ? part.name : part.owner});
    for (const Variable &variable : part.variables)
      outside.variables.push_back({concat({owner, ".", variable.name}), variable.type, Variable::Kind::Own, 2});
  }
  if (!hasCopies && operands.size() > 1 && choices.uses(Feature::Renaming, 40)) {
    text +=
        concat({"||Inner = (", operands[0], " || ", operands[1], ")", renaming(labels, operands.size() == 2), ".\n"});
    operands.erase(operands.begin());
    operands.front() = "Inner";
  }
  std::string body = concat({"(", joined(operands, " || "), ")"});
  if (hasCopies || hasCommonPrefix) {
    for (std::string &label : labels)
      label.insert(0, hasCopies ? choices.word({"w[0].", "w[1].", "w[0..1]."}) : "p.");
    body = hasCopies ? body : concat({"(p:", body, ")"});
  } else {
    body += renaming(labels, /*isWhole=*/true);
  }
  addConditionFunctions(outside);
  text += concat({"||S = ", body, ".\n", randomGoals(draft, outside, labels)});
  // The environment stands in for all partners of a component that is checked alone.
  if (parts.size() > 1 && choices.percent(12))
    text += concat(
        {"check errorfree ", choices.has(Feature::Operations) && choices.percent(30) ? "Provider" : "C0", ";\n"});
}

std::string SystemWriter::write() {
  hasCopies = clientCount < 3 && choices.uses(Feature::Prefixes, 45);
  text = draft.palette.definitions();
  file.ownAction = "note";
  if (choices.has(Feature::Constants))
    addConstants();
  if (choices.has(Feature::Shared))
    addShared();
  if (choices.has(Feature::Locks))
    addMutexes();
  if (choices.has(Feature::Channels))
    addChannels();
  addFunctions();
  if (choices.has(Feature::Operations))
    addProvider();
  if (choices.has(Feature::Library))
    addLibrary();
  else if (choices.has(Feature::Locks) && choices.percent(40))
    addLockProvider();
  for (int number = 0; number < clientCount; ++number)
    addClient(number);
  addSystem();
  return text;
}

/// The states multiply with the initial values, and with the statements of the parts that run side by side.
bool SystemWriter::isSmall() const {
  return draft.starts <= MaxStarts &&
         interleavings * draft.starts * (hasCopies ? draft.starts : 1) <= MaxInterleavings &&
         std::count(text.begin(), text.end(), '\n') <= MaxLines;
}

} // namespace tenon::test::source

std::string tenon::test::randomSource(uint64_t seed) {
  // A large model is dropped. Seeds that are close together do not get the same one in its place.
  for (;; seed = seed * 6364136223846793005 + 1442695040888963407) {
    source::SystemWriter writer(seed);
    std::string text = writer.write();
    if (writer.isSmall())
      return text + "// tenon: allow own-copy, shared-crash, unset-local\n";
  }
}
