//===- Vocabulary.h - What edits can write into a definition --------------===//

#ifndef TENON_LIB_REPAIR_EDITS_VOCABULARY_H
#define TENON_LIB_REPAIR_EDITS_VOCABULARY_H

#include "SystemCode.h"

#include "tenon/Repair/Edits/Fillings.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// Returns the negation of a condition, such as `a >= b` for `a < b`.
std::string negatedCondition(const ast::Expr &condition);

/// The values, conditions, next states and steps that edits can write into one definition. Each CandidateList is in
/// source order, and is keyed by normalized code, so that it has no duplicates.
class Vocabulary {
public:
  template <typename Code> using CandidateList = llvm::MapVector<llvm::StringRef, Code>;
  using Scope = Outline::Scope;

  struct Condition {
    std::string text;
    std::vector<llvm::StringRef> operands = {}; ///< The names and values that the condition compares.
    std::string negatedText = {}; ///< The negated condition. Set only for conditions inferred by abduction.
    bool isAbduced = false;
  };
  struct NextState {
    std::string text;
    llvm::StringRef name;
  };
  /// A branch that could be added to a `select`.
  struct SelectBranch {
    std::string text;
    llvm::StringRef firstStepKey; ///< The normalized code of the branch's first step.
  };

  Vocabulary(const SystemCode &system, const Outline &own);

  /// Returns the bounds of a range, the members of a set, or the truth values.
  std::vector<llvm::StringRef> boundsOrMembersOf(const SourceType &type) const;
  /// Returns the conditions inferred by abduction. With `guesses`, also returns simple comparisons, and the
  /// definition's own conditions and their negations.
  CandidateList<Condition> conditionsIn(const Scope &scope, bool guesses) const;
  /// Returns the expressions of one size and type that can be built from the variables in scope, their fields, 0 and 1.
  llvm::ArrayRef<Fillings::Candidate> fillingsFor(const SourceType &type, const Scope &scope, unsigned size);
  CandidateList<NextState> nextStatesIn(const Scope &scope) const;

  /// Returns the steps that could be inserted in this scope, the definition's own ones first.
  const CandidateList<StepSummary> &insertableStepsIn(const Scope &scope);
  /// Returns the actions of the system, with their numbers replaced by indices that are available in this scope.
  CandidateList<StepSummary> actionsIn(const Scope &scope) const;
  /// Returns how often the definition contains the step with this key.
  unsigned countOccurrencesOf(llvm::StringRef key) const { return occurrenceCountOfStep.lookup(key); }

  std::vector<llvm::StringRef>
      constants; ///< The numbers and constants that the definition uses, and a few other constants of the system.
  std::vector<Condition> abducedConditions;
  CandidateList<SelectBranch> extraSelectBranches; ///< The branches that an edit could add to a `select`, each starting
                                                   ///< with an event that the component could wait for.

private:
  /// One part of an action label: a name, or the set of numbers that occur at that position.
  struct ActionPart {
    llvm::StringRef name;
    std::set<int64_t> numbers;
  };

  /// A scalar variable, or a scalar field of a variable.
  struct ScalarOperand {
    std::string text;
    SourceType type;
    const Outline::Variable *variable;
  };

  std::vector<ScalarOperand> scalarsIn(const Scope &scope) const;
  void findConstants();
  void parseAbducedConditions();
  bool hasIndicesInScope(const CodeContents &contents, const Scope &scope) const;
  void addComparisonsWithBounds(CandidateList<Condition> &all, const Scope &scope) const;
  void addComparisonsWithOperands(CandidateList<Condition> &all, const Scope &scope) const;
  void add(CandidateList<Condition> &all, const Condition &condition) const;

  // These are in VocabularyOfSteps.cpp.
  void add(CandidateList<StepSummary> &all, StepSummary step) const;
  std::vector<std::vector<ActionPart>> actionsGroupedByName() const;
  std::vector<std::string> indicesFor(const ActionPart &part, const Scope &scope, bool isLast) const;
  bool mayInsertAction(const StepSummary &action) const;
  std::vector<llvm::StringRef> operandsOfType(const SourceType &type, const Scope &scope) const;
  std::vector<std::string> fieldsOfType(const SourceType &type, const Scope &scope) const;
  std::vector<std::string> channelExpressionsFor(const ast::LabelElement &channel, const Scope &scope) const;
  StepSummary makeAssignment(llvm::StringRef place, llvm::StringRef value, const Scope &scope) const;
  void addStores(CandidateList<StepSummary> &all, const Scope &scope) const;
  void addArgumentFreeCalls(CandidateList<StepSummary> &all, bool onlyWaiting) const;
  void addMessages(CandidateList<StepSummary> &all, const ast::ChannelDefinition &channel, const Scope &scope) const;
  void addCalls(CandidateList<StepSummary> &all, const ast::FunctionStatement &callee, const Scope &scope) const;
  void addStepsFromDefinition(CandidateList<StepSummary> &all, const Outline &other, const Scope &scope) const;
  bool canBeBlockedByOtherThread(const Outline::Step &step) const;
  void findExtraSelectBranches();

  const SystemCode &system;
  const Outline &editedOutline;
  llvm::StringMap<unsigned> occurrenceCountOfStep;
  llvm::StringSet<> setMembers, abducedNames;
  std::map<std::pair<const char *, bool>, CandidateList<StepSummary>> insertableStepCache;
  std::map<std::pair<const char *, llvm::StringRef>, Fillings>
      fillingCache; ///< A cache for fillingsFor(), keyed by the innermost variable in scope and the type name.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_VOCABULARY_H
