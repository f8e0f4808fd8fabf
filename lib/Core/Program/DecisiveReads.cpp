//===- DecisiveReads.cpp - The reads that determine a value ---------------===//

#include "tenon/Core/Program/DecisiveReads.h"

#include "tenon/Core/Program/DecisionNumbers.h"
#include "tenon/Core/Program/TermInterpreter.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

struct DecisiveReader {
  void addReadsOf(Term term);
  void addReadsOfBinder(Term binder);

  TermInterpreter interpreter;
  std::set<VariableElement> reads = {};
};

} // namespace

/// Records the variables that the iterations of a quantifier, sum or other binder read. For an Exists that holds, only
/// the first witness counts.
void DecisiveReader::addReadsOfBinder(Term binder) {
  if (binder->op() == TermOp::Tabulate)
    return interpreter.forEach(binder->operand(0), Integer(0), Integer(static_cast<int64_t>(binder->sort().length) - 1),
                               [&] {
                                 addReadsOf(binder->operand(1));
                                 return true;
                               });
  BinderParts parts(binder);
  if (!findSuccessorOfIndex(binder)) {
    addReadsOf(parts.low);
    addReadsOf(parts.high);
  }
  bool hasWitness = binder->op() == TermOp::Exists && interpreter.holds(binder), isDecided = false;
  interpreter.forEachIndexOf(binder, [&] {
    bool counts = interpreter.holds(parts.filter);
    if (hasWitness && !(counts && interpreter.holds(parts.body)))
      return true;
    addReadsOf(parts.filter);
    if (counts)
      addReadsOf(parts.body);
    isDecided = counts && (hasWitness || binder->op() == TermOp::First);
    return !isDecided;
  });
  if (parts.otherwise && !isDecided)
    addReadsOf(parts.otherwise);
}

void DecisiveReader::addReadsOf(Term term) {
  SetVector<Term> needed;
  needed.insert(term);
  for (size_t next = 0; next < needed.size(); ++next) {
    Term part = needed[next];
    TermOp op = part->op();
    if (op == TermOp::Variable) {
      for (size_t i = 0; i < std::max<uint64_t>(part->sort().length, 1); ++i)
        reads.emplace(part->variable(), i);
    } else if (op == TermOp::Select && part->operand(0)->op() == TermOp::Variable) {
      needed.insert(part->operand(1));
      Integer index = interpreter.numberOf(part->operand(1)).numerator;
      if (index >= 0 && index < static_cast<int64_t>(part->operand(0)->sort().length))
        reads.emplace(part->operand(0)->variable(), static_cast<size_t>(static_cast<int64_t>(index)));
    } else if (op == TermOp::IfThenElse) {
      needed.insert(part->operand(0));
      needed.insert(part->operand(interpreter.holds(part->operand(0)) ? 1 : 2));
    } else if ((op == TermOp::And || op == TermOp::Or) && interpreter.holds(part) == (op == TermOp::Or)) {
      needed.insert(
          *find_if(part->operands(), [&](Term operand) { return interpreter.holds(operand) == (op == TermOp::Or); }));
    } else if (op == TermOp::Loop) { // Any iteration may decide, so all variables count.
      for (Term variable : variableTermsOf(part))
        needed.insert(variable);
    } else if (isBinder(op)) {
      addReadsOfBinder(part);
    } else {
      needed.insert(part->operands().begin(), part->operands().end());
    }
  }
}

std::set<VariableElement> decisiveReadsOf(Term term, ArrayRef<DataValue> values) {
  auto valueOf = [&](VariableId id) { return values[id]; };
  DecisiveReader reader{TermInterpreter(valueOf)};
  reader.addReadsOf(term);
  return std::move(reader.reads);
}

} // namespace tenon
