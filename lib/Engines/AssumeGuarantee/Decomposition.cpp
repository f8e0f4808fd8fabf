//===- Decomposition.cpp - A system as two or more sides ------------------===//

#include "tenon/Engines/AssumeGuarantee/Decomposition.h"

#include "tenon/Support/BracketSplit.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// The components of a system, each with the operand it belongs to, and whether it has been given to a side.
struct Piece {
  StringRef operand;
  const Component *component;
  bool isTaken = false;
};

} // namespace

/// The program that a component was made of, if it is one leaf of a system with data.
static const Program *programBehind(const Component &component) {
  const ComponentOrigin *origin = component.origin.get();
  return origin && origin->leaf ? &origin->system->components[*origin->leaf] : nullptr;
}

/// The shared variables that a component provides.
static ArrayRef<ProgramVariable> providedBy(const Component &component) {
  if (const Program *program = programBehind(component); !program || !program->isShared)
    return {};
  const ComponentOrigin &origin = *component.origin;
  return ArrayRef(origin.system->variables).drop_front(origin.firstVariable).take_while([&](const auto &variable) {
    return variable.component == origin.leaf;
  });
}

bool isThreadLink(const Component &component) {
  ArrayRef<ProgramVariable> variables = providedBy(component);
  return !variables.empty() && all_of(variables, std::mem_fn(&ProgramVariable::linksThreads));
}

static std::string knownNames(ArrayRef<Operand> operands) {
  constexpr size_t Most = 12;
  std::vector<StringRef> names;
  for (const Operand &operand : operands)
    if (!all_of(operand.components, isThreadLink))
      names.push_back(operand.name);
  return join(ArrayRef(names).take_front(Most), ", ") + (names.size() > Most ? ", …" : "");
}

/// The process that a component is an instance of: `P` for `{a,b}::P(2)`.
static StringRef definitionOf(StringRef component) {
  std::optional<SmallVector<StringRef, 8>> parts = splitOutsideBrackets(component, ':');
  return parts ? parts->back().split('(').first : component;
}

/// A component without the composites around it: `P(2)` for `Inner.P(2)`.
static StringRef withoutPath(StringRef component) {
  std::optional<SmallVector<StringRef, 8>> parts = splitOutsideBrackets(component, '.');
  return parts ? parts->back() : component;
}

/// What a name means: an operand, else a component, else all instances of a process, else a nested composite or all its
/// instances, else the instances of a process in nested composites. Empty: nothing.
static std::vector<Piece *> named(StringRef name, MutableArrayRef<Piece> pieces) {
  std::vector<Piece *> found;
  auto collect = [&](auto nameOf) {
    for (Piece &piece : pieces)
      if (nameOf(piece) == name)
        found.push_back(&piece);
    return !found.empty();
  };
  collect([](const Piece &piece) { return piece.operand; }) ||
      collect([](const Piece &piece) { return StringRef(piece.component->name); }) ||
      collect([](const Piece &piece) { return definitionOf(piece.component->name); }) ||
      collect([&](const Piece &piece) {
        return startsWith(readPath(piece.component->name), readPath(name)) ? name : StringRef();
      }) ||
      collect([](const Piece &piece) { return definitionOf(piece.operand); }) ||
      collect([](const Piece &piece) { return definitionOf(withoutPath(piece.component->name)); });
  return found;
}

static Error take(StringRef name, StringRef item, std::vector<Piece> &pieces, ArrayRef<Operand> operands,
                  Decomposition::Side &side) {
  std::vector<Piece *> found = named(name, pieces);
  for (Piece *piece : found) {
    if (piece->isTaken)
      return problem("'" + name + "' is on two sides of the split");
    piece->isTaken = true;
    side.components.push_back(*piece->component);
  }
  // Variables that a step uses together are one component, which goes where its first variable is named.
  auto providesIt = [&](const Piece &piece) {
    return any_of(providedBy(*piece.component), [&](const ProgramVariable &variable) {
      return variable.sourcePath && variable.sourcePath->variableName == name;
    });
  };
  if (!found.empty() || (item != name && any_of(pieces, providesIt)))
    return Error::success();
  return problem("'" + name + "' of the split" + (item == name ? "" : " '" + item + "'") +
                 " is no operand of the system; its operands are " + knownNames(operands));
}

static std::vector<Piece> piecesOf(ArrayRef<Operand> operands) {
  std::vector<Piece> pieces;
  for (const Operand &operand : operands)
    for (const Component &component : operand.components)
      pieces.push_back({operand.name, &component});
  return pieces;
}

Split splitAround(ArrayRef<Operand> operands, StringRef about) {
  std::vector<Piece> pieces = piecesOf(operands);
  bool isSide = any_of(operands, [&](const Operand &operand) { return operand.name == about; });
  std::vector<Piece *> covered = named(about, pieces);
  for (Piece *piece : covered)
    piece->isTaken = true;
  std::vector<StringRef> others;
  for (const Piece &piece : pieces)
    if (!piece.isTaken && !isThreadLink(*piece.component)) {
      others.push_back(piece.component->name);
      for (Piece *meant : named(others.back(), pieces)) // The name may also be that of its whole operand.
        meant->isTaken = true;
    }
  if ((isSide && operands.size() < 3) || others.empty() || covered.empty())
    return {};
  return {{join(others, "+"), about.str()}};
}

/// A parent stands before its threads, so it is the first user of their links.
static void addToFirstUser(const Component &used, ArrayRef<Piece> pieces, MutableArrayRef<Decomposition::Side> sides) {
  auto isCommon = [&](LabelId label) { return used.lts->alphabet().contains(label); };
  for (const Piece &piece : pieces)
    if (any_of(piece.component->lts->alphabet().labels(), isCommon))
      for (Decomposition::Side &side : sides)
        if (is_contained(map_range(side.components, std::mem_fn(&Component::name)), piece.component->name))
          return side.components.push_back(used);
  sides.front().components.push_back(used);
}

static Expected<std::vector<Decomposition::Side>> divide(ArrayRef<Operand> operands, const Split &split) {
  std::vector<Decomposition::Side> sides;
  std::vector<Piece> pieces = piecesOf(operands);
  if (split.items.empty()) {
    std::vector<Component> links;
    auto addSide = [&](const std::string &name, ArrayRef<Component> components) {
      if (!components.empty() && all_of(components, isThreadLink))
        append_range(links, components);
      else
        sides.push_back({name, components});
    };
    for (const Operand &operand : operands) {
      if (!split.leaves) {
        addSide(operand.name, operand.components);
        continue;
      }
      for (const Component &component : operand.components)
        addSide(component.name, component);
    }
    for (const Component &link : links)
      addToFirstUser(link, pieces, sides);
    return sides;
  }
  for (const std::string &item : split.items) {
    Decomposition::Side &side = sides.emplace_back();
    side.name = item;
    for (StringRef name : llvm::split(item, '+'))
      if (Error error = take(name.trim(), item, pieces, operands, side))
        return error;
  }
  bool hasThreads = any_of(pieces, [](const Piece &piece) { return isThreadLink(*piece.component); });
  for (const Piece &piece : pieces) {
    if (piece.isTaken)
      continue;
    if (const Program *program = programBehind(*piece.component);
        !hasThreads || !program || !(program->isShared || program->isBuffer))
      return problem("'" + Twine(piece.component->name) + "' is on no side of the split");
    addToFirstUser(*piece.component, pieces, sides);
  }
  return sides;
}

Expected<Decomposition> decompose(const Network &network, ArrayRef<Operand> operands, StringRef property,
                                  const LtsRef &monitor, const Split &split) {
  if (network.priority)
    return problem("'" + network.name + "' has priority, so that its parts do not determine it");
  Decomposition result;
  result.system = network.name;
  result.propertyName = property.str();
  result.property = network.restrictToVisible(*monitor);
  result.whole = network;
  result.whole.components.insert(result.whole.components.begin(), {property.str(), result.property});
  Expected<std::vector<Decomposition::Side>> sides = divide(operands, split);
  if (!sides)
    return sides.takeError();
  result.sides = std::move(*sides);
  return result;
}

Expected<LtsRef> composeSide(const Decomposition &decomposition, const Decomposition::Side &side,
                             const Budget &budget) {
  if (side.components.size() == 1)
    return side.components.front().lts;
  Network network;
  network.name = side.name;
  network.table = decomposition.whole.table;
  network.components = side.components;
  Expected<Lts> composed = compose(network, budget);
  if (!composed)
    return composed.takeError();
  return std::make_shared<const Lts>(std::move(*composed));
}

} // namespace tenon
