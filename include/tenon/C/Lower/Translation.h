//===- tenon/C/Lower/Translation.h - A C program as units of the IR -------===//
//
// Each run of the interpreter is a run of the units, and if it has an error, they reach ERROR. They also reach ERROR
// where a run does something that they do not follow. So a proof about them is one about the program, while a
// violation has to be replayed. docs/ir.md shows an example.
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
  /// The units do not follow what is allowed but rare, which makes them simpler: numbers that wrap around in a loop,
  /// accesses outside of objects, allocations that fail, and arrays that get their values in another order than
  /// upwards.
  bool isOptimistic = false;
};

/// A place at which a unit takes an input, by receiving a number from a channel of its own.
struct Intake {
  InputId input = None; ///< It is None for a choice of the library of threads.
  ScalarType type;
  /// If this is set, the number means nothing, and the values of the input are the initial ones of this array.
  ir::VariableRef array = {};
};

/// What keeps a program from being translated.
struct Untranslatable {
  std::string what;    ///< A phrase such as "the recursion".
  llvm::SMRange range; ///< It is invalid if no single place is to blame.
};

struct Translation {
  /// The first is that of the entry function, and the others are threads. All are in the automaton form, and only the
  /// states at the heads of loops have a place in the source. No two variables of a state have the same name.
  std::vector<ir::Unit> units;
  std::vector<Intake> intakes;            ///< By the number of the channel.
  bool usesOptimism = false;              ///< TranslationOptions::isOptimistic has made a difference.
  std::optional<Untranslatable> obstacle; ///< If there is one, there are no units.
};

/// The time is that of writing all calls out, times the number of loops at worst.
Translation translate(const Program &program, const TranslationOptions &options, const Budget &budget);

/// The least and the greatest value that an input of a type can have.
struct InputRange {
  InputRange(const Program &program, ScalarType type);
  llvm::DynamicAPInt nearestTo(const llvm::DynamicAPInt &value) const;

  std::optional<llvm::DynamicAPInt> low, high;
};

} // namespace tenon::seq

#endif // TENON_C_LOWER_TRANSLATION_H
