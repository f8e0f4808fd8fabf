//===- Labels.cpp - Labels, indices and sets ------------------------------===//

#include "Machine.h"

#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon::reference {

/// Converts a bool to an int, since in plain FSP even a comparison gives a number.
static Datum boolToInt(const Datum &constant) {
  return constant.type == &boolType() ? Datum::ofNumber(constant.number, intType()) : constant;
}

Datum Machine::joinLabels(const Datum &before, const Datum &after) {
  if (before.kind == Datum::Kind::Undefined || after.kind == Datum::Kind::Undefined)
    return {};
  return Datum::ofLabelWords(concatLabels(before.label, after.labelWords()));
}

/// Evaluates a label, whose indices can depend on variables. `frame.values` holds the part of the label evaluated so
/// far, followed by the value of the current index.
void Machine::run(Frame &frame, const ast::LabelElement &label) {
  if (frame.values.empty()) {
    const Frame *called = innermostCall();
    frame.values.push_back(called ? called->values.front() : Datum::ofLabelWords({}));
    return;
  }
  if (frame.values.size() == 2) {
    frame.values = {joinLabels(frame.values[0], frame.values[1])};
    ++frame.count;
    return;
  }
  if (frame.count == label.parts.size())
    return yieldValue(Datum(frame.values.front()));
  const ast::LabelPart &part = label.parts[frame.count];
  if (part.kind == ast::LabelPart::Kind::Index && !isSetOrRange(part.index) && !isPlainFsp(*part.index.low))
    return evaluate(*part.index.low);

  // Choose one value if the part has several, as in `put[0..1]` or `{a, b}.c`. `put[i:R]` also binds `i` for the rest
  // of the alternative.
  std::vector<Datum> values = valuesOf(part);
  if (values.empty()) {
    status = Status::Blocked;
    return;
  }
  size_t chosen = choose(values.size());
  frame.values.push_back(values[chosen]);
  if (part.kind == ast::LabelPart::Kind::Index && part.index.variable) {
    Frame &user = thread.frames.end()[-2], &scope = user.as<ast::Action>() ? thread.frames.end()[-3] : user;
    scope.locals.push_back({&*part.index.variable, values[chosen], Variable::Lifetime::FspParameterOrIndex});
  }
}

/// Whether an index is a set or range, and not one value. A name that the component does not declare is looked up as a
/// set, a range, a parameter and a constant, in this order.
bool Machine::isSetOrRange(const ast::IndexSpec &index) const {
  if (index.kind != ast::IndexSpec::Kind::Expression)
    return true;
  const auto *name = dyn_cast<ast::NameExpr>(index.low);
  if (const Variable *own = name ? findVariable(name->name) : nullptr;
      own && own->lifetime != Variable::Lifetime::FspParameterOrIndex)
    return false;
  return name && (isDefinedAt(file().setNamed(name->name), name->range.Start) ||
                  isDefinedAt(file().rangeNamed(name->name), name->range.Start));
}

std::vector<Datum> Machine::valuesOf(const ast::IndexSpec &index) const {
  if (!isSetOrRange(index))
    return {boolToInt(evaluateStatically(*index.low))};
  if (index.kind == ast::IndexSpec::Kind::Set)
    return membersOf(*index.set);
  const Source &source = file().source;
  const Type *range = nullptr;
  if (index.kind == ast::IndexSpec::Kind::Range) {
    range = &file().rangeType(evaluateStatically(*index.low).number.numerator,
                              evaluateStatically(*index.high).number.numerator);
  } else if (StringRef name = cast<ast::NameExpr>(index.low)->name;
             isDefinedAt(file().setNamed(name), index.range.Start)) {
    return file().membersOf(source.sets.at(name));
  } else {
    range = &file().rangeType(name);
  }
  Domain all = canonicalValuesOf(*range);
  std::vector<Datum> values;
  for (uint32_t position = 0, count = all.size(); position < count; ++position)
    values.push_back(Datum::ofNumber(all[position].number, intType()));
  return values;
}

std::vector<Datum> Machine::valuesOf(const ast::LabelPart &part) const {
  if (part.kind == ast::LabelPart::Kind::Name)
    return {Datum::ofLabel(part.name)};
  return part.kind == ast::LabelPart::Kind::Set ? membersOf(*part.set) : valuesOf(part.index);
}

/// Returns the labels of a set in source order, without duplicates.
std::vector<Datum> Machine::membersOf(const ast::LabelSet &set) const {
  if (set.kind == ast::LabelSet::Kind::Named)
    return file().setNamed(set.name.name) ? file().membersOf(file().source.sets.at(set.name.name))
                                          : std::vector{Datum::ofLabel(set.name.name)};
  std::vector<Datum> labels;
  StringSet<> known;
  if (set.kind == ast::LabelSet::Kind::Difference) {
    labels = membersOf(*set.left);
    for (const Datum &removed : membersOf(*set.right))
      known.insert(removed.text());
  }
  for (const ast::LabelElement *element : set.elements)
    expandLabelParts(element->parts, Datum::ofLabelWords({}), labels);
  erase_if(labels, [&](const Datum &label) { return !known.insert(label.text()).second; });
  return labels;
}

/// Appends all labels that begin with `before` and continue with these parts, which must be constant.
void Machine::expandLabelParts(ArrayRef<ast::LabelPart> parts, const Datum &before, std::vector<Datum> &labels) const {
  if (parts.empty())
    return labels.push_back(Datum::ofNumberOrLabel(before.label));
  const ast::LabelPart &part = parts.front();
  for (const Datum &value : valuesOf(part)) {
    Machine within = makeNestedEvaluator();
    if (part.kind == ast::LabelPart::Kind::Index && part.index.variable)
      within.push(part.index.low)
          .locals.push_back({&*part.index.variable, value, Variable::Lifetime::FspParameterOrIndex});
    within.expandLabelParts(parts.drop_front(), joinLabels(before, value), labels);
  }
}

} // namespace tenon::reference
