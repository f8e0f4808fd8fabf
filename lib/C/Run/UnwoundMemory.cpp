//===- UnwoundMemory.cpp - The memory model of the bounded model checker --===//

#include "UnwoundMemory.h"

#include "tenon/C/Read/Literals.h"

#include "tenon/C/Read/SequentialArithmetic.h"

#include "llvm/ADT/SetVector.h"

namespace tenon::seq {

size_t TimedSlots::add(Term value) {
  values.push_back(value);
  history.push_back({{0, value}});
  return values.size() - 1;
}

void TimedSlots::set(size_t slot, Term value) {
  if (std::exchange(values[slot], value) != value)
    history[slot].emplace_back(++time, value);
}

Term TimedSlots::at(size_t slot, Time when) const {
  return std::prev(llvm::partition_point(history[slot], [&](const auto &entry) { return entry.first <= when; }))
      ->second;
}

//===----------------------------------------------------------------------===//
// Objects and pointers
//===----------------------------------------------------------------------===//

UnwoundMemory::UnwoundMemory(const Program &program, const ScalarTerms &scalars, TimedSlots &slots,
                             std::function<bool()> isOver)
    : program(program), scalars(scalars), terms(scalars.terms), slots(slots), isOver(std::move(isOver)),
      objects(program.variables.size() + 1) {
  for (VarId id = 0; id < program.variables.size(); ++id)
    if (const Variable &variable = program.variables[id]; variable.function == None && variable.isObject())
      objects[id + 1] = {id, variable.layout, number(variable.cells()),
                         slots.add(add({.kind = Write::Kind::Initial, .variable = id}))};
}

Term UnwoundMemory::create(VarId variable, TypeId type, Term count, bool isSet, Term isReached) {
  Term version = add({.kind = isSet ? Write::Kind::Initial : Write::Kind::Unset, .variable = variable});
  Object object{variable, type, count, 0, ++slots.time};
  if (variable == None || freeSlots.empty()) {
    object.slot = slots.add(version);
  } else {
    object.slot = freeSlots.back();
    freeSlots.pop_back();
    slots.set(object.slot, version);
  }
  if (variable == None)
    slots.add(terms.boolean(true));
  else
    locals.push_back(objects.size());
  object.isFromRealloc = variable == None && std::exchange(isNextFromRealloc, false);
  object.isReached = isReached;
  objects.push_back(object);
  return scalars.constant(ScalarType::wide(), pointerTo(std::ssize(objects) - 1));
}

void UnwoundMemory::release(size_t mark) {
  for (; locals.size() > mark; locals.pop_back()) {
    objects[locals.back()].end = ++slots.time;
    freeSlots.push_back(objects[locals.back()].slot);
  }
}

Term UnwoundMemory::free(Pointer pointer, Term guard) {
  std::vector<Term> ways;
  for (auto [object, condition] : targets(pointer, slots.time)) {
    if (object->variable != None)
      continue;
    ways.push_back(terms.andOf({condition, terms.equal(pointer.cell, number(0))}));
    slots.set(object->slot + 1,
              terms.andOf({slots.values[object->slot + 1], terms.notOf(terms.andOf({guard, ways.back()}))}));
  }
  return terms.orOf(ways);
}

UnwoundMemory::Pointer UnwoundMemory::split(Term pointer) {
  if (auto known = parts.find(pointer); known != parts.end())
    return known->second;
  if (pointer->op() == TermOp::IfThenElse) {
    Pointer a = split(pointer->operand(1)), b = split(pointer->operand(2));
    Term condition = pointer->operand(0);
    return parts[pointer] = {terms.ifThenElse(condition, a.object, b.object),
                             terms.ifThenElse(condition, a.cell, b.cell)};
  }
  ScalarType wide{64, false};
  Term unit = scalars.constant(wide, pointerTo(1));
  Term object = scalars.binary(Op::Divide, wide, terms.add(pointer, scalars.constant(wide, pointerTo(1) / 2)), unit);
  Term cell = program.isMath ? terms.subtract(pointer, terms.multiply(unit, object)) : pointer;
  return parts[pointer] = {scalars.convert(object, wide, ScalarType::integer()),
                           scalars.convert(cell, wide, ScalarType::integer())};
}

Term UnwoundMemory::joinPointer(Pointer pointer) {
  auto widened = [&](Term part) { return scalars.convert(part, ScalarType::integer(), ScalarType::wide()); };
  Term whole = terms.add(terms.multiply(scalars.constant(ScalarType::wide(), pointerTo(1)), widened(pointer.object)),
                         widened(pointer.cell));
  parts.try_emplace(whole, pointer);
  return whole;
}

/// Returns the objects that a pointer may refer to, whether or not they are live. Returns all objects if the pointer is not a choice among constants, as when a mutant may change it.
llvm::SmallVector<size_t, 4> UnwoundMemory::candidates(Pointer pointer) const {
  llvm::SmallSetVector<Term, 4> choices;
  llvm::SmallSetVector<size_t, 4> numbers;
  choices.insert(pointer.object);
  for (size_t i = 0; i < choices.size(); ++i) {
    Term choice = choices[i];
    if (choice->op() == TermOp::IfThenElse)
      choices.insert(choice->operands().begin() + 1, choice->operands().end());
    else if (isConstant(choice))
      numbers.insert(static_cast<uint32_t>(ScalarTerms::numberOf(choice)));
    else
      for (size_t id = 0; id < objects.size(); ++id)
        numbers.insert(id);
  }
  numbers.remove_if([&](size_t id) { return id >= objects.size() || !objects[id].count; });
  return numbers.takeVector();
}

llvm::SmallVector<UnwoundMemory::Target, 2> UnwoundMemory::targets(Pointer pointer, Time when) {
  llvm::SmallVector<Target, 2> result;
  for (size_t id : candidates(pointer)) {
    if (when < objects[id].begin || when >= objects[id].end)
      continue;
    Term condition = terms.equal(pointer.object, number(static_cast<int64_t>(id)));
    if (objects[id].variable == None)
      condition = terms.andOf({condition, slots.at(objects[id].slot + 1, when)});
    result.push_back({&objects[id], condition});
  }
  return result;
}

Term UnwoundMemory::extent(Pointer pointer, Time when) {
  Term result = number(-1);
  for (auto [object, condition] : targets(pointer, when))
    result = terms.ifThenElse(condition, object->count, result);
  return result;
}

Term UnwoundMemory::isWithin(Term cell, Term count, Term extent) const {
  if (count == number(1))
    return scalars.isBelow(cell, extent);
  Term end = terms.add(extent, number(1));
  return terms.andOf({scalars.isBelow(cell, end), scalars.isBelow(count, terms.subtract(end, cell))});
}

Term UnwoundMemory::fits(TypeId whole, Term cell, ScalarType type, Term count) const {
  const ObjectType &inner = program.types[program.innermost(whole)];
  if (inner.kind != ObjectType::Kind::Struct)
    return terms.boolean(inner.scalar.isLike(type));
  cell = scalars.binary(Op::Remainder, {32, false}, cell, number(inner.cells));
  std::vector<Term> ways;
  for (const ObjectType::Member &member : inner.members) {
    Term own = terms.subtract(cell, number(member.cell));
    ways.push_back(terms.andOf(
        {isWithin(own, count, number(program.types[member.type].cells)), fits(member.type, own, type, count)}));
  }
  return terms.orOf(ways);
}

Term UnwoundMemory::fits(const Object &object, Term cell, ScalarType type, Term count) const {
  return object.type == None ? terms.boolean(program.variables[object.variable].type.isLike(type))
                             : fits(object.type, cell, type, count);
}

Term UnwoundMemory::isValid(Pointer pointer, std::optional<ScalarType> type, Term count, bool isWrite, Time when) {
  std::vector<Term> ways;
  for (auto [object, condition] : targets(pointer, when))
    if (!isWrite || object->variable == None || !program.variables[object->variable].isLiteral)
      ways.push_back(terms.andOf({condition, isWithin(pointer.cell, count, object->count),
                                  type ? fits(*object, pointer.cell, *type, count) : terms.boolean(true)}));
  return terms.orOf(ways);
}

Term UnwoundMemory::containsArrayOf(TypeId whole, Term cell, TypeId wanted, Term count, bool isStep) const {
  const ObjectType &inner = program.types[program.innermost(whole)];
  if (inner.kind != ObjectType::Kind::Struct)
    return terms.boolean(program.hasCompatibleLayout(whole, wanted));
  cell = scalars.binary(Op::Remainder, {32, false}, cell, number(inner.cells));
  if (program.hasCompatibleLayout(whole, wanted))
    return terms.equal(cell, number(0));
  std::vector<Term> ways;
  for (const ObjectType::Member &member : inner.members) {
    const ObjectType &type = program.types[member.type];
    Term own = terms.subtract(cell, number(member.cell));
    int64_t room = type.cells - (isStep && type.kind != ObjectType::Kind::Array);
    ways.push_back(
        terms.andOf({isWithin(own, count, number(room)), containsArrayOf(member.type, own, wanted, count, isStep)}));
  }
  return terms.orOf(ways);
}

bool UnwoundMemory::hasMembers(const Object &object) const {
  return object.type != None && !program.types[program.innermost(object.type)].members.empty();
}

Term UnwoundMemory::leavesMember(Pointer pointer, TypeId element, Term count, Time when) {
  std::vector<Term> ways;
  for (auto [object, condition] : targets(pointer, when))
    if (hasMembers(*object) && !program.hasCompatibleLayout(object->type, element))
      ways.push_back(terms.andOf(
          {condition, terms.notOf(containsArrayOf(object->type, pointer.cell, element, count, /*isStep=*/true))}));
  return terms.orOf(ways);
}

Term UnwoundMemory::isPastArrayEnd(TypeId whole, Term cell) const {
  const ObjectType &inner = program.types[program.innermost(whole)];
  std::vector<Term> ways;
  for (const ObjectType::Member &member : inner.members) {
    const ObjectType &type = program.types[member.type];
    Term own =
        terms.subtract(scalars.binary(Op::Remainder, {32, false}, cell, number(inner.cells)), number(member.cell));
    ways.push_back(terms.andOf({isWithin(own, number(1), number(type.cells)), isPastArrayEnd(member.type, own)}));
    if (type.kind == ObjectType::Kind::Array)
      ways.push_back(terms.equal(own, number(type.cells)));
  }
  return terms.orOf(ways);
}

Term UnwoundMemory::isPastArrayEnd(Pointer pointer, Time when) {
  std::vector<Term> ways;
  for (auto [object, condition] : targets(pointer, when))
    if (hasMembers(*object))
      ways.push_back(terms.andOf({condition, isPastArrayEnd(object->type, pointer.cell)}));
  return terms.orOf(ways);
}

Term UnwoundMemory::isArrayOf(Pointer pointer, TypeId element, Term count, Time when) {
  if (const ObjectType &inner = program.types[program.innermost(element)]; inner.kind != ObjectType::Kind::Struct)
    return isValid(pointer, inner.scalar, count, /*isWrite=*/false, when);
  std::vector<Term> ways;
  for (auto [object, condition] : targets(pointer, when))
    if (object->type != None)
      ways.push_back(terms.andOf({condition, isWithin(pointer.cell, count, object->count),
                                  containsArrayOf(object->type, pointer.cell, element, count, /*isStep=*/false)}));
  return terms.orOf(ways);
}

Term UnwoundMemory::mayShareAddress(Pointer a, Pointer b, Time when) {
  auto hasObject = [&](Pointer pointer) { return scalars.compare(Op::Less, {}, number(0), pointer.object); };
  Term areApart = terms.andOf({hasObject(a), hasObject(b), terms.notEqual(a.object, b.object)});
  if (areApart == terms.boolean(false))
    return areApart;
  // Objects that were live at the same time have different addresses.
  llvm::SmallVector<size_t, 4> all = candidates(a);
  llvm::append_range(all, candidates(b));
  auto liveAt = [&](Time time) {
    return terms.andOf({isValid(a, std::nullopt, number(1), /*isWrite=*/false, time),
                        isValid(b, std::nullopt, number(1), /*isWrite=*/false, time)});
  };
  std::vector<Term> together{liveAt(when)};
  auto mayBeDead = [&](size_t id) {
    const Object &object = objects[id];
    return object.begin <= when &&
           (object.end <= when || (object.variable == None && slots.at(object.slot + 1, when) != terms.boolean(true)));
  };
  for (size_t id : llvm::any_of(all, mayBeDead) ? llvm::ArrayRef(all) : llvm::ArrayRef<size_t>())
    // Consider the time of this object's creation only in executions that create it, since the memory at that time belongs to another path otherwise.
    if (const Object &object = objects[id]; !object.isFromRealloc && object.isReached && object.begin < when)
      together.push_back(terms.andOf({object.isReached, liveAt(object.begin)}));
  std::vector<Term> ways{terms.notOf(terms.orOf(together))};
  for (auto [first, isFirst] : targets(a, when))
    for (auto [second, isSecond] : targets(b, when))
      if (first->variable != None && second->variable != None &&
          mayShareStorage(program.variables[first->variable], program.variables[second->variable]))
        ways.push_back(terms.andOf({isFirst, isSecond}));
  return terms.andOf({areApart, terms.orOf(ways)});
}

//===----------------------------------------------------------------------===//
// Writing
//===----------------------------------------------------------------------===//

Term UnwoundMemory::add(Write write) {
  Term version = terms.integer(std::ssize(writes));
  if (write.kind == Write::Kind::Store && isConstant(write.cell)) {
    write.row = isConstant(write.before) ? writes[static_cast<size_t>(ScalarTerms::numberOf(write.before))].row : None;
    if (write.row == None || rows[write.row].last != write.before) {
      write.row = static_cast<uint32_t>(rows.size());
      rows.emplace_back().before = write.before;
    }
    rows[write.row].last = version;
    rows[write.row].stores[write.cell].push_back(static_cast<uint32_t>(writes.size()));
  }
  writes.push_back(write);
  return version;
}

void UnwoundMemory::apply(Pointer pointer, Write write, Term guard) {
  write.cell = pointer.cell;
  for (auto [object, condition] : targets(pointer, slots.time)) {
    write.before = slots.values[object->slot];
    slots.set(object->slot, terms.ifThenElse(terms.andOf({guard, condition}), add(write), write.before));
  }
}

/// A store outside its object, or of the wrong type, is invisible to all reads.
void UnwoundMemory::store(Pointer pointer, ScalarType type, Term value, Term guard) {
  apply(pointer, {.kind = Write::Kind::Store, .value = value, .type = type}, guard);
}

void UnwoundMemory::fill(Pointer pointer, Term byte, Term count, Term guard) {
  apply(pointer, {.kind = Write::Kind::Fill, .count = count, .value = byte}, guard);
}

void UnwoundMemory::copy(Pointer to, Pointer from, Term count, Term guard) {
  Term source = nullptr;
  for (auto [object, condition] : targets(from, slots.time))
    source = source ? terms.ifThenElse(condition, slots.values[object->slot], source) : slots.values[object->slot];
  if (source)
    apply(to, {.kind = Write::Kind::Copy, .count = count, .value = from.cell, .source = source}, guard);
}

//===----------------------------------------------------------------------===//
// Reading
//===----------------------------------------------------------------------===//

UnwoundMemory::Cell UnwoundMemory::choose(Term condition, Cell a, Cell b) const {
  return {terms.ifThenElse(condition, a.value, b.value), terms.ifThenElse(condition, a.isSet, b.isSet)};
}

UnwoundMemory::Cell UnwoundMemory::read(Pointer pointer, ScalarType type, Time when) {
  constexpr int64_t FewCells = 64;
  Cell result{scalars.constant(type, 0), terms.boolean(true)};
  for (const Target &target : targets(pointer, when)) {
    const Object &object = *target.object;
    auto consider = [&](Term cell) {
      Term here = terms.andOf({target.condition, terms.equal(pointer.cell, cell), scalars.isBelow(cell, object.count),
                               fits(object, cell, type, number(1))});
      if (here != terms.boolean(false))
        result = choose(here, lookUp(slots.at(object.slot, when), cell, type), result);
    };
    ScalarTerms::Range range = scalars.rangeOf(pointer.cell);
    int64_t first = std::max<int64_t>(range.least, 0),
            last = std::min(range.most, scalars.rangeOf(object.count).most - 1);
    if (last - first >= FewCells)
      consider(pointer.cell);
    else
      for (int64_t i = last; i >= first; --i)
        consider(number(i));
  }
  return result;
}

/// Returns the content of a cell after the write `version`. Uses a worklist, since chains of writes are too long for recursion.
UnwoundMemory::Cell UnwoundMemory::lookUp(Term version, Term cell, ScalarType type) {
  unsigned kind = type.isPointer() ? 0 : type.width;
  Cell nothing{scalars.constant(type, 0), terms.boolean(true)};
  llvm::SmallVector<ReadKey> open{{version, cell, kind}};
  auto earlier = [&](Term before, Term position) {
    auto known = readCache.find({before, position, kind});
    if (known != readCache.end())
      return known->second;
    open.emplace_back(before, position, kind);
    return nothing;
  };
  while (!open.empty() && !isOver()) {
    ReadKey question = open.back();
    size_t waiting = open.size();
    if (readCache.contains(question))
      open.pop_back();
    else if (Cell answer = resolve(std::get<0>(question), std::get<1>(question), type, earlier); open.size() == waiting)
      readCache[question] = answer;
  }
  return earlier(version, cell);
}

Term UnwoundMemory::fromTable(Term position, int64_t count, ScalarType type,
                              llvm::function_ref<int64_t(int64_t)> entry) const {
  Term result = scalars.constant(type, 0);
  ScalarTerms::Range range = scalars.rangeOf(position);
  for (int64_t i = std::max<int64_t>(range.least, 0); i < count && i <= range.most; ++i)
    result = terms.ifThenElse(terms.equal(position, number(i)), scalars.constant(type, entry(i)), result);
  return result;
}

UnwoundMemory::Cell UnwoundMemory::resolve(Term version, Term cell, ScalarType type,
                                           llvm::function_ref<Cell(Term, Term)> earlier) {
  if (version->op() == TermOp::IfThenElse)
    return choose(version->operand(0), earlier(version->operand(1), cell), earlier(version->operand(2), cell));
  auto position = static_cast<size_t>(ScalarTerms::numberOf(version));
  const Write *write = &writes[position];
  Term yes = terms.boolean(true), no = terms.boolean(false);
  if (write->kind == Write::Kind::Unset)
    return {scalars.constant(type, 0), no};
  if (write->kind == Write::Kind::Initial) {
    const std::vector<int64_t> &initial = program.variables[write->variable].initial;
    return {fromTable(cell, std::ssize(initial), type, [&](int64_t i) { return initial[static_cast<size_t>(i)]; }),
            yes};
  }
  if (write->row != None && isConstant(cell)) {
    const Row &row = rows[write->row];
    auto found = row.stores.find(cell);
    if (found == row.stores.end() || found->second.front() > position)
      return earlier(row.before, cell);
    write = &writes[*std::prev(llvm::upper_bound(found->second, position))];
  }
  Term distance = terms.subtract(cell, write->cell), isHit = no;
  if (write->kind != Write::Kind::Store)
    isHit = scalars.isBelow(distance, write->count);
  else if (write->type.isLike(type) && scalars.rangeOf(cell).meets(scalars.rangeOf(write->cell)))
    isHit = terms.equal(write->cell, cell);
  if (isHit == no)
    return earlier(write->before, cell);
  Cell written{write->value, yes};
  if (write->kind == Write::Kind::Copy)
    written = earlier(write->source, terms.add(write->value, distance));
  if (write->kind == Write::Kind::Fill)
    written.value = fromTable(write->value, 256, type, [&](int64_t byte) { return filledWith(type, byte); });
  return isHit == yes ? written : choose(isHit, written, earlier(write->before, cell));
}

} // namespace tenon::seq
