//===- Slots.h - Reading and writing the variables of the IR --------------===//

#ifndef TENON_LIB_C_LOWER_SLOTS_H
#define TENON_LIB_C_LOWER_SLOTS_H

#include "StepWriter.h"

#include "llvm/ADT/StringMap.h"

namespace tenon::seq::lowering {

/// Puts constants in the place of reads, leaves out needless stores, and notes which loops and threads use a slot.
class Slots {
public:
  Slots(Findings &findings, StepWriter &writer) : findings(findings), writer(writer) {}

  /// An array needs an index.
  ExprRef read(Slot &slot, const ExprRef &index = nullptr);
  /// Without an index, all elements of an array get the value.
  void write(Slot &slot, const ExprRef &value, const ExprRef &index = nullptr);
  ir::VariableRef variableOf(const Slot &slot);

  std::vector<Loop *> loops;       ///< Those around the present point, unless they are written out.
  std::vector<uint32_t> ancestors; ///< The units that have started the present one, directly or not.

private:
  struct Uses {
    ir::VariableRef variable;
    std::map<uint32_t, bool> units; ///< Says for each unit so far whether it has written.
  };

  void noteUse(Slot &slot, bool isWrite);
  std::string freshName(const Slot &slot);

  Findings &findings;
  StepWriter &writer;
  std::map<const Slot *, Uses> uses;
  llvm::StringMap<unsigned> names;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_SLOTS_H
