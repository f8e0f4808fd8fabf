//===- SourceFields.h - Reads fields from interpreter states --------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_SOURCEFIELDS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_SOURCEFIELDS_H

#include "FamilySystem.h"

#include "tenon/Check/Reference/System.h"
#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// Reads N, the thread indices and the declared variables from states of the reference interpreter. It matches threads
/// by name, and skips a thread if its name does not show its index.
class SourceFields {
public:
  /// `sized` is the system instantiated with N = `size`.
  SourceFields(const FamilySystem &system, const SystemModel &sized, int64_t size);

  /// Returns the number of threads in a family, or 1 for NoFamily.
  int64_t threadCountOf(FamilyId family) const {
    return family == NoFamily ? 1 : valueOfN + system.families[family].threadCountMinusN;
  }
  void load(reference::System &source, reference::State state);
  /// Returns the value of a field in the loaded state, or nullopt if that state has none. `position` is the thread
  /// index for a per-thread array, and otherwise 0.
  std::optional<Rational> valueOf(FieldId field, int64_t position) const;

private:
  using InterpreterSlot = std::tuple<std::optional<uint32_t>, const char *, uint32_t, int64_t>;
  using FieldAndThread = std::pair<FieldId, int64_t>;

  void mapSlotsToField(FieldId number, const SystemModel &sized);

  const FamilySystem &system;
  const int64_t valueOfN;
  std::map<InterpreterSlot, FieldAndThread> fieldOfSlot;
  llvm::DenseMap<FieldAndThread, Rational> loadedValues;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_SOURCEFIELDS_H
