//===- SystemCode.h - The steps and operations of a whole system ----------===//

#ifndef TENON_LIB_REPAIR_EDITS_SYSTEMCODE_H
#define TENON_LIB_REPAIR_EDITS_SYSTEMCODE_H

#include "Contents.h"
#include "EditText.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/SetVector.h"

#include <deque>
#include <map>

namespace tenon {

/// A step without its guard. It stands in the model, or an edit could put it there.
struct StepForm {
  /// A step that is not simple is a Compound. It has no text, and keys only if it is an assumption.
  enum class Kind { Compound, Action, Message, Call, Store, Atomic, Jump };
  Kind kind = Kind::Compound;
  std::string prefix = {}, rest = {}; ///< `cond[i].` and `signal()`. They have no comments.
  llvm::StringRef word = {};          ///< It names the action, channel or callee, as `signal` does.
  bool isPlainCall = false;           ///< It is a call without arguments.
  bool stores = false, communicates = false;
  llvm::StringRef key = {}, keyOfRest = {};
  llvm::StringRef target = {}; ///< A receive or a new store changes this variable.
  std::string value = {};      ///< A new store or a new send has this value.
  /// An alphabet may depend on having the step at all, even where no run comes. That holds if it has an action or a
  /// message, also in a function that it calls, or if it stores to a parameter, which would be a constant index.
  bool shapesAlphabet = true;

  std::string text() const { return prefix + rest; }
  bool receives() const { return kind == Kind::Message && !target.empty(); }
  bool handlesValues() const { return stores || communicates; }
};

/// What is known about a step that stands in the model.
struct WrittenStep : StepForm {
  std::optional<ast::SimpleStatement> simple; ///< It is there for an action, a message, a call and a store.
  Contents contents;                          ///< They include the guard, and so do the effects.
  Effects effects;

  bool usesShared() const { return effects.readsShared || effects.writesShared; }
  /// Whether it can be a part of an atomic step. There, the ways through a loop with a choice multiply in each round.
  bool fitsIntoOneStep() const;
  /// Returns the callee of `f(x)` or of `y = f(x)`, and null for other steps.
  const ast::LabelElement *callee() const;
};

/// Outlines all definitions of a system once, for the edits of each.
class SystemCode {
public:
  explicit SystemCode(const EditWords &words);

  const WrittenStep &operator[](const Outline::Step &step) const { return written.at(&step); }
  /// Returns the step with its keys filled in.
  StepForm keyed(StepForm step) const;
  /// Whether a definition stands in the edited file. The library is no place to copy from.
  bool isUsers(const Outline &outline) const;
  bool hasStep(const StepForm &step) const { return rowsWith.contains(step.key); }

  /// StepForm::shapesAlphabet for code with these effects.
  bool shapesAlphabet(const Effects &ofCode) const;

  struct Operation {
    const ast::FunctionStatement *function;
    const ast::Definition *provider;
    bool operator==(const Operation &) const = default;
  };
  /// Returns all operations of the providers that have one with this name.
  std::vector<Operation> siblingsOf(llvm::StringRef operation) const;

  /// If more pairs of neighbors stand as they do elsewhere once `count` steps from `at` give way to `steps`, this says
  /// where.
  std::string evidenceFor(const Outline::Row &row, size_t at, size_t count,
                          llvm::ArrayRef<const StepForm *> steps) const;
  /// Counts the steps of a row that other rows have only on the other side of a step which is put in at `at`.
  size_t countMisordered(const Outline::Row &row, size_t at, const StepForm &step) const;
  /// Whether another row has these two actions as neighbors, perhaps with other indices.
  bool followsByWords(const Outline::Row &row, const StepForm &first, const StepForm &second) const;

  /// Returns a name like `base` that the file does not have.
  std::string freshName(llvm::StringRef base) const;

  const EditWords &words;
  const Meanings &meanings = *words.meanings;
  const EffectFinder effects;
  std::deque<Outline> outlines;
  mutable CodeKeys keys;

private:
  struct Sequence {
    const Outline *owner;
    const Outline::Row *row;
    const char *start;
    bool endsInState = false; ///< It is only one step and the next state.
  };
  WrittenStep describe(const Outline::Step &step) const;
  void add(const Outline::Row &row, const Outline &owner);
  std::vector<Sequence> sequencesLike(llvm::ArrayRef<const StepForm *> steps, const Outline::Row &except) const;

  std::map<const Outline::Step *, WrittenStep> written;
  llvm::StringSet<> parameters;
  llvm::DenseMap<std::pair<llvm::StringRef, llvm::StringRef>, std::vector<Sequence>> neighbors;
  llvm::DenseMap<std::pair<llvm::StringRef, llvm::StringRef>, std::vector<const Outline::Row *>> neighborWords;
  llvm::DenseMap<llvm::StringRef, llvm::SetVector<const Outline::Row *>> rowsWith; ///< By the key of a step.
};

/// Returns the definition of this kind and name, or null if the system has none.
template <typename Kind>
const Kind *definitionNamed(llvm::StringRef name, llvm::ArrayRef<const ast::Definition *> system) {
  for (const ast::Definition *definition : system)
    if (llvm::isa<Kind>(definition) && definition->name.name == name)
      return llvm::cast<Kind>(definition);
  return nullptr;
}

/// Returns `cond[i].` for `cond[i].signal[2]`.
std::string labelPrefixOf(const ast::LabelElement &label);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_SYSTEMCODE_H
