//===- X86Code.cpp - JIT compilation of packed code for x86-64 ------------===//
//
// Each instruction is translated separately, and the virtual registers stay in memory. The speedup comes from having no
// dispatch, and a native branch for each test. Each routine has an entry point with the System V calling convention.
// Calls between routines leave the processor's registers as they are.
//
//===----------------------------------------------------------------------===//

#include "../MachineCode.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MathExtras.h"

#include <asmjit/x86.h>

namespace tenon {
namespace {

namespace x86 = asmjit::x86;
using x86::CondCode, x86::Inst::Id, x86::qword_ptr, x86::rax, x86::rcx, x86::rdi, x86::rdx, x86::rsi;

constexpr x86::Gp FramePointer = x86::rbx, RegisterFileBase = x86::r12, SourceStateBase = x86::r13,
                  SuccessorBase = x86::r14, WorkCounter = x86::r15, AccessedBitsBase = x86::rbp;
/// The callee-saved registers. An even number of them, plus two return addresses, keeps the stack aligned within a
/// routine.
constexpr std::array SavedRegisters{FramePointer,  RegisterFileBase, SourceStateBase,
                                    SuccessorBase, WorkCounter,      AccessedBitsBase};

class X86Writer : asmjit::ErrorHandler {
public:
  X86Writer(asmjit::CodeHolder &holder, llvm::ArrayRef<Instruction> instructions, llvm::ArrayRef<uint32_t> starts,
            const PackedLayout &layout, bool recordsAccesses)
      : out(&holder), instructions(instructions), routineStarts(starts), layout(layout),
        recordsAccesses(recordsAccesses) {
    out.setErrorHandler(this);
    labels.resize(instructions.size() + 1);
    cacheMissStubs.resize(starts.size());
    findBasicBlocks();
  }
  /// Emits all code, and returns the offset of each routine's entry point. The result is empty after an error.
  std::vector<size_t> run();

private:
  void handleError(asmjit::Error, const char *, asmjit::BaseEmitter *) override { hasFailed = true; }
  static x86::Mem wordAt(const x86::Gp &base, size_t number) {
    return qword_ptr(base, static_cast<int32_t>(8 * number));
  }
  static x86::Mem virtualRegister(uint32_t number) { return wordAt(RegisterFileBase, number); }
  static x86::Mem frameMember(int32_t offset) { return qword_ptr(FramePointer, offset); }
  asmjit::Label labelAt(int32_t distance) const { return labels[instructionIndex + distance]; }

  void findBasicBlocks();
  void emitCommonEntry();
  void emitCacheMissStub(size_t routine);
  void emitRecordAccess(uint32_t word, uint64_t mask);
  void emitCachedCall(const Instruction &i);
  void emitClockAdvance(unsigned clock);
  void emitNextIteration(const Instruction &i);
  void emitCall(const Instruction &i);
  void emitOperator(const Instruction &i);
  void emitReturn(const Instruction &i);
  void emitWithConstant(Id operation, const x86::Gp &target, int64_t constant);
  void emitBranch(const Instruction &i, CondCode condition);
  asmjit::Label slowPathLabel();
  void emitInterpreterCall(const Instruction &i);
  void emitLoadBits(const Instruction &i);
  void emitFieldLookup(uint32_t index, size_t first, int64_t count);
  void emitReadElement(const Instruction &i);
  void emitWriteField(const Instruction &i);
  void emitWriteElement(const Instruction &i);
  void emitScale(const Instruction &i);
  void emitBeginOutcome(const Instruction &i);
  void emitInstruction(const Instruction &i);

  x86::Assembler out;
  llvm::ArrayRef<Instruction> instructions;
  llvm::ArrayRef<uint32_t> routineStarts;
  const PackedLayout &layout;
  bool recordsAccesses;
  llvm::BitVector beginsBlock;       ///< The instructions that start a basic block.
  std::vector<asmjit::Label> labels; ///< For each instruction, a label if it starts a block or follows a slow path.
  std::vector<asmjit::Label>
      cacheMissStubs; ///< For each routine that CallCached uses, the label of its emitCacheMissStub() code.
  std::vector<std::pair<size_t, asmjit::Label>> slowPaths; ///< The slow paths, with their instructions' positions.
  size_t instructionIndex = 0;
  bool hasFailed = false;
};

} // namespace

void X86Writer::findBasicBlocks() {
  beginsBlock.resize(labels.size());
  for (uint32_t start : routineStarts)
    beginsBlock.set(start);
  for (auto [at, i] : llvm::enumerate(instructions)) {
    bool isTest = llvm::is_contained({Opcode::IfBitsEqual, Opcode::IfBitsLess, Opcode::IfEqualConstant,
                                      Opcode::IfLessConstant, Opcode::IfEqual, Opcode::IfLess, Opcode::IfNextIteration},
                                     i.code);
    bool jumps = isTest || i.code == Opcode::Jump;
    if (isTest)
      beginsBlock.set(at + i.falseOffset);
    if (jumps)
      beginsBlock.set(at + i.trueOffset);
    if (jumps || i.code == Opcode::BeginOutcome || i.code == Opcode::Return)
      beginsBlock.set(at + 1);
  }
  beginsBlock.set(instructions.size());
  for (unsigned at : beginsBlock.set_bits())
    labels[at] = out.newLabel();
}

void X86Writer::emitCommonEntry() {
  for (const x86::Gp &saved : SavedRegisters)
    out.push(saved);
  out.mov(FramePointer, rdi);
  out.mov(RegisterFileBase, frameMember(offsetof(MachineFrame, registers)));
  out.mov(SourceStateBase, frameMember(offsetof(MachineFrame, state)));
  out.mov(SuccessorBase, frameMember(offsetof(MachineFrame, successor)));
  out.mov(AccessedBitsBase, frameMember(offsetof(MachineFrame, accessedBits)));
  out.xor_(WorkCounter, WorkCounter);
  out.call(rsi);
  out.add(frameMember(offsetof(MachineFrame, work)), WorkCounter);
  for (const x86::Gp &saved : llvm::reverse(SavedRegisters))
    out.pop(saved);
  out.ret();
}

void X86Writer::emitReturn(const Instruction &i) {
  out.mov(rax, virtualRegister(i.a));
  out.ret();
}

/// Emits code that records these bits as accessed. Clobbers rcx.
void X86Writer::emitRecordAccess(uint32_t word, uint64_t mask) {
  if (!recordsAccesses)
    return;
  out.mov(rcx, mask);
  out.or_(wordAt(AccessedBitsBase, word), rcx);
}

/// Emits the stub that runs a routine and caches its result. All CallCached instructions for the routine share the
/// stub, which leaves MachineFrame::cachedResults in rdx.
void X86Writer::emitCacheMissStub(size_t routine) {
  x86::Mem isExact = x86::byte_ptr(FramePointer, offsetof(MachineFrame, isExact));
  asmjit::Label end = out.newLabel();
  out.bind(cacheMissStubs[routine]);
  out.cmp(isExact, 0);
  out.je(end);
  out.add(WorkCounter, tuning::WorkOfPackedRoutineCall);
  out.call(labels[routineStarts[routine]]);
  out.mov(rdx, frameMember(offsetof(MachineFrame, cachedResults)));
  out.mov(wordAt(rdx, 2 * routine + 1), rax);
  out.movzx(rax, isExact);
  out.imul(rax, frameMember(offsetof(MachineFrame, epoch)));
  out.mov(wordAt(rdx, 2 * routine), rax);
  out.bind(end);
  out.ret();
}

void X86Writer::emitCachedCall(const Instruction &i) {
  x86::Mem epoch = wordAt(rdx, 2 * size_t(i.b)), value = wordAt(rdx, 2 * size_t(i.b) + 1);
  if (!cacheMissStubs[i.b].isValid())
    cacheMissStubs[i.b] = out.newLabel();
  asmjit::Label isStale = out.newLabel(), isKnown = out.newLabel();
  out.mov(rdx, frameMember(offsetof(MachineFrame, cachedResults)));
  out.mov(rax, epoch);
  for (uint64_t clocks = i.x; clocks != 0; clocks &= clocks - 1) {
    out.cmp(rax, wordAt(FramePointer, offsetof(MachineFrame, epochOfClockChange) / 8 + llvm::countr_zero(clocks)));
    out.jb(isStale);
  }
  out.cmp(rax, frameMember(offsetof(MachineFrame, epochOfLoad)));
  out.short_().jae(isKnown);
  out.bind(isStale);
  out.call(cacheMissStubs[i.b]);
  out.bind(isKnown);
  out.mov(rax, value);
  out.mov(virtualRegister(i.to), rax);
}

/// Emits code that advances a change clock, which invalidates the cached results that depend on it. Clobbers rax.
void X86Writer::emitClockAdvance(unsigned clock) {
  x86::Mem epoch = frameMember(offsetof(MachineFrame, epoch));
  out.mov(rax, epoch);
  out.inc(rax);
  out.mov(epoch, rax);
  out.mov(wordAt(FramePointer, offsetof(MachineFrame, epochOfClockChange) / 8 + clock), rax);
}

/// Emits an IfNextIteration. It calls the interpreter if the loop has a CandidateScan, for numbers beyond 32 bits, and
/// when the iteration limit is reached.
void X86Writer::emitNextIteration(const Instruction &i) {
  asmjit::Label isHard = out.newLabel();
  if (i.x == 0) {
    out.cmp(x86::byte_ptr(FramePointer, offsetof(MachineFrame, isExact)), 0);
    out.je(isHard);
    out.cmp(frameMember(offsetof(MachineFrame, iterationsLeft)), 0);
    out.jl(isHard);
    for (auto [number, own] : {std::pair(i.a, rax), std::pair(i.b, rdx)}) {
      out.movsxd(own, x86::dword_ptr(RegisterFileBase, static_cast<int32_t>(8 * number)));
      out.cmp(own, virtualRegister(number));
      out.jne(isHard);
    }
    out.cmp(rax, rdx);
    out.jg(labelAt(i.falseOffset));
    out.sub(frameMember(offsetof(MachineFrame, iterationsLeft)), i.y);
    out.mov(virtualRegister(i.to), rax);
    out.inc(rax);
    out.mov(virtualRegister(i.a), rax);
    emitClockAdvance(i.bits);
    out.jmp(labelAt(i.trueOffset));
  }
  out.bind(isHard);
  emitInterpreterCall(i);
  out.test(x86::al, x86::al);
  emitBranch(i, CondCode::kNotEqual);
}

void X86Writer::emitCall(const Instruction &i) {
  out.mov(rax, virtualRegister(i.a));
  out.mov(virtualRegister(i.x), rax);
  out.add(WorkCounter, tuning::WorkOfPackedRoutineCall);
  out.push(rdx); // Keeps the stack aligned.
  out.call(labels[routineStarts[i.b]]);
  out.pop(rdx);
  out.mov(virtualRegister(i.to), rax);
}

/// Emits an ApplyOperator. Only the operators that are common in loops get native code: addition, minimum, maximum, and
/// the division and remainder that decompose the position of a set member.
void X86Writer::emitOperator(const Instruction &i) {
  if (i.bits != 0 ||
      !llvm::is_contained({TermOp::Add, TermOp::Minimum, TermOp::Maximum, TermOp::Divide, TermOp::Remainder}, i.op))
    return emitInterpreterCall(i);
  out.mov(rax, virtualRegister(i.a));
  out.mov(rcx, virtualRegister(i.b));
  if (i.op == TermOp::Add) {
    out.add(rax, rcx);
    out.jo(slowPathLabel());
  } else if (i.op == TermOp::Minimum || i.op == TermOp::Maximum) {
    out.cmp(rcx, rax);
    out.cmov(i.op == TermOp::Minimum ? CondCode::kSignedLT : CondCode::kSignedGT, rax, rcx);
  } else {
    out.lea(rdx, qword_ptr(rcx, -1));
    out.or_(rdx, rax);
    out.shr(rdx, 31); // Gives 0 if the divisor is positive and a 32-bit division suffices.
    out.jnz(slowPathLabel());
    out.div(x86::ecx);
  }
  out.mov(virtualRegister(i.to), i.op == TermOp::Remainder ? rdx : rax);
}

/// Emits an operation with a constant operand. Clobbers rcx if the constant needs more than 32 bits.
void X86Writer::emitWithConstant(Id operation, const x86::Gp &target, int64_t constant) {
  if (llvm::isInt<32>(constant)) {
    out.emit(operation, target, constant);
  } else {
    out.mov(rcx, constant);
    out.emit(operation, target, rcx);
  }
}

void X86Writer::emitBranch(const Instruction &i, CondCode condition) {
  if (i.trueOffset == 1) {
    out.j(x86::negateCond(condition), labelAt(i.falseOffset));
    return;
  }
  out.j(condition, labelAt(i.trueOffset));
  if (i.falseOffset != 1)
    out.jmp(labelAt(i.falseOffset));
}

/// Returns the label of a slow path that interprets the current instruction, for an overflow or a value out of range.
/// The instruction must not have stored anything before jumping there.
asmjit::Label X86Writer::slowPathLabel() {
  if (slowPaths.empty() || slowPaths.back().first != instructionIndex)
    slowPaths.emplace_back(instructionIndex, out.newLabel());
  if (!labels[instructionIndex + 1].isValid())
    labels[instructionIndex + 1] = out.newLabel();
  return slowPaths.back().second;
}

void X86Writer::emitInterpreterCall(const Instruction &i) {
  out.mov(rdi, FramePointer);
  out.mov(rsi, asmjit::imm(&i));
  out.call(frameMember(offsetof(MachineFrame, interpret)));
}

void X86Writer::emitLoadBits(const Instruction &i) {
  out.mov(rax, i.x);
  if (recordsAccesses)
    out.or_(wordAt(AccessedBitsBase, i.b), rax);
  out.and_(rax, wordAt(SourceStateBase, i.b));
}

/// Emits code that points rdx to the BitField of an element, and loads its word index into rsi and its shift into rcx.
void X86Writer::emitFieldLookup(uint32_t index, size_t first, int64_t count) {
  out.mov(rdx, virtualRegister(index));
  emitWithConstant(Id::kIdCmp, rdx, count);
  out.jae(slowPathLabel());
  static_assert(llvm::isPowerOf2_64(sizeof(BitField)));
  out.shl(rdx, llvm::Log2_64(sizeof(BitField)));
  emitWithConstant(Id::kIdAdd, rdx, reinterpret_cast<intptr_t>(&layout.scalarFields[first]));
  out.mov(x86::esi, x86::dword_ptr(rdx, offsetof(BitField, word)));
  if (recordsAccesses) {
    out.mov(rcx, qword_ptr(rdx, offsetof(BitField, mask)));
    out.or_(qword_ptr(AccessedBitsBase, rsi, 3), rcx);
  }
  out.mov(x86::ecx, x86::dword_ptr(rdx, offsetof(BitField, shift)));
}

void X86Writer::emitReadElement(const Instruction &i) {
  emitFieldLookup(i.a, i.b, i.x);
  out.mov(rax, qword_ptr(SourceStateBase, rsi, 3));
  out.and_(rax, qword_ptr(rdx, offsetof(BitField, mask)));
  out.shr(rax, x86::cl);
  out.add(rax, qword_ptr(rdx, offsetof(BitField, domain.low)));
  out.mov(virtualRegister(i.to), rax);
}

void X86Writer::emitWriteField(const Instruction &i) {
  const BitField &field = layout.scalarFields[i.b];
  emitRecordAccess(field.word, field.mask);
  out.mov(rax, virtualRegister(i.a));
  emitWithConstant(Id::kIdSub, rax, field.domain.low);
  emitWithConstant(Id::kIdCmp, rax, field.domain.high - field.domain.low);
  out.ja(slowPathLabel());
  out.shl(rax, field.shift);
  out.mov(rdx, ~field.mask);
  out.and_(rdx, wordAt(SuccessorBase, field.word));
  out.or_(rax, rdx);
  out.mov(wordAt(SuccessorBase, field.word), rax);
}

void X86Writer::emitWriteElement(const Instruction &i) {
  emitFieldLookup(i.b, i.y, i.x);
  out.mov(rax, virtualRegister(i.a));
  out.cmp(rax, qword_ptr(rdx, offsetof(BitField, domain.high)));
  out.jg(slowPathLabel());
  out.sub(rax, qword_ptr(rdx, offsetof(BitField, domain.low)));
  out.jl(slowPathLabel());
  out.shl(rax, x86::cl);
  out.mov(rdx, qword_ptr(rdx, offsetof(BitField, mask)));
  out.not_(rdx);
  out.and_(rdx, qword_ptr(SuccessorBase, rsi, 3));
  out.or_(rax, rdx);
  out.mov(qword_ptr(SuccessorBase, rsi, 3), rax);
}

void X86Writer::emitScale(const Instruction &i) {
  out.mov(rax, virtualRegister(i.a));
  if (i.x != 1) {
    out.mov(rcx, i.x);
    out.imul(rax, rcx);
    out.jo(slowPathLabel());
  }
  if (i.y != 0) {
    emitWithConstant(Id::kIdAdd, rax, i.y);
    out.jo(slowPathLabel());
  }
  if (i.code == Opcode::ScaleAndAdd) {
    out.add(rax, virtualRegister(i.b));
    out.jo(slowPathLabel());
  }
  out.mov(virtualRegister(i.to), rax);
}

void X86Writer::emitBeginOutcome(const Instruction &i) {
  if (size_t words = layout.words(); words > tuning::MaxInlineStateCopyWords) {
    emitInterpreterCall(i);
    out.mov(SuccessorBase, frameMember(offsetof(MachineFrame, successor)));
  } else {
    out.mov(rdx, frameMember(offsetof(MachineFrame, nextOutcome)));
    out.mov(rax, i.x);
    out.mov(qword_ptr(rdx), rax);
    out.lea(SuccessorBase, wordAt(rdx, 1));
    for (size_t word = 0; word < words; ++word) {
      out.mov(rax, wordAt(SourceStateBase, word));
      out.mov(wordAt(SuccessorBase, word), rax);
    }
    out.mov(frameMember(offsetof(MachineFrame, successor)), SuccessorBase);
    out.add(frameMember(offsetof(MachineFrame, nextOutcome)), 8 * (words + 1));
  }
  out.dec(frameMember(offsetof(MachineFrame, outcomesLeft)));
  out.jnz(labelAt(1));
  emitReturn(i);
}

void X86Writer::emitInstruction(const Instruction &i) {
  switch (i.code) {
  case Opcode::Constant:
    out.mov(rax, i.x);
    out.mov(virtualRegister(i.to), rax);
    return;
  case Opcode::ReadField:
    emitLoadBits(i);
    out.shr(rax, i.bits);
    if (i.y != 0)
      emitWithConstant(Id::kIdAdd, rax, i.y);
    out.mov(virtualRegister(i.to), rax);
    return;
  case Opcode::ReadElement:
    return emitReadElement(i);
  case Opcode::Input:
    out.mov(rax, frameMember(offsetof(MachineFrame, inputs)));
    out.mov(rax, wordAt(rax, i.b));
    out.mov(virtualRegister(i.to), rax);
    return;
  case Opcode::CallCached:
    return emitCachedCall(i);
  case Opcode::Call:
    return emitCall(i);
  case Opcode::ApplyOperator:
    return emitOperator(i);
  case Opcode::Scale:
  case Opcode::ScaleAndAdd:
    return emitScale(i);
  case Opcode::Jump:
    out.jmp(labelAt(i.trueOffset));
    return;
  case Opcode::IfBitsEqual:
  case Opcode::IfBitsLess:
    emitLoadBits(i);
    emitWithConstant(Id::kIdCmp, rax, i.y);
    return emitBranch(i, i.code == Opcode::IfBitsEqual ? CondCode::kEqual : CondCode::kUnsignedLT);
  case Opcode::IfEqualConstant:
  case Opcode::IfLessConstant:
    out.mov(rax, virtualRegister(i.a));
    emitWithConstant(Id::kIdCmp, rax, i.x);
    return emitBranch(i, i.code == Opcode::IfEqualConstant ? CondCode::kEqual : CondCode::kSignedLT);
  case Opcode::IfEqual:
  case Opcode::IfLess:
    out.mov(rax, virtualRegister(i.a));
    out.cmp(rax, virtualRegister(i.b));
    return emitBranch(i, i.code == Opcode::IfEqual ? CondCode::kEqual : CondCode::kSignedLT);
  case Opcode::IfNextIteration:
    return emitNextIteration(i);
  case Opcode::SetLoopIndex:
    out.mov(rax, virtualRegister(i.a));
    out.mov(virtualRegister(i.to), rax);
    return emitClockAdvance(i.bits);
  case Opcode::BeginOutcome:
    return emitBeginOutcome(i);
  case Opcode::WriteBits:
    emitRecordAccess(i.b, i.x);
    out.mov(rax, ~i.x);
    out.and_(rax, wordAt(SuccessorBase, i.b));
    emitWithConstant(Id::kIdOr, rax, i.y);
    out.mov(wordAt(SuccessorBase, i.b), rax);
    return;
  case Opcode::WriteField:
    return emitWriteField(i);
  case Opcode::WriteElement:
    return emitWriteElement(i);
  case Opcode::Return:
    return emitReturn(i);
  default:
    return emitInterpreterCall(i);
  }
}

std::vector<size_t> X86Writer::run() {
  std::vector<size_t> offsets;
  // All entry points share the code that saves the registers, and pass it their routine's address in rsi.
  asmjit::Label common = out.newLabel();
  for (uint32_t start : routineStarts) {
    offsets.push_back(out.offset());
    out.lea(rsi, x86::ptr(labels[start]));
    out.jmp(common);
  }
  out.bind(common);
  emitCommonEntry();
  for (; instructionIndex < instructions.size(); ++instructionIndex) {
    if (labels[instructionIndex].isValid())
      out.bind(labels[instructionIndex]);
    if (beginsBlock[instructionIndex])
      out.add(WorkCounter, (beginsBlock.find_next(instructionIndex) - instructionIndex) *
                               (recordsAccesses ? tuning::WorkOfPackedInstruction : 1));
    emitInstruction(instructions[instructionIndex]);
  }
  for (auto [routine, label] : llvm::enumerate(cacheMissStubs))
    if (label.isValid())
      emitCacheMissStub(routine);
  for (const auto &[at, label] : slowPaths) {
    out.bind(label);
    emitInterpreterCall(instructions[at]);
    out.jmp(labels[at + 1]);
  }
  return hasFailed ? std::vector<size_t>() : offsets;
}

MachineCode makeMachineCode(llvm::ArrayRef<Instruction> instructions, llvm::ArrayRef<uint32_t> starts,
                            const PackedLayout &layout, bool recordsAccesses) {
  auto runtime = std::make_shared<asmjit::JitRuntime>();
  asmjit::CodeHolder holder;
  if (holder.init(runtime->environment()) != asmjit::kErrorOk)
    return {};
  std::vector<size_t> offsets = X86Writer(holder, instructions, starts, layout, recordsAccesses).run();
  char *base = nullptr;
  if (offsets.empty() || runtime->add(&base, &holder) != asmjit::kErrorOk)
    return {};
  MachineCode code{{}, runtime};
  for (size_t offset : offsets)
    code.routines.push_back(reinterpret_cast<int64_t (*)(MachineFrame *)>(base + offset));
  return code;
}

} // namespace tenon
