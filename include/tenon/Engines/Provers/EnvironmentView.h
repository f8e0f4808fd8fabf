//===- tenon/Engines/Provers/EnvironmentView.h - A system as others see it -===//

#ifndef TENON_ENGINES_PROVERS_ENVIRONMENTVIEW_H
#define TENON_ENGINES_PROVERS_ENVIRONMENTVIEW_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Solver/PredicateAbstraction.h"

namespace tenon {

/// An action that an environment sees.
struct VisibleLabel {
  LabelId label = LabelTable::Tau;
  /// For a channel, this variable gives the type of the value and the name that conditions use for it. A plain action
  /// has none.
  std::optional<ProgramVariable> value;
  /// An operation, or a channel that carries more than numbers, has the fields of its message here instead of `value`.
  std::vector<ProgramVariable> fields = {};
  std::shared_ptr<const MessageType> message = {};
};

/// A system with data as a graph of guarded assignments whose actions are visible or silent, for predicate abstraction.
/// Violating places count as ERROR. The view includes the results of the analyses of Provers/ProgramChecker.h: arrays
/// are cut into their elements, places from which ERROR cannot be reached are marked, and intervals, octagons and
/// congruences of variables are facts.
///
/// A label `ch.undefined` is added after channel `ch` where the system may write an undefined value there.
class EnvironmentView {
public:
  /// Channels with up to this many values are exact (OpenProgram::Label::isExact).
  static constexpr uint64_t MaxExactValues = 64;

  /// The system must outlive the view. `isComplete` is false if the budget ended, or there are more than a million
  /// places.
  EnvironmentView(const ProgramSystem &system, llvm::ArrayRef<VisibleLabel> visible, const Budget &budget);
  ~EnvironmentView();

  const OpenProgram &program() const;
  bool isComplete() const;
  /// Prints a term over variables of the view and values of labels, with the names of the source.
  std::string text(Term term) const;
  /// Which of `visible` a label of the program belongs to; those behind them are `ch.undefined`.
  LabelId systemLabel(uint32_t label) const;
  bool isUndefined(uint32_t label) const;

private:
  class Builder;
  std::unique_ptr<Builder> builder;
};

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_ENVIRONMENTVIEW_H
