//===- StrayFields.h - Unread fields that fit the model -------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_STRAYFIELDS_H
#define TENON_LIB_SERVICES_LOGS_STRAYFIELDS_H

#include "EventKinds.h"
#include "Fields.h"

namespace tenon::logs {

/// Detects unread log fields that probably hold a missing part of the events (`who`, values, result or state). A field
/// is suspected if it is named like that part, or if its value would fit that part in most of the first events that
/// lack it. A field that also occurs in complete events, as timestamps and log levels do, is not suspected of being a
/// value or result because of its value alone. Uses bounded memory.
class StrayFields {
public:
  enum Part { Who, Values, Result, State, PartCount };
  using MissingParts = std::array<bool, PartCount>;
  enum class Fit { No, ByValue, ByName };

  /// Records an unread field of an event that `lacks` some parts. Returns false if the field has been recorded before.
  bool recordUnreadField(const UnreadField &field, const MissingParts &lacks, llvm::function_ref<Fit(Part)> fitAs);
  NameSample fieldsResembling(Part part) const;

private:
  struct FieldStatistics {
    std::array<int, PartCount> sampleCounts = {}, fitCounts = {};
    std::array<bool, PartCount> fitsByName = {};
    bool occursInCompleteEvent = false;
  };
  /// For each field path, separate statistics for words (with Booleans and null) and for all other values. A result
  /// field may hold "ok" for one action and a number for another.
  llvm::StringMap<std::array<FieldStatistics, 2>> statisticsByPath;
};

/// Returns true if the value has this type, or the type of one of its members if it is a record.
bool fitsTypeOrMemberType(const DataType &type, const llvm::json::Value &value);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_STRAYFIELDS_H
