//===- EventKinds.h - The actions that the names in a log stand for -------===//

#ifndef TENON_LIB_SERVICES_LOGS_EVENTKINDS_H
#define TENON_LIB_SERVICES_LOGS_EVENTKINDS_H

#include "Numbering.h"
#include "Rules.h"

#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/StringSet.h"

namespace tenon::logs {

/// One interpretation of an event's names as an action of the model.
struct ActionCandidate {
  const NamedAction *action = nullptr;
  /// The trailing parts of the action's label, which the event's first values must match.
  llvm::ArrayRef<std::string> indices;
  std::vector<uint32_t> rules;
  size_t minValueCount = 0;                     ///< With fewer values than this, the event means a shorter label.
  std::shared_ptr<const MessageType> type = {}; ///< The action's message type, with the range of a channel of numbers.
};

/// What all events with the same `who` and `action` have in common.
struct EventKind {
  std::string who, action;
  std::vector<ActionCandidate> candidates;
  std::string prefix; ///< The label prefix before the action, if all readings have the same.
  std::string owner;  ///< The component in which an unqualified name in `state` is looked up first.
  bool isIgnored = false;
  /// True if the event fits several components or prefixes, so that a more specific `who` would narrow it.
  bool hasSeveralOwners = false;
  std::vector<uint32_t> leadingComponents; ///< The leading components of the kind's rules (StepRule::leader).
  /// The source locations of the rules, and the locations from which unlogged steps reach them. Set only if there is
  /// exactly one leader.
  llvm::BitVector sources, reachesSource;

  std::vector<std::optional<NumberRange>> indexRanges; ///< The range of each index, or nullopt if it is never a number.
  std::vector<std::string> parameters;       ///< The names of an operation's parameters, or of a message's members.
  bool hasValues = false, hasResult = false; ///< True if some reading has values, or a result.
};

class EventKinds {
public:
  EventKinds(const Rules &table, const Model &source);

  /// Returns the model's spelling of an action, or nullopt if it has no such action. Case and separators matter only
  /// where they distinguish two actions. The result is valid until the next call.
  std::optional<llvm::StringRef> spellingOf(llvm::StringRef action);
  /// Returns the kind of an event. `action` must be spelled as in the model. Fails if `who` does not fit it.
  llvm::Expected<const EventKind *> find(llvm::StringRef who, llvm::StringRef action);
  /// Returns the range of indices that `who` can be for this action, if the action belongs to a family.
  const std::optional<NumberRange> &familyOf(llvm::StringRef action);
  std::set<std::string> allParameters() const;
  /// Returns the error for an unknown action. It includes `advice` if no action has a similar name.
  llvm::Error unknownAction(llvm::StringRef name, llvm::StringRef advice) const;
  bool isAction(llvm::StringRef name) const;

private:
  llvm::Error resolveActions(EventKind &kind) const;
  void findLeaders(EventKind &kind) const;
  void describeValues(EventKind &kind) const;
  std::shared_ptr<const MessageType> declaredTypeOf(const NamedAction &action) const;
  std::vector<std::string> parametersOf(const NamedAction &action) const;

  const Rules &rules;
  const Model &model;
  llvm::StringSet<> labelParts; ///< The parts of all labels.
  llvm::StringMap<std::set<std::string>>
      byNormalizedName; ///< The sequences of label parts without numbers, by normalizedName().
  llvm::StringMap<std::vector<std::string>> formals; ///< The parameter names of each operation.
  llvm::StringMap<std::string> spellings;
  llvm::StringMap<EventKind> kinds;
  llvm::StringMap<std::optional<NumberRange>> families;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EVENTKINDS_H
