//===- Lowered.cpp - What lowering returns --------------------------------===//

#include "tenon/Lower/Lowered.h"

using namespace llvm;

namespace tenon {

LoweringFailure LoweringFailure::fromError(Error error, const Budget &budget) {
  LoweringFailure failure = fromExhaustedBudget(budget);
  handleAllErrors(
      std::move(error),
      [&](const StringError &cause) {
        if (cause.convertToErrorCode() == std::errc::value_too_large)
          failure = {Budget::Limit::States, cause.getMessage()};
      },
      [](const ErrorInfoBase &) {});
  return failure;
}

} // namespace tenon
