//===- ParametricConstant.cpp - Member indices and symbolic values --------===//

#include "tenon/Front/Sema/ParametricConstant.h"

using namespace llvm;

namespace tenon {

PathPart ParametricConstant::pathPartOf(MemberIndex index) {
  std::string range = index.range.name();
  range.replace(range.find(".."), 2, " to ");
  return PathPart(memberIndices.try_emplace((index.representativeNumber == 0 ? "(i:" : "(j:") + range + ")", index)
                      .first->getKey());
}

std::optional<MemberIndex> ParametricConstant::memberIndexIn(LabelPath path) const {
  for (PathPart part : path)
    if (auto found = memberIndices.find(part.text()); found != memberIndices.end())
      return found->second;
  return std::nullopt;
}

Value ParametricConstant::encodeAsFspValue(const ParametricValue &value, LabelTable &labels) {
  if (!value.symbolic)
    return value.concreteValue;
  LabelId label = labels.intern("(value " + std::to_string(symbolicValues.size()) + ")");
  symbolicValues[label] = value.symbolic;
  return Value::ofLabel(label, labels);
}

ParametricValue ParametricConstant::decodeFspValue(Value value) const {
  return {value, symbolicValues.lookup(value.label())};
}

ir::ExprRef ParametricConstant::runPassesOnExpression(const ir::ExprRef &checked, DiagnosticEngine &diagnostics) {
  ir::Unit unit{.name = {}, .condition = checked};
  ir::ParametricUnit own;
  return checked && runParametricPasses(unit, {diagnostics}, passContext, own) ? unit.condition : nullptr;
}

} // namespace tenon
