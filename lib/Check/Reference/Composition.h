//===- Composition.h - Who takes part in what -----------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_COMPOSITION_H
#define TENON_LIB_CHECK_REFERENCE_COMPOSITION_H

#include "tenon/Core/Lts/RestRule.h"
#include "tenon/Front/Sema/SyncRules.h"

#include "llvm/Support/Error.h"

namespace tenon::reference {

/// The rules of Sema, arranged for those who look for a partner.
class Composition {
public:
  struct Member {
    uint32_t leaf = 0;
    llvm::StringRef label; ///< What the leaf calls it.
    std::string value;     ///< The one value of the channel that an action names, if it names one.
    bool reads = false;    ///< It reads from the channel, or offers the operation.
  };
  struct Rule {
    LabelId label = 0; ///< Rules that differ only in who clears a buffer have the same.
    llvm::StringRef name;
    bool isHidden = false;
    const ChannelModel *channel = nullptr; ///< It is null for a plain action.
    std::vector<Member> ends = {};         ///< A step takes one of these that writes, and another that reads.
    std::vector<Member> joiners = {};      ///< Each leaf among these takes part in every step.
  };

  /// `processes` has the transition system of each leaf, or null for a component.
  static llvm::Expected<Composition> create(const Model &model, const SystemModel &system,
                                            llvm::ArrayRef<LtsRef> processes);

  llvm::ArrayRef<const Rule *> rulesOf(uint32_t leaf, llvm::StringRef label) const;
  /// Puts the rules in the place of the labels of a leaf's profile, and adds its alphabet and its part in a server.
  RestProfile inRules(uint32_t leaf, const RestProfile &own) const;

private:
  void addRule(const SyncRule &rule, const ChannelModel *channel, const SystemModel &system);
  void addClearing(Rule rule, const SystemModel &system);
  void findServers(const SyncRules &resolved, const SystemModel &system, llvm::ArrayRef<LtsRef> processes);

  const Model *model = nullptr;
  LabelTable *labels = nullptr;
  std::vector<std::unique_ptr<Rule>> rules;
  std::vector<llvm::StringMap<llvm::SmallVector<const Rule *, 1>>> byLeaf;
  std::vector<RestProfile> profiles; ///< All that does not depend on the code of a leaf.
  std::vector<RuleLabels> images;
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_COMPOSITION_H
