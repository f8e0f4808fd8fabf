//===- LeafPrograms.cpp - Translating each part of a system only once -----===//

#include "LeafPrograms.h"

#include "../Channels/SystemChannels.h"
#include "Restrictions.h"

#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Front/Sema/BufferMirrors.h"
#include "tenon/Lower/Channels/ColumnMessages.h"

using namespace tenon;

namespace {

struct LastSystemColumnPartCache : LastSystemPartCache {};

struct PreviousModelLowering {
  Lowering *lowering = nullptr;
};

} // namespace

bool PartCache::copyPartIfCached(const PartCache &known, const PartCacheKey &source) {
  auto alike = known.partIndicesByCode.find(source.codeIdentity);
  if (alike == known.partIndicesByCode.end())
    return false;
  auto found = llvm::find_if(alike->second, [&](size_t position) { return known.keyOfPart[position] == source; });
  if (found == alike->second.end())
    return false;
  size_t position = *found;
  add(source, known.parts.programs[position], known.labelsOfPart[position]);
  return true;
}

void PartCache::add(PartCacheKey source, Program program, ComponentLabels ownLabels) {
  if (source.codeIdentity)
    partIndicesByCode[source.codeIdentity].push_back(keyOfPart.size());
  keyOfPart.push_back(std::move(source));
  parts.programs.push_back(std::move(program));
  labelsOfPart.push_back(std::move(ownLabels));
}

/// Returns the components that the model declares, as opposed to the copies made for single leaves. A copy shares the
/// original's IR, but may have other names for the variables that mirror its buffers (BufferMirrors.h).
static llvm::DenseSet<const ComponentModel *> declaredComponentsOf(const Model &model) {
  llvm::DenseSet<const ComponentModel *> originals;
  for (const ComponentModel &component : model.components)
    originals.insert(&component);
  for (const ChannelModel &channel : model.channels)
    originals.insert(channel.buffer.get());
  return originals;
}

/// Lowers each leaf, reusing the programs in the cache `earlier`. The cache may be null, and must have been built with
/// the same options.
static Lowered<PartCache> lowerEachPart(const SystemModel &system, Lowering &lowering, ProgramOptions options,
                                        bool inColumns, const PartCache *earlier = nullptr) {
  if (std::string why = whyPeeksUndefined(system, lowering.theModel()); !why.empty())
    return std::unexpected(LoweringFailure{Budget::Limit::States, std::move(why)});
  if (options.ranges == RangeTests::AtOnce && system.hasBoundRestriction())
    options.ranges = RangeTests::AfterBound;
  PartCache result;
  result.parts.terms = earlier ? std::make_shared<TermContext>(earlier->parts.terms, earlier->parts.terms->size())
                               : std::make_shared<TermContext>();
  ChannelNames channels(system, lowering.theModel());
  llvm::DenseSet<const ComponentModel *> originals = declaredComponentsOf(lowering.theModel());
  for (const SystemLeaf &leaf : system.leaves) {
    if (leaf.component) {
      PartCacheKey source{leaf.component, variablesAllowedOutOfRange(leaf, system),
                          variablesReadByBound(leaf, system).flip()};
      if (leaf.component->code && originals.contains(leaf.component))
        source.codeIdentity = leaf.component->code.get();
      if (!result.copyPartIfCached(result, source) && !(earlier && result.copyPartIfCached(*earlier, source))) {
        ComponentLabels labels;
        Lowered<Program> program =
            lowerComponentWithinBudget(*leaf.component, lowering, *result.parts.terms, options,
                                       {.mayLeaveRangeInStep = source.mayLeaveRangeInStep,
                                        .passesListsAsArrays = inColumns,
                                        .variablesNotReadByBound = source.variablesNotReadByBound},
                                       &labels);
        if (!program)
          return std::unexpected(program.error());
        result.add(std::move(source), std::move(*program), std::move(labels));
      }
    } else if (Lowered<LtsRef> lts = lowering.process(leaf, channels)) {
      result.add({}, programOf(**lts, leaf.name), {});
    } else {
      return std::unexpected(lts.error());
    }
    if (Budget::Limit limit = lowering.pollBudget(0); limit != Budget::Limit::None)
      return std::unexpected(LoweringFailure::fromLimit(limit, lowering.theBudget()));
    if (leaf.component && options.ranges == RangeTests::AtOnce && !options.makesAttempts &&
        lowering.theModel().findSystem(system.name) == &system)
      lowering.memo<ComponentLabelCache>()[leaf.component] = result.labelsOfPart.back();
  }
  return result;
}

bool tenon::arePartsCached(const SystemModel &system, const Lowering &lowering, const ProgramOptions &options) {
  return options.clean && options.ranges != RangeTests::Never &&
         lowering.theModel().findSystem(system.name) == &system &&
         llvm::all_of(system.leaves, std::mem_fn(&SystemLeaf::component));
}

LastSystemPartCache &tenon::lastSystemPartCacheOf(Lowering &lowering, bool inColumns) {
  return inColumns ? lowering.memo<LastSystemColumnPartCache>() : lowering.memo<LastSystemPartCache>();
}

void tenon::reusePartsOf(Lowering &earlier, Lowering &lowering) {
  lowering.memo<PreviousModelLowering>().lowering = &earlier;
}

/// Returns the cached parts of this system from the previous version of the model, or null.
static const PartCache *earlierPartsOf(const SystemModel &system, Lowering &lowering, bool inColumns) {
  Lowering *earlier = lowering.memo<PreviousModelLowering>().lowering;
  if (!earlier || earlier->theModel().writesOutDecisions != lowering.theModel().writesOutDecisions)
    return nullptr;
  const LastSystemPartCache &latest = lastSystemPartCacheOf(*earlier, inColumns);
  bool isSame = latest.system && latest.system->name == system.name &&
                latest.system->hasBoundRestriction() == system.hasBoundRestriction();
  return isSame ? &latest : nullptr;
}

Lowered<SystemParts> tenon::lowerPartsWithMessageForm(const SystemModel &system, Lowering &lowering,
                                                      const ProgramOptions &options, bool inColumns) {
  if (!arePartsCached(system, lowering, options)) {
    Lowered<PartCache> traced = lowerEachPart(system, lowering, options, inColumns);
    if (!traced)
      return std::unexpected(traced.error());
    return std::move(traced->parts);
  }
  LastSystemPartCache &latest = lastSystemPartCacheOf(lowering, inColumns);
  if (latest.system != &system) {
    Lowered<PartCache> traced =
        lowerEachPart(system, lowering, options, inColumns, earlierPartsOf(system, lowering, inColumns));
    if (!traced)
      return std::unexpected(traced.error());
    latest = {std::move(*traced), &system};
  }
  return SystemParts{std::make_shared<TermContext>(latest.parts.terms, latest.parts.terms->size()),
                     latest.parts.programs};
}

Lowered<SystemParts> tenon::lowerParts(const SystemModel &system, Lowering &lowering, const ProgramOptions &options) {
  return lowerPartsWithMessageForm(system, lowering, options, /*inColumns=*/false);
}

bool tenon::mayPassMessagesAsArrays(const SystemModel &system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  return llvm::any_of(model.channels, [](const ChannelModel &one) { return isLongMessage(one.message.get()); }) &&
         SystemChannels(system, model).maySendListsAsArrays();
}

bool tenon::lowerAndCacheParts(const SystemModel &system, Lowering &lowering) {
  return static_cast<bool>(lowerPartsWithMessageForm(system, lowering, {}, mayPassMessagesAsArrays(system, lowering)));
}
