//===- StrayFields.h - Unread fields that fit the model -------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_STRAYFIELDS_H
#define TENON_LIB_SERVICES_LOGS_STRAYFIELDS_H

#include "EventKinds.h"
#include "Fields.h"

namespace tenon::logs {

/// Distinguishes a log whose fields were overlooked from one that lacks them. An unread field looks like a part of an
/// event if it has such a name, or if its value would fit that part in most of the first events that lack it. A field
/// that also occurs in an event with all its values, as timestamps, counters and log levels do, is not a value or
/// result. Uses bounded memory.
class StrayFields {
public:
  enum Part { Who, Values, Result, State, PartCount };
  using MissingParts = std::array<bool, PartCount>;
  enum class Fit { No, ByValue, ByName };

  /// Records an unread field of an event that `lacks` some parts. Returns false if the field has been recorded before.
  bool note(const UnreadField &field, const MissingParts &lacks, llvm::function_ref<Fit(Part)> fitAs);
  NameSample fieldsResembling(Part part) const;

private:
  struct FieldStatistics {
    std::array<int, PartCount> sampleCounts = {}, fitCounts = {};
    std::array<bool, PartCount> fitsByName = {};
    bool occursInCompleteEvent = false;
  };
  /// Words are counted apart from other values, since a result field may have "ok" where there is no number to return.
  llvm::StringMap<std::array<FieldStatistics, 2>> byPath;
};

/// Returns true if the value has this type, or the type of one of its members if it is a record.
bool isValueOrMemberOf(const DataType &type, const llvm::json::Value &value);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_STRAYFIELDS_H
