//===- EventKinds.h - The actions that the names in a log stand for -------===//

#ifndef TENON_LIB_SERVICES_LOGS_EVENTKINDS_H
#define TENON_LIB_SERVICES_LOGS_EVENTKINDS_H

#include "Numbering.h"
#include "Rules.h"

#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/StringSet.h"

namespace tenon::logs {

/// An action that the names in an event can stand for.
struct Reading {
  const NamedAction *action = nullptr;
  llvm::ArrayRef<std::string> indices; ///< The end of its label, which the first values have to match.
  std::vector<uint32_t> rules;
  size_t fewestValues = 0;                      ///< With fewer, the event means a shorter label.
  std::shared_ptr<const MessageType> type = {}; ///< That of the action, with the range of a channel of numbers.
};

/// What all events with the same `who` and `action` have in common.
struct EventKind {
  std::string who, action;
  std::vector<Reading> readings;
  std::string prefix; ///< What stands before the action in its labels, if that is the same in all.
  std::string owner;  ///< The component whose variables a short name in `state` means first.
  bool isIgnored = false;
  bool hasSeveralOwners = false; ///< Another `who` would say more.
  std::vector<uint32_t> leaders; ///< Those of its rules.
  /// If it has one leader, these are the locations of its rules, and those from which unseen steps lead there.
  llvm::BitVector sources, approaches;

  std::vector<std::optional<NumberRange>> indexRanges; ///< An index that is never a number has none.
  std::vector<std::string> parameters;       ///< The names of an operation's parameters, or of a message's members.
  bool hasValues = false, hasResult = false; ///< Whether some reading has.
};

class EventKinds {
public:
  EventKinds(const Rules &table, const Model &source);

  /// The name as the model spells it, or none if it has no such action. Case and separators count only where they tell
  /// two actions apart. The result is valid until the next call.
  std::optional<llvm::StringRef> spellingOf(llvm::StringRef action);
  /// The action must be spelled as in the model. It fails if `who` does not fit it.
  llvm::Expected<const EventKind *> find(llvm::StringRef who, llvm::StringRef action);
  /// The indices that `who` can be for such an action, if it belongs to a family.
  const std::optional<NumberRange> &familyOf(llvm::StringRef action);
  std::set<std::string> allParameters() const;
  /// The advice is given if no action has a similar name.
  llvm::Error unknownAction(llvm::StringRef name, llvm::StringRef advice) const;
  bool isAction(llvm::StringRef name) const;

private:
  llvm::Error resolve(EventKind &kind) const;
  void complete(EventKind &kind) const;
  void describeValues(EventKind &kind) const;
  std::shared_ptr<const MessageType> declaredTypeOf(const NamedAction &action) const;
  std::vector<std::string> parametersOf(const NamedAction &action) const;

  const Rules &rules;
  const Model &model;
  llvm::StringSet<> words;                            ///< The parts of all labels.
  llvm::StringMap<std::set<std::string>> byLooseName; ///< Their sequences without numbers.
  llvm::StringMap<std::vector<std::string>> formals;  ///< For each operation.
  llvm::StringMap<std::string> spellings;
  llvm::StringMap<EventKind> kinds;
  llvm::StringMap<std::optional<NumberRange>> families;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EVENTKINDS_H
