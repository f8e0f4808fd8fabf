//===- tenon/Support/Parcel.h - Serializing a worker's result -------------===//
//
// A worker (Host/Worker.h) returns its result as bytes. Only a copy of the same program reads them, so numbers keep
// their in-memory representation. Strings and lists have a length prefix, so a string may contain any bytes.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_PARCEL_H
#define TENON_SUPPORT_PARCEL_H

#include "llvm/ADT/StringRef.h"

#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

namespace tenon {

/// Serializes or deserializes fields, so that one list of a type's members serves both directions. A field is a number,
/// an enumeration, a string, a vector or map of fields, or a type with a function `void serializeMembers(Parcel &, Type
/// &)` in its namespace, which calls serialize().
class Parcel {
public:
  /// Makes a parcel that writes.
  Parcel() = default;
  /// Makes a parcel that reads. The bytes must outlive it.
  explicit Parcel(llvm::StringRef bytes) : unread(bytes), isReading(true) {}

  template <typename... Fields> void serialize(Fields &...fields) { (serializeField(fields), ...); }

  std::string takeBytes() { return std::move(written); }
  /// Whether reading has consumed exactly the given bytes.
  bool isFullyRead() const { return !isTruncated && unread.empty(); }

private:
  void serializeBytes(void *data, size_t size);
  /// Returns the length that was written or read. It is 0 if the remaining bytes cannot hold so many items.
  size_t serializeLength(size_t length);

  void serializeField(std::string &text);

  template <typename Item> void serializeField(std::vector<Item> &list) {
    list.resize(serializeLength(list.size()));
    for (Item &item : list)
      serializeField(item);
  }

  template <typename Key, typename Item> void serializeField(std::map<Key, Item> &map) {
    std::vector<std::pair<Key, Item>> entries(map.begin(), map.end());
    serializeField(entries);
    if (isReading)
      map = {entries.begin(), entries.end()};
  }

  template <typename First, typename Second> void serializeField(std::pair<First, Second> &pair) {
    serialize(pair.first, pair.second);
  }

  template <typename Field> void serializeField(Field &field) {
    if constexpr (std::is_arithmetic_v<Field> || std::is_enum_v<Field>)
      serializeBytes(&field, sizeof field);
    else
      serializeMembers(*this, field);
  }

  std::string written;
  llvm::StringRef unread;
  bool isReading = false, isTruncated = false;
};

/// Serializes a value, in linear time.
template <typename Value> std::string packParcel(Value value) {
  Parcel parcel;
  parcel.serialize(value);
  return parcel.takeBytes();
}

/// Deserializes the result of packParcel() for the same type. Returns nullopt if bytes are missing or left over, as in
/// the empty answer of a crashed worker.
template <typename Value> std::optional<Value> unpackParcel(llvm::StringRef bytes) {
  Parcel parcel(bytes);
  Value value{};
  parcel.serialize(value);
  if (!parcel.isFullyRead())
    return std::nullopt;
  return value;
}

} // namespace tenon

#endif // TENON_SUPPORT_PARCEL_H
