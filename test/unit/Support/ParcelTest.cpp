//===- ParcelTest.cpp - What a worker sends back --------------------------===//

#include "tenon/Support/Parcel.h"

#include <gtest/gtest.h>

using namespace tenon;

namespace {

enum class Color : uint8_t { Red, Green };

struct Tree {
  Color color = Color::Red;
  bool isLeaf = false;
  int64_t number = 0;
  double share = 0;
  std::string text = {};
  std::map<std::string, std::vector<int>> lines = {};
  std::vector<Tree> children = {};

  bool operator==(const Tree &) const = default;
};

void serializeMembers(Parcel &parcel, Tree &tree) {
  parcel.serialize(tree.color, tree.isLeaf, tree.number, tree.share, tree.text, tree.lines, tree.children);
}

Tree someTree() {
  Tree leaf{Color::Green, true, INT64_MIN, 0.1, "3:abc"};
  return {Color::Red, false, 7, -2.5, "", {{"", {}}, {"enter", {1, -2}}}, {leaf, {}, leaf}};
}

} // namespace

TEST(Parcel, CarriesNestedValues) {
  EXPECT_EQ(unpackParcel<Tree>(packParcel(someTree())), someTree());
}

TEST(Parcel, KeepsAllBytesOfAText) {
  std::string bytes;
  for (int byte = 0; byte < 256; ++byte)
    bytes.push_back(static_cast<char>(byte));
  std::vector<std::string> texts{bytes, "", packParcel(someTree()), std::string(3, '\0')};
  EXPECT_EQ(unpackParcel<std::vector<std::string>>(packParcel(texts)), texts);
}

TEST(Parcel, NoticesMissingAndSpareBytes) {
  std::string bytes = packParcel(someTree());
  for (size_t length = 0; length < bytes.size(); ++length)
    EXPECT_FALSE(unpackParcel<Tree>(bytes.substr(0, length))) << length;
  EXPECT_FALSE(unpackParcel<Tree>(bytes + '\0'));
  EXPECT_FALSE(unpackParcel<std::string>(""));
}

TEST(Parcel, AllocatesNothingForAWrongLength) {
  EXPECT_FALSE(unpackParcel<std::vector<Tree>>(packParcel(SIZE_MAX)));
}
