//===- StrayFields.h - Unread fields that fit the model -------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_STRAYFIELDS_H
#define TENON_LIB_SERVICES_LOGS_STRAYFIELDS_H

#include "EventKinds.h"
#include "Fields.h"

namespace tenon::logs {

/// Tells a log whose fields were overlooked from one that lacks them. An unread field looks like a part of an event if
/// it is named so, or if it would do as that part in most of the first events that lack it. A field that also stands
/// in an event with all its values, as times, counters and levels do, is no value or result. The memory is bounded.
class StrayFields {
public:
  enum Part { Who, Values, Result, State, PartCount };
  using Lacks = std::array<bool, PartCount>;
  enum class Fit { No, ByValue, ByName };

  /// Returns false if the field has been noted before.
  bool note(const UnreadField &field, const Lacks &lacks, llvm::function_ref<Fit(Part)> fitAs);
  FewNames lookingLike(Part part) const;

private:
  struct Evidence {
    std::array<int, PartCount> samples = {}, fits = {};
    std::array<bool, PartCount> isNamed = {};
    bool isBesideAllValues = false;
  };
  /// Words count apart from other values, since a field for results may have "ok" where there is no number to return.
  llvm::StringMap<std::array<Evidence, 2>> byPath;
};

/// Whether the value is one of the type, or of a member of that record.
bool isValueOrMemberOf(const DataType &type, const llvm::json::Value &value);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_STRAYFIELDS_H
