//===- Proposals.cpp - Candidate edits and their costs --------------------===//

#include "Proposals.h"

using namespace llvm;

namespace tenon::seq::sync {

bool SymptomSite::holdsLock(const Lock &lock) const {
  return any_of(callStack, [&](const StatementNode *node) {
    const StatementNode *taker = acquirerOf(*node, lock.objectKey);
    return taker && !(symptom->isWrite && taker->syncOperation.statementText() == lock.acquireForReading);
  });
}

Proposer::Proposer(const CodeOutline &outline, const ThreadSurvey &survey, const SyncRepairOptions &options)
    : outline(outline), locks(outline, options.testFiles), options(options) {
  for (const Symptom &symptom : survey.symptoms) {
    SymptomSite site{&symptom, outline.nodesAt(symptom.callStack)};
    if (!site.callStack.empty())
      (symptom.goal == CheckKind::Safety ? safetyViolationSites
       : symptom.goal == CheckKind::Race ? raceSites
                                         : deadlockSites)
          .push_back(site);
  }
  auto runs = [&](const StatementNode *node) {
    return any_of(node->statements, [&](StmtId id) { return survey.reachedStatementIds[id]; });
  };
  for (const StatementNode *body : outline.functionBodies)
    if (std::vector<const StatementNode *> all = body->selfAndDescendants(); mayEdit(*body) && any_of(all, runs))
      append_range(editableStatements, drop_begin(all));
}

bool Proposer::mayEdit(const SourceFile &file) const {
  return (options.mayEditHeaders || !file.isHeader) && !is_contained(options.testFiles, file.name);
}

bool Proposer::mayEdit(const StatementNode &node) const {
  return !is_contained(options.protectedFunctions, node.function->name.name) && mayEdit(*outline.fileOf(node.text));
}

bool Proposer::containsAnySite(ArrayRef<SymptomSite> sites, const StatementNode &node) const {
  return any_of(sites, [&](const SymptomSite &site) {
    return any_of(site.callStack, [&](const StatementNode *own) { return encloses(node.text, own->text); });
  });
}

bool Proposer::holdsAnyLock(const SymptomSite &site) const {
  return any_of(locks.programLocks, [&](const Lock &lock) { return site.holdsLock(lock); });
}

void Proposer::addProposal(Rewriter &rewriter, unsigned price, const std::string &change) {
  std::optional<FileEdits> edits = rewriter.finish();
  if (!edits || all_of(*edits, [](ArrayRef<SourceEdit> own) { return own.empty(); }))
    return;
  for (auto [file, own] : zip(outline.files, *edits))
    for (const SourceEdit &edit : own) {
      const StatementNode *node = outline.nodeAt(SMLoc::getFromPointer(file.text.begin() + edit.offset));
      if (!mayEdit(file) || (node && !mayEdit(*node)))
        return;
    }
  proposals.push_back({std::move(*edits), change, price});
}

void Proposer::addProposal(Rewriter &rewriter, unsigned price, const std::string &change, const StatementNode &where) {
  addProposal(rewriter, price, "in " + quote(where.function->name.name) + ", " + change);
}

std::vector<Proposal> proposeEdits(const CodeOutline &outline, const ThreadSurvey &survey,
                                   const SyncRepairOptions &options) {
  Proposer proposer(outline, survey, options);
  for (auto *family : {proposeConditionRechecks, proposeVariableEdits, proposeMatchingOperations,
                       proposeCriticalSections, proposeReorderings})
    family(proposer);
  return std::move(proposer.proposals);
}

} // namespace tenon::seq::sync
