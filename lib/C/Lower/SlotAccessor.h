//===- SlotAccessor.h - Reading and writing the variables of the IR -------===//

#ifndef TENON_LIB_C_LOWER_SLOTACCESSOR_H
#define TENON_LIB_C_LOWER_SLOTACCESSOR_H

#include "StepWriter.h"

#include "llvm/ADT/StringMap.h"

namespace tenon::seq::lowering {

/// Reads and writes slots, the storage locations that may become IR variables. Propagates constants, omits stores that
/// are never read, and records which loops and threads use each slot.
class SlotAccessor {
public:
  SlotAccessor(FixpointFacts &facts, StepWriter &writer) : facts(facts), writer(writer) {}

  /// Returns the value of a slot. An array needs an index.
  ExprRef read(Slot &slot, const ExprRef &index = nullptr);
  /// Writes a slot. Without an index, all elements of an array get the value.
  void write(Slot &slot, const ExprRef &value, const ExprRef &index = nullptr);
  ir::VariableRef variableOf(const Slot &slot);

  std::vector<Loop *> enclosingLoops;  ///< The enclosing loops, except unrolled ones.
  std::vector<uint32_t> ancestorUnits; ///< The threads (IR units) that started the current one, directly or indirectly.

private:
  struct SlotUsage {
    ir::VariableRef variable;
    std::map<uint32_t, bool> hasWrittenByUnit; ///< For each thread that has used the slot so far, whether it wrote.
  };

  void recordAccess(Slot &slot, bool isWrite);
  std::string freshName(const Slot &slot);

  FixpointFacts &facts;
  StepWriter &writer;
  std::map<const Slot *, SlotUsage> usageOfSlot;
  llvm::StringMap<unsigned> useCountOfName;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_SLOTACCESSOR_H
