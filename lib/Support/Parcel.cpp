//===- Parcel.cpp - Serializing a worker's result -------------------------===//

#include "tenon/Support/Parcel.h"

#include <cstring>

namespace tenon {

void Parcel::serializeBytes(void *data, size_t size) {
  if (!isReading) {
    written.append(static_cast<const char *>(data), size);
    return;
  }
  isTruncated |= size > unread.size();
  if (isTruncated)
    return;
  std::memcpy(data, unread.data(), size);
  unread = unread.drop_front(size);
}

size_t Parcel::serializeLength(size_t length) {
  serializeBytes(&length, sizeof length);
  // Each item takes at least one byte, so a wrong length is noticed before memory is allocated for it.
  isTruncated |= isReading && length > unread.size();
  return isTruncated ? 0 : length;
}

void Parcel::serializeField(std::string &text) {
  text.resize(serializeLength(text.size()));
  serializeBytes(text.data(), text.size());
}

} // namespace tenon
