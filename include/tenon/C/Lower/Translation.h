//===- tenon/C/Lower/Translation.h - A C program as units of the IR -------===//
//
// The translation over-approximates errors. Each run of the program is a run of the IR units, which reach ERROR if that
// run fails. They also reach ERROR where a run does something that they do not model. So a proof carries over to the
// program, but a counterexample must be replayed. docs/ir.md shows an example.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_LOWER_TRANSLATION_H
#define TENON_C_LOWER_TRANSLATION_H

#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/Support/Budget.h"

namespace tenon::seq {

struct TranslationOptions {
  bool checkBounds = false;
  bool checkUndefined = true;
  /// If true, legal but rare behavior leads to ERROR, which makes the units simpler: wraparound in a loop, accesses
  /// outside of objects, failing allocations, and arrays that are not initialized in ascending order.
  bool isOptimistic = false;
};

/// A point at which a thread reads an input. In the IR, the thread receives a number from a channel used only there.
struct InputChannel {
  InputId input = None; ///< The input, or None for a choice that the thread library makes.
  ScalarType type;
  /// Set if the input is a whole array. Its values are then the arbitrary initial contents of this variable, and the
  /// received number is ignored.
  ir::VariableRef array = {};
};

/// What keeps a program from being translated.
struct TranslationObstacle {
  std::string description; ///< A phrase such as "the recursion".
  llvm::SMRange range;     ///< The construct, or an invalid range if no single one is to blame.
};

struct Translation {
  /// The unit of the entry function, followed by one for each thread. All are in automaton form, and only the states at
  /// loop heads have a source location. The variables of a state have distinct names.
  std::vector<ir::Unit> units;
  std::vector<InputChannel> inputChannels;     ///< Indexed by channel number.
  bool usesOptimism = false;                   ///< True if TranslationOptions::isOptimistic made a difference.
  std::optional<TranslationObstacle> obstacle; ///< Why the translation failed, if it did. There are then no units.
};

/// Translates a C program into IR automata, one for each thread. In the worst case, the time is the program's size with
/// all calls inlined, times the number of loops.
Translation translate(const Program &program, const TranslationOptions &options, const Budget &budget);

/// The least and the greatest value that an input of a type can have.
struct InputRange {
  InputRange(const Program &program, ScalarType type);
  llvm::DynamicAPInt clamp(const llvm::DynamicAPInt &value) const;

  std::optional<llvm::DynamicAPInt> low, high;
};

} // namespace tenon::seq

#endif // TENON_C_LOWER_TRANSLATION_H
