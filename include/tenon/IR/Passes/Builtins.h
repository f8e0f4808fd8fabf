//===- tenon/IR/Passes/Builtins.h - The code of the built-in calls --------===//
//
// Each builder returns a Call of a generated function, so the passes treat its arguments and result like those of any
// call. A trace shows its steps as the source text at `range`. docs/semantics.md defines the built-in calls.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_BUILTINS_H
#define TENON_IR_PASSES_BUILTINS_H

#include "tenon/IR/Code/Unit.h"

namespace tenon::ir {

/// The maximum number of threads that a component can start, directly or indirectly.
constexpr size_t MaxThreads = 255;
/// The effects assumed for a function with a reference parameter, since it may change a variable of its caller.
constexpr Effects ReferenceCallEffects{Effects::HasSideEffects | Effects::HasSteps | Effects::MayDifferWhenRepeated};

/// Returns the type of a thread handle. Its first value, `none`, means no thread.
DataType threadType();
/// Returns the type of a condition variable on which up to `sleepers` threads can wait at once.
DataType condType(uint32_t sleepers);
/// Creates a mutex if the variable's type is bool, and otherwise a condition variable. An array type gives an array of
/// them.
VariableRef newMutexOrCond(Variable variable, uint32_t sleepers);
/// Returns the built-in condition variable of a mutex.
ExprRef builtinCondOf(const ExprRef &mutex);

/// Returns the expression by which a callee refers to a reference argument such as `a[i]`. Appends the indices to
/// `arguments` and `parameters`, so that they are evaluated only once.
ExprRef passByReference(const ExprRef &place, std::vector<ExprRef> &arguments, std::vector<VariableRef> &parameters);

ExprRef compareAndSet(const ExprRef &place, const ExprRef &expected, const ExprRef &value, llvm::SMRange range);
/// Builds an atomic exchange or, with `op`, a fetch-and-op such as fetch-and-add. The call returns the old value.
ExprRef fetchAndStore(const ExprRef &place, std::optional<Op> op, const ExprRef &value, llvm::SMRange range);
/// Builds an atomic store: an `exchange` whose result is dropped. Only race detection sees its read. Everything else
/// treats it as a plain write.
ExprRef storeAtomically(const ExprRef &place, const ExprRef &value, llvm::SMRange range);
/// Implements `y = e` inside another assignment: a plain store that yields the stored value without reading it again.
ExprRef storeAndYield(const ExprRef &place, const ExprRef &value, llvm::SMRange range);
/// Implements `x++` and `++x`, or `--` with Subtract. A shared x is read in one step, and written in another.
ExprRef incrementOrDecrement(const ExprRef &place, Op op, bool givesOld, llvm::SMRange range);
/// Builds a call that nondeterministically chooses a value from `domain`, a Span or AllValues. For a C-style `enum`, it
/// chooses only enumerators.
ExprRef arbitraryValueOf(const ExprRef &domain, DataType type, llvm::SMRange range);

/// Builds a wait on a condition variable. If `cond` is null, waits on the mutex's built-in condition variable.
ExprRef waitOn(const ExprRef &cond, const ExprRef &mutex, llvm::SMRange range);
ExprRef signalCond(const ExprRef &cond, bool wakesAll, llvm::SMRange range);

/// Builds a `spawn`. `parameters` is a Tuple of the component's parameters, and becomes the target of the Spawn.
ExprRef spawnCall(llvm::StringRef component, const ExprRef &parameters, llvm::ArrayRef<ExprRef> arguments,
                  llvm::SMRange range);
/// Waits for a thread or, if `handle` is null, for all threads that the caller has started.
ExprRef joinThreadCall(const ExprRef &handle, llvm::SMRange range);
/// Adds to a spawned thread the step that waits for its `spawn`, and the step that signals its end. `parameters` has a
/// variable for each argument that is passed at run time.
void addStartAndFinishSteps(Unit &unit, const ThreadLinks &links, llvm::ArrayRef<VariableRef> parameters,
                            llvm::SMRange range);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_BUILTINS_H
