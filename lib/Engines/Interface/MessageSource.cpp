//===- MessageSource.cpp - Interfaces over calls and records --------------===//

#include "MessageSource.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/Printer.h"
#include "tenon/Lower/Components/VariableTypes.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

std::vector<LabelId> openOperations(const ProgramSystem &system) {
  MapVector<LabelId, std::array<bool, 2>> sides;
  for (const Program &component : system.components)
    for (const ProgramTransition &transition : component.transitions)
      if (const ProgramAction &action = transition.action; action.isOperation())
        sides[action.label][action.kind == ActionKind::Read] = true;
  std::vector<LabelId> open;
  for (const auto &[label, has] : sides)
    if (has[0] != has[1] && !is_contained(system.hidden, label))
      open.push_back(label);
  return open;
}

static std::string messageVariableName(StringRef label, const Twine &part) {
  std::string name = (label + "_" + part).str();
  std::ranges::replace_if(
      name, [](char c) { return !isAlnum(c); }, '_');
  return isLower(name.front()) ? name : "v" + name;
}

static void addFields(const std::string &name, const DataType &type, std::vector<ProgramVariable> &fields) {
  if (type.isArray())
    for (uint32_t i = 0; i < type.size(); ++i)
      addFields(name + "[" + std::to_string(i) + "]", type.element(), fields);
  else if (type.isSet())
    addFields(name + ".has", type.columns().front().type, fields);
  else if (type.hasFields())
    for (auto [member, inner] : zip(type.memberNames(), type.parts()))
      addFields((Twine(name) + "." + member).str(), inner, fields);
  else
    fields.push_back(programVariableOfType(name, type));
}

std::vector<ProgramVariable> fieldsOf(StringRef label, const MessageType &message) {
  std::vector<ProgramVariable> fields;
  for (auto [i, type] : enumerate(message.parameters))
    addFields(messageVariableName(label, Twine(i + 1)), type, fields);
  if (message.result)
    addFields(messageVariableName(label, "result"), *message.result, fields);
  return fields;
}

std::optional<Lts> expandValueLabels(const LetterAutomaton &automaton, ArrayRef<LabelUse> uses,
                                     const OpenProgram &program, const std::shared_ptr<LabelTable> &labels) {
  LtsBuilder builder(labels);
  builder.reserveStates(static_cast<StateId>(automaton.stateCount()));
  for (size_t position = 0; position < automaton.letters.size(); ++position) {
    const InterfaceLetter &letter = automaton.letters[position];
    auto add = [&](LabelId label) {
      builder.addLabel(label);
      for (uint32_t state = 0; state < automaton.stateCount(); ++state)
        if (uint32_t target = automaton.target(state, position); target != LetterAutomaton::Forbidden)
          builder.add(state, label, target);
    };
    const OpenProgram::Label &label = program.labels[letter.label];
    const LabelUse &use = uses[letter.label];
    if (!letter.condition) {
      add(labels->intern(label.name));
      continue;
    }
    if (!label.isExact)
      return std::nullopt;
    std::vector<StepInput> types;
    for (auto [i, value] : enumerate(label.values)) {
      const ProgramVariable &type = use.message ? use.fields[i] : *use.value;
      types.push_back({value, type.low, type.high});
    }
    ProgramAction action;
    action.label = use.label;
    action.message = use.message;
    forEachValue(types, [&](ArrayRef<DataValue> values) {
      if (evaluate(letter.condition, [&](VariableId id) { return values[use.positionOf(id)]; }).scalar() != Rational())
        add(valueLabel(*labels, action, values));
    });
    // A failing call has no result, and so matches none of the labels added above. Add the operation's name without any
    // transition, which forbids such a call.
    if (use.message && use.message->result)
      builder.addLabel(use.label);
  }
  return builder.build("interface");
}

namespace {

/// Prints a component that does whatever an interface allows. It keeps the interface's state in a variable rather than
/// in its control flow, because a component's operations can be called at every control location.
struct EnvironmentSourceWriter {
  const LetterAutomaton &automaton;
  const std::string &name;
  TermContext &terms;
  std::string channelDeclarations = {}, memberDeclarations = {};
  std::vector<std::string> selectBranches = {};

  void declareVariable(const std::string &type, const std::string &variable, bool isChosen) {
    memberDeclarations += "  " + type + " " + variable + ";\n";
    if (!isChosen)
      return;
    std::string channel = "any" + name + "_" + variable;
    channelDeclarations += "channel " + channel + " : " + type + ";\n";
    selectBranches.push_back(channel + "?" + variable + ";");
  }

  std::string stateUpdateCode(uint32_t number, const LabelUse &use, StringRef label) const;
  void addCodeForLabel(uint32_t number, const LabelUse &use, StringRef label);
};

} // namespace

/// Returns a source expression for a field's numeric value. Conditions represent an enumerator by its position.
static std::string numericExpressionFor(const ProgramVariable &field) {
  if (!field.elementType.isEnum())
    return field.name;
  std::string text = "(";
  for (auto [i, member] : drop_begin(enumerate(field.elementType.memberNames())))
    text += field.name + " == '" + member + " ? " + std::to_string(i) + " : ";
  return text + "0)";
}

/// Returns the statements that update `state` for a label, or block if the interface forbids the label.
std::string EnvironmentSourceWriter::stateUpdateCode(uint32_t number, const LabelUse &use, StringRef label) const {
  auto nameOf = [&](VariableId id) {
    return use.message ? numericExpressionFor(use.fields[use.positionOf(id)]) : messageVariableName(label, "1");
  };
  std::string text;
  for (uint32_t state = 0; state < automaton.stateCount(); ++state) {
    std::map<uint32_t, std::vector<Term>> cases;
    for (auto [position, letter] : enumerate(automaton.letters))
      if (letter.label == number)
        cases[automaton.target(state, position)].push_back(letter.condition);
    for (const auto &[target, conditions] : cases)
      if (target != LetterAutomaton::Forbidden)
        text += "if (state == " + std::to_string(state) +
                (cases.size() == 1 ? "" : " && (" + printTerm(terms.orOf(conditions), nameOf) + ")") +
                ") state = " + std::to_string(target) + ";\n      else ";
  }
  return "\n      " + text + "assume(false);\n      ";
}

void EnvironmentSourceWriter::addCodeForLabel(uint32_t number, const LabelUse &use, StringRef label) {
  std::string spelt = spellLabel(label).value_or(label.str()), move = stateUpdateCode(number, use, label);
  auto addStep = [&](const std::string &body) { selectBranches.push_back("atomic {" + body + " }"); };
  if (!use.message && !use.value)
    return addStep(move + spelt + ";");
  if (!use.message || !use.message->isOperation) {
    std::string value = messageVariableName(label, "1");
    declareVariable(use.message ? toString(use.message->parameters.front()) : printType(*use.value), value, use.isRead);
    if (use.isRead)
      addStep(move + spelt + "!" + value + ";");
    if (use.isWritten)
      addStep(" " + spelt + "?" + value + ";" + StringRef(move).rtrim().str());
    return;
  }
  std::vector<std::string> arguments;
  for (auto [i, type] : enumerate(use.message->parameters)) {
    std::string argument = messageVariableName(label, Twine(i + 1));
    if (use.isRead)
      declareVariable(toString(type), argument, /*isChosen=*/true);
    arguments.push_back(use.isRead ? argument : toString(type) + " " + argument);
  }
  std::string call = spelt + "(" + join(arguments, ", ") + ")", result = messageVariableName(label, "result");
  std::string type = use.message->result ? toString(*use.message->result) : "void";
  // A caller guesses the result in advance, because it must know whether the call is allowed before making it.
  bool hasResult = use.message->result && (!use.isRead || StringRef(move).contains(result));
  if (hasResult)
    declareVariable(type, result, /*isChosen=*/true);
  if (use.isRead)
    addStep(move + (hasResult ? type + " got = " + call + "; assume(got == " + result + ");" : call + ";"));
  else
    memberDeclarations +=
        "  operation " + type + " " + call + " {" + move + (hasResult ? "return " + result : "return") + "; }\n";
}

/// Explains why no component can be the communication partner on this label, or returns null if one can.
static const char *whyNoPartner(const LabelUse &use, const Model &model) {
  std::optional<uint32_t> channel = model.findChannel(use.label);
  if (use.isUndefined)
    return "may have an undefined value";
  if ((use.value || use.message) && !channel)
    return "is renamed, or an access to a shared variable";
  if (channel && model.channels[*channel].buffer)
    return "is an end of a buffer";
  if (!use.message)
    return use.value && use.value->sort.kind == SortKind::Array ? "carries an array" : nullptr;
  if (use.isRead && use.isWritten)
    return "has both of its partners in the system";
  bool hasArray = any_of(use.message->parameters, [](const DataType &type) { return type.isArray(); });
  return hasArray || (use.message->result && use.message->result->isArray()) ? "carries an array" : nullptr;
}

Expected<std::string> environmentSource(const LetterAutomaton &automaton, ArrayRef<LabelUse> uses,
                                        const std::string &name, const Model &model, TermContext &terms) {
  EnvironmentSourceWriter source{automaton, name, terms};
  for (auto [number, use] : enumerate(uses)) {
    StringRef label = model.labels->text(use.label);
    if (const char *reason = whyNoPartner(use, model))
      return createStringError("it has conditions on many values, and '" + label + "' " + reason);
    source.addCodeForLabel(static_cast<uint32_t>(number), use, label);
  }
  std::string text = source.channelDeclarations + "\ncomponent " + name + " {\n  0.." +
                     std::to_string(automaton.stateCount() - 1) + " state = 0;\n" + source.memberDeclarations;
  if (!source.selectBranches.empty())
    text += "  while (true) select {\n    " + join(source.selectBranches, "\n  or\n    ") + "\n  }\n";
  return text + "}\n";
}

} // namespace tenon
