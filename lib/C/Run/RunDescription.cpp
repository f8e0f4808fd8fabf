//===- RunDescription.cpp - Runs of C programs, line by line --------------===//

#include "tenon/C/Run/BoundedChecker.h"

#include "tenon/C/Read/FloatingPoint.h"
#include "tenon/Check/Runs/OmittedSteps.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::seq {

SourcePlace sourcePlaceOrUnknown(const SourceMgr &sources, SMRange range) {
  unsigned buffer = range.isValid() ? sources.FindBufferContainingLoc(range.Start) : 0;
  if (!buffer)
    return {};
  // The library has sources of its own, so each of these buffers is a file or a header of the user.
  return {.range = range,
          .file = sources.getMemoryBuffer(buffer)->getBufferIdentifier().str(),
          .line = sources.FindLineNumber(range.Start, buffer),
          .isIncluded = buffer != sources.getMainFileID(),
          .showsPath = sources.getNumBuffers() > 1};
}

std::string placeOf(const SourceMgr &sources, SMRange range) {
  SourcePlace place = sourcePlaceOrUnknown(sources, range);
  if (place.line == 0)
    return "";
  StringRef file = place.showsPath ? StringRef(place.file) : sys::path::filename(place.file);
  return (file + ":" + Twine(place.line) + ":" + Twine(sources.getLineAndColumn(range.Start).second)).str();
}

std::string textOf(SMRange range) {
  if (!range.isValid())
    return "";
  const char *begin = range.Start.getPointer();
  SmallVector<StringRef> words;
  SplitString(StringRef(begin, static_cast<size_t>(range.End.getPointer() - begin)), words);
  return join(words, " ");
}

Run::Step stepAt(const SourceMgr &sources, SMRange range, std::string text, const std::string &function) {
  Run::Step step;
  step.action = "  " + text;
  step.movers = {function};
  SourcePlace place = sourcePlaceOrUnknown(sources, range);
  if (place.line == 0)
    return step;
  Run::CSourceLine code{sys::path::filename(place.file).str(), static_cast<unsigned>(place.line), std::move(text),
                        place.file, place.showsPath};
  step.action.insert(0, (place.showsPath ? code.path : code.file) + ":" + std::to_string(code.line));
  step.cSourceLine = std::make_shared<const Run::CSourceLine>(std::move(code));
  return step;
}

/// The shortest decimal number that stands for a floating value, unless that is infinite or NaN.
static std::optional<Rational> decimalOf(ScalarType type, int64_t value) {
  std::string text = printFloating(type, value);
  if (!isDigit(text.back()))
    return std::nullopt;
  auto [digits, exponent] = StringRef(text).split('e');
  int power = (exponent.empty() ? 0 : std::stoi(exponent.str())) - static_cast<int>(digits.split('.').second.size());
  Number number(0), scale(1);
  for (char c : make_filter_range(digits, isDigit))
    number = number * 10 + (digits.front() == '-' ? '0' - c : c - '0');
  for (int i = 0; i < std::abs(power); ++i)
    scale *= 10;
  return power < 0 ? Rational(number, scale) : Rational(number * scale);
}

namespace {

/// A step for each assignment and decision; those of one place follow each other in one step.
class RunRecorder final : public RunObserver {
public:
  RunRecorder(const Program &sequential, const SourceMgr &sourceManager)
      : program(sequential), sources(sourceManager) {}

  void assigned(ExprId id, VarId variable, uint64_t element, const Number &value) override {
    const Expr &node = program.exprs[id];
    if (variable != None && program.variables[variable].isGenerated)
      return;
    // What the library writes to the program's variables is shown at its call.
    SMRange range = node.source.range;
    for (size_t i = calls.size(); variable != None && i-- > 0 && program.functions[functions[i]].isLibrary;)
      range = program.exprs[calls[i]].source.range;
    std::string name = variable != None ? program.cellName(program.variables[variable], static_cast<int64_t>(element))
                                        : StringRef(textOf(range)).split('=').first.trim(" +-").str();
    record(range, "", node.type.isPointer() ? "" : name, value, node.type);
  }
  void passed(ExprId call, VarId variable, const Number &value) override {
    if (!program.variables[variable].type.isPointer() && !program.functions[functions.back()].isLibrary)
      record(program.exprs[call].source.range, "", program.variables[variable].name, value,
             program.variables[variable].type);
  }
  void returned(StmtId id, const Number &value) override {
    ScalarType type = program.variables[program.stmts[id].variable].type;
    record(program.stmts[id].range, "", type.isPointer() ? "" : functionName() + "()", value, type);
  }
  void decided(StmtId id, bool isTrue) override {
    const Stmt &statement = program.stmts[id];
    if (!statement.range.isValid())
      return;
    bool isClaim = statement.kind == StmtKind::Assert || statement.kind == StmtKind::Assume;
    if (isClaim && isTrue)
      return;
    SMRange range = isClaim ? statement.range : program.exprs[statement.expr].source.range;
    std::string text = textOf(range);
    if (!isClaim)
      text = isTrue ? "[" + text + "]" : "[!(" + text + ")]";
    record(range, text, "", Number(0));
  }
  void entered(ExprId call, FunctionId function) override {
    if (program.functions[function].isLibrary && program.exprs[call].isResultDiscarded)
      record(program.exprs[call].source.range, "", "", Number(0));
    functions.push_back(function);
    calls.push_back(call);
  }
  void left(FunctionId) override {
    functions.pop_back();
    calls.pop_back();
  }

  /// What is seen of a node of the library: the call.
  ExprId visible(ExprId id) {
    while (!program.exprs[id].source.range.isValid() && !calls.empty() && calls.back() != None) {
      id = calls.back();
      left(functions.back());
    }
    return id;
  }

  std::vector<Run::Step> steps;

  std::string functionName() const {
    for (FunctionId function : reverse(functions))
      if (!program.functions[function].isLibrary)
        return program.functions[function].name;
    return "";
  }

private:
  void record(SMRange range, std::string text, const std::string &name, const Number &value, ScalarType type = {}) {
    if (!range.isValid())
      return;
    Run::Step step = stepAt(sources, range, text.empty() ? textOf(range) : std::move(text), functionName());
    if (steps.empty() || steps.back().textWithReads() != step.textWithReads() || lastName == name || name.empty())
      steps.push_back(std::move(step));
    if (size_t count = omitMiddle(steps)) {
      leftOut += count;
      Run::Step &summary = steps[KeptLeadingTraceSteps];
      summary = stepAt(sources, {}, textOfOmission(leftOut), summary.movers.front());
      summary.omittedSteps = std::make_shared<const Run::Omission>(Run::Omission{leftOut + 1, {}, nullptr});
    }
    lastName = name;
    std::optional<Rational> shown = type.isFloat ? decimalOf(type, static_cast<int64_t>(value)) : Rational(value);
    if (!name.empty() && shown)
      steps.back().values.push_back({name, DataValue{type.isFloat ? Sort::real() : Sort::integer(), {*shown}}});
  }

  const Program &program;
  const SourceMgr &sources;
  std::vector<FunctionId> functions;
  std::vector<ExprId> calls; ///< Of them.
  std::string lastName;
  size_t leftOut = 0;
};

} // namespace

Run describeRun(const Program &program, const SourceMgr &sources, const InputValues &inputs, const RunOptions &options,
                const Substitution &mutants, std::vector<Valuation> named, Outcome &outcome, const Budget &budget) {
  Runner runner(program, budget);
  RunRecorder recorder(program, sources);
  outcome = runner.run(inputs, options, mutants, {}, &recorder);
  Run result;
  result.initialValues = std::move(named);
  result.initialValuesAreInputs = true;
  result.moversAreFunctions = true;
  result.trace = std::move(recorder.steps);
  if (outcome.isUndefined() || outcome.kind == Outcome::Kind::WrongOutput) {
    outcome.expr = recorder.visible(outcome.expr);
    SMRange range = program.exprs[outcome.expr].source.range;
    result.trace.push_back(stepAt(sources, range, textOf(range), recorder.functionName()));
  }
  if (outcome.isError())
    result.faultLocation = placeOfError(program, sources, outcome);
  return result;
}

SourcePlace placeOfError(const Program &program, const SourceMgr &sources, const Outcome &outcome) {
  if (outcome.expr != None)
    return sourcePlaceOrUnknown(sources, program.exprs[outcome.expr].source.range);
  bool isAssertion = outcome.kind == Outcome::Kind::AssertionFailed;
  return sourcePlaceOrUnknown(sources, isAssertion ? program.stmts[outcome.statement].range : SMRange());
}

std::string describeError(const Program &program, const SourceMgr &sources, const Outcome &outcome) {
  std::string place = placeOf(sources, placeOfError(program, sources, outcome).range);
  return outcome.what + (place.empty() ? "" : " at " + place) + (outcome.detail.empty() ? "" : ": " + outcome.detail);
}

} // namespace tenon::seq
