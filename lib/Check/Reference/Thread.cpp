//===- Thread.cpp - The execution state of a component --------------------===//

#include "Thread.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::reference {

/// `savedLocals` stays sorted, so that the order in which blocks were left does not distinguish states.
void Thread::saveLocal(Variable variable) {
  auto place =
      partition_point(savedLocals, [&](const Variable &other) { return std::less()(other.name, variable.name); });
  savedLocals.insert(place, std::move(variable));
}

void Thread::setInitialValue(const VariableAddress &address, const Datum &value) {
  SmallVector<Variables *, 8> lists{&variables, &savedLocals};
  for (Frame &frame : frames)
    lists.push_back(&frame.locals);
  for (Variables *list : lists)
    for (Variable &variable : *list) {
      if (variable.name != address.name || variable.isConstant())
        continue;
      Datum *part = &variable.value;
      for (uint32_t position : address.path)
        part = &part->parts[position];
      *part = value;
      return;
    }
  // Control has not reached the declaration yet, so store the value until it does.
  saveLocal({address.name, Datum::filledWithKind(*address.type, Datum::Kind::Unset), Variable::Lifetime::Persistent});
  setInitialValue(address, value);
}

template <typename Plain> static void appendBytes(std::string &key, Plain value) {
  key.append(reinterpret_cast<const char *>(&value), sizeof(value));
}

static void appendKey(std::string &key, const Datum &value) {
  constexpr int64_t MaxCompactMagnitude = int64_t(1) << 30;
  const Rational &number = value.number;
  appendBytes(key, value.kind);
  if (value.kind == Datum::Kind::Parts) {
    for (const Datum &part : value.parts)
      appendKey(key, part);
  } else if (value.kind == Datum::Kind::Number && number.denominator == 1 && number.numerator > -MaxCompactMagnitude &&
             number.numerator < MaxCompactMagnitude) {
    key += '#';
    appendBytes(key, static_cast<int32_t>(static_cast<int64_t>(number.numerator)));
  } else {
    key += value.text();
  }
  key += ';';
}

static void appendKey(std::string &key, const Variables &variables) {
  appendBytes(key, static_cast<uint32_t>(variables.size()));
  for (const Variable &variable : variables) {
    appendBytes(key, reinterpret_cast<uintptr_t>(variable.name));
    appendBytes(key, variable.isConstant()); // The same parameter can be a constant in one call and not in another.
    appendKey(key, variable.value);
    if (const ReferenceTarget *referent = variable.referenceTarget.get()) {
      appendBytes(key, referent->exists);
      for (uint32_t position : referent->address.path)
        appendBytes(key, referent->exists || referent->isInContainer ? position : ~uint32_t(0));
    }
  }
}

std::string Thread::key() const {
  std::string key;
  appendBytes(key, acceptanceMark);
  for (bool flag : {hasCrashed, hasRestarted, isUnstarted, hasFinished})
    appendBytes(key, flag);
  appendKey(key, variables);
  appendKey(key, savedLocals);
  for (const Frame &frame : frames) {
    appendBytes(key, static_cast<uint8_t>(frame.node.index()));
    std::visit([&](const void *node) { appendBytes(key, reinterpret_cast<uintptr_t>(node)); }, frame.node);
    for (uint32_t number : {frame.phase, frame.count, static_cast<uint32_t>(frame.values.size())})
      appendBytes(key, number);
    for (bool flag : {frame.isAtomic, frame.isIdle, frame.isLoopHeadIdle})
      appendBytes(key, flag);
    for (const Datum &value : frame.values)
      appendKey(key, value);
    appendKey(key, frame.locals);
    appendBytes(key, static_cast<uint32_t>(frame.recordedReads.size()));
    for (const RecordedRead &reading : frame.recordedReads) {
      appendBytes(key, reinterpret_cast<uintptr_t>(reading.address.name));
      for (uint32_t position : reading.address.path)
        appendBytes(key, position);
      for (const Datum *part : {&reading.value, &reading.operation, &reading.arguments})
        appendKey(key, *part);
    }
  }
  return key;
}

} // namespace tenon::reference
