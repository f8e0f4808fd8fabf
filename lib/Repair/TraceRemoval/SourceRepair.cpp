//===- SourceRepair.cpp - Repairs as edits of the source ------------------===//

#include "tenon/Repair/TraceRemoval/SourceRepair.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include "tenon/IR/Code/Unit.h"

using namespace llvm;

namespace tenon {

ComponentText::ComponentText(const Program &program, const ComponentModel &component, StringRef buffer)
    : program(program), component(component), buffer(buffer) {}

bool ComponentText::contains(SMRange range) const {
  if (!range.isValid())
    return false;
  const char *start = component.definitionRange.Start.getPointer(), *end = component.definitionRange.End.getPointer();
  return start >= buffer.begin() && end <= buffer.end() && range.Start.getPointer() >= start &&
         range.End.getPointer() <= end;
}

/// Whether the text begins with this word.
static bool beginsWith(StringRef text, StringRef word) {
  return text.starts_with(word) &&
         (text.size() == word.size() || !(isAlnum(text[word.size()]) || text[word.size()] == '_'));
}

bool ComponentText::canInsertAt(Location location) const {
  if (component.isAutomaton) {
    size_t count = 0;
    for (const ProgramTransition &transition : program.transitions) {
      if (transition.to != location)
        continue;
      ++count;
      // An action with index values stands for several transitions.
      if (!contains(transition.range) || any_of(program.transitions, [&](const ProgramTransition &other) {
            return &other != &transition && other.range.Start == transition.range.Start && other.to != location;
          }))
        return false;
    }
    return count > 0 && location != program.initial;
  }
  SMRange range = program.locations[location].range;
  if (!contains(range) || range.Start == component.definitionRange.Start)
    return false;
  // The body of a function is done wherever it is called.
  size_t count = 0;
  for (const ProgramLocation &other : program.locations)
    count += other.range.Start == range.Start;
  StringRef text = buffer.drop_front(offsetOf(range.Start));
  return count == 1 && !beginsWith(text, "while") && !beginsWith(text, "for") && !beginsWith(text, "do");
}

/// What stands before the offset, without white space and comments at its end.
StringRef ComponentText::codeBefore(size_t offset) const {
  StringRef code = buffer.take_front(offset).rtrim();
  for (size_t size = 0; size != code.size();) {
    size = code.size();
    size_t line = code.rfind('\n') + 1;
    size_t comment = code.ends_with("*/") ? code.rfind("/*") : code.find("//", line);
    if (comment != StringRef::npos)
      code = code.take_front(comment).rtrim();
  }
  return code;
}

/// The first statement of what is done one after the other.
static const ir::Stmt *firstOf(const ir::Stmt *statement) {
  while (statement->kind == ir::Stmt::Kind::Block && !statement->children.empty())
    statement = statement->children.front().get();
  return statement;
}

/// Whether a branch of a `select` begins with a statement at this position.
static bool beginsBranch(const ir::Stmt &statement, SMLoc position) {
  return any_of(statement.children, [&](const ir::StmtRef &child) {
    if (statement.kind == ir::Stmt::Kind::Select) {
      const ir::Stmt *first = firstOf(child.get());
      bool isStep = first->isSynchronization() || is_contained({ir::Stmt::Kind::Assign, ir::Stmt::Kind::Assume,
                                                                ir::Stmt::Kind::Atomic, ir::Stmt::Kind::If},
                                                               first->kind);
      if (isStep && first->range.Start == position)
        return true;
    }
    return beginsBranch(*child, position);
  });
}

bool ComponentText::canInsertBefore(ArrayRef<ProgramTransition> actions) const {
  SMRange range = actions.front().range;
  if (!contains(range) || !all_of(actions, [&](const ProgramTransition &action) {
        return contains(action.range) && action.range.Start == range.Start;
      }))
    return false;
  // What stands there is nothing else: no other index value, no other call of a function.
  size_t count = count_if(program.transitions,
                          [&](const ProgramTransition &transition) { return transition.range.Start == range.Start; });
  if (count != actions.size())
    return false;
  if (component.isAutomaton)
    return true;
  return beginsBranch(*component.code->body, range.Start);
}

/// The outermost statement that begins at this position; null if none does.
static const ir::Stmt *statementAt(const ir::Stmt &whole, SMLoc position) {
  for (const ir::StmtRef &child : whole.children) {
    if (child->range.Start == position)
      return child.get();
    if (const ir::Stmt *found = statementAt(*child, position))
      return found;
  }
  return nullptr;
}

/// Behind the statement, with its bracket or semicolon.
size_t ComponentText::endOf(const ir::Stmt &statement) const {
  size_t end = offsetOf(statement.range.End);
  if (statement.kind == ir::Stmt::Kind::If)
    return endOf(statement.child(statement.child(2).range.isValid() ? 2 : 1));
  if (statement.kind == ir::Stmt::Kind::While)
    return endOf(statement.child(1));
  return buffer.take_front(end).ends_with("}") ? end : buffer.find(';', end - 1) + 1;
}

/// A line of its own, indented like the statement, if the statement begins its line. A statement that is the body of
/// something gets braces.
std::vector<SourceEdit> ComponentText::insertAssumeBefore(SMRange range, StringRef condition) const {
  size_t start = offsetOf(range.Start);
  StringRef before = buffer.take_front(start), line = before.substr(before.rfind('\n') + 1), code = codeBefore(start);
  bool isOnItsOwnLine = line.trim().empty();
  std::string assume = ("assume(" + condition + ");" + (isOnItsOwnLine ? "\n" + line : " ")).str();
  bool isBody = code.ends_with(")") || code.ends_with("else") || code.ends_with("do");
  if (!isBody)
    return {{start, 0, std::move(assume)}};
  const ir::Stmt *statement = statementAt(*component.code->body, range.Start);
  size_t end = statement ? endOf(*statement) : buffer.find(';', offsetOf(range.End) - 1) + 1;
  if (!isOnItsOwnLine)
    return {{start, 0, "{ " + assume}, {end, 0, " }"}};
  StringRef head = code.substr(code.rfind('\n') + 1);
  std::string indentation = head.take_front(head.size() - head.ltrim().size()).str();
  return {{code.size(), 0, " {"}, {start, 0, std::move(assume)}, {end, 0, "\n" + indentation + "}"}};
}

std::vector<SourceEdit> ComponentText::insertAssumeAt(Location location, StringRef condition) const {
  if (!component.isAutomaton)
    return insertAssumeBefore(program.locations[location].range, condition);
  std::vector<SourceEdit> edits;
  std::vector<const char *> done;
  for (const ProgramTransition &transition : program.transitions) {
    const char *end = transition.range.End.getPointer();
    if (transition.to != location || is_contained(done, end))
      continue;
    done.push_back(end);
    edits.push_back({offsetOf(transition.range.End), 0, (" -> [" + condition + "]").str()});
  }
  return edits;
}

std::vector<SourceEdit> ComponentText::insertAssumeBefore(ArrayRef<ProgramTransition> actions,
                                                          StringRef condition) const {
  SMRange range = actions.front().range;
  if (component.isAutomaton)
    return {{offsetOf(range.Start), 0, ("[" + condition + "] -> ").str()}};
  return insertAssumeBefore(range, condition);
}

} // namespace tenon
