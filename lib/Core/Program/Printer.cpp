//===- Printer.cpp - Programs in the automaton form -----------------------===//

#include "tenon/Core/Program/Printer.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/IR/Types/ValueText.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/raw_ostream.h"

#include <map>

using namespace tenon;

static constexpr size_t LineWidth = 100;

//===----------------------------------------------------------------------===//
// Names and types
//===----------------------------------------------------------------------===//

namespace {

/// Gives names that the source can have to things that may have others, each a name of its own.
class SourceNames {
public:
  std::string choose(llvm::StringRef wanted, bool upper) {
    std::string name;
    for (char c : wanted)
      name += llvm::isAlnum(c) || c == '_' ? c : '_';
    if (name.empty() || !llvm::isAlpha(name[0]))
      name = (upper ? "S" : "v") + name;
    name[0] = upper ? llvm::toUpper(name[0]) : llvm::toLower(name[0]);
    return unique(name);
  }
  std::string unique(std::string name) {
    std::string result = name;
    for (unsigned i = 2; !used.insert(result).second; ++i)
      result = name + "_" + std::to_string(i);
    return result;
  }

private:
  llvm::StringSet<> used;
};

} // namespace

static bool isLocationName(llvm::StringRef name) {
  auto [identifier, indices] = name.split('[');
  if (identifier.empty() || !llvm::isUpper(identifier[0]) || identifier == "STOP" || identifier == "END" ||
      identifier == "ERROR" || !llvm::all_of(identifier, [](char c) { return llvm::isAlnum(c) || c == '_'; }))
    return false;
  return indices.empty() ||
         (indices.ends_with("]") && indices.find_first_not_of("0123456789[]") == llvm::StringRef::npos);
}

std::string tenon::printType(const ProgramVariable &variable) {
  const Sort &sort = variable.sort;
  if (variable.low)
    return printValue({Sort::integer(), {*variable.low}}) + ".." + printValue({Sort::integer(), {*variable.high}});
  switch (sort.kind == SortKind::Array ? sort.element : sort.kind) {
  case SortKind::Bool:
    return "bool";
  case SortKind::Real:
    return "real";
  case SortKind::Bits:
    return "bits[" + std::to_string(sort.width) + "]";
  default:
    return "int";
  }
}

static std::string printDeclarator(const ProgramVariable &variable, llvm::StringRef name) {
  return printType(variable) + " " + name.str() +
         (variable.sort.kind == SortKind::Array ? "[" + std::to_string(variable.sort.length) + "]" : "");
}

//===----------------------------------------------------------------------===//
// Compound steps
//===----------------------------------------------------------------------===//

static bool isOffer(const ProgramTransition &transition) {
  return transition.action.kind == ActionKind::Read && transition.action.isOperation();
}

/// The values that a set can hold, in the order of its flags.
static std::vector<std::string> candidateTexts(const DataType &set) {
  return memberTexts(set, std::vector(set.size(), Rational(llvm::DynamicAPInt(1))));
}

namespace {

/// Prints one step as statements. Variables hold numbers, so enumerations and records are converted where they pass.
class StepPrinter {
public:
  StepPrinter(const ProgramAction &action, llvm::ArrayRef<ProgramVariable> variables,
              llvm::function_ref<std::string(VariableId)> nameOf)
      : action(action), variables(variables), nameOf(nameOf) {
    for (VariableId id = 0; id < variables.size(); ++id)
      names.unique(nameOf(id));
  }

  std::string atomic(const std::string &label, LabelPath path) {
    names.unique(path.front().text().str());
    require(action.defined, action.guard);
    if (action.communicates())
      communicate(label);
    else if (action.label != LabelTable::Tau)
      add(label);
    require(action.definedAfter, action.guardAfter);
    store();
    return "atomic { " + text + "}";
  }

  /// The head and the statements of an operation.
  std::pair<std::string, std::string> operation(const std::string &label) {
    const std::optional<DataType> &type = action.message->result;
    std::vector<std::string> formals;
    for (const DataType &parameter : action.message->parameters) {
      std::string name = names.unique("argument");
      formals.push_back(toString(parameter) + " " + name);
      receive(parameter, name);
    }
    require(action.defined, action.guard);
    require(action.definedAfter, action.guardAfter);
    std::string result = names.unique("result");
    if (type)
      add(toString(*type) + " " + result + " = " + nextSent(*type));
    store();
    if (type)
      add("return " + result);
    return {"operation " + (type ? toString(*type) : "void") + " " + label + "(" + llvm::join(formals, ", ") + ")",
            text};
  }

private:
  void add(const std::string &statement) { text += statement + "; "; }
  std::string print(Term term) const {
    return printTerm(term, [&](VariableId id) { return id < FirstInput ? nameOf(id) : inputs[id - FirstInput]; });
  }

  void require(Term defined, Term guard) {
    if (defined)
      add("assert(" + print(defined) + ")");
    if (guard)
      add("assume(" + print(guard) + ")");
  }

  /// The next inputs are the single values of this place.
  void receive(const DataType &type, const std::string &place) {
    if (type.isSet()) {
      for (const std::string &member : candidateTexts(type))
        inputs.push_back(llvm::join_items("", "(", member, " in ", place, ")"));
      return;
    }
    if (type.hasVariants())
      return receiveVariant(type, place);
    std::vector<DataType> parts = type.parts();
    for (auto [i, part] : llvm::enumerate(parts))
      receive(part, place + (type.isArray() ? "[" + indexText(type.index(), i) + "]" : "." + type.memberNames()[i]));
    if (!parts.empty())
      return;
    std::string number;
    for (size_t i = 1; type.isEnum() && i < type.memberNames().size(); ++i)
      number += place + " == '" + type.memberNames()[i] + " ? " + std::to_string(i) + " : ";
    inputs.push_back(type.isEnum() ? "(" + number + "0)" : place);
  }

  /// Each slot is copied into a variable that has the least value unless the slot is in use.
  void receiveVariant(const DataType &type, const std::string &place) {
    std::string variant = type.isOption() ? place + " != none" : type.isUnion() ? "0" : "#" + place;
    for (auto [tag, record] : llvm::enumerate(type.alternatives()))
      variant.insert(0, llvm::join_items("", place, " is ", record.name(), " ? ", std::to_string(tag), " : "));
    inputs.push_back("(" + variant + ")");
    std::string list = type.isSortedSet() ? names.unique("members") : place;
    if (type.isSortedSet()) {
      add(toString(DataType::list(type.element(), type.size())) + " " + list + " = {}");
      add("for [member:" + place + "] " + list + " += member");
    }
    for (uint32_t slot = 0; slot < type.slotCount(); ++slot) {
      std::string name = names.unique("slot"), at = std::to_string(slot);
      auto copyIf = [&](const llvm::Twine &isUsed, const llvm::Twine &value) {
        add(("if (" + isUsed + ") " + name + " = " + value).str());
      };
      add(toString(type.slot(slot)) + " " + name + " = {}");
      if (type.isOption())
        copyIf(variant, place);
      else if (type.isSequence())
        copyIf(llvm::Twine(variant) + " > " + at, llvm::Twine(list) + "[" + at + "]");
      for (auto [tag, record] : llvm::enumerate(type.alternatives()))
        for (auto [member, field] : llvm::zip(record.memberNames(), type.fieldsOfAlternative(tag)))
          if (field == slot + 1)
            copyIf(llvm::Twine(place) + " is " + record.name(), llvm::Twine(place) + "." + member);
      receive(type.slot(slot), name);
    }
  }

  std::string nextSentVariant(const DataType &type) {
    std::string variant = "int(" + print(action.sentValues[sent++]) + ")", name = names.unique("value");
    std::vector<std::string> slots(type.slotCount());
    for (auto [slot, value] : llvm::enumerate(slots))
      value = nextSent(type.slot(slot));
    add(toString(type) + " " + name + " = {}");
    for (size_t slot = 0; slot < slots.size() && !type.isUnion(); ++slot)
      add(llvm::join_items("", "if (", variant, " > ", std::to_string(slot), ") ", name,
                           type.isOption() ? " = " : " += ", slots[slot]));
    for (auto [tag, record] : llvm::enumerate(type.alternatives()))
      add(llvm::join_items(
          "", "if (", variant, " == ", std::to_string(tag), ") ", name, " = ", record.name(), "{",
          llvm::join(llvm::map_range(type.fieldsOfAlternative(tag), [&](uint32_t field) { return slots[field - 1]; }),
                     ", "),
          "}"));
    return name;
  }

  std::string nextSent(llvm::ArrayRef<DataType> types) {
    std::vector<std::string> values;
    for (const DataType &type : types)
      values.push_back(nextSent(type));
    return llvm::join(values, ", ");
  }

  std::string nextSent(const DataType &type) {
    if (type.isSet()) {
      std::string name = names.unique("members");
      add(toString(type) + " " + name + " = {}");
      for (const std::string &member : candidateTexts(type))
        add(llvm::join_items("", "if (", print(action.sentValues[sent++]), ") ", name, " += ", member));
      return name;
    }
    if (type.hasVariants())
      return nextSentVariant(type);
    if (std::vector<DataType> parts = type.parts(); !parts.empty())
      return "{" + nextSent(parts) + "}";
    Term value = action.sentValues[sent++];
    if (!type.isEnum())
      return print(value);
    if (isConstant(value))
      return "'" + printValue({value->sort(), {value->constant()}}, type);
    std::string member;
    for (size_t i = 1; i < type.memberNames().size(); ++i)
      member += "(" + print(value) + ") == " + std::to_string(i) + " ? '" + type.memberNames()[i] + " : ";
    return "(" + member + "'" + type.memberNames().front() + ")";
  }

  void communicate(const std::string &label) {
    const MessageType *message = action.message.get();
    std::string name = names.unique("received");
    if (message && !action.inputs.empty()) {
      const DataType &type = message->result ? *message->result : message->parameters.front();
      add(toString(type) + " " + name);
      receive(type, name);
    } else if (!action.inputs.empty()) {
      add(printDeclarator(action.inputs.front().asVariable(), inputs.emplace_back(name)));
    }
    if (action.kind == ActionKind::Read)
      return add(label + "?" + name);
    if (message && message->isOperation)
      return add((message->result ? name + " = " : "") + label + "(" + nextSent(message->parameters) + ")");
    if (message)
      return add(label + "!" + nextSent(message->parameters));
    Term value = action.sentValues.front();
    add(label + "!" +
        (value->sort().kind == SortKind::Array ? computed(StepInput{value, {}, {}}.asVariable(), value)
                                               : print(value)));
  }

  /// The array that one is made from, or null.
  static Term originOf(Term array) {
    return array->op() == TermOp::Store        ? array->operand(0)
           : array->op() == TermOp::IfThenElse ? array->operand(2)
                                               : nullptr;
  }

  /// What both are made from is built once, or the text would double with each `if`.
  static Term commonOrigin(Term first, Term second) {
    for (; first; first = originOf(first))
      for (Term other = second; other; other = originOf(other))
        if (first == other)
          return first;
    return nullptr;
  }

  /// No expression changes an array, so statements do. `present` is what the variable holds already.
  void assign(const std::string &name, Term value, Term present = nullptr) {
    if (value == present)
      return;
    if (value->op() == TermOp::Fill) {
      add(name + " = {" + llvm::join(std::vector(value->sort().length, print(value->operand(0))), ", ") + "}");
    } else if (value->op() == TermOp::Store) {
      assign(name, value->operand(0), present);
      add(name + "[" + print(value->operand(1)) + "] = " + print(value->operand(2)));
    } else if (value->op() == TermOp::IfThenElse && value->sort().kind == SortKind::Array) {
      if (Term common = commonOrigin(value->operand(1), value->operand(2)))
        assign(name, common, std::exchange(present, common));
      text += "if (" + print(value->operand(0)) + ") { ";
      assign(name, value->operand(1), present);
      text += "} else { ";
      assign(name, value->operand(2), present);
      text += "} ";
    } else {
      add(name + " = " + print(value));
    }
  }

  std::string computed(const ProgramVariable &type, Term value) {
    std::string name = names.unique("computed");
    add(printDeclarator(type, name));
    assign(name, value);
    return name;
  }

  /// The stores happen at once, so a variable that is still to be read gets its value last.
  void store() {
    std::vector<std::string> last;
    for (auto [i, one] : llvm::enumerate(action.stores)) {
      std::string place = nameOf(one.variable) + (one.index ? "[" + print(one.index) + "]" : "");
      auto readsIt = [&](const ProgramAction::Store &other) {
        return llvm::is_contained(variablesOf(other.value), one.variable);
      };
      if (one.value->sort().kind == SortKind::Array || llvm::any_of(llvm::drop_begin(action.stores, i + 1), readsIt))
        last.push_back(place + " = " + computed(variables[one.variable], one.value));
      else
        assign(place, one.value);
    }
    for (const std::string &statement : last)
      add(statement);
  }

  const ProgramAction &action;
  llvm::ArrayRef<ProgramVariable> variables;
  llvm::function_ref<std::string(VariableId)> nameOf;
  SourceNames names;
  std::vector<std::string> inputs;
  size_t sent = 0;
  std::string text;
};

} // namespace

//===----------------------------------------------------------------------===//
// Layout
//===----------------------------------------------------------------------===//

namespace {

/// Prints the locations of a program as local processes. `nameOf` says how its actions name variables.
class AutomatonPrinter {
public:
  AutomatonPrinter(const Program &automaton, llvm::ArrayRef<ProgramVariable> variables, const LabelTable &table,
                   llvm::function_ref<std::string(VariableId)> variableName, llvm::raw_ostream &stream)
      : program(automaton), variables(variables), labels(table), nameOf(variableName), out(stream) {
    SourceNames chosen;
    for (const ProgramLocation &location : program.locations)
      names.push_back(isLocationName(location.name) ? chosen.unique(location.name)
                                                    : chosen.choose(location.name, true));
  }

  /// What stands behind the `=`, with the full stop.
  void print() {
    out << nameOfLocation(program.initial);
    for (Location i = 0; i < program.locations.size(); ++i)
      if (!program.locations[i].end) {
        out << ",\n";
        printLocation(i);
      }
    printExtension();
    if (llvm::any_of(program.transitions, [&](const ProgramTransition &t) { return isCrash(t); }))
      out << " or crash";
    out << ".\n";
  }

private:
  std::string nameOfLocation(Location location) const {
    if (location == ErrorLocation)
      return "ERROR";
    return program.locations[location].end ? "END" : names[location];
  }

  std::string labelText(LabelId label) const {
    return spellLabel(labels.parts(label)).value_or(labels.text(label).str());
  }

  /// Nothing else ends a component that offers operations.
  bool isCrash(const ProgramTransition &transition) const {
    return hasOffers && transition.to != ErrorLocation && program.locations[transition.to].end;
  }

  std::string actionText(const ProgramTransition &transition) const {
    const ProgramAction &action = transition.action;
    if (action.isCompound || action.message)
      return StepPrinter(action, variables, nameOf).atomic(labelText(action.label), labels.path(action.label));
    if (action.kind == ActionKind::Event && action.label == LabelTable::Tau)
      return "[true]";
    if (action.kind == ActionKind::Event) // The text of one that picks a value is the label with that value.
      return (action.guard ? "when (" + printTerm(action.guard, nameOf) + ") " : "") +
             spellLabel(action.guardAfter ? transition.text : "").value_or(labelText(action.label));
    std::string text = describeAction(action, {}, labels, nameOf);
    if (action.kind == ActionKind::Read || action.kind == ActionKind::Write)
      return labelText(action.label) + text.substr(labels.text(action.label).size());
    return text;
  }

  void printLocation(Location location) {
    std::string head = (program.locations[location].accepting ? "  " : "  reject ") +
                       std::string(program.locations[location].idle ? "idle " : "") + names[location];
    std::vector<std::string> alternatives;
    size_t width = head.size() + 5;
    for (const ProgramTransition &transition : program.transitionsFrom(location)) {
      if (isOffer(transition) || isCrash(transition) || transition.onlyPassesValue)
        continue;
      alternatives.push_back(actionText(transition) + " -> " + nameOfLocation(transition.to));
      width += alternatives.back().size() + 3;
    }
    if (alternatives.empty())
      out << head << " = STOP";
    else if (width <= LineWidth)
      out << head << " = (" << llvm::join(alternatives, " | ") << ")";
    else
      out << head << "\n    = ( " << llvm::join(alternatives, "\n      | ") << "\n      )";
  }

  /// `+ {…}`: what is in the alphabet and in no action.
  void printExtension() {
    llvm::DenseSet<LabelId> used;
    for (const ProgramTransition &transition : program.transitions)
      used.insert(transition.action.label);
    std::vector<std::string> rest;
    for (llvm::ArrayRef<LabelId> alphabet : {llvm::ArrayRef(program.channels), llvm::ArrayRef(program.events)})
      for (LabelId label : alphabet)
        if (!used.contains(label))
          rest.push_back(labelText(label));
    llvm::sort(rest); // So that the same program prints the same after it was read back.
    if (!rest.empty())
      out << "\n  + {" << llvm::join(rest, ", ") << "}";
  }

  const Program &program;
  llvm::ArrayRef<ProgramVariable> variables;
  bool hasOffers = llvm::any_of(program.transitions, isOffer);
  const LabelTable &labels;
  llvm::function_ref<std::string(VariableId)> nameOf;
  llvm::raw_ostream &out;
  std::vector<std::string> names;
};

} // namespace

//===----------------------------------------------------------------------===//
// Components and monitors
//===----------------------------------------------------------------------===//

static std::string printDeclaration(const ProgramVariable &variable, llvm::StringRef name) {
  std::string text = printDeclarator(variable, name);
  if (variable.initial)
    text += " = " + printValue(evaluate(variable.initial, [](VariableId) -> DataValue {
              llvm_unreachable("initializers are constants");
            }));
  return text + ";";
}

std::string tenon::printProgram(const Program &program, llvm::ArrayRef<ProgramVariable> variables, uint32_t number,
                                const LabelTable &labels) {
  SourceNames chosen;
  std::vector<std::string> names, declarations;
  for (const ProgramVariable &variable : variables) {
    llvm::StringRef name = variable.name;
    name.consume_front(program.name + ".");
    bool isOwn = variable.component == number && !variable.isShared;
    names.push_back(isOwn ? chosen.choose(name, false) : variable.name);
    if (isOwn)
      declarations.push_back(printDeclaration(variable, names.back()));
  }
  auto nameOf = [&](VariableId id) { return names[id]; };
  std::map<std::string, std::vector<std::string>> operations;
  for (const ProgramTransition &offer : llvm::make_filter_range(program.transitionsFrom(program.initial), isOffer)) {
    auto [head, way] = StepPrinter(offer.action, variables, nameOf).operation(labels.text(offer.action.label).str());
    operations[head].push_back(way);
  }
  for (const auto &[head, ways] : operations)
    declarations.push_back(head + " { " +
                           (ways.size() == 1 ? ways.front() : "select { " + llvm::join(ways, "or ") + "} ") + "}");
  std::string text;
  llvm::raw_string_ostream out(text);
  out << "component " << SourceNames().choose(program.name, true) << " {";
  std::string line = llvm::join(declarations, " ");
  if (line.empty())
    out << "} = ";
  else if (text.size() + line.size() + 16 <= LineWidth)
    out << " " << line << " } = ";
  else
    out << "\n  " << llvm::join(declarations, "\n  ") << "\n} = ";
  AutomatonPrinter(program, variables, labels, nameOf, out).print();
  return text;
}

std::string tenon::printMonitor(const Monitor &monitor, llvm::ArrayRef<ProgramVariable> variables,
                                const LabelTable &labels) {
  std::string text;
  llvm::raw_string_ostream out(text);
  out << (monitor.isObserver ? "observer " : "property ") << SourceNames().choose(monitor.program.name, true) << " = ";
  auto nameOf = [&](VariableId id) { return variables[id].name; };
  AutomatonPrinter(monitor.program, variables, labels, nameOf, out).print();
  return text;
}
