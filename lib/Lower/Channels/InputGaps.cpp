//===- InputGaps.cpp - Restricting the environment's inputs to enum members -===//

#include "InputGaps.h"

using namespace llvm;

namespace tenon {

static Term isInputWithin(const ProgramAction &action, const ScalarBounds &bounds, TermContext &terms) {
  Term first = action.inputs.front().name;
  Term scalar = first->sort().length > 0 ? terms.select(first, terms.integer(static_cast<int64_t>(bounds.scalarIndex)))
                                         : action.inputs[static_cast<size_t>(bounds.scalarIndex)].name;
  if (scalar->sort() == Sort::boolean())
    return bounds.low == 0 ? terms.notOf(scalar) : scalar;
  return terms.andOf({terms.lessEqual(terms.number(Sort::integer(), bounds.low), scalar),
                      terms.lessEqual(scalar, terms.number(Sort::integer(), bounds.high))});
}

void excludeEnumGapsFromInputs(ProgramAction &action, const ChannelModel &channel, TermContext &terms) {
  std::vector<DataType> types{channel.type};
  if (action.message && action.kind == ActionKind::Read)
    types = action.message->parameters;
  else if (action.message)
    types = {action.message->result.value_or(DataType())};
  std::vector<Term> outside;
  uint64_t first = 0;
  for (DataType type : types) {
    for (EnumGap &gap : gapsOf(type)) {
      std::vector<Term> inside;
      for (ScalarBounds &bounds : gap) {
        bounds.scalarIndex += first;
        inside.push_back(isInputWithin(action, bounds, terms));
      }
      outside.push_back(terms.notOf(terms.andOf(inside)));
    }
    first += type.scalarCount();
  }
  if (outside.empty())
    return;
  Term isArbitrary = terms.andOf(outside);
  action.guardAfter = terms.andOf({isArbitrary, withInputs(terms, action.guardAfter, {})});
  action.definedAfter = terms.implies(isArbitrary, withInputs(terms, action.definedAfter, {}));
  action.isCompound = true;
}

} // namespace tenon
