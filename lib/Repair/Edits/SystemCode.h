//===- SystemCode.h - The steps and operations of a whole system ----------===//

#ifndef TENON_LIB_REPAIR_EDITS_SYSTEMCODE_H
#define TENON_LIB_REPAIR_EDITS_SYSTEMCODE_H

#include "CodeContents.h"
#include "EditText.h"
#include "LockRoles.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/SetVector.h"

#include <deque>
#include <map>

namespace tenon {

/// A step without its guard, which is either written in the model or could be inserted by an edit.
struct StepSummary {
  /// Compound is any step that is not a simple statement or action. Such a step has no text, and has a `key` only if it
  /// is an `assume`.
  enum class Kind { Compound, Action, Message, Call, Store, Atomic, Jump };
  Kind kind = Kind::Compound;
  /// The two parts of the step's text without comments, such as `cond[i].` and `signal()`.
  std::string labelPrefix = {}, textAfterPrefix = {};
  llvm::StringRef baseName = {};       ///< The name of the action, channel or callee, such as `signal`.
  bool isCallWithoutArguments = false; ///< True for a call without arguments.
  bool hasAssignment = false, hasSendOrReceive = false;
  /// The normalizedCodeOf() the whole text, and of `textAfterPrefix`.
  llvm::StringRef key = {}, keyWithoutPrefix = {};
  llvm::StringRef assignedVariable = {}; ///< The variable that a receive or an inserted store changes.
  std::string value = {};                ///< The value of an inserted store or send.
  /// True if the step may affect an alphabet even where it is unreachable. That is so if it has an action or a message,
  /// possibly in a function that it calls, or if it assigns a parameter, which then no longer is a constant in labels.
  bool affectsAlphabet = true;

  std::string text() const { return labelPrefix + textAfterPrefix; }
  bool receives() const { return kind == Kind::Message && !assignedVariable.empty(); }
  bool assignsOrCommunicates() const { return hasAssignment || hasSendOrReceive; }
};

/// The analysis of a step that is written in the model.
struct AnalyzedStep : StepSummary {
  std::optional<ast::SimpleStatement> simpleStatement; ///< Set for an action, a message, a call and a store.
  CodeContents contents; ///< The names, calls and statements in the step. Like `effects`, they include the guard.
  Effects effects;

  bool usesSharedVariables() const { return effects.readsShared || effects.writesShared; }
  /// Returns true if the step can be part of an atomic step. An endless step cannot, nor can one with both a loop and a
  /// choice, whose paths would multiply in each iteration.
  bool canBeAtomic() const;
  /// Returns the callee of `f(x)` or of `y = f(x)`, and null for other steps.
  const ast::LabelElement *callee() const;
};

/// The outlines and step analyses of all definitions of a system, computed once and shared by all edits.
class SystemCode {
public:
  explicit SystemCode(const EditContext &editContext);

  const AnalyzedStep &operator[](const Outline::Step &step) const { return analysisOfStep.at(&step); }
  /// Returns the step with `key` and `keyWithoutPrefix` computed from its text.
  StepSummary withKeys(StepSummary step) const;
  /// Returns true if the definition is in the edited file. Edits do not copy code from the library.
  bool isInEditedFile(const Outline &outline) const;
  bool hasStep(const StepSummary &step) const { return sequencesByStepKey.contains(step.key); }

  /// Returns true if an expression has neither variables nor calls.
  bool isConstant(const ast::Expr &value) const {
    return meanings.isConstant(value) && CodeContents(&value).calls.empty();
  }
  /// Returns true if code with these effects may affect an alphabet even where it is unreachable.
  bool affectsAlphabet(const Effects &ofCode) const;

  struct Operation {
    const ast::FunctionStatement *function;
    const ast::Definition *provider;
    bool operator==(const Operation &) const = default;
  };
  /// Returns all operations of the components that define an operation with this name.
  std::vector<Operation> operationsOfSameProvider(llvm::StringRef operation) const;

  /// Returns evidence for replacing the `count` steps from `at` with `steps`, such as "line 4 has the same sequence".
  /// Empty unless the replacement increases the number of adjacent pairs of steps that also occur elsewhere.
  std::string describeTypoEvidence(const Outline::StepSequence &sequence, size_t at, size_t count,
                                   llvm::ArrayRef<const StepSummary *> steps) const;
  /// Returns how many steps of `sequence` would be on the wrong side of `step` if it were inserted at `at`. A step is
  /// on the wrong side if other sequences have the two only in the opposite order.
  size_t countMisorderedSteps(const Outline::StepSequence &sequence, size_t at, const StepSummary &step) const;
  /// Returns true if another sequence has these two actions next to each other, possibly with other indices.
  bool areAdjacentElsewhere(const Outline::StepSequence &sequence, const StepSummary &first,
                            const StepSummary &second) const;

  /// Returns a name like `base` that the file does not have.
  std::string freshName(llvm::StringRef base) const;

  const EditContext &editContext;
  const Meanings &meanings = *editContext.meanings;
  const EffectFinder effectFinder;
  const LockRoles roles{editContext.systemDefinitions, effectFinder};
  std::deque<Outline> outlines;
  mutable NormalizedCodeCache normalizedCode;

private:
  struct AdjacentPair {
    const Outline *owner;
    const Outline::StepSequence *sequence;
    const char *start;
    bool endsInNextState =
        false; ///< True if the second item of the pair is the next state of an alternative, not a step.
  };
  AnalyzedStep analyzeStep(const Outline::Step &step) const;
  void indexSequence(const Outline::StepSequence &sequence, const Outline &owner);
  std::vector<AdjacentPair> findSamePairsElsewhere(llvm::ArrayRef<const StepSummary *> steps,
                                                   const Outline::StepSequence &except) const;

  std::map<const Outline::Step *, AnalyzedStep> analysisOfStep;
  llvm::StringSet<> componentParameterNames;
  llvm::DenseMap<std::pair<llvm::StringRef, llvm::StringRef>, std::vector<AdjacentPair>> occurrencesOfStepPair;
  llvm::DenseMap<std::pair<llvm::StringRef, llvm::StringRef>, std::vector<const Outline::StepSequence *>>
      sequencesByActionPair;
  /// Maps the normalized code of a step to the sequences that contain it.
  llvm::DenseMap<llvm::StringRef, llvm::SetVector<const Outline::StepSequence *>> sequencesByStepKey;
};

/// Returns the definition of this kind and name, or null if the system has none.
template <typename Kind>
const Kind *definitionNamed(llvm::StringRef name, llvm::ArrayRef<const ast::Definition *> system) {
  for (const ast::Definition *definition : system)
    if (llvm::isa<Kind>(definition) && definition->name.name == name)
      return llvm::cast<Kind>(definition);
  return nullptr;
}

/// Returns the part of a label before its last name, such as `cond[i].` for `cond[i].signal[2]`.
std::string labelPrefixOf(const ast::LabelElement &label);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_SYSTEMCODE_H
