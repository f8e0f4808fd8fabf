//===- LabelTableTest.cpp - Labels and their parts ------------------------===//

#include "tenon/Support/LabelTable.h"

#include <gtest/gtest.h>

using namespace tenon;

TEST(LabelTable, KeepsThePartsOfALabel) {
  LabelTable labels;
  LabelPath path = labels.path(labels.intern(std::string("car.-3.enter.7")));
  ASSERT_EQ(path.size(), 4U);
  EXPECT_EQ(path[1].number(), -3);
  EXPECT_FALSE(path[2].isNumber());
  EXPECT_EQ(sourceName(path), "car[-3].enter[7]");
  EXPECT_EQ(lastWordOf(path), "enter");
}

TEST(LabelTable, APrefixCoversOnlyWholePartsInItsOwnScope) {
  LabelTable labels;
  LabelId channel = labels.intern("c"), value = labels.intern("c.3"), hidden = labels.scoped(channel, 2);
  EXPECT_TRUE(labels.covers(channel, value));
  EXPECT_FALSE(labels.covers(channel, labels.intern("cc.3")));
  EXPECT_FALSE(labels.covers(hidden, value));
  for (LabelId inside : {labels.extended(hidden, PathPart("3")), labels.withValues(hidden, PathPart("3"))}) {
    EXPECT_FALSE(labels.covers(channel, inside));
    EXPECT_EQ(labels.prefixes(inside), (llvm::SmallVector<LabelId, 4>{hidden}));
    EXPECT_EQ(labels.plain(inside), value);
  }
}

TEST(LabelTable, VariantsDifferByPurposeAndSurviveACopy) {
  LabelTable labels, other;
  LabelId action = labels.intern("go"), rule = labels.variant(action, 1), last = labels.variant(action, 1, "last");
  EXPECT_NE(rule, last);
  EXPECT_EQ(labels.original(rule), action);
  EXPECT_EQ(labels.original(last), std::nullopt);
  LabelId copy = other.intern(labels.parts(last));
  EXPECT_EQ(other.original(copy, "last"), other.intern("go"));
}

TEST(LabelTable, OrdersByPathsAndThenByTags) {
  LabelTable labels;
  LabelId name = labels.intern("a.b"), ten = labels.intern("a.10"), two = labels.intern("a.2");
  std::vector<LabelId> wanted{labels.intern("a"), labels.intern("a.-1"), two, labels.scoped(two, 1), ten, name};
  std::vector<LabelId> sorted(wanted.rbegin(), wanted.rend());
  sorted.push_back(ten);
  labels.sortUnique(sorted);
  EXPECT_EQ(sorted, wanted);
}
