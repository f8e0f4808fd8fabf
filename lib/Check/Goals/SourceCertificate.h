//===- SourceCertificate.h - Answers checked against the source -----------===//
//
// The certificates of Certify begin at transition systems or programs, so they cannot tell whether components were
// translated and composed right. These checks ask the reference interpreter, which runs the syntax tree. Each gives
// true if it confirms the answer, false if it contradicts it, and nothing if the system is beyond it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_SOURCECERTIFICATE_H
#define TENON_LIB_CHECK_GOALS_SOURCECERTIFICATE_H

#include "tenon/Check/Certify/Certify.h"
#include "tenon/Check/Goals/Question.h"
#include "tenon/Check/Goals/SourceSteps.h"

namespace tenon {

class SourceCertifier {
public:
  /// `system` is the question's. All arguments have to outlive the certifier.
  SourceCertifier(const SystemModel &system, const Question &question, Lowering &lowering, const CheckOptions &options);

  // SourceCertificate.cpp
  /// Checks an answer about deadlock, safety, an invariant or a target, as the user gets it. A run is replayed, in time
  /// linear in its length. Without a run, all states are visited.
  std::optional<bool> certifyStates(const Answer &answer) const;
  /// Checks an answer about the mapping of the goal, by visiting the states of both sides.
  std::optional<bool> certifyMapping(const Answer &answer) const;

  // SourceGraph.cpp. These replay the run of a violation, and then ask the question again of the interpreter's states.
  // `occurring` has the labels of the translated system.
  std::optional<bool> certifyProgress(const Answer &answer, const ProgressRequirement &requirement,
                                      const Alphabet &occurring) const;
  /// The interpreter reads the formula of the assertion from the syntax tree.
  std::optional<bool> certifyFormula(const Answer &answer, const AssertionModel &assertion, bool byPrefix,
                                     const Alphabet &occurring) const;
  std::optional<bool> certifyStuck(const Answer &answer) const;

private:
  struct Sought;
  struct Graph;

  std::optional<Sought> soughtBy(const Answer &answer) const;
  std::optional<reference::Replay> replay(const Run &run, reference::SystemOptions options) const;
  std::optional<bool> isReached(const Sought &sought, bool isSure) const;
  /// Whether the interpreter has the steps of the answer's run, if there is one.
  bool mayHaveRun(const Answer &answer) const;
  std::optional<Graph> graphOf(const Answer &answer, const Alphabet &occurring,
                               std::vector<reference::Condition> conditions = {}) const;

  const SystemModel &system;
  const Question &question;
  Lowering &lowering;
  size_t maxStates;
};

/// Notes in a certified answer about components what a SourceCertifier has said of it.
void noteSourceCheck(Answer &answer, std::optional<bool> isConfirmed);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_SOURCECERTIFICATE_H
