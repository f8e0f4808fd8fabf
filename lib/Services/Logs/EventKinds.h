//===- EventKinds.h - Resolves the names in a log to model actions --------===//

#ifndef TENON_LIB_SERVICES_LOGS_EVENTKINDS_H
#define TENON_LIB_SERVICES_LOGS_EVENTKINDS_H

#include "Numbering.h"
#include "Rules.h"

#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/StringSet.h"

namespace tenon::logs {

/// An action of the model that a logged event may refer to, judging by the event's `who` and `action`.
struct ActionCandidate {
  const NamedAction *action = nullptr;
  /// The label parts after the action's name, such as `2` in `put[2]`. The event's first values must match them.
  llvm::ArrayRef<std::string> labelIndices;
  std::vector<uint32_t> ruleIndices;
  size_t minValueCount = 0; ///< The fewest values that an event needs for this action. With fewer it means a shorter
                            ///< label, such as `put` for `put[2]`.
  std::shared_ptr<const MessageType> messageType =
      {}; ///< The action's message type. For a channel of numbers, it includes their declared range.
};

/// What all events with the same `who` and `action` have in common.
struct EventKind {
  std::string who, action;
  std::vector<ActionCandidate> candidates;
  std::string
      labelPrefix; ///< The label prefix before the action, such as `c[3]` in `c[3].put`, if all candidates agree on it.
  std::string stateLookupComponent; ///< The component whose variables are searched first for an unqualified name in the
                                    ///< event's field `state`.
  bool isIgnored = false;
  /// True if the event fits several components or prefixes, so that a more specific `who` would narrow it.
  bool isWhoAmbiguous = false;
  std::vector<uint32_t>
      leadingComponents; ///< The components that initiate the steps of this kind of event (StepRule::leader).
  /// The locations at which the leading component can take this event, and those from which its unlogged steps reach
  /// such a location. Set only if there is exactly one leading component.
  llvm::BitVector sourceLocations, locationsReachingSource;

  std::vector<std::optional<NumberRange>>
      indexRanges; ///< The range of each label index, such as 0..3 for `put[0..3]`, or nullopt if it is never a number.
  std::vector<std::string> parameterNames; ///< The names of an operation's parameters, or of a message's members.
  bool hasValues = false,
       hasResult = false; ///< True if some candidate action has arguments or indices, and if some has a result.
};

class EventKinds {
public:
  EventKinds(const Rules &table, const Model &source);

  /// Returns the model's spelling of an action, or nullopt if it has no such action. Case and separators matter only
  /// where they distinguish two actions. The result is valid until the next call.
  std::optional<llvm::StringRef> modelSpellingOf(llvm::StringRef action);
  /// Returns the kind of an event. `action` must be spelled as in the model. Fails if `who` does not take part in it.
  llvm::Expected<const EventKind *> find(llvm::StringRef who, llvm::StringRef action);
  /// Returns the index range of the indexed components that perform this action, such as 1..3 for `c[1..3].put`, if
  /// any.
  const std::optional<NumberRange> &familyIndexRangeOf(llvm::StringRef action);
  std::set<std::string> allParameterNames() const;
  /// Returns the error for an unknown action. It includes `advice` if no action has a similar name.
  llvm::Error unknownActionError(llvm::StringRef name, llvm::StringRef advice) const;
  bool isAction(llvm::StringRef name) const;

private:
  llvm::Error resolveActions(EventKind &kind) const;
  void findLeadingComponents(EventKind &kind) const;
  void computeValueSignature(EventKind &kind) const;
  std::shared_ptr<const MessageType> declaredTypeOf(const NamedAction &action) const;
  std::vector<std::string> parameterNamesOf(const NamedAction &action) const;

  const Rules &rules;
  const Model &model;
  llvm::StringSet<> labelParts;                                 ///< The parts of all labels.
  llvm::StringMap<std::set<std::string>> namesByNormalizedName; ///< Maps a normalizedName() to the runs of non-numeric
                                                                ///< label parts, such as `lock.held`, that have it.
  llvm::StringMap<std::vector<std::string>> parametersByOperation; ///< The parameter names of each operation.
  llvm::StringMap<std::string> spellingCache;
  llvm::StringMap<EventKind> kindCache;
  llvm::StringMap<std::optional<NumberRange>> familyRangeCache;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EVENTKINDS_H
