//===- WrappedNumbers.cpp - Overflows that reach a component --------------===//
//
// The numbers of FSP wrap around at 32 bits, as in LTSA, while those of components are exact. The evaluator records
// where a number has wrapped around. That is harmless in a process, and in a constant that only processes use.
//
//===----------------------------------------------------------------------===//

#include "Misreadings.h"
#include "ParametricAnalysis.h"

using namespace llvm;

namespace tenon {

static bool isPlainFspDefinition(const ast::Definition &definition, Analyzer &analyzer) {
  if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition))
    return !analyzer.isObserver(*process);
  if (isa<ast::CompositeDefinition>(definition))
    return !analyzer.hasComponents(definition.name.name);
  return isa<ast::ProgressDefinition, ast::MenuDefinition, ast::AnimationDefinition, ast::SpecDefinition>(definition);
}

void refuseFspOverflows(ArrayRef<const ast::Definition *> definitions, Analyzer &analyzer) {
  if (analyzer.overflowSourceRanges.empty() || analyzer.componentDefinitions.empty())
    return;
  std::vector<const ast::Definition *> candidates;
  copy_if(definitions, std::back_inserter(candidates),
          [&](const ast::Definition *definition) { return !isPlainFspDefinition(*definition, analyzer); });
  auto usesValues = [](const ast::Definition &definition) {
    return !isa<ast::ConstDefinition, ast::RangeDefinition, ast::SetDefinition, ast::MacroDefinition>(definition);
  };
  for (const ast::Definition *definition : neededDefinitions(candidates, usesValues))
    for (SMRange wrap : analyzer.overflowSourceRanges)
      if (definition->range.Start.getPointer() <= wrap.Start.getPointer() &&
          wrap.End.getPointer() <= definition->range.End.getPointer())
        analyzer.diagnostics
            .refuse(Warning::OutOfRange, wrap,
                    "this overflows the 32 bits of FSP, and a component or a goal would use the wrapped value")
            .note("a constant with a type is exact, as in `const int N = …;`");
}

} // namespace tenon
