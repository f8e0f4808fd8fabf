//===- Proposals.cpp - Candidate edits and their costs --------------------===//

#include "Proposals.h"

using namespace llvm;

namespace tenon::seq::sync {

bool SymptomSite::holds(const Lock &lock) const {
  return any_of(nodes, [&](const Node *node) {
    const Node *taker = acquirerOf(*node, lock.object);
    return taker && !(symptom->isWrite && taker->operation.statement() == lock.acquireForReading);
  });
}

Proposer::Proposer(const CodeOutline &outline, const ThreadSurvey &survey, const SyncOptions &options)
    : outline(outline), locks(outline, options.testFiles), options(options) {
  for (const Symptom &symptom : survey.symptoms) {
    SymptomSite site{&symptom, outline.nodesAt(symptom.calls)};
    if (!site.nodes.empty())
      (symptom.goal == CheckKind::Safety ? faults : symptom.goal == CheckKind::Race ? races : waits).push_back(site);
  }
  auto runs = [&](const Node *node) { return any_of(node->statements, [&](StmtId id) { return survey.reached[id]; }); };
  for (const Node *body : outline.bodies)
    if (std::vector<const Node *> all = body->all(); mayEdit(*body) && any_of(all, runs))
      append_range(nodes, drop_begin(all));
}

bool Proposer::mayEdit(const SourceFile &file) const {
  return (options.editsHeaders || !file.isHeader) && !is_contained(options.testFiles, file.name);
}

bool Proposer::mayEdit(const Node &node) const {
  return !is_contained(options.fixedFunctions, node.function->name.name) && mayEdit(*outline.fileOf(node.text));
}

bool Proposer::has(ArrayRef<SymptomSite> sites, const Node &node) const {
  return any_of(sites, [&](const SymptomSite &site) {
    return any_of(site.nodes, [&](const Node *own) { return encloses(node.text, own->text); });
  });
}

bool Proposer::holdsAnyLock(const SymptomSite &site) const {
  return any_of(locks.known, [&](const Lock &lock) { return site.holds(lock); });
}

void Proposer::addProposal(Rewriter &rewriter, unsigned price, const std::string &change) {
  std::optional<FileEdits> edits = rewriter.finish();
  if (!edits || all_of(*edits, [](ArrayRef<SourceEdit> own) { return own.empty(); }))
    return;
  for (auto [file, own] : zip(outline.files, *edits))
    for (const SourceEdit &edit : own) {
      const Node *node = outline.nodeAt(SMLoc::getFromPointer(file.text.begin() + edit.offset));
      if (!mayEdit(file) || (node && !mayEdit(*node)))
        return;
    }
  proposals.push_back({std::move(*edits), change, price});
}

void Proposer::addProposal(Rewriter &rewriter, unsigned price, const std::string &change, const Node &where) {
  addProposal(rewriter, price, "in " + quote(where.function->name.name) + ", " + change);
}

std::vector<Proposal> proposeEdits(const CodeOutline &outline, const ThreadSurvey &survey, const SyncOptions &options) {
  Proposer proposer(outline, survey, options);
  for (auto *family :
       {proposeRetests, proposeVariableEdits, proposeCounterparts, proposeCriticalSections, proposeReorderings})
    family(proposer);
  return std::move(proposer.proposals);
}

} // namespace tenon::seq::sync
