//===- tenon/IR/Passes/Builtins.h - The code of the built-in calls --------===//
//
// Each of these makes a Call of a function of its own, so the passes treat its arguments and its result like those of
// any call. A trace shows its steps as the text at `range`. docs/semantics.md says what they mean.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_BUILTINS_H
#define TENON_IR_PASSES_BUILTINS_H

#include "tenon/IR/Code/Unit.h"

namespace tenon::ir {

/// A component can start so many threads, with those that they start in turn.
constexpr size_t MaxThreads = 255;
/// A function with a reference is taken to have these effects, since it may change a variable of its caller.
constexpr Effects EffectsOfLending{Effects::Acts | Effects::HasSteps | Effects::MayVary};

/// The type of a handle. Its least value names no thread.
DataType threadType();
/// The type of a condition variable, on which so many threads can sleep at once.
DataType condType(uint32_t sleepers);
/// Makes a mutex of a variable whose scalars are bools, and else a condition variable. Arrays make several.
VariableRef newMutexOrCond(Variable variable, uint32_t sleepers);
/// The condition variable that a mutex has of its own.
ExprRef condOf(const ExprRef &mutex);

/// A place as a function sees it that gets it by reference. Its indices become arguments, so they are evaluated once.
ExprRef passPlace(const ExprRef &place, std::vector<ExprRef> &arguments, std::vector<VariableRef> &parameters);

ExprRef compareAndSet(const ExprRef &place, const ExprRef &expected, const ExprRef &value, llvm::SMRange range);
/// It stores the value, or the result of `op` on the old value and this one. It gives the old value.
ExprRef fetchAndStore(const ExprRef &place, std::optional<Op> op, const ExprRef &value, llvm::SMRange range);
/// An `exchange` whose result is dropped. Its read can race, but the step counts as a plain write.
ExprRef storeAtomically(const ExprRef &place, const ExprRef &value, llvm::SMRange range);
/// `y = e` within another assignment. It is a plain store, and gives the stored value without reading it again.
ExprRef storeAndGive(const ExprRef &place, const ExprRef &value, llvm::SMRange range);
/// `x++` and `++x`, with Add or Subtract. A shared x is read in one step, and written in another.
ExprRef countOne(const ExprRef &place, Op op, bool givesOld, llvm::SMRange range);
/// Any value of a Span or of Every that avoids the gaps of `type`.
ExprRef anyOf(const ExprRef &domain, DataType type, llvm::SMRange range);

/// If `cond` is null, it is that of the mutex.
ExprRef waitOn(const ExprRef &cond, const ExprRef &mutex, llvm::SMRange range);
ExprRef wake(const ExprRef &cond, bool wakesAll, llvm::SMRange range);

/// `parameters` is the target of the Spawn.
ExprRef spawnOf(llvm::StringRef component, const ExprRef &parameters, llvm::ArrayRef<ExprRef> arguments,
                llvm::SMRange range);
/// Without a handle, it waits for all threads that this one has started.
ExprRef joinOf(const ExprRef &handle, llvm::SMRange range);
/// Gives a checked unit the first and the last step of a thread. `parameters` has a variable for each argument that
/// is passed.
void linkToParent(Unit &unit, const ThreadLinks &links, llvm::ArrayRef<VariableRef> parameters, llvm::SMRange range);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_BUILTINS_H
