//===- OptionValues.h - The types of the values of options ----------------===//
//
// Each function in `values` binds a variable to one type of value, and sets the variable to its default. A row of
// OptionTable.cpp calls one of them, as in `number(o.unwind, 5)`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_TOOLS_TENON_OPTIONVALUES_H
#define TENON_TOOLS_TENON_OPTIONVALUES_H

#include "tenon/Support/CommandManual.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <format>
#include <functional>
#include <limits>
#include <type_traits>

namespace tenon::driver {

/// The name of a value that an option accepts, and its description.
using OptionChoice = OptionUse::Choice;

/// What an option takes on the command line, and where that is stored.
struct OptionValue {
  enum class Arity {
    Flag,           ///< The option takes no value.
    Single,         ///< The option takes one value, and must not be repeated.
    Repeated,       ///< Each occurrence adds a value.
    CommaSeparated, ///< Each occurrence adds a list of values.
    Attached,       ///< Each occurrence adds a value, which may directly follow the letter, as in `-DN=3`.
  };

  Arity arity;
  llvm::StringRef placeholder; ///< The value's name in the help, as in `--timeout=SECONDS`.
  /// Parses and stores one value. An error message is printed after the option's name, so it reads like "takes a
  /// positive number".
  std::function<llvm::Error(llvm::StringRef)> store;
  std::vector<OptionChoice> choices = {}; ///< If not empty, the only values that the parser accepts.
};

namespace values {

/// Sets the variable to `whenGiven` if the option is given, and to the opposite if it is not.
inline OptionValue flag(bool &target, bool whenGiven = true) {
  target = !whenGiven;
  return {OptionValue::Arity::Flag, "", [&target, whenGiven](llvm::StringRef) {
            target = whenGiven;
            return llvm::Error::success();
          }};
}

/// Stores any text in a string or an optional string.
template <typename Target> OptionValue text(Target &target, llvm::StringRef placeholder) {
  return {OptionValue::Arity::Single, placeholder, [&target](llvm::StringRef word) {
            target = word.str();
            return llvm::Error::success();
          }};
}

inline OptionValue list(std::vector<std::string> &target, llvm::StringRef placeholder,
                        OptionValue::Arity arity = OptionValue::Arity::Repeated) {
  return {arity, placeholder, [&target](llvm::StringRef word) {
            target.push_back(word.str());
            return llvm::Error::success();
          }};
}

/// The integers that an option accepts. Without `max`, the type of the variable is the limit.
struct Bounds {
  uint64_t min = 1;
  std::optional<uint64_t> max = {};

  std::string description() const {
    return max ? std::format("a number from {} to {}", min, *max) : min == 0 ? "a number" : "a positive number";
  }
};

/// Stores an integer, which must be positive unless `bounds` says otherwise.
template <typename T>
OptionValue number(T &target, std::type_identity_t<T> initial, Bounds bounds = {}, llvm::StringRef placeholder = "N") {
  target = initial;
  return {OptionValue::Arity::Single, placeholder, [&target, bounds](llvm::StringRef word) -> llvm::Error {
            if (!llvm::to_integer(word, target) || target < bounds.min || (bounds.max && target > *bounds.max))
              return problem("takes " + bounds.description() + ", and not '" + word + "'");
            return llvm::Error::success();
          }};
}

/// Stores a positive amount of `unit`, which may have a fraction.
inline OptionValue positiveAmount(double &target, double initial, llvm::StringRef unit) {
  target = initial;
  return {OptionValue::Arity::Single, unit, [&target, unit](llvm::StringRef word) -> llvm::Error {
            if (!llvm::to_float(word, target) || !(target > 0))
              return problem("takes a positive number of " + unit + ", and not '" + word + "'");
            // Cap the amount, since a larger one is effectively unlimited and would overflow the clock or a byte count.
            constexpr double MaxAmount = 1e9;
            target = std::min(target, MaxAmount);
            return llvm::Error::success();
          }};
}

template <typename T> struct NamedValue {
  llvm::StringRef name;
  T value;
  llvm::StringRef help;
};

/// Returns an option value that accepts one of the names in `named`, and passes the corresponding value to `store`.
template <typename T>
OptionValue choiceWithCallback(std::function<void(T)> store, const std::vector<NamedValue<T>> &named,
                               OptionValue::Arity arity = OptionValue::Arity::Single) {
  OptionValue result{arity, "", [store = std::move(store), named](llvm::StringRef word) {
                       store(std::ranges::find(named, word, &NamedValue<T>::name)->value);
                       return llvm::Error::success();
                     }};
  for (const NamedValue<T> &one : named)
    result.choices.emplace_back(one.name, one.help);
  return result;
}

/// Returns an option value that accepts one of the names in `named`, and stores the corresponding value in `target`.
template <typename T>
OptionValue choice(T &target, std::type_identity_t<T> initial,
                   const std::vector<NamedValue<std::type_identity_t<T>>> &named) {
  target = initial;
  return choiceWithCallback<T>([&target](T value) { target = value; }, named);
}

} // namespace values

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OPTIONVALUES_H
