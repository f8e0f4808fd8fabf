//===- TrivialFillings.cpp - Fillings that are constant or change nothing -===//

#include "TrivialFillings.h"

#include "StepStores.h"

#include "tenon/Support/Tuning.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

namespace {

/// A trivial replacement for the code around a hole, with its description.
struct TrivialReplacement {
  StringRef replacedCode;
  std::string text;
  StringRef description;
};

} // namespace

static std::vector<TrivialReplacement> trivialReplacementsFor(const Hole &hole, const std::string &filling) {
  constexpr StringLiteral Always = "condition is always true", Never = "condition is always false",
                          Nothing = "statement changes nothing";
  StringRef own = spellingOf(hole.range);
  if (hole.isStatementOrAction())
    return {{own, hole.role == Hole::Role::Action ? "tau" : "", Nothing}};
  // In a constraint `[e]`, keep the filling as an operand, since `[e]` without a variable would be parsed as a label.
  if (hole.role == Hole::Role::Constraint)
    return {{own, formatv("(({0}) || 0 == 0)", filling), Always}, {own, formatv("(({0}) && 0 == 1)", filling), Never}};
  if (hole.role != Hole::Role::Value)
    return {{own, "(0 == 0)", Always}, {own, "(0 == 1)", Never}};
  for (ast::Node node : hole.enclosingNodes)
    if (const auto *store = node.as<ast::SimpleStatement>();
        store && store->kind == ast::SimpleStatement::Kind::Assign) {
      StringRef target = spellingOf(store->target->range);
      std::string same = formatv("{0} {1} {0}", target, store->colon ? ":=" : "=");
      return {{spellingOf(store->range), target.contains(own) ? "" : same, Nothing}};
    }
  return {};
}

TrivialFillings::Spaces TrivialFillings::spacesOf(Lowering &version) const {
  Spaces spaces;
  for (const std::string &system : judge.systems) {
    SpaceOptions options = judge.optionsFor(system);
    options.observer = makeStoreLabeler();
    spaces.push_back(stateSpaceOf(system, version, options));
  }
  return spaces;
}

const TrivialFillings::TrivialVersion &TrivialFillings::trivialVersionOf(const HoleFilling &filling, StringRef replaced,
                                                                         const std::string &text) {
  auto editOf = [&](StringRef old, const std::string &now) {
    return SourceEdit{static_cast<size_t>(old.begin() - sketch.text.begin()), old.size(), " " + now + " "};
  };
  std::vector<SourceEdit> edits{editOf(replaced, text)};
  for (auto [fillings, chosen] : zip(sketch.holes, filling))
    if (StringRef own = spellingOf(fillings.hole.range); own.end() <= replaced.begin() || own.begin() >= replaced.end())
      edits.push_back(editOf(own, chosen->text));
  std::string whole = applyEdits(sketch.text, edits);
  if (trivialVersionCache.size() > tuning::MaxCachedTrivialFillings)
    trivialVersionCache.clear();
  auto [entry, isNew] = trivialVersionCache.try_emplace(whole);
  if (isNew && judge.prove(whole, sketch.file) == Verdict::Holds) {
    entry->second.model = std::make_unique<LoadedModel>(whole, sketch.file, settings.sema, budget);
    if (entry->second.model->isLoaded())
      entry->second.spaces = spacesOf(entry->second.model->lowering());
  }
  return entry->second;
}

std::optional<std::string> TrivialFillings::describeTriviality(const HoleFilling &filling, Lowering &version) {
  constexpr uint64_t ComparisonWork = 10 * tuning::FillingQuickCheckWork;
  Spaces filled;
  auto areAlike = [&](const std::unique_ptr<StateSpace> &own, const std::unique_ptr<StateSpace> &other) {
    if (!own || !other)
      return false;
    bool isAlike = !shortestDifference(*own, *other, ComparisonWork);
    judge.work += own->work;
    return isAlike;
  };
  for (auto [fillings, chosen] : zip(sketch.holes, filling))
    for (const TrivialReplacement &text : trivialReplacementsFor(fillings.hole, chosen->text)) {
      const TrivialVersion &plain = trivialVersionOf(filling, text.replacedCode, text.text);
      if (plain.spaces.empty())
        continue;
      if (filled.empty())
        filled = spacesOf(version);
      if (std::ranges::equal(filled, plain.spaces, areAlike))
        return formatv("the goals can be met if in line {0} the {1}, but that is no filling",
                       sketch.frontend.sourceManager().FindLineNumber(fillings.hole.range.Start), text.description)
            .str();
    }
  return std::nullopt;
}

} // namespace tenon
