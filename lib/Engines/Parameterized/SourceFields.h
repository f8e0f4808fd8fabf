//===- SourceFields.h - Reads fields from interpreter states --------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_SOURCEFIELDS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_SOURCEFIELDS_H

#include "FamilySystem.h"

#include "tenon/Check/Reference/System.h"
#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// Reads N, the positions and the declared variables from the states of the reference interpreter. It identifies
/// threads by name, and skips those whose name does not say which member they are.
class SourceFields {
public:
  /// `sized` is the system instantiated with N = `size`.
  SourceFields(const FamilySystem &system, const SystemModel &sized, int64_t size);

  /// Returns the number of members of a family, or 1 for NoFamily.
  int64_t countOf(FamilyId family) const { return family == NoFamily ? 1 : size + system.families[family].sizeOffset; }
  void load(reference::System &source, reference::State state);
  /// Returns the value of a field, or nullopt if the state has none. `position` is 0 unless the field is a column.
  std::optional<Rational> valueOf(FieldId field, int64_t position) const;

private:
  using SlotKey = std::tuple<std::optional<uint32_t>, const char *, uint32_t, int64_t>;
  using Element = std::pair<FieldId, int64_t>;

  void addSlotsOf(FieldId number, const SystemModel &sized);

  const FamilySystem &system;
  const int64_t size;
  std::map<SlotKey, Element> elements;
  llvm::DenseMap<Element, Rational> values;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_SOURCEFIELDS_H
