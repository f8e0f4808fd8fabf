//===- tenon/Repair/Edits/ModelEdits.h - Candidate edits of a model -------===//
//
// Processes, components and compositions share one set of edits. A sequence of actions is treated like a list of
// statements, and the alternatives of a choice like the branches of a `select`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_EDITS_MODELEDITS_H
#define TENON_REPAIR_EDITS_MODELEDITS_H

#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Repair/Edits/SourceEdit.h"
#include "tenon/Support/LabelPath.h"
#include "tenon/Support/RepairKind.h"
#include "llvm/ADT/StringSet.h"

#include <functional>

namespace tenon {

class Meanings;

/// The kinds of edits. Those that fix the most common mistakes come first.
enum class EditKind {
  ReplaceOperator,     ///< An operator is replaced by a similar one: `<` for `<=`, `-` for `+`, `!=` for `==`.
  SwapSteps,           ///< Two adjacent steps are swapped.
  RespellAction,       ///< An action name is corrected to the spelling that another process or a goal has.
  OffByOne,            ///< A number goes up or down by one.
  UseRelatedConstruct, ///< Uses another operation of the same component, `while` for `if`, a larger buffer, or a
                       ///< `durable` variable.
  AddGuard,            ///< A `when` guard is added.
  RemoveBranch,        ///< An alternative or a branch is removed.

  InsertMissingStep, ///< A step is inserted that the model evidently lacks, such as an action that another process
                     ///< performs alone.
  MakeStoreAtomic,   ///< One assignment becomes atomic.
  ConnectPart,       ///< A composition gets a part that it lacks, or a part gets the prefixes of its partners.
  MergeAlternatives, ///< Alternatives with a common prefix are merged.

  InsertStep, ///< A step is inserted.
  CopyBranch, ///< A process gets an alternative of a process that it synchronizes with, or a step gets a branch of a
              ///< `select`.
  StrengthenGuard, ///< A guard is strengthened with a conjunct.
  RemoveStep,      ///< A step is deleted.
  ReplaceOperand,  ///< A name, constant or comparison is replaced, or a part of an expression is dropped.
  ChangeNextState, ///< A process continues in another state, or ends where its guard fails.

  ExtendCondition, ///< A guard gets a disjunct, or a two-way branch condition gets a conjunct or a disjunct.

  UndoUpdate,       ///< An early exit reverses a store that came before it.
  CompletePath,     ///< A branch gets a statement that its siblings have.
  ConditionalStore, ///< A store depends on the value that it overwrites.
  DropShortcut,     ///< A test that skips synchronization is dropped, or a part of it.
  WayOutOfWait,     ///< A wait gets a test before it, a default branch, or a thread of its own.

  WrapInCallPair, ///< Steps are wrapped in two calls of one component, such as `lock()` and `unlock()`.
  BreakSymmetry,  ///< One of several copies of a thread swaps two steps, which breaks the symmetry.

  ChangeRelabeling, ///< A relabeling is reversed, or one of its action names is replaced.
  MoveStatement,    ///< A statement moves past more than one other.
  WrapInStepPair,   ///< Steps are wrapped in a pair of steps that is not a plain pair of calls.
  CopyStatement,    ///< A copy of one of the model's compound statements is inserted.
  WrapInCondition,  ///< Statements are wrapped in an `if`.
  ChangeAlphabet,   ///< An alphabet extension gains or loses a label.
  InsertNovelCode,  ///< A store or a step that occurs nowhere in the model is inserted.

  NewLock, ///< A new mutex is locked around one or two regions of code.

  /// An unusual restriction: the branches of a `select` take turns, an alternative ends in STOP, or a guard is added to
  /// an unusual step, such as an action of a `given` definition.
  UnusualRestriction,

  Restructure,        ///< A condition is deleted, steps become atomic, or an operand of a composition changes.
  ReplaceStep,        ///< A step is replaced by another, or an action moves past more than one other.
  AddAlternative,     ///< An alternative is added.
  ChangeParticipants, ///< A composition gets another size, or one of its processes is replaced.
};

/// Returns the weight of an edit, which measures its size from 2 (a typo) to 5. So two typo fixes together still weigh
/// less than one of the largest edits.
inline unsigned weightOf(EditKind kind) {
  return kind <= EditKind::MergeAlternatives ? 2
         : kind <= EditKind::BreakSymmetry   ? 3
         : kind <= EditKind::InsertNovelCode ? 4
                                             : 5;
}
/// Edits up to this weight change one word or one step.
constexpr unsigned MaxSmallEditWeight = 3;

/// Returns true for the *common fixes*: the few kinds of edits that maintainers often make to concurrent code, and that
/// the surrounding code suggests. They are tried before the other edits, and preferred to them.
inline bool isCommonFix(EditKind kind) {
  return kind >= EditKind::UndoUpdate && kind <= EditKind::WayOutOfWait;
}

/// Returns true if edits of this kind only remove behavior.
inline bool onlyRemovesBehavior(EditKind kind) {
  return kind == EditKind::AddGuard || kind == EditKind::RemoveBranch || kind == EditKind::StrengthenGuard ||
         kind == EditKind::UnusualRestriction;
}

/// An action that no model has. Inserted into the code as a marker, it shows whether a run reaches that position.
constexpr llvm::StringLiteral ProbeAction = "probe_";

struct ModelEdit {
  EditKind kind = EditKind::ReplaceOperator;
  llvm::StringRef definition, function; ///< The edit's location. `function` is empty outside functions and operations.
  std::vector<SourceEdit> changes;
  std::string description; ///< For example, `enter is put in before exit`.
  /// Changes that each insert the marker ProbeAction at one position that the edit modifies. If a run remains possible
  /// with each marker, it reaches none of these positions, so the edit cannot affect it. Empty if the edit may affect
  /// any run, for example by changing an alphabet.
  std::vector<SourceEdit> reachabilityProbes;
  /// The number of steps that the edit puts in an order that contradicts the rest of the model. See
  /// Preferences::misplacedSteps.
  unsigned misplacedStepCount = 0;
  size_t statementSpan = 0;   ///< The number of statements that come under a lock, or that a moved statement passes.
  bool addsLock = false;      ///< True if the edit holds a lock where none was held.
  bool changesValues = false; ///< True if the edit changes a value that is stored or sent.
  bool changesCheckedValues = false; ///< True if the edit alters values that goals check. See Preferences.
  bool hasAbducedCondition = false;  ///< True if abduction found the condition, as the weakest that prevents an error.
  /// The condition that the edit adds, or the new text of one that it changes. Empty for other edits.
  std::string condition = {};

  /// The name of an action, if the edit only changes where that action occurs in sequential code and no choice depends
  /// on it. Empty otherwise.
  std::string soleAffectedAction = {};
  bool hasComputedCondition = false; ///< True if the condition was found by solving a game (ConditionGame.h).

  /// The action or call names that the edit involves, without prefixes: the inserted one, the two swapped ones, or the
  /// old and the new spelling. A name is empty for a step that is neither an action nor a call.
  std::vector<std::string> actionNames = {};
  /// The actions that the edit writes into a process, for which the search still has to find a reason.
  std::vector<std::string> addedActions = {};
  /// The kind of repair that the edit's form suggests, such as added synchronization. The search still has to prove
  /// that it is one.
  RepairKind claimedKind = RepairKind::Guess;
  std::string typoEvidence = {}; ///< For RepairKind::Slip (a typo), what in the model suggests the mistake, such as
                                 ///< "line 4 has the same sequence".

  unsigned weight() const {
    return weightOf(changesCheckedValues  ? EditKind::ChangeParticipants
                    : hasAbducedCondition ? EditKind::AddGuard
                                          : kind);
  }
};

/// The inputs for generating the edits of a system. Definitions outside that system matter only as new parts.
struct EditContext {
  llvm::StringRef text; ///< The text of the file.
  /// The system's definitions, including properties, constants, ranges and sets.
  std::vector<const ast::Definition *> systemDefinitions;
  std::vector<const ast::Definition *> editableDefinitions;
  llvm::StringSet<> fixedDefinitions; ///< The properties and `given` definitions, which are never edited. An edited
                                      ///< composition has to keep them as operands.

  llvm::StringMap<std::vector<LabelPath>> actionsByDefinition; ///< For each definition, the actions of the system under
                                                               ///< the names that this definition would use.
  /// The conditions that abduction has found, for each definition.
  llvm::StringMap<std::vector<std::string>> abducedConditions;
  std::vector<ModelEdit> computedEdits = {};              ///< Edits whose conditions were found by solving a game.
  bool guessesConditions = true;                          ///< True if simple comparisons are also tried as conditions.
  std::vector<const ast::Definition *> editableData = {}; ///< The shared variables and records that may be edited.
  std::shared_ptr<const Meanings> meanings = {};          ///< The checked name resolution of the whole file.
  /// Returns how messages refer to a line of the text.
  std::function<std::string(size_t)> nameOfLine = [](size_t line) { return "line " + std::to_string(line); };
  /// The mutexes that a contract mentions. An edit may lock them around any code, even where a thread waits, and even
  /// if no thread acquires them yet.
  std::vector<std::string> contractMutexes = {};
  /// The processes and compositions of the file that are neither properties nor part of the system.
  std::vector<const ast::Definition *> otherDefinitions = {};
  llvm::StringSet<> ghostVariables = {}; ///< The shared variables that only goals and assertions read.

  /// Returns nameOfLine() for the line that contains `place`, which points into the text.
  std::string nameOfLineAt(const char *place) const { return nameOfLine(std::count(text.begin(), place, '\n') + 1); }
};

/// Returns all candidate edits, sorted by weight, kind, number of tokens and source position. Layout and comments have
/// no influence, and names affect only RespellAction. Some edits give a text that does not compile. Code that checks
/// for errors is never edited: an `assert`, a condition around nothing but assertions, and an alternative that leads
/// straight to ERROR.
std::vector<ModelEdit> editsOf(const EditContext &editContext);
/// Returns only the edits that can change synchronization: swaps, atomic steps, and edits of compositions and buffers.
/// Much faster than editsOf().
std::vector<ModelEdit> orderingEditsOf(const EditContext &editContext);
/// Returns only the edits for which isCommonFix() holds. There are usually a few dozen.
std::vector<ModelEdit> commonFixesOf(const EditContext &editContext);

/// Removes the edits that would disable an error check in a component. Like an `assert`, `if (freed) crash;` is such a
/// check if `crash` is among the `forbidden` action names. A check may be moved, but its action and condition must not
/// change.
void dropEditsOfErrorChecks(std::vector<ModelEdit> &edits, const EditContext &editContext,
                            const llvm::StringSet<> &forbidden);

/// Returns the name of a definition, or of the first channel or shared variable that it declares.
llvm::StringRef nameOf(const ast::Definition &definition);

/// Returns the source text of a range.
inline llvm::StringRef spellingOf(llvm::SMRange range) {
  return {range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer())};
}

} // namespace tenon

#endif // TENON_REPAIR_EDITS_MODELEDITS_H
