//===- Runs.h - The counterexamples of a page -------------------*- C++ -*-===//

#ifndef TENON_LIB_SERVICES_VIEW_RUNS_H
#define TENON_LIB_SERVICES_VIEW_RUNS_H

#include "Systems.h"

#include "tenon/Check/Goals/Answer.h"

namespace tenon {

/// Writes counterexamples with the states of all components after each step.
class Runs {
public:
  explicit Runs(Systems &systems) : systems(systems) {}

  /// The runs of a result, each an object with the number of the result.
  void write(const Answer &result, size_t number, llvm::json::OStream &json);
  /// A run without components.
  static void writePlain(const Run &run, size_t number, llvm::json::OStream &json);

private:
  void writeOnPrograms(const Answer &result, const Run &run, llvm::json::OStream &json);
  void writeOnNetwork(const Run &run, const Network &system, llvm::json::OStream &json);
  void writeOne(const Answer &result, const Run &run, llvm::ArrayRef<std::string> missing, llvm::json::OStream &json);

  Systems &systems;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_RUNS_H
