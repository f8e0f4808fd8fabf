//===- ExpectedOutput.h - Comparing what a program prints -----------------===//

#ifndef TENON_LIB_C_REPAIR_EXPECTEDOUTPUT_H
#define TENON_LIB_C_REPAIR_EXPECTEDOUTPUT_H

#include "tenon/C/Repair/TestRepair.h"

namespace tenon::seq {

/// Compares output while it is written. Unless it is exact, blanks at the ends of lines and empty lines at the end do
/// not count.
struct OutputMatcher {
  llvm::StringRef rest;
  bool isExact;
  std::string blanks = {};

  bool operator()(char c);
};

/// Keeps what a run prints.
std::function<bool(char)> appendingTo(std::string &output);

/// Splits a text into decimal numbers, other runs of letters and digits, and single signs and blanks.
std::vector<llvm::StringRef> splitWords(llvm::StringRef text);

/// Whether two outputs differ at most by the rounding of their decimal fractions: by one in the last digit, or in
/// digits that a `float` does not have.
bool isSameButRounding(llvm::StringRef got, llvm::StringRef wanted);

/// Shows the first place at which two outputs differ, and says so if they differ only in white space.
std::string describeDifference(llvm::StringRef got, const ProgramTest &test, bool isExact);

/// The name of a test, or the input of one that has none.
std::string nameOfTest(const ProgramTest &test);

} // namespace tenon::seq

#endif // TENON_LIB_C_REPAIR_EXPECTEDOUTPUT_H
