//===- ExpectedOutput.h - Comparing what a program prints -----------------===//

#ifndef TENON_LIB_C_REPAIR_EXPECTEDOUTPUT_H
#define TENON_LIB_C_REPAIR_EXPECTEDOUTPUT_H

#include "tenon/C/Repair/TestRepair.h"

namespace tenon::seq {

/// Compares a program's output with the expected text, one character at a time as it is printed. Unless
/// `comparesAllWhiteSpace`, trailing blanks and trailing empty lines are ignored.
struct OutputMatcher {
  llvm::StringRef remainingExpected;
  bool comparesAllWhiteSpace;
  std::string pendingWhiteSpace = {};

  bool operator()(char c);
};

/// Returns an output callback that appends to `output`.
std::function<bool(char)> appendingTo(std::string &output);

/// Splits a text into decimal numbers, other runs of letters and digits, and single symbols and blanks.
std::vector<llvm::StringRef> splitWords(llvm::StringRef text);

/// Returns true if two outputs differ only in the rounding of decimal fractions: by one in the last digit, or in digits
/// beyond the precision of a `float`.
bool isEqualUpToRounding(llvm::StringRef got, llvm::StringRef wanted);

/// Shows the first place at which two outputs differ, and says so if they differ only in white space.
std::string describeDifference(llvm::StringRef got, const ProgramTest &test, bool isExact);

/// Returns the name of a test, or its input if it has no name.
std::string nameOfTest(const ProgramTest &test);

} // namespace tenon::seq

#endif // TENON_LIB_C_REPAIR_EXPECTEDOUTPUT_H
