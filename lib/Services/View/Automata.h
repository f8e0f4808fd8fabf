//===- Automata.h - The automata of a page ----------------------*- C++ -*-===//

#ifndef TENON_LIB_SERVICES_VIEW_AUTOMATA_H
#define TENON_LIB_SERVICES_VIEW_AUTOMATA_H

#include "tenon/Check/Runs/Stepping.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Search/ComposedStates.h"
#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/ADT/StringMap.h"
#include "llvm/Support/JSON.h"

namespace tenon {

void writeLabels(llvm::json::OStream &json, llvm::StringRef key, llvm::ArrayRef<LabelId> labels,
                 const LabelTable &table);
/// Writes the member `alphabet`, and `rule_names` with what people call those of its labels that have tags.
void writeAlphabet(llvm::json::OStream &json, llvm::ArrayRef<LabelId> labels, const LabelTable &table);
/// The channels and actions of a program, without those that only stand for its uses of shared variables.
std::vector<LabelId> alphabetOf(const Program &program);

/// The automata of a page, each once, by number. An automaton is an object:
///
///   states, transitions   how many; ERROR is no state
///   labels                of its actions; the first is tau
///   rows, actions, targets  for each state the number of its transitions, and these, packed: see
///   encodeNumbersAsBase64().
///                         The target ERROR is the number of states
///   ends, rejecting       states of successful termination; that do not accept
///   names                 of the states, where the source has some
///   components, vectors   of a composition: the names, and for each the states that it is in, packed
///   locals, part_locals   what the text calls the states of a process, and those of each component
///   alphabet              of a program, whose labels are statements: its channels and actions
///   source                of a C-like component: see sourcePositionsJson()
///   files, lines          where each transition is written: see writeLines()
///   minimal               of an LTS: the number of its quotient by weak bisimilarity, unless that takes too long
///   drawing               of a small LTS: see Report/Drawing.h
class Automata {
public:
  Automata(Lowering &lowering, uint64_t transitionLimit, uint64_t maxDrawnStates)
      : lowering(&lowering), maxTransitions(transitionLimit), maxDrawnStates(maxDrawnStates) {}

  /// The automata that follow are those of this lowering.
  void setLowering(Lowering &other) { lowering = &other; }

  /// Nullopt if the page is full.
  std::optional<size_t> add(const Lts &lts, llvm::ArrayRef<SourceState> written = {});
  /// One that the lowering has made, with the names of its states.
  std::optional<size_t> addNamed(const Lts &lts);
  std::optional<size_t> add(const ComposedStates &composed, const Network &network);
  /// A program of a system, or its monitor; `prefix` is left out in front of names of variables.
  std::optional<size_t> add(const Program &program, const ProgramSystem &system, llvm::StringRef prefix,
                            llvm::ArrayRef<SourceState> written = {}, const ComponentModel *component = nullptr);

  void write(llvm::json::OStream &json) const;
  size_t size() const { return texts.size(); }

private:
  std::optional<size_t> addText(std::string text, size_t transitions);
  std::optional<size_t> addDrawn(std::string text, const Lts &lts, llvm::ArrayRef<std::string> locals);
  std::optional<size_t> addMinimal(const Lts &lts, size_t number);
  void addMember(size_t number, llvm::StringRef key, llvm::StringRef value);

  Lowering *lowering;
  uint64_t maxTransitions, maxDrawnStates, transitionCount = 0, drawnTransitions = 0;
  Work minimizing = 0; ///< What that has cost so far.
  std::vector<std::string> texts;
  llvm::StringMap<size_t> numbers;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_AUTOMATA_H
