//===- tenon/IR/Passes/Passes.h - The pipeline of lowering passes ---------===//
//
// docs/ir.md lists the passes.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_PASSES_H
#define TENON_IR_PASSES_PASSES_H

#include "tenon/IR/Code/Unit.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon::ir {

/// Resolves a component's actions, channels and operations for the passes. Resolving a label adds it to the alphabet.
class Ports {
public:
  struct Channel {
    uint32_t number = 0;
    DataType type;
  };
  virtual ~Ports() = default;

  /// Registers a plain action. Returns false after an error.
  virtual bool registerAction(LabelId label, const Name &name) = 0;
  /// Returns the channel end that a Send or a Receive uses, if the channel is declared.
  virtual std::optional<Channel> resolveChannel(LabelId label, const Stmt &use) = 0;
  /// Returns true if an action such as `c[5].clear` would clear a channel's buffer, but no channel is declared for its
  /// index.
  virtual bool clearsUndeclaredBuffer(LabelId label, const Name &name) = 0;
  /// Returns the range of the indices that the declared channels, or their `clear` actions, have at position `part` of
  /// a name: 0 to 3 for the index of `c[i]` after `channel c[0..3]`.
  virtual std::optional<Interval> declaredIndices(const Name &name, size_t part) const = 0;
  /// Returns the channel of a called operation, or nothing after an error.
  virtual std::optional<uint32_t> resolveOperation(LabelId label, const Name &name) = 0;
  /// Returns true if some operation of this name assigns a variable that outlives the call.
  virtual bool operationChangesState(llvm::StringRef operation) const = 0;
};

struct PassContext {
  DiagnosticEngine &diagnostics;
  /// `labels` and `ports` may be null for code that names no action, channel or operation.
  LabelTable *labels = nullptr;
  Ports *ports = nullptr;
  /// True to always unroll a quantifier whose body takes steps, instead of making it a loop. Replaying a saved run may
  /// need this, because the run quotes the steps of the unrolled form.
  bool unrollsStepQuantifiers = false;
};

struct Pass {
  Stage stage;
  llvm::StringRef name, description;
  /// Returns false after an error.
  bool (*run)(Unit &, const PassContext &);
};

/// Returns the passes in the order in which they run.
llvm::ArrayRef<Pass> allPasses();

/// Runs the remaining passes on a unit. Returns false after an error, such as exceeding a limit in docs/semantics.md. A
/// build with assertions verifies the unit before and after each pass.
bool runPasses(Unit &unit, const PassContext &context, llvm::function_ref<void()> afterEach = {});

/// One case of a name with variable indices, such as `c.2` under the condition `i == 2` for `c[i]`. The condition is
/// null if the name has no such index.
struct LabelCase {
  std::vector<LabelId> labels;
  ExprRef condition;
};

/// The maximum number of cases that one name can expand to.
constexpr int64_t MaxLabelCases = 65536;

/// Returns a case for each combination of index values that their bounds allow. Above MaxLabelCases, returns none and
/// sets `widest` to the index that exceeded the limit. If `channels` is given, an int index with too many values takes
/// only the values of the declared channels, and a final case without labels covers the rest.
std::vector<LabelCase> labelCasesOf(const Name &name, LabelTable &labels, ExprRef *widest = nullptr,
                                    const Ports *channels = nullptr);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_PASSES_H
