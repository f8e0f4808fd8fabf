//===- Parcel.cpp - Serializing a worker's result -------------------------===//

#include "tenon/Support/Parcel.h"

#include <cstring>

namespace tenon {

void Parcel::carryBytes(void *data, size_t size) {
  if (!isReading) {
    written.append(static_cast<const char *>(data), size);
    return;
  }
  isTooShort |= size > unread.size();
  if (isTooShort)
    return;
  std::memcpy(data, unread.data(), size);
  unread = unread.drop_front(size);
}

size_t Parcel::carryLength(size_t length) {
  carryBytes(&length, sizeof length);
  // Each item takes at least one byte, so a wrong length is noticed before memory is allocated for it.
  isTooShort |= isReading && length > unread.size();
  return isTooShort ? 0 : length;
}

void Parcel::carryField(std::string &text) {
  text.resize(carryLength(text.size()));
  carryBytes(text.data(), text.size());
}

} // namespace tenon
