//===- Program.cpp --------------------------------------------------------===//

#include "tenon/Core/Program/Program.h"

#include "tenon/IR/Types/Primitives.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/ADT/StringExtras.h"

#include "SeenTerms.h"

using namespace tenon;

llvm::ArrayRef<ProgramTransition> Program::transitionsFrom(Location location) const {
  auto first = llvm::partition_point(transitions, [&](const ProgramTransition &t) { return t.from < location; });
  auto last = llvm::partition_point(transitions, [&](const ProgramTransition &t) { return t.from <= location; });
  return llvm::ArrayRef(transitions)
      .slice(static_cast<size_t>(first - transitions.begin()), static_cast<size_t>(last - first));
}

Term tenon::withinRange(TermContext &terms, const ProgramVariable &variable, Term value, bool element) {
  if (!variable.low)
    return terms.boolean(true);
  if (!element && variable.sort.kind == SortKind::Array) {
    llvm::SmallVector<Term, 8> parts;
    for (uint64_t i = 0; i < variable.sort.length; ++i) {
      Term index = terms.number(Sort::integer(), Rational(llvm::DynamicAPInt(static_cast<int64_t>(i))));
      parts.push_back(withinRange(terms, variable, terms.select(value, index), true));
    }
    return terms.andOf(parts);
  }
  return terms.andOf({terms.lessEqual(terms.number(value->sort(), *variable.low), value),
                      terms.lessEqual(value, terms.number(value->sort(), *variable.high))});
}

DataValue tenon::valueNearestZero(const ProgramVariable &variable) {
  Rational value = variable.low ? std::max(*variable.low, std::min(Rational(), *variable.high)) : Rational();
  return {variable.sort, std::vector<Rational>(std::max<uint64_t>(variable.sort.length, 1), value)};
}

Term tenon::constantOf(TermContext &terms, const DataValue &value) {
  if (value.sort.kind != SortKind::Array)
    return terms.number(value.sort, value.scalar());
  // Fill the array with its first or its last element, whichever is more common. The unused elements at the end of a
  // list then need no stores.
  const Rational &first = value.elements.front(), &last = value.elements.back();
  const Rational &common = llvm::count(value.elements, last) > llvm::count(value.elements, first) ? last : first;
  Term array = terms.fill(terms.number(value.sort.elementSort(), common), value.sort.length);
  for (auto [i, element] : llvm::enumerate(value.elements))
    if (element != common)
      array =
          terms.store(array, terms.integer(static_cast<int64_t>(i)), terms.number(value.sort.elementSort(), element));
  return array;
}

void StepInput::narrowTo(const ProgramVariable &variable) {
  if (!variable.low)
    return;
  low = std::max(low.value_or(*variable.low), *variable.low);
  high = std::min(high.value_or(*variable.high), *variable.high);
}

ProgramVariable StepInput::asVariable() const {
  ProgramVariable variable;
  variable.sort = name->sort();
  variable.low = low;
  variable.high = high;
  return variable;
}

Term StepInput::boundsCondition(TermContext &terms, Term value) const {
  if (low && *high < *low)
    return terms.boolean(false);
  return withinRange(terms, asVariable(), value, value->sort().kind != SortKind::Array);
}

Term tenon::withInputs(TermContext &terms, Term term, llvm::ArrayRef<Term> values) {
  if (!term)
    return terms.boolean(true);
  auto valueOf = [&](VariableId id) { return id >= FirstInput ? values[id - FirstInput] : nullptr; };
  if (values.empty() || isConstant(term))
    return term;
  if (term->op() == TermOp::Variable)
    return term->variable() >= FirstInput ? valueOf(term->variable()) : term;
  return terms.substitute(term, valueOf);
}

bool tenon::mentionsInputs(Term term) {
  return !isConstant(term) && llvm::any_of(variablesOf(term), [](VariableId id) { return id >= FirstInput; });
}

ProgramAction ProgramAction::read(TermContext &terms, LabelId channel, const ProgramVariable &type,
                                  llvm::ArrayRef<ProgramVariable> variables, VariableId target, Term index) {
  Term input = terms.variable(FirstInput, type.sort);
  Sort sort = index ? variables[target].sort.elementSort() : variables[target].sort;
  ProgramAction action =
      assignment(target, sort == type.sort ? input : terms.make(TermOp::IntToReal, input, sort), index);
  action.kind = ActionKind::Read;
  action.label = channel;
  action.inputs.push_back({input, type.low, type.high});
  action.inputs.back().narrowTo(variables[target]);
  action.receiverBounds = {input, variables[target].low, variables[target].high};
  return action;
}

ProgramAction ProgramAction::write(LabelId channel, Term value) {
  ProgramAction action;
  action.kind = ActionKind::Write;
  action.label = channel;
  action.sentValues.push_back(value);
  return action;
}

ProgramAction ProgramAction::assignment(VariableId target, Term value, Term index) {
  ProgramAction action;
  action.kind = ActionKind::Assign;
  action.stores.push_back({target, index, value});
  return action;
}

ProgramAction ProgramAction::constraint(Term condition) {
  ProgramAction action;
  action.kind = ActionKind::Constraint;
  action.guard = condition;
  return action;
}

template <typename Action, typename Visit> static void forEachTerm(Action &action, Visit visit) {
  auto unlessNull = [&](auto &term) {
    if (term)
      visit(term);
  };
  for (auto &store : action.stores) {
    unlessNull(store.index);
    visit(store.value);
  }
  llvm::for_each(action.sentValues, visit);
  for (auto &duty : action.fairnessDuties)
    llvm::for_each(duty.values, visit);
  for (auto *term : {&action.guard, &action.defined, &action.guardAfter, &action.definedAfter, &action.staysInRange,
                     &action.blindWriteCondition})
    unlessNull(*term);
  for (auto &choice : action.choices) {
    visit(choice.low);
    visit(choice.high);
  }
}

llvm::SmallVector<Term, 4> ProgramAction::terms() const {
  llvm::SmallVector<Term, 4> all;
  forEachTerm(*this, [&](Term term) { all.push_back(term); });
  for (const ProgramAction &half : halves)
    llvm::append_range(all, half.terms());
  return all;
}

std::vector<VariableId> ProgramAction::variablesRead() const {
  std::vector<VariableId> ids;
  // Traverse all terms with one visited set, because they share most of their subterms.
  llvm::SmallVector<Term, 4> pending = terms();
  SeenTerms seen;
  while (!pending.empty())
    if (Term term = pending.pop_back_val(); term->hasVariables() && seen.insert(term)) {
      llvm::append_range(pending, term->operands());
      if (term->op() == TermOp::Variable && term->variable() < FirstInput)
        ids.push_back(declaredVariable(term->variable()));
    }
  llvm::sort(ids);
  return ids;
}

std::vector<VariableId> ProgramAction::variablesWritten() const {
  std::vector<VariableId> ids;
  for (const ProgramAction &part : halves.empty() ? llvm::ArrayRef(*this) : llvm::ArrayRef(halves))
    for (const Store &store : part.stores)
      ids.push_back(store.variable);
  return ids;
}

void SharedAccess::rewrite(llvm::function_ref<Term(Term)> replacement) {
  condition = replacement(condition);
  offset = replacement(offset);
  for (StepChoice &index : indices) {
    index.low = replacement(index.low);
    index.high = replacement(index.high);
  }
}

void ProgramAction::rewrite(llvm::function_ref<Term(Term)> replacement) {
  forEachTerm(*this, [&](Term &term) { term = replacement(term); });
  for (Term &argument : arguments)
    argument = replacement(argument);
  for (FailureCauses::Cause &cause : failureCauses.causes) {
    cause.condition = replacement(cause.condition);
    if (cause.value)
      cause.value = replacement(cause.value);
  }
  for (SharedAccess &access : accesses)
    access.rewrite(replacement);
  for (ProgramAction &half : halves)
    half.rewrite(replacement);
}

void ProgramAction::renumber(TermContext &context, llvm::function_ref<VariableId(VariableId)> newId) {
  llvm::DenseMap<Term, Term> done;
  renumber(context, newId, done);
}

void ProgramAction::renumber(TermContext &context, llvm::function_ref<VariableId(VariableId)> newId,
                             llvm::DenseMap<Term, Term> &done) {
  auto renamed = [&](Term term) {
    if (VariableId id = term->variable(); term->op() == TermOp::Variable && id < FirstInput)
      return context.variable(newId(declaredVariable(id)) + (isResumed(id) ? FirstResumed : 0), term->sort());
    llvm::SmallVector<Term, 4> operands;
    for (Term operand : term->operands())
      operands.push_back(done.lookup(operand));
    return term->operands() == llvm::ArrayRef<Term>(operands) ? term : context.make(term->op(), operands, term->sort());
  };
  rewrite([&](Term root) {
    if (Term known = done.lookup(root))
      return known;
    for (llvm::SmallVector<std::pair<Term, size_t>, 16> path{{root, 0}}; !path.empty();) {
      Term term = path.back().first;
      if (size_t next = path.back().second++; next == term->operands().size())
        done.try_emplace(path.pop_back_val().first, renamed(term));
      else if (!done.contains(term->operand(next)))
        path.emplace_back(term->operand(next), 0);
    }
    return done.lookup(root);
  });
  for (Store &store : stores)
    store.variable = newId(store.variable);
  for (ProgramAction &half : halves)
    for (Store &store : half.stores)
      store.variable = newId(store.variable);
}

std::string tenon::printValue(const DataValue &value, DataType item) {
  bool isArray = value.sort.kind == SortKind::Array;
  if (!item.isEnum() && !(item.isSet() && isArray))
    return printValue(value);
  auto count = static_cast<uint32_t>(value.elements.size() / item.scalarCount());
  return textOf((item.isSet() ? count > 1 : isArray) ? DataType::array(item, count) : item, value.elements);
}

std::string ProgramTransition::withTraceNotes(std::string statement) const {
  for (const std::string &aside : traceNotes)
    statement += " (" + aside + ")";
  return statement;
}

std::string tenon::describeAction(const ProgramAction &action, llvm::StringRef text, const LabelTable &labels,
                                  llvm::function_ref<std::string(VariableId)> nameOf) {
  auto print = [&](Term term) { return printTerm(term, nameOf); };
  auto target = [&] {
    const ProgramAction::Store &store = action.stores.front();
    return nameOf(store.variable) + (store.index ? "[" + print(store.index) + "]" : "");
  };
  std::string label = labels.text(action.label).str();
  if (action.signature)
    return label;
  if (action.isOperation())
    return label + "(" + text.str() + ")";
  if (action.isCompound && (action.label == LabelTable::Tau || isRendezvous(action.message.get())))
    return text.empty() ? "atomic" : text.str();
  bool hasText = !text.empty() || action.isCompound;
  switch (action.kind) {
  case ActionKind::Read:
    return label + "?" + (hasText ? text.str() : target());
  case ActionKind::Write:
    return label + "!" + (hasText ? text.str() : print(action.sentValues.front()));
  case ActionKind::Assign:
    return hasText ? text.str() : target() + " := " + print(action.stores.front().value);
  case ActionKind::Constraint:
    return "[" + (hasText ? text.str() : print(action.guard)) + "]";
  case ActionKind::Event:
    return label;
  }
  llvm_unreachable("all kinds are listed");
}
