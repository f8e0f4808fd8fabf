//===- ParametricPrinter.cpp - Printing a parametric system ---------------===//

#include "tenon/Lower/Parametric/ParametricPrinter.h"

#include "tenon/Core/Program/Printer.h"

#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon {

namespace {

class ParametricPrinter {
public:
  ParametricPrinter(const ParametricSystem &system, raw_ostream &out) : system(system), out(out) {}

  void run() {
    out << "from " << textOf(system.size) << " = " << system.minimumSize << '\n';
    for (const ParametricSystem::Family &family : system.families) {
      out << "family " << family.name << " has " << textOfSizePlusOffset(family.sizeOffset) << " members from "
          << family.firstMemberIndex << ':';
      for (uint32_t component : family.componentsByRepresentative[0])
        out << ' ' << programs.components[component].name;
      out << '\n';
    }
    for (uint32_t component = 0; component < programs.components.size(); ++component)
      if (none_of(system.families, [&](const ParametricSystem::Family &one) {
            return is_contained(one.componentsByRepresentative[1], component);
          }))
        printComponent(component);
    if (programs.initially)
      out << "initially " << textOf(programs.initially) << '\n';
    if (system.violation)
      out << "violation " << textOf(system.violation) << '\n';
  }

private:
  std::string textOf(Term term) const {
    return printTerm(term, [&](VariableId id) {
      return id >= FirstInput ? "input" + std::to_string(id - FirstInput) : programs.variables[id].name;
    });
  }

  std::string textOfSizePlusOffset(int64_t sizeOffset) const {
    return textOf(programs.terms->add(system.size, programs.terms->integer(sizeOffset)));
  }

  void printIfSet(StringRef words, Term term) {
    if (term)
      out << words << textOf(term);
  }

  void printComponent(uint32_t number) {
    const Program &program = programs.components[number];
    if (!program.isShared) {
      out << "component " << program.name << " starts at " << program.initial;
      printIfSet(" and moves if ", system.extraGuards.empty() ? nullptr : system.extraGuards[number]);
      out << '\n';
    }
    for (VariableId id = 0; id < programs.variables.size(); ++id)
      if (programs.variables[id].component == number)
        printVariable(id);
    for (const ProgramTransition &transition : program.transitions)
      printTransition(transition);
  }

  void printVariable(VariableId id) {
    const ProgramVariable &variable = programs.variables[id];
    if (id == system.size->variable() ||
        is_contained(map_range(system.memberVariableArrays, std::mem_fn(&ParametricSystem::MemberVariableArray::array)),
                     id))
      return;
    out << (variable.isShared ? "shared " : "  ") << printType(variable) << ' ' << variable.name;
    auto array = find_if(system.arrays, [&](const ParametricSystem::Array &one) { return one.variable == id; });
    if (array != system.arrays.end())
      out << '[' << textOfSizePlusOffset(array->sizeOffset) << ']';
    if (uint64_t width = array == system.arrays.end() ? variable.sort.length : array->width; width > 1)
      out << '[' << width << ']';
    printIfSet(" = ", variable.initial);
    out << '\n';
  }

  void printTransition(const ProgramTransition &transition) {
    const ProgramAction &action = transition.action;
    out << "  " << transition.from << " -> "
        << (transition.to == ErrorLocation ? "ERROR" : std::to_string(transition.to)) << ':';
    for (const StepChoice &choice : action.choices)
      out << " choose " << textOf(choice.index) << ':' << textOf(choice.low) << ".." << textOf(choice.high);
    printIfSet(" assert ", action.defined);
    printIfSet(" when ", action.guard);
    if (action.label != LabelTable::Tau)
      out << ' ' << programs.labels->text(action.label) << (action.kind == ActionKind::Read ? "?" : "");
    for (Term value : action.sentValues)
      printIfSet("!", value);
    printIfSet(" assert ", action.definedAfter);
    printIfSet(" when ", action.guardAfter);
    for (const ProgramAction::Store &store : action.stores)
      out << " {" << programs.variables[store.variable].name << " = " << textOf(store.value) << '}';
    out << '\n';
  }

  const ParametricSystem &system;
  const ProgramSystem &programs = system.programs;
  raw_ostream &out;
};

} // namespace

std::string print(const ParametricSystem &system) {
  std::string text;
  raw_string_ostream out(text);
  ParametricPrinter(system, out).run();
  return text;
}

} // namespace tenon
