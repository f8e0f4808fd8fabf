//===- ExpressionEdits.cpp - Edits of operators, numbers and names --------===//

#include "EditFamilies.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

class ExpressionEditor : DefinitionEditor {
public:
  explicit ExpressionEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run() {
    for (const Outline::Step *step : editedOutline.simpleSteps())
      if (const AnalyzedStep &form = system[*step]; form.kind == StepSummary::Kind::Store && !form.simpleStatement->op)
        counterpartOfExpression[form.simpleStatement->value] = {spellingOf(form.simpleStatement->target->range)};
    for (const Outline::Expression &expression : editedOutline.expressions)
      if (StringRef text = spellingOf(expression.root->range); isa<ast::BinaryExpr>(expression.root))
        binaryExprPositions.emplace(system.normalizedCode.keyOf(text), text.begin());
    for (const Outline::Expression &expression : editedOutline.expressions) {
      currentExpression = &expression;
      currentFunction = expression.scope.function;
      currentProbes = reachabilityProbesFor(spellingOf(expression.root->range));
      outermostOperator = dyn_cast<ast::BinaryExpr>(&withoutParentheses(*expression.root));
      editExpression(*expression.root, /*isTight=*/false);
      if (editedOutline.isComponentCode() && !expression.isCondition)
        replaceByShortExpressions(*expression.root);
    }
    for (const Outline::Step *step : editedOutline.simpleSteps())
      swapIncrementAndDecrement(*step);
    // Go through the repeated changes in reverse, so that the right operand of a comparison, which users would rather
    // change, comes first.
    for (const auto &[code, alike] : reverse(occurrencesByChange))
      if (alike.size() > 1)
        changeAllOccurrences(alike);
  }

private:
  using Op = ast::BinaryOperator;
  struct ChangeOccurrence {
    size_t editIndex;
    StringRef quotedCode;
  };

  /// The counterpart of an expression: the other operand of its operator, or the variable that it is assigned to.
  struct Counterpart {
    StringRef text;
    bool isConstant = false;
  };

  static bool isPlusOrMinus(Op op) { return op == Op::Add || op == Op::Subtract; }

  /// Returns true if the current expression is in a function that returns a value. That value may be a constant index
  /// in a label, and so affect the alphabet.
  bool isInFunctionWithResult() const {
    return any_of(editedOutline.functions, [&](const ast::FunctionStatement *one) {
      return one->name.name == currentFunction && one->result.kind != ast::TypeName::Kind::Void;
    });
  }

  /// Returns the insertion of ProbeAction (a marker that shows whether a run gets there) before the innermost step that
  /// contains `code`. Returns nothing if the code can matter even when that step never runs: in a declaration, whose
  /// value may be an initial value, and in an action or a message, whose indices determine the alphabet. The condition
  /// of an `if` or a loop gets the marker, whatever its body does.
  std::vector<SourceEdit> reachabilityProbesFor(StringRef code) const {
    const Outline::StepSequence *sequence = nullptr;
    size_t at = 0;
    for (const Outline::StepSequence &other : editedOutline.sequences)
      for (auto [i, step] : enumerate(other.steps))
        if (!step.scope.isAtomic && isSliceOf(code, step.text) &&
            (!sequence || isSliceOf(step.text, sequence->steps[at].text)))
          std::tie(sequence, at) = std::pair(&other, i);
    if (!sequence || sequence->alternative || isInFunctionWithResult())
      return {};
    const Outline::Step &step = sequence->steps[at];
    bool isTest =
        isa<ast::IfStatement>(step.statementWithoutGuard) || isa<ast::LoopStatement>(step.statementWithoutGuard);
    if (isa<ast::DeclareStatement>(step.statementWithoutGuard) ||
        (system[step].affectsAlphabet && !(isTest && currentExpression->isCondition)))
      return {};
    return {insertion(*sequence, at, ProbeAction)};
  }

  /// Adds an edit that replaces the part `old` of the current expression with `text`.
  void replaceInExpression(EditKind kind, StringRef old, StringRef text) {
    StringRef root = spellingOf(currentExpression->root->range);
    StringRef shown = currentExpression->isCondition || currentExpression->enclosingCode.empty()
                          ? root
                          : currentExpression->enclosingCode;
    ModelEdit &made =
        addReplacement(currentExpression->isCompositionSize ? EditKind::ChangeParticipants : kind, old, text, shown);
    made.reachabilityProbes = currentProbes;
    if (currentExpression->isCondition)
      made.condition = withPartReplaced(spellingOf(withoutParentheses(*currentExpression->root).range), old, text);
    made.changesValues = editedOutline.isComponentCode() && !currentExpression->isCondition &&
                         !(outermostOperator && isComparisonOperator(outermostOperator->op));
    if (made.kind != EditKind::ReplaceOperator && made.kind != EditKind::OffByOne)
      return;
    std::string changed = withPartReplaced(root, old, text);
    if (!currentExpression->isCondition && !made.changesValues)
      markIfLikelyTypo(made, root, changed);
    // Do not group changes of initial values and arguments that are bare numbers, since those are often equal by
    // coincidence.
    if (!made.changesValues || !isa<ast::IntegerExpr>(currentExpression->root) ||
        counterpartOfExpression.contains(currentExpression->root))
      groupWithEqualChanges(root, changed, shown);
  }

  /// Marks the edit as a typo fix if the old expression occurs only once in the definition and the new one occurs
  /// elsewhere in it.
  void markIfLikelyTypo(ModelEdit &made, StringRef before, StringRef after) const {
    auto alike = binaryExprPositions.find(system.normalizedCode.keyOf(after));
    if (alike == binaryExprPositions.end() || binaryExprPositions.count(system.normalizedCode.keyOf(before)) != 1)
      return;
    // A counter has `n+1` and `n-1` once each, so one other occurrence of the new expression does not suggest a wrong
    // operator.
    if (made.kind == EditKind::ReplaceOperator && binaryExprPositions.count(alike->first) == 1)
      return;
    made.claimedKind = RepairKind::Slip;
    made.typoEvidence = cat(system.editContext.nameOfLineAt(alike->second), " has the same expression");
  }

  void replaceInExpression(EditKind kind, const ast::Expr &old, StringRef text) {
    // Skip an edit that makes both sides equal: `n = n` has no effect, and `n < n` and `n - n` are constant.
    if (!system.normalizedCode.isSameCode(text, counterpartOfExpression.lookup(&old).text))
      replaceInExpression(kind, spellingOf(old.range), text);
  }

  /// Adds edits that replace a value with each short expression of its type. For a record or an array, does so for each
  /// member or element.
  void replaceByShortExpressions(const ast::Expr &value) {
    SourceType type = system.meanings.typeOf(value);
    if (!type.type.isScalar()) {
      for (const ast::Expr *part : subexpressionsOf(value))
        replaceByShortExpressions(*part);
      return;
    }
    // Never replace a comparison or logical expression with a constant, even if it is stored, sent or returned.
    std::vector<StringRef> constants;
    if (type.isBool() && isa<ast::BinaryExpr>(withoutParentheses(value)))
      constants = vocabulary.boundsOrMembersOf(type);
    for (unsigned size = 1; size <= tuning::MaxReplacementExpressionSize; ++size)
      for (const Fillings::Candidate &filling : vocabulary.fillingsFor(type, currentExpression->scope, size))
        if (!is_contained(constants, filling.text))
          replaceInExpression(size == 1 ? EditKind::InsertNovelCode : EditKind::ReplaceStep, value, filling.text);
  }

  bool isConstant(const ast::Expr &operand) const {
    const auto *name = dyn_cast<ast::NameExpr>(&operand);
    return name ? !currentExpression->scope.find(name->name) : isa<ast::IntegerExpr>(operand);
  }

  /// Adds the edits of `e` and its subexpressions. `isTight` is true if a sum that replaces `e` would need parentheses.
  void editExpression(const ast::Expr &e, bool isTight) {
    StringRef text = spellingOf(e.range);
    if (isa<ast::IntegerExpr, ast::NameExpr>(e))
      return editNameOrLiteral(e, isTight);
    if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e))
      return editBinaryExpression(*binary);
    if (const auto *unary = dyn_cast<ast::UnaryExpr>(&e))
      replaceInExpression(EditKind::ReplaceOperator, e, spellingOf(unary->operand->range));
    if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&e);
        quantifier &&
        quantifier->word <=
            ast::QuantifierExpr::Word::Max) // Flipping bit 0 gives the dual quantifier, such as `exists` for `forall`.
      replaceInExpression(EditKind::ReplaceOperator, codeTokensOf(text).front().text,
                          ast::QuantifierExpr::Spellings[static_cast<size_t>(quantifier->word) ^ 1]);
    if (currentExpression->isCondition && isa<ast::CallExpr, ast::PathExpr, ast::PartExpr>(e))
      replaceInExpression(EditKind::ReplaceOperand, e, cat("!", text));
    for (const ast::Expr *part : subexpressionsOf(e))
      editExpression(*part, isa<ast::UnaryExpr>(e));
  }

  void editBinaryExpression(const ast::BinaryExpr &binary) {
    // Within each group, the operators at positions 2k and 2k+1 are those that are most easily confused.
    static const std::vector<std::vector<Op>> Groups = {
        {Op::Less, Op::LessEqual, Op::Greater, Op::GreaterEqual, Op::Equal, Op::NotEqual},
        {Op::Add, Op::Subtract},
        {Op::And, Op::Or},
        {Op::Divide, Op::Remainder, Op::Multiply},
        {Op::BitAnd, Op::BitOr, Op::BitXor},
        {Op::ShiftLeft, Op::ShiftRight}};
    // Never turn `==` or `!=` into an ordering comparison for operands other than numbers, such as enumerations or
    // sets.
    bool lacksOrder =
        (binary.op == Op::Equal || binary.op == Op::NotEqual) && !system.meanings.typeOf(*binary.lhs).isNumber();
    bool isLogical = binary.op == Op::And || binary.op == Op::Or;
    for (const std::vector<Op> &group : Groups)
      for (auto [i, other] : enumerate(group)) {
        if (other == binary.op || !is_contained(group, binary.op) || (lacksOrder && other >= Op::Less))
          continue;
        bool isTypo = !isLogical && (i ^ 1) < group.size() && group[i ^ 1] == binary.op;
        replaceInExpression(isTypo ? EditKind::ReplaceOperator : EditKind::ReplaceOperand, spellingOf(binary.opRange),
                            operatorSpellingOf(other));
      }
    for (const ast::Expr *side : {binary.lhs, binary.rhs}) {
      bool isOffByOne = isPlusOrMinus(binary.op) && side == binary.lhs && isNumberLiteral(*binary.rhs, 1);
      const ast::Expr &other = *(side == binary.lhs ? binary.rhs : binary.lhs);
      if (isComparisonOperator(binary.op) || isLogical || binary.op == Op::Subtract)
        counterpartOfExpression[side] = {spellingOf(other.range), isConstant(other)};
      if (!isComparisonOperator(binary.op))
        replaceInExpression(isOffByOne ? EditKind::OffByOne : EditKind::ReplaceOperand, binary,
                            spellingOf(side->range));
      editExpression(*side, binary.op >= (side == binary.lhs ? Op::Multiply : Op::Subtract));
    }
  }

  void editNameOrLiteral(const ast::Expr &operand, bool isTight) {
    if (const Symbol *symbol = system.meanings.symbolAt(operand.range);
        symbol &&
        is_contained({SymbolKind::Range, SymbolKind::Set, SymbolKind::Record, SymbolKind::Type}, symbol->kind))
      return;
    const auto *name = dyn_cast<ast::NameExpr>(&operand);
    const Outline::Variable *variable = name ? currentExpression->scope.find(name->name) : nullptr;
    SourceType type = variable ? variable->resolvedType : system.meanings.typeOf(operand);
    if (!variable)
      for (StringRef value : vocabulary.boundsOrMembersOf(type))
        replaceInExpression(EditKind::OffByOne, operand, value);
    for (const Outline::Variable &other : currentExpression->scope.variables)
      if (areInterchangeable(type, other.resolvedType))
        replaceInExpression(EditKind::ReplaceOperand, operand, other.name);
    if (currentExpression->isCondition && variable && !variable->isParameter() &&
        (type.isBool() || !editedOutline.isComponentCode()))
      replaceInExpression(EditKind::ReplaceOperand, operand, cat("!", variable->name));
    if (type.isNumber() && type.low && isNumberLiteral(*type.low, 0) && !currentExpression->isCondition &&
        &operand == currentExpression->root)
      replaceByCyclicSuccessor(operand, *type.high);
    if (type.isNumber())
      editNumericOperand(operand, isTight);
  }

  /// Replaces a variable that ranges from 0 to `last` with its cyclic successor, such as `1-i` or `(i+1)%N`.
  void replaceByCyclicSuccessor(const ast::Expr &variable, const ast::Expr &last) {
    replaceInExpression(isNumberLiteral(last, 1) ? EditKind::ReplaceOperand : EditKind::InsertNovelCode, variable,
                        cyclicSuccessorText(spellingOf(variable.range), last));
  }

  void editNumericOperand(const ast::Expr &operand, bool isTight) {
    bool isLiteral = isa<ast::IntegerExpr>(operand);
    bool isBound = outermostOperator && outermostOperator->op >= Op::Less && outermostOperator->op <= Op::GreaterEqual;
    // In `i < 3`, shift only the literal, since shifting `i` would be equivalent.
    bool facesNumber = isBound && operand.range.Start == outermostOperator->lhs->range.Start &&
                       isa<ast::IntegerExpr>(outermostOperator->rhs);
    // Counting by one is the norm, so changing `+1` to another increment gets a heavier edit kind than a typo.
    bool isStep = outermostOperator && isPlusOrMinus(outermostOperator->op) && &operand == outermostOperator->rhs &&
                  isNumberLiteral(operand, 1);
    for (int by : {-1, 1}) {
      bool isTypo = (isLiteral || isBound) && (by > 0 || !isNumberLiteral(operand, 0));
      EditKind kind = isStep && by > 0 ? EditKind::InsertNovelCode
                      : isTypo         ? EditKind::OffByOne
                                       : EditKind::ReplaceOperand;
      std::string text = shiftedByOne(operand, by);
      if (!facesNumber)
        replaceInExpression(kind, operand, isTight && !isLiteral ? cat("(", text, ")") : text);
    }
    // In a process, try an increment or decrement in place of a literal, such as `P[i+1]` for `P[1]`.
    if (!editedOutline.isComponentCode() && !currentExpression->isCondition && !outermostOperator && isLiteral)
      for (const Outline::Variable &variable : currentExpression->scope.variables)
        for (StringRef step : {"-1", "+1"})
          if (!variable.isParameter())
            replaceInExpression(EditKind::ReplaceOperand, operand, cat(variable.name, step));
    if (counterpartOfExpression.lookup(&operand).isConstant)
      return;
    for (StringRef constant : vocabulary.constants)
      replaceInExpression(isStep ? EditKind::InsertNovelCode : EditKind::ReplaceOperand, operand, constant);
  }

  void swapIncrementAndDecrement(const Outline::Step &step) {
    const std::optional<ast::SimpleStatement> &store = system[step].simpleStatement;
    if (!store || !store->op || !isPlusOrMinus(*store->op))
      return;
    currentFunction = step.scope.function;
    StringRef sign = operatorSpellingOf(store->op == Op::Add ? Op::Subtract : Op::Add);
    // `opRange` covers only the first character of `++` or `+=`.
    StringRef old = spellingOf({store->opRange.Start, store->value ? store->opRange.End : store->range.End});
    std::string text = cat(sign, store->value ? "" : sign);
    addReplacement(EditKind::ReplaceOperator, old, text, step.textWithoutGuard).changesValues = true;
    groupWithEqualChanges(step.textWithoutGuard, withPartReplaced(step.textWithoutGuard, old, text),
                          step.textWithoutGuard);
  }

  /// Groups the most recent edit with the other edits that turn the same code `before` into `after`.
  void groupWithEqualChanges(StringRef before, StringRef after, StringRef shown) {
    std::vector<ChangeOccurrence> &alike =
        occurrencesByChange[{system.normalizedCode.keyOf(before), system.normalizedCode.keyOf(after)}];
    if (alike.empty() || edits[alike.back().editIndex].changes.front().offset != edits.back().changes.front().offset)
      alike.push_back({edits.size() - 1, shown});
  }

  /// Adds one edit that makes the same change at all its occurrences, because a typo is often copied along with its
  /// line.
  void changeAllOccurrences(ArrayRef<ChangeOccurrence> alike) {
    ModelEdit first = edits[alike.front().editIndex];
    StringRef shown = alike.front().quotedCode;
    auto start = static_cast<size_t>(shown.begin() - system.editContext.text.begin());
    std::vector<SourceEdit> changes, inShown;
    std::vector<std::string> others;
    StringSet<> seen{system.normalizedCode.keyOf(shown)};
    for (const ChangeOccurrence &typo : alike) {
      append_range(changes, edits[typo.editIndex].changes);
      if (seen.insert(system.normalizedCode.keyOf(typo.quotedCode)).second)
        others.push_back(quote(typo.quotedCode));
    }
    for (size_t done = start; const SourceEdit &one : changes)
      if (one.offset >= done && one.offset + one.length <= start + shown.size()) {
        inShown.push_back({one.offset - start, one.length, one.text});
        done = one.offset + one.length;
      }
    currentFunction = first.function;
    std::string rest = others.empty() ? " everywhere" : cat(", and ", join(others, " and "), " likewise");
    std::string description = describeReplacement(shown, applyEdits(shown, inShown)) + rest;
    addEdit(EditKind::ReplaceOperand, changes, description).changesValues = first.changesValues;
  }

  /// The expression that is currently being edited.
  const Outline::Expression *currentExpression = nullptr;
  std::vector<SourceEdit> currentProbes; ///< The ModelEdit::reachabilityProbes for the edits of the current expression.
  const ast::BinaryExpr *outermostOperator = nullptr; ///< The outermost operator of the current expression, or null.
  DenseMap<const ast::Expr *, Counterpart> counterpartOfExpression;
  MapVector<std::pair<StringRef, StringRef>, std::vector<ChangeOccurrence>> occurrencesByChange;
  std::multimap<StringRef, const char *>
      binaryExprPositions; ///< The source position of each binary expression, by its normalized code.
};

} // namespace

void addExpressionEdits(const DefinitionEditor &editor) {
  ExpressionEditor(editor).run();
}

} // namespace tenon
