//===- Systems.h - The definitions and systems of a page --------*- C++ -*-===//

#ifndef TENON_LIB_SERVICES_VIEW_SYSTEMS_H
#define TENON_LIB_SERVICES_VIEW_SYSTEMS_H

#include "Automata.h"

#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Services/View/ModelPage.h"

namespace tenon {

/// Lowers what a page shows of a model. What does not fit a limit is left out, with the reason.
class Systems {
public:
  Systems(Lowering &lowering, Automata &automata, const ModelPageOptions &options, ConstraintReading reading)
      : lowering(lowering), automata(automata), options(options), reading(reading) {}

  /// `definitions` and `systems`. The systems that the results are about are written whatever they cost.
  void write(llvm::ArrayRef<Answer> results, llvm::json::OStream &json);

  /// A composite, DEFAULT or any definition as a network; nothing if it has data of any size, or at a limit.
  Lowered<Network> network(llvm::StringRef name);
  /// A system with data as programs. `property`: what watches it, if it is to be watched and can be.
  Lowered<ProgramSystem> program(llvm::StringRef name, llvm::StringRef property = {});
  /// The LTS of a definition as a property of the network; null if it is none.
  LtsRef property(llvm::StringRef name, const Network &network);

  /// The automaton of a component; one that was composed says where its parts are in each state.
  std::optional<size_t> add(const Lts &lts);
  /// That of programAt() in the system of this name.
  std::optional<size_t> add(const ProgramSystem &system, size_t number, llvm::StringRef name);

  /// The `stepping` of these programs of a system. The system and its runs mostly have the same, which is made once.
  void writeStepping(llvm::StringRef name, const ProgramSystem &system, ConstraintReading watching,
                     llvm::json::OStream &json);

  const Model &model() const { return lowering.theModel(); }
  Lowering &theLowering() { return lowering; }
  const ModelPageOptions &theOptions() const { return options; }

private:
  bool hasLargeParts(const SystemModel &data);
  struct Place {
    std::optional<size_t> automaton;
    std::string reason; ///< Why there is none.
  };
  void writeDefinition(const DefinitionRef &definition, llvm::json::OStream &json);
  void writeSystem(llvm::StringRef name, llvm::json::OStream &json);
  void writeNetwork(const Network &network, llvm::json::OStream &json);
  void writeProgram(const ProgramSystem &system, const SystemModel &source, llvm::json::OStream &json);
  void writeMonitors(llvm::StringRef name, const Network *network, llvm::json::OStream &json);
  static void writePlace(const Place &place, llvm::json::OStream &json);
  Place place(const DefinitionRef &definition);
  Place place(std::optional<size_t> automaton) const;
  Place composition(llvm::StringRef name, const Network &network);

  Lowering &lowering;
  Automata &automata;
  const ModelPageOptions &options;
  ConstraintReading reading;
  llvm::StringSet<> asked;
  llvm::StringMap<std::string> steppings; ///< As JSON, by the outline of their programs.
  size_t nesting = 0;                     ///< The sum of the depths of the leaves that were written.
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_SYSTEMS_H
