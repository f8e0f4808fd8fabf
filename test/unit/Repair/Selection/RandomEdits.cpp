//===- RandomEdits.cpp - Small random threads, and any edits of them ------===//

#include "RandomEdits.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::test {

using Texts = std::vector<std::string>;

static std::string conditionOf(RandomSystems &random) {
  return random.pick(Texts{"x", "x", "y", "t", "d"}) + random.pick(Texts{" == 0", " == 1"});
}

static std::string simpleStatementOf(RandomSystems &random, size_t thread) {
  if (random.chance(0.25))
    return random.pick(thread == 0 ? Texts{"up;", "down;"} : Texts{"left;", "right;"});
  return random.pick(Texts{"x = 1;", "x = 1;", "x = 0;", "y = 1;", "y = 0;", "t = x;", "t = y;", "x = 1 - t;", "y = t;",
                           "d = 1 - d;", "t = 1;", "put(1);", "t = get();"});
}

static std::string statementOf(RandomSystems &random, size_t thread) {
  std::string simple = simpleStatementOf(random, thread);
  switch (random.below(12)) {
  case 0:
    return "if (" + conditionOf(random) + ") " + simple;
  case 1:
    return "select { " + simple + " or " + simpleStatementOf(random, thread) + " }";
  case 2:
    return "assume(" + random.pick(Texts{"x == 0", "x == 1", "y == 1"}) + ");";
  case 3:
    return "synchronized (m) { " + simple + " }";
  default:
    return simple;
  }
}

static void insertSomewhere(Texts &statements, std::string statement, RandomSystems &random) {
  statements.insert(statements.begin() + random.below(statements.size() + 1), std::move(statement));
}

EditableModel EditableModel::draw(RandomSystems &random) {
  EditableModel model{static_cast<Frame>(random.below(5)), {}};
  for (size_t thread : {0, 1})
    for (unsigned count = random.between(1, 3); count > 0; --count)
      model.threads[thread].push_back(statementOf(random, thread));
  // A fault needs some luck: a test of values, an overflow on one way, or two stores that have to look like one.
  size_t victim = random.below(2);
  Texts &own = model.threads[victim], &others = model.threads[1 - victim];
  if (random.chance(0.35)) {
    insertSomewhere(own, "select { when (" + conditionOf(random) + ") d = d + 1; or t = 0; }", random);
    insertSomewhere(own, random.pick(Texts{"d = x;", "d = t;", "d = 1 - d;"}), random);
  } else {
    std::string test = random.pick(Texts{"x == y", "x <= y", "y <= x", "t == x", "t <= y", "x + y < 2"});
    insertSomewhere(own, "assert(" + test + ");", random);
    for (const char *store : {"x = 1;", "y = 1;"})
      insertSomewhere(others, store, random);
  }
  auto enclose = [&](size_t thread, const char *first, const char *last) {
    model.threads[thread].insert(model.threads[thread].begin(), first);
    model.threads[thread].emplace_back(last);
  };
  if (model.frame == Frame::Started) {
    enclose(0, "start;", "finish;");
    enclose(1, "idle start;", "finish;");
  } else if (model.frame == Frame::Spawned) {
    enclose(0, "spawn B;", "joinAll();");
  }
  return model;
}

/// Two simple statements have all their stores in one step, unless the second overwrites or writes back a value.
static bool canBeJoined(StringRef first, StringRef second) {
  return (first + second).str().find_first_of("({") == std::string::npos && first.front() != second.front() &&
         !(first.ends_with(second.take_front().str() + ";") && second.ends_with(first.take_front().str() + ";"));
}

static void encloseSome(Texts &statements, const std::string &head, RandomSystems &random) {
  size_t first = random.below(statements.size());
  statements[first].insert(0, head + " { ");
  statements[random.between(first, statements.size() - 1)] += " }";
}

EditableModel EditableModel::edited(RandomSystems &random) const {
  EditableModel model = *this;
  size_t thread = random.below(2);
  Texts &statements = model.threads[thread];
  auto place = statements.begin() + random.below(statements.size());
  // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): the edits move the statements.
  std::string old = *place;
  switch (random.below(12)) {
  case 0:
    statements.erase(place);
    break;
  case 1:
    *place = statementOf(random, thread);
    break;
  case 2:
    insertSomewhere(statements,
                    random.chance(0.5) && !StringRef(old).starts_with("spawn") ? old : statementOf(random, thread),
                    random);
    break;
  case 3:
    for (Texts &own : model.threads)
      for (std::string &statement : own)
        if (size_t guard = statement.find("when ("); guard != std::string::npos)
          statement.insert(guard + strlen("when ("), (random.chance(0.3) ? "d == 0" : conditionOf(random)) + " && ");
    break;
  case 4:
  case 5:
    *place = random.pick(Texts{"if (", "when ("});
    *place += conditionOf(random) + ") " + old;
    break;
  case 6:
    if (auto next = place + 1; next != statements.end() && frame != Frame::Started && canBeJoined(old, *next)) {
      place->insert(0, "atomic { ");
      *next += " }";
    }
    break;
  case 7:
  case 8:
    for (Texts &own : model.threads)
      encloseSome(own, "synchronized (other)", random);
    break;
  default:
    statements.erase(place);
    insertSomewhere(statements, old, random);
  }
  return model;
}

std::string EditableModel::text() const {
  std::string text = "shared 0..1 x = 0, y = 0;\nshared mutex m, other;\n"
                     "given component Cell { 0..1 v = 0; operation void put(0..1 n) { v = n; } "
                     "operation 0..1 get() { return v; } }\n";
  for (size_t thread : {0, 1}) {
    std::string body = join(threads[thread], "\n");
    text += join_items("", "component ", thread == 0 ? "A" : "B", " {\n0..1 t = 0; durable 0..1 d = 0;\n",
                       frame == Frame::Endless ? "while (true) {\n" + body + "\n}" : body,
                       thread == 0 && frame == Frame::Restarting ? "\n} or restart;\n" : "\n}\n");
  }
  text += frame == Frame::Spawned ? "||S = (A || Cell).\n" : "||S = (A || B || Cell).\n";
  return text + "check errorfree S;\ncheck deadlockfree S;\n";
}

} // namespace tenon::test
