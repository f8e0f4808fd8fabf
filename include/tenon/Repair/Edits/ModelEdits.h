//===- tenon/Repair/Edits/ModelEdits.h - What a person would do to a model -===//
//
// Processes, components and compositions share one set of edits. A sequence of actions and a list of statements are the
// same thing here, and so are the alternatives of a choice and the branches of a `select`.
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

/// The kinds of edits. Those that mend the most common mistakes come first.
enum class EditKind {
  Operator, ///< `<` for `<=`, `-` for `+`, `!=` for `==`
  Exchange, ///< Two neighboring steps change places.
  Respell,  ///< An action gets the spelling that a partner or a goal has.
  Number,   ///< A number goes up or down by one.
  Sibling,  ///< Another operation of the same provider, `while` for `if`, or a larger buffer.
  Guard,    ///< A `when` where there was none.
  LeaveOut, ///< An alternative or a branch is removed.

  Partner,     ///< A step is put in that a partner has been doing alone.
  AtomicStore, ///< One assignment becomes atomic.
  Join,        ///< Alternatives that begin alike are joined.

  Insert,    ///< A step is put in.
  Borrow,    ///< A process gets an alternative that its partner has, or a step the branch of a `select`.
  Narrow,    ///< A guard gets one more part.
  Remove,    ///< A step is left out.
  Operand,   ///< A name, constant or comparison is replaced, or a part of an expression is dropped.
  NextState, ///< A process goes on in another state, or ends where its guard fails.

  Widen, ///< A guard gets another case, or a condition that chooses between two ways gets a part or a case.

  Bracket, ///< Two calls of one provider go around steps, as `lock()` and `unlock()` do.
  Mirror,  ///< One of several copies of a thread exchanges two steps.

  Relabel,  ///< A relabelling is turned around, or gets another word.
  Move,     ///< A statement goes further than its neighbor.
  Enclose,  ///< Any other pair of steps goes around others, or a pair is left out.
  Copy,     ///< A compound statement of the model is put in once more.
  Skip,     ///< Statements get an `if` or a `while` around them.
  Alphabet, ///< An alphabet extension gains or loses a label.
  Invent,   ///< A store or a step that the model has nowhere is put in.

  NewLock, ///< A new mutex is held in one or two regions.

  Turns, ///< Alternatives take turns, one ends in STOP, or an event of what is given has to wait.

  Reshape, ///< A condition is left out, steps become atomic, or an operand of a composition changes.
  Replace, ///< A step is replaced by another, or an action goes further than its neighbor.
  Offer,   ///< One more alternative.
  Recast,  ///< A composition gets another size, or loses a process for another.
};

/// The weight says how much larger an edit is than a typo. Two of the lightest edits weigh less than one of the
/// heaviest.
inline unsigned weightOf(EditKind kind) {
  return kind <= EditKind::Join ? 2 : kind <= EditKind::Mirror ? 3 : kind <= EditKind::Invent ? 4 : 5;
}
/// Edits up to this weight change one word or one step.
constexpr unsigned SmallWeight = 3;

/// Whether such an edit only takes behavior away.
inline bool restricts(EditKind kind) {
  return kind == EditKind::Guard || kind == EditKind::LeaveOut || kind == EditKind::Narrow || kind == EditKind::Turns;
}

/// An action that no model has. Put at a place, it shows whether a run gets there.
constexpr llvm::StringLiteral ProbeAction = "probe_";

struct ModelEdit {
  EditKind kind = EditKind::Operator;
  llvm::StringRef definition, function; ///< Where it is. The function is empty outside of functions and operations.
  std::vector<SourceEdit> changes;
  std::string description; ///< `enter is put in before exit`
  /// Each of these changes inserts ProbeAction at a place that the edit changes. If a run is still possible with each
  /// of them, the edit cannot affect that run. There are none if the edit may affect any run, as a new alphabet does.
  std::vector<SourceEdit> probes;
  unsigned misplacedSteps = 0; ///< As in Preferences.
  size_t extent = 0;           ///< So many statements come under a lock, or are passed by one that moves.
  bool addsLock = false;       ///< It holds a lock where none was held.
  bool changesValues = false;  ///< Something else is stored or sent.
  bool bendsValues = false;    ///< As in Preferences.
  bool isAbduced = false;      ///< Its condition is the weakest that prevents an error.
  /// This is the condition that the edit adds, or the new text of one that it changes. Other edits have none.
  std::string condition = {};

  /// This is the word of a plain action, if the edit only changes where that happens, and no choice depends on it.
  std::string onlyAction = {};
  bool isComputed = false; ///< A game has found its condition.

  /// These are the last words of the action or call that is put in, of the two that change places, or of the old and
  /// the new spelling. A step that is neither has an empty word.
  std::vector<std::string> actions = {};
  /// The form of the edit allows this claim, which still has to be proved.
  RepairKind claim = RepairKind::Guess;
  std::string evidence = {}; ///< For a slip, this says what in the model points to it.

  unsigned weight() const { return weightOf(bendsValues ? EditKind::Recast : isAbduced ? EditKind::Guard : kind); }
};

/// The material for the edits of a system. It all comes from the system, so that the rest of the file has no influence.
struct EditWords {
  llvm::StringRef text;                        ///< Of the file.
  std::vector<const ast::Definition *> system; ///< With its properties, constants, ranges and sets.
  std::vector<const ast::Definition *> editable;
  llvm::StringSet<> fixed; ///< The properties and `given` definitions. An edited composition has to keep them, too.

  llvm::StringMap<std::vector<LabelPath>> labels; ///< Actions of the system, as each definition would name them.
  /// The conditions that abduction has found, for each definition.
  llvm::StringMap<std::vector<std::string>> conditions;
  std::vector<ModelEdit> computed = {};                   ///< These edits have conditions that a game has found.
  bool guessesConditions = true;                          ///< Simple comparisons are tried as conditions, too.
  std::vector<const ast::Definition *> editableData = {}; ///< These shared variables and records may change.
  std::shared_ptr<const Meanings> meanings = {};          ///< They are those of the whole file, and checked.
  /// Puts a line of the text into words.
  std::function<std::string(size_t)> nameOfLine = [](size_t line) { return "line " + std::to_string(line); };
  /// A contract speaks of these mutexes. They may be held anywhere, also where a thread waits and if none takes them
  /// yet.
  std::vector<std::string> mutexes = {};

  /// The same for the line in which a character of the text stands.
  std::string nameOfPlace(const char *place) const { return nameOfLine(std::count(text.begin(), place, '\n') + 1); }
};

/// All edits, by weight, by kind, by the number of tokens and then in the order of the text. Layout and comments have
/// no influence, and names only on Respell. Some edits give a text that does not compile. An `assert`, a condition
/// around nothing but assertions, and an alternative that leads straight to ERROR are tests and stay as they are.
std::vector<ModelEdit> editsOf(const EditWords &words);
/// The few families among them that have synchronizations: exchanges, atomic steps, and the edits of compositions and
/// buffers. They take a small part of the time.
std::vector<ModelEdit> orderingEditsOf(const EditWords &words);

/// Removes the edits that would switch a test of a component off. `if (freed) crash;` is as much a test as an `assert`,
/// if `crash` is among the `forbidden` words. It may change places, but its action and its condition stay as they are.
void spareTests(std::vector<ModelEdit> &edits, const EditWords &words, const llvm::StringSet<> &forbidden);

/// The name of a definition, or of the first channel or shared variable that it declares.
llvm::StringRef nameOf(const ast::Definition &definition);

/// The text of a node.
inline llvm::StringRef spellingOf(llvm::SMRange range) {
  return {range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer())};
}

} // namespace tenon

#endif // TENON_REPAIR_EDITS_MODELEDITS_H
