//===- ModelText.h - What Sema has made, as text --------------------------===//

#ifndef TENON_TEST_UNIT_SEMA_MODELTEXT_H
#define TENON_TEST_UNIT_SEMA_MODELTEXT_H

#include "tenon/Front/Sema/Model.h"
#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Printer.h"

namespace tenon::test {

inline std::string labelsText(llvm::ArrayRef<LabelId> labels, const Model &model) {
  std::string text;
  for (LabelId label : labels)
    text += " " + model.labels->text(label).str();
  return text;
}

inline std::string codeText(const ir::Unit &unit, const Model &model) {
  return ir::print(unit, {model.labels.get(), [&](uint32_t channel) { return model.channels[channel].name; }});
}

/// It is printed as the automaton of a component would be.
inline std::string observerText(const BoundObserver &observer, const Model &model) {
  ir::Unit unit{observer.name};
  for (const ObserverState &state : observer.states) {
    unit.states.push_back({.name = state.name, .accepting = !state.rejecting});
    for (const ObserverTransition &step : state.transitions) {
      ir::StmtRef action = ir::make(ir::Stmt{.kind = ir::Stmt::Kind::Action, .labels = step.labels});
      unit.states.back().transitions.push_back({step.constraint ? ir::assume(step.constraint) : action, step.target});
    }
  }
  return (observer.isProperty ? "property " : "observer ") + observer.name + labelsText(observer.alphabet, model) +
         "\n" + codeText(unit, model);
}

inline std::string systemText(const SystemModel &system, const Model &model) {
  std::string text;
  llvm::raw_string_ostream os(text);
  os << "system " << system.name << '\n';
  for (const SystemLeaf &leaf : system.leaves) {
    os << "  " << leaf.name << " = " << (leaf.component ? leaf.component->name : leaf.definition) << " in "
       << leaf.topLevelOperandIndex;
    for (const LabelOperation &operation : llvm::make_pointee_range(leaf.operations)) {
      static const char *const Names[] = {"of ", ":", "::", "/", "\\", "@"};
      os << ' ' << Names[int(operation.kind)] << operation.compositeInstanceName << labelsText(operation.labels, model);
      for (const auto &[from, to] : operation.oldToNew)
        os << ' ' << model.labels->text(to) << '/' << model.labels->text(from);
    }
    os << '\n';
  }
  return text;
}

} // namespace tenon::test

#endif // TENON_TEST_UNIT_SEMA_MODELTEXT_H
