//===- CCondition.cpp - The expression of an #if --------------------------===//

#include "CPreprocessor.h"

#include "tenon/Front/Syntax/Parser.h"

#include "llvm/ADT/APSInt.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/SaveAndRestore.h"

namespace tenon {

namespace {

/// Evaluates the condition of an `#if` with signed or unsigned 64-bit numbers. The methods' parameter `isUsed` is false
/// within an operand that is not evaluated, such as `x` in `0 && x`.
class CConditionReader {
public:
  CConditionReader(llvm::ArrayRef<CToken> tokens, llvm::SMRange directive, DiagnosticEngine &engine)
      : remainingTokens(tokens), directiveRange(directive), diagnostics(engine) {}

  bool run() {
    Value value = evaluateExpression(0, true);
    if (!remainingTokens.empty())
      value = reportUnexpectedToken();
    return !hasFailed && !value.isZero();
  }

private:
  using Value = llvm::APSInt;

  Value fail(llvm::SMRange place, const llvm::Twine &message) {
    if (!std::exchange(hasFailed, true))
      diagnostics.error(place, message);
    remainingTokens = {};
    return Value::get(0);
  }
  Value reportUnexpectedToken() {
    return remainingTokens.empty() ? fail(directiveRange, "the condition of this directive is not complete")
                                   : fail(remainingTokens.front().source.range,
                                          "unexpected `" + remainingTokens.front().text + "` in the condition");
  }
  bool consumeToken(llvm::StringRef text) {
    bool isThere = !remainingTokens.empty() && remainingTokens.front().text == text;
    remainingTokens = remainingTokens.drop_front(isThere);
    return isThere;
  }
  static void unifySignedness(Value &a, Value &b) {
    a.setIsUnsigned(a.isUnsigned() || b.isUnsigned());
    b.setIsUnsigned(a.isUnsigned());
  }

  static constexpr unsigned UnaryPrecedence = 11;
  static unsigned precedenceOf(llvm::StringRef op) {
    return llvm::StringSwitch<unsigned>(op)
        .Case("||", 1)
        .Case("&&", 2)
        .Case("|", 3)
        .Case("^", 4)
        .Case("&", 5)
        .Cases({"==", "!="}, 6)
        .Cases({"<", "<=", ">", ">="}, 7)
        .Cases({"<<", ">>"}, 8)
        .Cases({"+", "-"}, 9)
        .Cases({"*", "/", "%"}, 10)
        .Default(0);
  }

  /// Reads an expression whose operators have a higher precedence than `outer`.
  Value evaluateExpression(unsigned outer, bool isUsed) {
    llvm::SaveAndRestore nested(nestingDepth, nestingDepth + 1);
    if (nestingDepth > MaxNesting)
      return fail(directiveRange, "the condition of this directive is nested too deeply");
    Value left = evaluateOperand(isUsed);
    while (!remainingTokens.empty() && precedenceOf(remainingTokens.front().text) > outer) {
      const CToken &op = remainingTokens.front();
      remainingTokens = remainingTokens.drop_front();
      bool isDecided = op.text == (left.isZero() ? "&&" : "||");
      left = applyBinaryOperator(op, left, evaluateExpression(precedenceOf(op.text), isUsed && !isDecided), isUsed);
    }
    if (outer > 0 || !consumeToken("?"))
      return left;
    Value yes = evaluateExpression(0, isUsed && !left.isZero());
    Value no = consumeToken(":") ? evaluateExpression(0, isUsed && left.isZero()) : reportUnexpectedToken();
    unifySignedness(yes, no);
    return left.isZero() ? no : yes;
  }

  Value applyBinaryOperator(const CToken &token, Value a, Value b, bool isUsed) {
    llvm::StringRef op = token.text;
    bool isShift = op == "<<" || op == ">>", isDivision = op == "/" || op == "%";
    if (!isShift)
      unifySignedness(a, b);
    if ((isShift && b.uge(64)) || (isDivision && b.isZero()))
      return isUsed ? fail(token.source.range, isShift ? "this shift is out of range" : "division by 0") : a;
    if (auto count = static_cast<unsigned>(b.getZExtValue()); isShift)
      return op == "<<" ? a << count : a >> count;
    if (isDivision)
      return op == "/" ? a / b : a % b;
    bool truth = llvm::StringSwitch<bool>(op)
                     .Case("||", a != 0 || b != 0)
                     .Case("&&", a != 0 && b != 0)
                     .Case("==", a == b)
                     .Case("!=", a != b)
                     .Case("<", a < b)
                     .Case("<=", a <= b)
                     .Case(">", a > b)
                     .Default(a >= b);
    return llvm::StringSwitch<Value>(op)
        .Case("|", a | b)
        .Case("^", a ^ b)
        .Case("&", a & b)
        .Case("+", a + b)
        .Case("-", a - b)
        .Case("*", a * b)
        .Default(Value::get(truth));
  }

  Value evaluateOperand(bool isUsed) {
    if (consumeToken("!"))
      return Value::get(evaluateExpression(UnaryPrecedence, isUsed).isZero());
    if (consumeToken("-"))
      return -evaluateExpression(UnaryPrecedence, isUsed);
    if (consumeToken("~"))
      return ~evaluateExpression(UnaryPrecedence, isUsed);
    if (consumeToken("+"))
      return evaluateExpression(UnaryPrecedence, isUsed);
    if (consumeToken("(")) {
      Value inner = evaluateExpression(0, isUsed);
      return consumeToken(")") ? inner : reportUnexpectedToken();
    }
    std::optional<Value> value = remainingTokens.empty() ? std::nullopt : parseLiteral(remainingTokens.front().text);
    if (!value)
      return reportUnexpectedToken();
    remainingTokens = remainingTokens.drop_front();
    return *value;
  }

  static std::optional<Value> parseLiteral(llvm::StringRef text) {
    uint64_t bits = 0;
    if (llvm::isAlpha(text.front()) || text.front() == '_')
      return Value::get(0);
    if (!text.rtrim("uUlL").getAsInteger(0, bits))
      return Value(llvm::APInt(64, bits), text.contains_insensitive('u') || bits > INT64_MAX);
    if (!text.consume_front("'") || !text.consume_back("'"))
      return std::nullopt;
    if (!text.consume_front("\\"))
      return text.size() == 1 ? std::optional(Value::get(static_cast<int8_t>(text[0]))) : std::nullopt;
    if (size_t i = llvm::StringRef("abfnrtv\\'\"?").find(text); text.size() == 1 && i != llvm::StringRef::npos)
      return Value::get("\a\b\f\n\r\t\v\\'\"?"[i]);
    unsigned radix = text.consume_front("x") ? 16 : 8;
    return text.getAsInteger(radix, bits) ? std::nullopt : std::optional(Value::get(static_cast<int8_t>(bits)));
  }

  llvm::ArrayRef<CToken> remainingTokens;
  llvm::SMRange directiveRange;
  DiagnosticEngine &diagnostics;
  unsigned nestingDepth = 0;
  bool hasFailed = false;
};

} // namespace

bool isTrueCondition(llvm::ArrayRef<CToken> tokens, llvm::SMRange where, DiagnosticEngine &diagnostics) {
  return CConditionReader(tokens, where, diagnostics).run();
}

} // namespace tenon
