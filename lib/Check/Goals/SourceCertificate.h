//===- SourceCertificate.h - Answers checked against the source -----------===//
//
// The certificates of Certify start from transition systems or programs, so they cannot detect errors in translating or
// composing components. These checks use the reference interpreter, which runs the syntax tree. Each returns true if it
// confirms the answer, false if it contradicts it, and nullopt if the interpreter cannot handle the system.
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
  /// `system` is the system of the question. All arguments must outlive the certifier.
  SourceCertifier(const SystemModel &system, const Question &question, Lowering &lowering, const CheckOptions &options);

  // Defined in SourceCertificate.cpp.
  /// Checks an answer about deadlock, safety, races, an invariant or a `reaches` target with the reference interpreter.
  /// If the answer has a run, replays it in linear time. Otherwise visits all states.
  std::optional<bool> certifyReachability(const Answer &answer) const;
  /// Checks an answer about a refinement mapping, by visiting the states of the system and the specification.
  std::optional<bool> certifyMapping(const Answer &answer) const;

  // Defined in SourceGraph.cpp. The next three functions replay the counterexample, if any, and then decide the
  // question again on the reference interpreter's state graph. `occurring` has the labels of the translated system.
  std::optional<bool> certifyProgress(const Answer &answer, const ProgressRequirement &requirement,
                                      const Alphabet &occurring) const;
  /// Certifies an answer about an assertion, whose formula the interpreter reads from the syntax tree.
  std::optional<bool> certifyFormula(const Answer &answer, const AssertionModel &assertion, bool byPrefix,
                                     const Alphabet &occurring) const;
  std::optional<bool> certifyStuck(const Answer &answer) const;

private:
  struct ReachabilityTarget;
  struct Graph;

  std::optional<ReachabilityTarget> targetOf(const Answer &answer) const;
  std::optional<reference::Replay> replay(const Run &run, reference::SystemOptions options) const;
  std::optional<bool> isReached(const ReachabilityTarget &sought, bool ignoresUnspecified) const;
  /// Returns false only if the answer has a run that the interpreter shows to be impossible.
  bool mayBeReplayable(const Answer &answer) const;
  std::optional<Graph> graphOf(const Answer &answer, const Alphabet &occurring,
                               std::vector<reference::Condition> conditions = {}) const;

  const SystemModel &system;
  const Question &question;
  Lowering &lowering;
  size_t maxStates;
};

/// Records the result of a SourceCertifier in a certified answer about components.
void recordSourceCertification(Answer &answer, std::optional<bool> isConfirmed);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_SOURCECERTIFICATE_H
