//===- StepWriter.h - Statements into the steps of an automaton -----------===//
//
// Steps are as long as they can be, because each state costs the provers an invariant. One ends at the head of a loop,
// before its second input, before its second access that another thread could notice, and where branches multiply.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_STEPWRITER_H
#define TENON_LIB_C_LOWER_STEPWRITER_H

#include "Findings.h"

#include "tenon/C/Lower/Translation.h"

namespace tenon::seq::lowering {

/// The steps that have begun and lead to one point of the program. There are none if no run gets there.
struct Flow {
  struct Way {
    uint32_t from = 0;
    std::vector<ir::StmtRef> statements = {};
  };

  /// The constant that a slot has here, or null.
  ExprRef constantIn(const Slot &slot) const;
  void join(Flow other);

  std::vector<Way> ways;
  llvm::DenseMap<const Slot *, ExprRef> constants{}; ///< A slot that is not listed is as at the start.
  bool hasInput = false, hasAccess = false;
  unsigned atomicDepth = 0;    ///< So many atomic sections are open.
  bool hasMixedDepths = false; ///< The ways do not agree on that.
};

class StepWriter {
public:
  StepWriter(const TranslationOptions &options, Translation &result) : options(options), result(result) {}

  bool isReached() const { return !flow.ways.empty() && !result.obstacle; }
  /// Whether a thread may have been started by now.
  bool hasThreads() const { return result.units.size() > 1; }
  /// Gives the translation up because of something at `place`.
  void decline(llvm::StringRef what);

  /// Begins a unit at its first state, with the constants of the present flow.
  void beginUnit(std::string name);
  void finishUnit();

  void store(const ExprRef &target, const ExprRef &value);
  /// A variable for an intermediate result. It becomes a part of the state only if another step reads it.
  ExprRef newTemporary(DataType type = {});
  /// An expression that keeps the present value of this one.
  ExprRef keep(const ExprRef &value);
  Value keep(const Value &value) { return {keep(value.expr), value.targets}; }
  /// An expression for the same value that is cheap to repeat.
  ExprRef abbreviate(const ExprRef &value) { return value->operands.empty() ? value : keep(value); }
  ExprRef receive(Intake intake);

  /// The step goes to ERROR unless the condition holds.
  void check(const ExprRef &condition);
  /// Checks what only an optimistic translation takes for granted.
  void relyOn(const ExprRef &condition);
  /// Checks the condition if `isRequired` or if the translation is optimistic. Returns what is still open of it.
  ExprRef expect(const ExprRef &condition, bool isRequired = false);
  /// The step is possible only if the condition holds.
  void assume(const ExprRef &condition);

  /// Goes on where the condition holds, and returns the flow in which it does not.
  Flow branch(const ExprRef &condition);
  Flow takeFlow() { return std::exchange(flow, {}); }
  /// Ends the steps in a new state, and goes on from there.
  uint32_t cut(llvm::SMRange loop = {});
  void jumpTo(uint32_t state);
  /// The thread does nothing more in this flow.
  void halt(Flow ended);

  void beginAtomic();
  void endAtomic();
  /// What follows is one access, however many slots it uses.
  void beginAccess() { isAccessNew = true; }
  /// That access uses a contested slot.
  void noteContest();

  const TranslationOptions &options;
  Flow flow;
  uint32_t unit = 0;
  ExprRef guard = ir::truth(true); ///< Checks and assumptions count only where this holds.
  llvm::SMRange place;             ///< The innermost statement or call that the user has written.

private:
  void add(const ir::StmtRef &statement);
  std::vector<ir::State> &states() { return result.units[unit].states; }

  Translation &result;
  llvm::DenseMap<const ir::Variable *, std::shared_ptr<ir::Variable>> temporaries;
  bool isAccessNew = false;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_STEPWRITER_H
