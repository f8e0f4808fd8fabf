//===- DataTypeTest.cpp - The tree of types -------------------------------===//

#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/Numbers.h"

#include "llvm/Support/JSON.h"

#include <gtest/gtest.h>

#include <set>
#include <thread>

namespace tenon::test {
namespace {

using llvm::DynamicAPInt;

DataType rangeOf(int low, int high) {
  return DataType::range(DynamicAPInt(low), DynamicAPInt(high));
}

DataType kindType() {
  return DataType::enumeration("Kind", {"data", "ack"});
}

DataType packetType() {
  return DataType::record("Packet", {"id", "kind"}, {rangeOf(1, 3), kindType()});
}

DataType nodeType() {
  return DataType::record("Node", {"log", "seen"}, {DataType::array(packetType(), 2), DataType::set(kindType())});
}

std::vector<Rational> valueOf(llvm::ArrayRef<int> scalars) {
  std::vector<Rational> value;
  for (int scalar : scalars)
    value.emplace_back(DynamicAPInt(scalar));
  return value;
}

std::string columnsText(DataType type) {
  std::string text;
  for (const Column &column : type.columns()) {
    for (const PartStep &step : column.pathSteps)
      text += step.arraySize == 0 ? "." + step.member : "[" + std::to_string(step.arraySize) + "]";
    text += ": " + column.type.name() + " of " + column.sourceType.name() + "\n";
  }
  return text;
}

std::string jsonText(DataType type, llvm::ArrayRef<int64_t> value) {
  std::string text;
  llvm::raw_string_ostream(text) << jsonOf(type, value);
  return text;
}

/// Several have one name, as the types of two models in one process can.
std::vector<DataType> differentTypes() {
  DataType otherKind = DataType::enumeration("Kind", {"ack", "data"});
  return {DataType(),
          DataType::real(),
          DataType::boolean(),
          DataType::bits(1),
          rangeOf(0, 1),
          kindType(),
          otherKind,
          DataType::enumeration("Sort", {"data", "ack"}),
          DataType::record("Kind", {"data", "ack"}, {DataType(), DataType()}),
          packetType(),
          DataType::record("Packet", {"id", "kind"}, {rangeOf(1, 3), otherKind}),
          DataType::array(kindType(), 2),
          DataType::array(kindType(), 3),
          DataType::array(otherKind, 2),
          DataType::set(kindType()),
          DataType::set(otherKind),
          DataType::queue(kindType(), 2, {}),
          DataType::queue(kindType(), 2, {.loses = true}),
          DataType::queue(kindType(), 2, {.reorders = true})};
}

TEST(DataType, IsEqualOnlyIfItIsMadeAlike) {
  std::vector<DataType> first = differentTypes(), second = differentTypes();
  for (size_t i = 0; i < first.size(); ++i)
    for (size_t k = 0; k < second.size(); ++k)
      EXPECT_EQ(first[i] == second[k], i == k) << first[i].name() << " and " << second[k].name();
  EXPECT_EQ(DataType::zeroBasedRange(4), rangeOf(0, 3));
}

TEST(DataType, IsTheSameInAllThreads) {
  auto makeMany = [](std::vector<DataType> &types) {
    for (int i = 1; i <= 1000; ++i)
      types.push_back(DataType::array(DataType::set(rangeOf(-i, i)), 2));
  };
  std::vector<DataType> mine, theirs;
  std::thread other([&] { makeMany(theirs); });
  makeMany(mine);
  other.join();
  EXPECT_EQ(mine, theirs);
}

TEST(DataType, IsNamedAsInTheSource) {
  EXPECT_EQ(DataType::array(DataType::array(DataType::bits(8), 3), 2).name(), "bits[8][2][3]");
  EXPECT_EQ(DataType::set(rangeOf(-1, 1)).name(), "set<-1..1>");
  EXPECT_EQ(DataType::array(rangeOf(1, 3), 2).valueType().name(), "int[2]");
  EXPECT_EQ(packetType().valueType(), packetType());
}

TEST(DataType, HasAColumnForEachInnermostField) {
  DataType nodes = DataType::array(nodeType(), 2);
  EXPECT_EQ(columnsText(nodes), "[2].log[2].id: 1..3[4] of 1..3\n"
                                "[2].log[2].kind: Kind[4] of Kind\n"
                                "[2].seen: bool[4] of set<Kind>\n");
  EXPECT_EQ(scalarsByColumn(nodes), (std::vector<std::vector<uint32_t>>{{0, 2, 6, 8}, {1, 3, 7, 9}, {4, 5, 10, 11}}));
  EXPECT_EQ(nodeType().firstColumnOfField(1), 2U);
  EXPECT_EQ(nodeType().offsetOf(1), 4U);
  EXPECT_EQ(columnsText(DataType::queue(kindType(), 3, {.duplicates = true})), ".length: 0..3 of 0..3\n"
                                                                               ".item[3]: Kind[3] of Kind\n"
                                                                               ".twice[3]: bool[3] of bool\n");
}

TEST(DataType, HasEachScalarInOneColumn) {
  for (DataType element : differentTypes()) {
    DataType type = DataType::array(DataType::record("Both", {"one", "node"}, {element, nodeType()}), 3);
    std::vector<DataType> scalars = type.scalarTypes();
    std::set<uint32_t> seen;
    for (auto [column, positions] : llvm::zip_equal(type.columns(), scalarsByColumn(type))) {
      EXPECT_TRUE(column.type.isFlat() && column.length() == positions.size()) << element.name();
      for (uint32_t position : positions)
        EXPECT_TRUE(seen.insert(position).second && scalars.at(position) == column.type.innermostElement())
            << element.name();
    }
    EXPECT_EQ(seen.size(), type.scalarCount());
  }
}

TEST(DataType, CountsItsValues) {
  EXPECT_EQ(printInteger(nodeType().valueCount()), "144");
  EXPECT_TRUE(DataType::set(rangeOf(1, 100)).valueCount() == powerOfTwo(100));
  DataType open = DataType::record("Open", {"kind", "numbers"}, {kindType(), DataType::array(DataType(), 2)});
  EXPECT_FALSE(open.isFinite());
  EXPECT_EQ(printInteger(open.valueCount()), "0");
}

TEST(DataType, NumbersItsValuesInOrder) {
  for (DataType type : {rangeOf(-2, 2), DataType::bits(3), nodeType(), DataType::set(packetType())}) {
    std::vector<Rational> last;
    for (DynamicAPInt position(0); position < type.valueCount(); ++position) {
      std::vector<Rational> value = type.valueAt(position);
      EXPECT_TRUE(type.positionOf(value) == position) << textOf(type, value);
      EXPECT_TRUE(std::lexicographical_compare(last.begin(), last.end(), value.begin(), value.end()));
      last = value;
    }
  }
  EXPECT_FALSE(packetType().positionOf(valueOf({0, 1})));
  EXPECT_FALSE(packetType().positionOf(valueOf({1, 2})));
  EXPECT_FALSE(packetType().positionOf(valueOf({1})));
}

TEST(DataType, HasAValueNearestToZero) {
  DataType type = DataType::record("All", {"below", "around", "any", "node"},
                                   {rangeOf(-5, -2), rangeOf(-1, 1), DataType(), nodeType()});
  EXPECT_EQ(textOf(type, type.valueNearestZero()), "{-2, 0, 0, {{{1, data}, {1, data}}, {}}}");
}

TEST(ValueText, IsThatOfTheSource) {
  EXPECT_EQ(textOf(DataType::array(DataType::boolean(), 2), valueOf({1, 0})), "{true, false}");
  EXPECT_EQ(textOf(DataType::set(packetType()), valueOf({0, 1, 0, 0, 1, 0})), "{{1, ack}, {3, data}}");
  EXPECT_EQ(textOf(DataType::real(), valueOf({2})), "2.0");
  EXPECT_EQ(textOf(DataType::real(), Rational(DynamicAPInt(-1), DynamicAPInt(4))), "-0.25");
  EXPECT_EQ(textOf(DataType::real(), Rational(DynamicAPInt(1), DynamicAPInt(3))), "1.0/3");
}

TEST(ValueText, HasTheMessagesThatAQueueWillGive) {
  DataType queue = DataType::queue(rangeOf(0, 9), 3, {.duplicates = true});
  EXPECT_EQ(textOf(queue, queue.valueNearestZero()), "[]");
  EXPECT_EQ(textOf(queue, valueOf({2, 7, 8, 9, 0, 1, 0})), "[7, 8, 8]");
}

TEST(ValueText, KeepsTheStructureInJson) {
  EXPECT_EQ(jsonText(DataType::array(DataType::boolean(), 2), {1, 0}), "[true,false]");
  EXPECT_EQ(jsonText(DataType::set(rangeOf(-1, 1)), {1, 0, 1}), "[-1,1]");
  EXPECT_EQ(jsonText(nodeType(), {3, 1, 1, 0, 0, 1}),
            R"({"log":[{"id":3,"kind":"ack"},{"id":1,"kind":"data"}],"seen":["ack"]})");
}

} // namespace
} // namespace tenon::test
