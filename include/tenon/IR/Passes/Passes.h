//===- tenon/IR/Passes/Passes.h - From checked code to steps over columns -===//
//
// docs/ir.md lists the passes.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_PASSES_H
#define TENON_IR_PASSES_PASSES_H

#include "tenon/IR/Code/Unit.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon::ir {

/// What the passes ask about the world around a component. Asking for a label also puts it into the alphabet.
class Ports {
public:
  struct Channel {
    uint32_t number = 0;
    DataType type;
  };
  virtual ~Ports() = default;

  /// Returns false after an error.
  virtual bool action(LabelId label, const Name &name) = 0;
  /// The end that a Send or a Receive uses, if the channel is declared.
  virtual std::optional<Channel> channel(LabelId label, const Stmt &use) = 0;
  /// Whether an action would clear a buffer, if an index of it were not outside of the declaration.
  virtual bool clearsUndeclared(LabelId label, const Name &name) = 0;
  /// The numbers that declared channels, or their clearings, have in the place of one part of a name.
  virtual std::optional<Interval> declaredIndices(const Name &name, size_t part) const = 0;
  /// The channel of an operation that is called. There is none after an error.
  virtual std::optional<uint32_t> operation(LabelId label, const Name &name) = 0;
  /// Whether some operation of this name assigns a variable that outlasts its call.
  virtual bool changesState(llvm::StringRef operation) const = 0;
};

struct PassContext {
  DiagnosticEngine &diagnostics;
  /// These may be null for code that names no action, channel or operation.
  LabelTable *labels = nullptr;
  Ports *ports = nullptr;
  /// A quantifier whose values take steps is always copied. Saved runs quote the steps of the copies.
  bool writesOutSteps = false;
};

struct Pass {
  Stage stage;
  llvm::StringRef name, description;
  /// Returns false after an error.
  bool (*run)(Unit &, const PassContext &);
};

/// In their order.
llvm::ArrayRef<Pass> allPasses();

/// Runs the passes that a unit has not had. It returns false after an error, such as a limit of
/// docs/semantics.md. A build with assertions verifies the unit before and after each.
bool runPasses(Unit &unit, const PassContext &context, llvm::function_ref<void()> afterEach = {});

/// The labels that a name means where the condition holds. That is null if the name has no data in it.
struct LabelCase {
  std::vector<LabelId> labels;
  ExprRef condition;
};

/// A name can stand for so many cases.
constexpr int64_t MaxLabelCases = 65536;

/// A case for each combination of the values that the bounds of the indices allow. If they are too many, there are
/// none, and `widest` becomes the index at which that shows. With `channels`, an int that has too many values takes
/// those of the declared channels, and a last case without labels has all others.
std::vector<LabelCase> casesOf(const Name &name, LabelTable &labels, ExprRef *widest = nullptr,
                               const Ports *channels = nullptr);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_PASSES_H
