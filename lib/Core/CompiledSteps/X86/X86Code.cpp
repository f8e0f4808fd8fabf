//===- X86Code.cpp - JIT compilation of packed code for x86-64 ------------===//
//
// Each instruction is translated separately, and the virtual registers stay in memory. The speedup comes from having no
// dispatch, and a native branch for each test. Each routine has an entry point with the System V calling convention.
// Calls between routines leave the processor's registers as they are.
//
//===----------------------------------------------------------------------===//

#include "../MachineCode.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MathExtras.h"

#include <asmjit/x86.h>

namespace tenon {
namespace {

namespace x86 = asmjit::x86;
using x86::CondCode, x86::Inst::Id, x86::qword_ptr, x86::rax, x86::rcx, x86::rdi, x86::rdx, x86::rsi;

constexpr x86::Gp FramePointer = x86::rbx, Registers = x86::r12, Before = x86::r13, After = x86::r14, Count = x86::r15,
                  Noted = x86::rbp;
/// The callee-saved registers. An even number of them, plus two return addresses, keeps the stack aligned within a
/// routine.
constexpr std::array SavedRegisters{FramePointer, Registers, Before, After, Count, Noted};

class X86Writer : asmjit::ErrorHandler {
public:
  X86Writer(asmjit::CodeHolder &holder, llvm::ArrayRef<Instruction> instructions, llvm::ArrayRef<uint32_t> starts,
            const PackedLayout &layout, bool recordsAccesses)
      : out(&holder), instructions(instructions), starts(starts), layout(layout), recordsAccesses(recordsAccesses) {
    out.setErrorHandler(this);
    labels.resize(instructions.size() + 1);
    refreshers.resize(starts.size());
    findBlocks();
  }
  /// Emits all code, and returns the offset of each routine's entry point. The result is empty after an error.
  std::vector<size_t> run();

private:
  void handleError(asmjit::Error, const char *, asmjit::BaseEmitter *) override { hasFailed = true; }
  static x86::Mem wordAt(const x86::Gp &base, size_t number) {
    return qword_ptr(base, static_cast<int32_t>(8 * number));
  }
  static x86::Mem valueOf(uint32_t number) { return wordAt(Registers, number); }
  static x86::Mem member(int32_t offset) { return qword_ptr(FramePointer, offset); }
  asmjit::Label labelAt(int32_t distance) const { return labels[position + distance]; }

  void findBlocks();
  void writeEntry();
  void writeRefresher(size_t routine);
  void note(uint32_t word, uint64_t mask);
  void demand(const Instruction &i);
  void tick(unsigned clock);
  void advance(const Instruction &i);
  void call(const Instruction &i);
  void operate(const Instruction &i);
  void leave(const Instruction &i);
  void withConstant(Id operation, const x86::Gp &target, int64_t constant);
  void branch(const Instruction &i, CondCode condition);
  asmjit::Label slowWay();
  void interpret(const Instruction &i);
  void loadBits(const Instruction &i);
  void findCell(uint32_t index, size_t first, int64_t count);
  void readElement(const Instruction &i);
  void writeCell(const Instruction &i);
  void writeElement(const Instruction &i);
  void scale(const Instruction &i);
  void open(const Instruction &i);
  void write(const Instruction &i);

  x86::Assembler out;
  llvm::ArrayRef<Instruction> instructions;
  llvm::ArrayRef<uint32_t> starts;
  const PackedLayout &layout;
  bool recordsAccesses;
  llvm::BitVector beginsBlock;           ///< The instructions that start a basic block.
  std::vector<asmjit::Label> labels;     ///< For each instruction, a label if it starts a block or follows a slow path.
  std::vector<asmjit::Label> refreshers; ///< For each routine that CallCached uses, the label of its emitCacheMissStub() code.
  std::vector<std::pair<size_t, asmjit::Label>> slowWays; ///< The slow paths, with their instructions' positions.
  size_t position = 0;
  bool hasFailed = false;
};

} // namespace

void X86Writer::findBlocks() {
  beginsBlock.resize(labels.size());
  for (uint32_t start : starts)
    beginsBlock.set(start);
  for (auto [at, i] : llvm::enumerate(instructions)) {
    bool isTest = llvm::is_contained({Opcode::IfBitsEqual, Opcode::IfBitsLess, Opcode::IfEqualTo, Opcode::IfLessThan,
                                      Opcode::IfEqual, Opcode::IfLess, Opcode::IfNext},
                                     i.code);
    bool jumps = isTest || i.code == Opcode::Jump;
    if (isTest)
      beginsBlock.set(at + i.no);
    if (jumps)
      beginsBlock.set(at + i.yes);
    if (jumps || i.code == Opcode::BeginOutcome || i.code == Opcode::Return)
      beginsBlock.set(at + 1);
  }
  beginsBlock.set(instructions.size());
  for (unsigned at : beginsBlock.set_bits())
    labels[at] = out.newLabel();
}

void X86Writer::writeEntry() {
  for (const x86::Gp &saved : SavedRegisters)
    out.push(saved);
  out.mov(FramePointer, rdi);
  out.mov(Registers, member(offsetof(MachineFrame, registers)));
  out.mov(Before, member(offsetof(MachineFrame, state)));
  out.mov(After, member(offsetof(MachineFrame, successor)));
  out.mov(Noted, member(offsetof(MachineFrame, accessedBits)));
  out.xor_(Count, Count);
  out.call(rsi);
  out.add(member(offsetof(MachineFrame, work)), Count);
  for (const x86::Gp &saved : llvm::reverse(SavedRegisters))
    out.pop(saved);
  out.ret();
}

void X86Writer::leave(const Instruction &i) {
  out.mov(rax, valueOf(i.a));
  out.ret();
}

/// Emits code that records these bits as accessed. Clobbers rcx.
void X86Writer::note(uint32_t word, uint64_t mask) {
  if (!recordsAccesses)
    return;
  out.mov(rcx, mask);
  out.or_(wordAt(Noted, word), rcx);
}

/// Emits the stub that runs a routine and caches its result. All CallCached instructions for the routine share the stub,
/// which leaves MachineFrame::cachedResults in rdx.
void X86Writer::writeRefresher(size_t routine) {
  x86::Mem isExact = x86::byte_ptr(FramePointer, offsetof(MachineFrame, isExact));
  asmjit::Label end = out.newLabel();
  out.bind(refreshers[routine]);
  out.cmp(isExact, 0);
  out.je(end);
  out.add(Count, WorkOfRoutine);
  out.call(labels[starts[routine]]);
  out.mov(rdx, member(offsetof(MachineFrame, known)));
  out.mov(wordAt(rdx, 2 * routine + 1), rax);
  out.movzx(rax, isExact);
  out.imul(rax, member(offsetof(MachineFrame, epoch)));
  out.mov(wordAt(rdx, 2 * routine), rax);
  out.bind(end);
  out.ret();
}

void X86Writer::demand(const Instruction &i) {
  x86::Mem epoch = wordAt(rdx, 2 * size_t(i.b)), value = wordAt(rdx, 2 * size_t(i.b) + 1);
  if (!refreshers[i.b].isValid())
    refreshers[i.b] = out.newLabel();
  asmjit::Label isStale = out.newLabel(), isKnown = out.newLabel();
  out.mov(rdx, member(offsetof(MachineFrame, known)));
  out.mov(rax, epoch);
  for (uint64_t clocks = i.x; clocks != 0; clocks &= clocks - 1) {
    out.cmp(rax, wordAt(FramePointer, offsetof(MachineFrame, changedAt) / 8 + llvm::countr_zero(clocks)));
    out.jb(isStale);
  }
  out.cmp(rax, member(offsetof(MachineFrame, loadedAt)));
  out.short_().jae(isKnown);
  out.bind(isStale);
  out.call(refreshers[i.b]);
  out.bind(isKnown);
  out.mov(rax, value);
  out.mov(valueOf(i.to), rax);
}

/// Emits code that advances a change clock, which invalidates the cached results that depend on it. Clobbers rax.
void X86Writer::tick(unsigned clock) {
  x86::Mem epoch = member(offsetof(MachineFrame, epoch));
  out.mov(rax, epoch);
  out.inc(rax);
  out.mov(epoch, rax);
  out.mov(wordAt(FramePointer, offsetof(MachineFrame, changedAt) / 8 + clock), rax);
}

/// Emits an IfNextIteration. It calls the interpreter if the loop has a CandidateScan, for numbers beyond 32 bits, and
/// when the iteration limit is reached.
void X86Writer::advance(const Instruction &i) {
  asmjit::Label isHard = out.newLabel();
  if (i.x == 0) {
    out.cmp(x86::byte_ptr(FramePointer, offsetof(MachineFrame, isExact)), 0);
    out.je(isHard);
    out.cmp(member(offsetof(MachineFrame, iterationsLeft)), 0);
    out.jl(isHard);
    for (auto [number, own] : {std::pair(i.a, rax), std::pair(i.b, rdx)}) {
      out.movsxd(own, x86::dword_ptr(Registers, static_cast<int32_t>(8 * number)));
      out.cmp(own, valueOf(number));
      out.jne(isHard);
    }
    out.cmp(rax, rdx);
    out.jg(labelAt(i.no));
    out.sub(member(offsetof(MachineFrame, iterationsLeft)), i.y);
    out.mov(valueOf(i.to), rax);
    out.inc(rax);
    out.mov(valueOf(i.a), rax);
    tick(i.bits);
    out.jmp(labelAt(i.yes));
  }
  out.bind(isHard);
  interpret(i);
  out.test(x86::al, x86::al);
  branch(i, CondCode::kNotEqual);
}

void X86Writer::call(const Instruction &i) {
  out.mov(rax, valueOf(i.a));
  out.mov(valueOf(i.x), rax);
  out.add(Count, WorkOfRoutine);
  out.push(rdx); // Keeps the stack aligned.
  out.call(labels[starts[i.b]]);
  out.pop(rdx);
  out.mov(valueOf(i.to), rax);
}

/// Emits an ApplyOperator. Only the operators that are common in loops get native code: addition, minimum, maximum, and
/// the division and remainder that decompose the position of a set member.
void X86Writer::operate(const Instruction &i) {
  if (i.bits != 0 ||
      !llvm::is_contained({TermOp::Add, TermOp::Minimum, TermOp::Maximum, TermOp::Divide, TermOp::Remainder}, i.op))
    return interpret(i);
  out.mov(rax, valueOf(i.a));
  out.mov(rcx, valueOf(i.b));
  if (i.op == TermOp::Add) {
    out.add(rax, rcx);
    out.jo(slowWay());
  } else if (i.op == TermOp::Minimum || i.op == TermOp::Maximum) {
    out.cmp(rcx, rax);
    out.cmov(i.op == TermOp::Minimum ? CondCode::kSignedLT : CondCode::kSignedGT, rax, rcx);
  } else {
    out.lea(rdx, qword_ptr(rcx, -1));
    out.or_(rdx, rax);
    out.shr(rdx, 31); // Gives 0 if the divisor is positive and a 32-bit division suffices.
    out.jnz(slowWay());
    out.div(x86::ecx);
  }
  out.mov(valueOf(i.to), i.op == TermOp::Remainder ? rdx : rax);
}

/// Emits an operation with a constant operand. Clobbers rcx if the constant needs more than 32 bits.
void X86Writer::withConstant(Id operation, const x86::Gp &target, int64_t constant) {
  if (llvm::isInt<32>(constant)) {
    out.emit(operation, target, constant);
  } else {
    out.mov(rcx, constant);
    out.emit(operation, target, rcx);
  }
}

void X86Writer::branch(const Instruction &i, CondCode condition) {
  if (i.yes == 1) {
    out.j(x86::negateCond(condition), labelAt(i.no));
    return;
  }
  out.j(condition, labelAt(i.yes));
  if (i.no != 1)
    out.jmp(labelAt(i.no));
}

/// Returns the label of a slow path that interprets the current instruction, for an overflow or a value out of range.
/// The instruction must not have stored anything before jumping there.
asmjit::Label X86Writer::slowWay() {
  if (slowWays.empty() || slowWays.back().first != position)
    slowWays.emplace_back(position, out.newLabel());
  if (!labels[position + 1].isValid())
    labels[position + 1] = out.newLabel();
  return slowWays.back().second;
}

void X86Writer::interpret(const Instruction &i) {
  out.mov(rdi, FramePointer);
  out.mov(rsi, asmjit::imm(&i));
  out.call(member(offsetof(MachineFrame, interpret)));
}

void X86Writer::loadBits(const Instruction &i) {
  out.mov(rax, i.x);
  if (recordsAccesses)
    out.or_(wordAt(Noted, i.b), rax);
  out.and_(rax, wordAt(Before, i.b));
}

/// Emits code that points rdx to the BitField of an element, and loads its word index into rsi and its shift into rcx.
void X86Writer::findCell(uint32_t index, size_t first, int64_t count) {
  out.mov(rdx, valueOf(index));
  withConstant(Id::kIdCmp, rdx, count);
  out.jae(slowWay());
  static_assert(llvm::isPowerOf2_64(sizeof(BitField)));
  out.shl(rdx, llvm::Log2_64(sizeof(BitField)));
  withConstant(Id::kIdAdd, rdx, reinterpret_cast<intptr_t>(&layout.cells[first]));
  out.mov(x86::esi, x86::dword_ptr(rdx, offsetof(BitField, word)));
  if (recordsAccesses) {
    out.mov(rcx, qword_ptr(rdx, offsetof(BitField, mask)));
    out.or_(qword_ptr(Noted, rsi, 3), rcx);
  }
  out.mov(x86::ecx, x86::dword_ptr(rdx, offsetof(BitField, shift)));
}

void X86Writer::readElement(const Instruction &i) {
  findCell(i.a, i.b, i.x);
  out.mov(rax, qword_ptr(Before, rsi, 3));
  out.and_(rax, qword_ptr(rdx, offsetof(BitField, mask)));
  out.shr(rax, x86::cl);
  out.add(rax, qword_ptr(rdx, offsetof(BitField, domain.low)));
  out.mov(valueOf(i.to), rax);
}

void X86Writer::writeCell(const Instruction &i) {
  const BitField &field = layout.cells[i.b];
  note(field.word, field.mask);
  out.mov(rax, valueOf(i.a));
  withConstant(Id::kIdSub, rax, field.domain.low);
  withConstant(Id::kIdCmp, rax, field.domain.high - field.domain.low);
  out.ja(slowWay());
  out.shl(rax, field.shift);
  out.mov(rdx, ~field.mask);
  out.and_(rdx, wordAt(After, field.word));
  out.or_(rax, rdx);
  out.mov(wordAt(After, field.word), rax);
}

void X86Writer::writeElement(const Instruction &i) {
  findCell(i.b, i.y, i.x);
  out.mov(rax, valueOf(i.a));
  out.cmp(rax, qword_ptr(rdx, offsetof(BitField, domain.high)));
  out.jg(slowWay());
  out.sub(rax, qword_ptr(rdx, offsetof(BitField, domain.low)));
  out.jl(slowWay());
  out.shl(rax, x86::cl);
  out.mov(rdx, qword_ptr(rdx, offsetof(BitField, mask)));
  out.not_(rdx);
  out.and_(rdx, qword_ptr(After, rsi, 3));
  out.or_(rax, rdx);
  out.mov(qword_ptr(After, rsi, 3), rax);
}

void X86Writer::scale(const Instruction &i) {
  out.mov(rax, valueOf(i.a));
  if (i.x != 1) {
    out.mov(rcx, i.x);
    out.imul(rax, rcx);
    out.jo(slowWay());
  }
  if (i.y != 0) {
    withConstant(Id::kIdAdd, rax, i.y);
    out.jo(slowWay());
  }
  if (i.code == Opcode::ScaleAndAdd) {
    out.add(rax, valueOf(i.b));
    out.jo(slowWay());
  }
  out.mov(valueOf(i.to), rax);
}

void X86Writer::open(const Instruction &i) {
  constexpr size_t ShortState = 16;
  if (size_t words = layout.words(); words > ShortState) {
    interpret(i);
    out.mov(After, member(offsetof(MachineFrame, successor)));
  } else {
    out.mov(rdx, member(offsetof(MachineFrame, nextOutcome)));
    out.mov(rax, i.x);
    out.mov(qword_ptr(rdx), rax);
    out.lea(After, wordAt(rdx, 1));
    for (size_t word = 0; word < words; ++word) {
      out.mov(rax, wordAt(Before, word));
      out.mov(wordAt(After, word), rax);
    }
    out.mov(member(offsetof(MachineFrame, successor)), After);
    out.add(member(offsetof(MachineFrame, nextOutcome)), 8 * (words + 1));
  }
  out.dec(member(offsetof(MachineFrame, outcomesLeft)));
  out.jnz(labelAt(1));
  leave(i);
}

void X86Writer::write(const Instruction &i) {
  switch (i.code) {
  case Opcode::Constant:
    out.mov(rax, i.x);
    out.mov(valueOf(i.to), rax);
    return;
  case Opcode::Cell:
    loadBits(i);
    out.shr(rax, i.bits);
    if (i.y != 0)
      withConstant(Id::kIdAdd, rax, i.y);
    out.mov(valueOf(i.to), rax);
    return;
  case Opcode::Element:
    return readElement(i);
  case Opcode::Input:
    out.mov(rax, member(offsetof(MachineFrame, inputs)));
    out.mov(rax, wordAt(rax, i.b));
    out.mov(valueOf(i.to), rax);
    return;
  case Opcode::Demand:
    return demand(i);
  case Opcode::Call:
    return call(i);
  case Opcode::Operate:
    return operate(i);
  case Opcode::Scale:
  case Opcode::ScaleAndAdd:
    return scale(i);
  case Opcode::Jump:
    out.jmp(labelAt(i.yes));
    return;
  case Opcode::IfBitsEqual:
  case Opcode::IfBitsLess:
    loadBits(i);
    withConstant(Id::kIdCmp, rax, i.y);
    return branch(i, i.code == Opcode::IfBitsEqual ? CondCode::kEqual : CondCode::kUnsignedLT);
  case Opcode::IfEqualTo:
  case Opcode::IfLessThan:
    out.mov(rax, valueOf(i.a));
    withConstant(Id::kIdCmp, rax, i.x);
    return branch(i, i.code == Opcode::IfEqualTo ? CondCode::kEqual : CondCode::kSignedLT);
  case Opcode::IfEqual:
  case Opcode::IfLess:
    out.mov(rax, valueOf(i.a));
    out.cmp(rax, valueOf(i.b));
    return branch(i, i.code == Opcode::IfEqual ? CondCode::kEqual : CondCode::kSignedLT);
  case Opcode::IfNext:
    return advance(i);
  case Opcode::SetIndex:
    out.mov(rax, valueOf(i.a));
    out.mov(valueOf(i.to), rax);
    return tick(i.bits);
  case Opcode::BeginOutcome:
    return open(i);
  case Opcode::WriteBits:
    note(i.b, i.x);
    out.mov(rax, ~i.x);
    out.and_(rax, wordAt(After, i.b));
    withConstant(Id::kIdOr, rax, i.y);
    out.mov(wordAt(After, i.b), rax);
    return;
  case Opcode::WriteCell:
    return writeCell(i);
  case Opcode::WriteElement:
    return writeElement(i);
  case Opcode::Return:
    return leave(i);
  default:
    return interpret(i);
  }
}

std::vector<size_t> X86Writer::run() {
  std::vector<size_t> offsets;
  // All entry points share the code that saves the registers, and pass it their routine's address in rsi.
  asmjit::Label common = out.newLabel();
  for (uint32_t start : starts) {
    offsets.push_back(out.offset());
    out.lea(rsi, x86::ptr(labels[start]));
    out.jmp(common);
  }
  out.bind(common);
  writeEntry();
  for (; position < instructions.size(); ++position) {
    if (labels[position].isValid())
      out.bind(labels[position]);
    if (beginsBlock[position])
      out.add(Count, (beginsBlock.find_next(position) - position) * (recordsAccesses ? WorkOfInstruction : 1));
    write(instructions[position]);
  }
  for (auto [routine, label] : llvm::enumerate(refreshers))
    if (label.isValid())
      writeRefresher(routine);
  for (const auto &[at, label] : slowWays) {
    out.bind(label);
    interpret(instructions[at]);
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
