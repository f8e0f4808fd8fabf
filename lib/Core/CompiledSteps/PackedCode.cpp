//===- PackedCode.cpp - Terms as bytecode over packed states --------------===//

#include "PackedCode.h"

#include "RoutineBuilder.h"

#include "tenon/Support/Host/Stack.h"

using namespace llvm;

namespace tenon {

PackedCode::PackedCode(const PackedLayout &fields, ArrayRef<StepInput> inputs) : layout(fields) {
  for (const StepInput &input : inputs) {
    inputOffsets.push_back(inputScalarDomains.size());
    inputSorts.push_back(input.name->sort());
    chooseValues(input, [&](SmallDomain domain) { return inputScalarDomains.emplace_back(domain).low; });
  }
}

std::vector<DataValue> PackedCode::inputValues(const int64_t *sent) const {
  std::vector<DataValue> values;
  for (const Sort &sort : inputSorts) {
    values.push_back({sort, {}});
    for (uint64_t i = 0; i < std::max<uint64_t>(sort.length, 1); ++i)
      values.back().elements.edit().emplace_back(DynamicAPInt(*sent++));
  }
  return values;
}

bool PackedCode::fitsRegisters(Term term) const {
  constexpr unsigned MaxWidth = 32; // A shifted value must fit into 64 bits before it is truncated.
  bool isArray = term->sort().kind == SortKind::Array;
  Sort sort = isArray ? term->sort().elementSort() : term->sort();
  if (sort.kind == SortKind::Real || (sort.kind == SortKind::Bits && sort.width > MaxWidth))
    return false;
  if (isConstant(term))
    return term->constant().numerator >= INT64_MIN && term->constant().numerator <= INT64_MAX;
  return hasInputLayout || !isArray || term->op() != TermOp::Variable || term->variable() < FirstInput;
}

/// Returns the depth of terms up to which the compiler's recursion fits into this thread's stack, and that of the
/// routines into the stack of a worker thread. A deeper term is left to the exact evaluator, which needs no recursion
/// but is hundreds of times slower.
static uint16_t maxCompiledDepth() {
  constexpr size_t CompilerBytesPerLevel = 4096, RoutineBytesPerLevel = 512, DepthOnAnyStack = 500;
  return std::clamp(stackSize().value_or(0) / CompilerBytesPerLevel, DepthOnAnyStack,
                    WorkerThreadStackBytes / RoutineBytesPerLevel);
}

/// Computes the TermInfo of a term whose operands have been analyzed, and marks operands as shared or loop-invariant.
PackedCode::TermInfo PackedCode::analyze(Term term) {
  const uint16_t maxDepth = maxCompiledDepth();
  if (term->op() == TermOp::Index)
    return {.dependencyClocks = uint32_t(2) << indexCount++ % (NumClocks - 1),
            .valueRegister = registerCount++,
            .needsExactEval = !fitsRegisters(term)};
  TermInfo usage{.dependencyClocks = term->op() == TermOp::Variable && term->variable() >= FirstInput};
  bool loops = isBinder(term->op()) || term->op() == TermOp::Loop ||
               (term->op() == TermOp::Equal && term->operand(0)->sort().kind == SortKind::Array);
  usage.instructionEstimate = loops ? UINT8_MAX : !isConstant(term);
  if (term->op() == TermOp::Loop)
    usage.valueRegister = std::exchange(registerCount, registerCount + LoopParts(term).values.size());
  for (Term index : term->freeIndices())
    usage.dependencyClocks |= infoOf(index).dependencyClocks;
  for (Term operand : term->operands()) {
    const TermInfo &part = infoOf(operand);
    usage.depth = std::clamp<uint16_t>(part.depth + 1, usage.depth, maxDepth);
    // A Result term does not count the instructions of its loop, because the loop has its own routine.
    usage.instructionEstimate =
        SaturatingAdd<uint8_t>(usage.instructionEstimate, term->op() == TermOp::Result ? 0 : part.instructionEstimate);
    usage.dependencyClocks |= part.dependencyClocks & 1;
  }
  for (Term operand : term->operands()) {
    TermInfo &part = infoOf(operand);
    part.isShared = std::exchange(part.isUsed, true);
    part.isLoopInvariant |=
        (usage.dependencyClocks & ~part.dependencyClocks) != 0 && !isBinder(term->op()) && term->op() != TermOp::Loop;
  }
  usage.needsExactEval = usage.depth == maxDepth || !fitsRegisters(term);
  return usage;
}

void PackedCode::analyzeSubterms(Term term) {
  SmallVector<std::pair<Term, unsigned>, 16> open;
  if (!termInfos.contains(term))
    open.emplace_back(term, 0);
  while (!open.empty()) {
    auto &[part, done] = open.back();
    if (done == part->operands().size()) {
      termInfos.try_emplace(part, analyze(part));
      open.pop_back();
    } else if (Term operand = part->operand(done++); !termInfos.contains(operand)) {
      open.emplace_back(operand, 0);
    }
  }
}

void PackedCode::declareTerm(Term term) {
  analyzeSubterms(term);
  TermInfo &usage = infoOf(term);
  usage.isShared = std::exchange(usage.isUsed, true);
}

uint32_t PackedCode::routineOf(Term term) {
  TermInfo &usage = infoOf(term);
  if (usage.routine == NotCompiled)
    usage.routine = RoutineBuilder(*this).buildValue(term);
  return usage.routine;
}

uint32_t PackedCode::assignmentRoutineOf(AssignmentTarget target, Term value) {
  std::tuple<uint32_t, unsigned, Term> key{target.variableOrBuffer, target.isBuffer, value};
  if (auto found = assignmentRoutineCache.find(key); found != assignmentRoutineCache.end())
    return found->second;
  uint32_t routine = RoutineBuilder(*this).buildAssignment(target, value);
  return assignmentRoutineCache[key] = routine;
}

PackedCode::CompiledTerm PackedCode::compileTerm(Term term) {
  analyzeSubterms(term);
  return {term, routineOf(term)};
}

PackedCode::CompiledTerm PackedCode::compileAssignment(VariableId variable, Term value) {
  analyzeSubterms(value);
  return {value, RoutineBuilder(*this).buildAssignment({variable}, value)};
}

void PackedCode::jitCompile(bool recordsAccesses) {
  jitTranslations[recordsAccesses].wasAttempted = true;
  jitTranslations[recordsAccesses].code = makeMachineCode(
      instructions, to_vector(map_range(routines, [](Routine one) { return one.start; })), layout, recordsAccesses);
}

uint32_t PackedCode::compileCommands(ArrayRef<Term> common, Term excluded, ArrayRef<Command> commands) {
  for (Term condition : common)
    declareTerm(condition);
  if (excluded)
    declareTerm(excluded);
  for (const Command &command : commands) {
    for (Term condition : command.conditions)
      declareTerm(condition);
    for (CompiledTerm value : make_second_range(command.updates))
      declareTerm(value.term);
  }
  return RoutineBuilder(*this).buildCommands(common, excluded, commands);
}

} // namespace tenon
