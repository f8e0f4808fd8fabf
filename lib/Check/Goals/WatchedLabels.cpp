//===- WatchedLabels.cpp - The labels that a question names ---------------===//

#include "WatchedLabels.h"

#include "tenon/Front/Sema/FormulaExpander.h"
#include "tenon/Lower/Processes/Participants.h"

using namespace llvm;

namespace tenon {

void forEachLabelOf(const AssertionModel &assertion, Lowering &lowering, LabelVisitor visit) {
  std::vector<LabelId> labels;
  collectLabels(lowering.theModel(), *assertion.formula, labels);
  for (LabelId label : labels)
    visit(label, [&] {
      DenseMap<LabelId, SMRange> places;
      FormulaExpander expander(lowering.theModel(), lowering.theEvaluator());
      expander.recordPlaces(places);
      expander.expand(*assertion.declaration, {});
      return places.lookup(label);
    });
}

static void forEachLabelOf(const BoundObserver &observer, LabelVisitor visit) {
  for (const ObserverState &state : observer.states)
    for (const ObserverTransition &transition : state.transitions)
      for (LabelId label : transition.labels)
        visit(label, [&] { return transition.range; });
  for (LabelId label : observer.alphabet)
    visit(label, [&] { return observer.range; });
}

static void forEachLabelOfProperties(StringRef definition, Lowering &lowering, LabelVisitor visit) {
  for (const Participant &participant : participantsOf(definition, lowering))
    if (isPropertyOrConstraint(participant.leaf))
      for (const Participant::ParticipantAction &part : participant.actions)
        visit(part.labelInSystem,
              [&] { return sourceRangeOfAction(participant, part.labelInDefinition, lowering.theModel()); });
}

void forEachLabelInProperties(const Question &question, const SystemModel &system, Lowering &lowering,
                              LabelVisitor visit) {
  const Model &model = lowering.theModel();
  if (!question.goalKind) {
    for (const AssertionModel &assertion : model.assertions)
      if (!assertion.constraint)
        forEachLabelOf(assertion, lowering, visit);
  } else if (const AssertionModel *assertion = model.findAssertion(question.property)) {
    forEachLabelOf(*assertion, lowering, visit);
  }
  auto visitTest = [&](const ProgressTest &test) {
    for (LabelId label : concat<const LabelId>(test.condition, test.labels))
      visit(label, [&] { return test.range; });
  };
  if (question.goalKind)
    for_each(make_pointee_range(model.findProgressTests(question.property)), visitTest);
  else
    for_each(model.progressTests, visitTest);
  if (question.observer())
    forEachLabelOf(*question.observer(), visit);
  else if (question.goalKind && model.findDefinition(question.property))
    forEachLabelOfProperties(question.property, lowering, visit);
  if (any_of(system.leaves, isPropertyOrConstraint))
    forEachLabelOfProperties(system.name, lowering, visit);
}

} // namespace tenon
