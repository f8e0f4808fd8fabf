//===- ExpressionEdits.cpp - Edits of operators, numbers and names --------===//

#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

namespace {

class ExpressionEditor : DefinitionEditor {
public:
  explicit ExpressionEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run() {
    for (const Outline::Step *step : own.simpleSteps())
      if (const WrittenStep &form = system[*step]; form.kind == StepSummary::Kind::Store && !form.simple->op)
        opposites[form.simple->value] = {spellingOf(form.simple->target->range)};
    for (const Outline::Expression &expression : own.expressions)
      if (StringRef text = spellingOf(expression.root->range); isa<ast::BinaryExpr>(expression.root))
        computations.emplace(system.keys.of(text), text.begin());
    for (const Outline::Expression &expression : own.expressions) {
      where = &expression;
      function = expression.scope.function;
      probes = probesFor(spellingOf(expression.root->range));
      top = dyn_cast<ast::BinaryExpr>(&withoutParentheses(*expression.root));
      change(*expression.root, /*isTight=*/false);
      if (own.hasData() && !expression.isCondition)
        fillAnew(*expression.root);
    }
    for (const Outline::Step *step : own.simpleSteps())
      countTheOtherWay(*step);
    // Go through the repeated changes in reverse, so that the right operand of a comparison, which users would rather change, comes first.
    for (const auto &[code, alike] : reverse(typos))
      if (alike.size() > 1)
        changeEverywhere(alike);
  }

private:
  using Op = ast::BinaryOperator;
  struct Typo {
    size_t edit;
    StringRef shown;
  };

  /// The counterpart of an expression: the other operand of its operator, or the variable that it is assigned to.
  struct Opposite {
    StringRef text;
    bool isConstant = false;
  };

  static bool isSum(Op op) { return op == Op::Add || op == Op::Subtract; }

  /// Returns true if the current expression is in a function that returns a value. That value may be a constant index in a label, and so affect the alphabet.
  bool isInFunctionWithResult() const {
    return any_of(own.functions, [&](const ast::FunctionStatement *one) {
      return one->name.name == function && one->result.kind != ast::TypeName::Kind::Void;
    });
  }

  /// Returns the insertion of ProbeAction (a marker that shows whether a run gets there) before the innermost step that contains `code`. Returns nothing if the code can matter even when that step never runs: in a declaration, whose value may be an initial value, and in an action or a message, whose indices determine the alphabet. The condition of an `if` or a loop gets the marker, whatever its body does.
  std::vector<SourceEdit> probesFor(StringRef code) const {
    const Outline::Row *row = nullptr;
    size_t at = 0;
    for (const Outline::Row &other : own.rows)
      for (auto [i, step] : enumerate(other.steps))
        if (!step.scope.isAtomic && isPartOf(code, step.text) && (!row || isPartOf(step.text, row->steps[at].text)))
          std::tie(row, at) = std::pair(&other, i);
    if (!row || row->alternative || isInFunctionWithResult())
      return {};
    const Outline::Step &step = row->steps[at];
    bool isTest = isa<ast::IfStatement>(step.bareStatement) || isa<ast::LoopStatement>(step.bareStatement);
    if (isa<ast::DeclareStatement>(step.bareStatement) ||
        (system[step].affectsAlphabet && !(isTest && where->isCondition)))
      return {};
    return {insertion(*row, at, ProbeAction)};
  }

  /// Adds an edit that replaces the part `old` of the current expression with `text`.
  void put(EditKind kind, StringRef old, StringRef text) {
    StringRef root = spellingOf(where->root->range);
    StringRef shown = where->isCondition || where->enclosingCode.empty() ? root : where->enclosingCode;
    ModelEdit &made = replace(where->isCompositionSize ? EditKind::Recast : kind, old, text, shown);
    made.probes = probes;
    if (where->isCondition)
      made.condition = withPartReplaced(spellingOf(withoutParentheses(*where->root).range), old, text);
    made.changesValues = own.hasData() && !where->isCondition && !(top && isComparisonOperator(top->op));
    if (made.kind != EditKind::Operator && made.kind != EditKind::Number)
      return;
    std::string changed = withPartReplaced(root, old, text);
    if (!where->isCondition && !made.changesValues)
      compareWithOthers(made, root, changed);
    // Do not group changes of initial values and arguments that are bare numbers, since those are often equal by coincidence.
    if (!made.changesValues || !isa<ast::IntegerExpr>(where->root) || opposites.contains(where->root))
      noteTypo(root, changed, shown);
  }

  /// Marks the edit as a typo fix if the old expression occurs only once in the definition and the new one occurs
  /// elsewhere in it.
  void compareWithOthers(ModelEdit &made, StringRef before, StringRef after) const {
    auto alike = computations.find(system.keys.of(after));
    if (alike == computations.end() || computations.count(system.keys.of(before)) != 1)
      return;
    // A counter has `n+1` and `n-1` once each, so one other occurrence of the new expression does not suggest a wrong operator.
    if (made.kind == EditKind::Operator && computations.count(alike->first) == 1)
      return;
    made.claim = RepairKind::Slip;
    made.evidence = cat(system.editContext.nameOfPlace(alike->second), " has the same expression");
  }

  void put(EditKind kind, const ast::Expr &old, StringRef text) {
    // Skip an edit that makes both sides equal: `n = n` has no effect, and `n < n` and `n - n` are constant.
    if (!system.keys.areSame(text, opposites.lookup(&old).text))
      put(kind, spellingOf(old.range), text);
  }

  /// Adds edits that replace a value with each short expression of its type. For a record or an array, does so for each member or element.
  void fillAnew(const ast::Expr &value) {
    constexpr unsigned MaxSize = 3;
    SourceType type = system.meanings.typeOf(value);
    if (!type.type.isScalar()) {
      for (const ast::Expr *part : subexpressionsOf(value))
        fillAnew(*part);
      return;
    }
    // Never replace a comparison or logical expression with a constant, even if it is stored, sent or returned.
    std::vector<StringRef> constants;
    if (type.isTruth() && isa<ast::BinaryExpr>(withoutParentheses(value)))
      constants = vocabulary.valuesOf(type);
    for (unsigned size = 1; size <= MaxSize; ++size)
      for (const Fillings::Text &filling : vocabulary.fillingsFor(type, where->scope, size))
        if (!is_contained(constants, filling.text))
          put(size == 1 ? EditKind::Invent : EditKind::Replace, value, filling.text);
  }

  bool isConstant(const ast::Expr &operand) const {
    const auto *name = dyn_cast<ast::NameExpr>(&operand);
    return name ? !where->scope.find(name->name) : isa<ast::IntegerExpr>(operand);
  }

  /// Adds the edits of `e` and its subexpressions. `isTight` is true if a sum that replaces `e` would need parentheses.
  void change(const ast::Expr &e, bool isTight) {
    StringRef text = spellingOf(e.range);
    if (isa<ast::IntegerExpr, ast::NameExpr>(e))
      return changeOperand(e, isTight);
    if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e))
      return changeBinary(*binary);
    if (const auto *unary = dyn_cast<ast::UnaryExpr>(&e))
      put(EditKind::Operator, e, spellingOf(unary->operand->range));
    if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&e);
        quantifier && quantifier->word <= ast::QuantifierExpr::Word::Max) // Flipping bit 0 gives the dual quantifier, such as `exists` for `forall`.
      put(EditKind::Operator, codeTokensOf(text).front().text,
          ast::QuantifierExpr::Spellings[static_cast<size_t>(quantifier->word) ^ 1]);
    if (where->isCondition && isa<ast::CallExpr, ast::PathExpr, ast::PartExpr>(e))
      put(EditKind::Operand, e, cat("!", text));
    for (const ast::Expr *part : subexpressionsOf(e))
      change(*part, isa<ast::UnaryExpr>(e));
  }

  void changeBinary(const ast::BinaryExpr &binary) {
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
        put(isTypo ? EditKind::Operator : EditKind::Operand, spellingOf(binary.opRange), signOf(other));
      }
    for (const ast::Expr *side : {binary.lhs, binary.rhs}) {
      bool isOffByOne = isSum(binary.op) && side == binary.lhs && isNumberLiteral(*binary.rhs, 1);
      const ast::Expr &other = *(side == binary.lhs ? binary.rhs : binary.lhs);
      if (isComparisonOperator(binary.op) || isLogical || binary.op == Op::Subtract)
        opposites[side] = {spellingOf(other.range), isConstant(other)};
      if (!isComparisonOperator(binary.op))
        put(isOffByOne ? EditKind::Number : EditKind::Operand, binary, spellingOf(side->range));
      change(*side, binary.op >= (side == binary.lhs ? Op::Multiply : Op::Subtract));
    }
  }

  void changeOperand(const ast::Expr &operand, bool isTight) {
    if (const Symbol *symbol = system.meanings.symbolAt(operand.range);
        symbol &&
        is_contained({SymbolKind::Range, SymbolKind::Set, SymbolKind::Record, SymbolKind::Type}, symbol->kind))
      return;
    const auto *name = dyn_cast<ast::NameExpr>(&operand);
    const Outline::Variable *variable = name ? where->scope.find(name->name) : nullptr;
    SourceType type = variable ? variable->resolvedType : system.meanings.typeOf(operand);
    if (!variable)
      for (StringRef value : vocabulary.valuesOf(type))
        put(EditKind::Number, operand, value);
    for (const Outline::Variable &other : where->scope.variables)
      if (areInterchangeable(type, other.resolvedType))
        put(EditKind::Operand, operand, other.name);
    if (where->isCondition && variable && !variable->isParameter() && (type.isTruth() || !own.hasData()))
      put(EditKind::Operand, operand, cat("!", variable->name));
    if (type.isNumber() && type.low && isNumberLiteral(*type.low, 0) && !where->isCondition && &operand == where->root)
      takeNextInCircle(operand, *type.high);
    if (type.isNumber())
      changeNumber(operand, isTight);
  }

  /// Replaces a variable that ranges from 0 to `last` with its cyclic successor, such as `1-i` or `(i+1)%N`.
  void takeNextInCircle(const ast::Expr &variable, const ast::Expr &last) {
    put(isNumberLiteral(last, 1) ? EditKind::Operand : EditKind::Invent, variable,
        nextInRing(spellingOf(variable.range), last));
  }

  void changeNumber(const ast::Expr &operand, bool isTight) {
    bool isLiteral = isa<ast::IntegerExpr>(operand);
    bool isBound = top && top->op >= Op::Less && top->op <= Op::GreaterEqual;
    // In `i < 3`, shift only the literal, since shifting `i` would be equivalent.
    bool facesNumber = isBound && operand.range.Start == top->lhs->range.Start && isa<ast::IntegerExpr>(top->rhs);
    // Counting by one is the norm, so changing `+1` to another increment gets a heavier edit kind than a typo.
    bool isStep = top && isSum(top->op) && &operand == top->rhs && isNumberLiteral(operand, 1);
    for (int by : {-1, 1}) {
      bool isTypo = (isLiteral || isBound) && (by > 0 || !isNumberLiteral(operand, 0));
      EditKind kind = isStep && by > 0 ? EditKind::Invent : isTypo ? EditKind::Number : EditKind::Operand;
      std::string text = shiftedByOne(operand, by);
      if (!facesNumber)
        put(kind, operand, isTight && !isLiteral ? cat("(", text, ")") : text);
    }
    // In a process, try an increment or decrement in place of a literal, such as `P[i+1]` for `P[1]`.
    if (!own.hasData() && !where->isCondition && !top && isLiteral)
      for (const Outline::Variable &variable : where->scope.variables)
        for (StringRef step : {"-1", "+1"})
          if (!variable.isParameter())
            put(EditKind::Operand, operand, cat(variable.name, step));
    if (opposites.lookup(&operand).isConstant)
      return;
    for (StringRef constant : vocabulary.constants)
      put(isStep ? EditKind::Invent : EditKind::Operand, operand, constant);
  }

  void countTheOtherWay(const Outline::Step &step) {
    const std::optional<ast::SimpleStatement> &store = system[step].simple;
    if (!store || !store->op || !isSum(*store->op))
      return;
    function = step.scope.function;
    StringRef sign = signOf(store->op == Op::Add ? Op::Subtract : Op::Add);
    // `opRange` covers only the first character of `++` or `+=`.
    StringRef old = spellingOf({store->opRange.Start, store->value ? store->opRange.End : store->range.End});
    std::string text = cat(sign, store->value ? "" : sign);
    replace(EditKind::Operator, old, text, step.bareText).changesValues = true;
    noteTypo(step.bareText, withPartReplaced(step.bareText, old, text), step.bareText);
  }

  /// Groups the most recent edit with the other edits that turn the same code `before` into `after`.
  void noteTypo(StringRef before, StringRef after, StringRef shown) {
    std::vector<Typo> &alike = typos[{system.keys.of(before), system.keys.of(after)}];
    if (alike.empty() || edits[alike.back().edit].changes.front().offset != edits.back().changes.front().offset)
      alike.push_back({edits.size() - 1, shown});
  }

  /// Adds one edit that makes the same change at all its occurrences, because a typo is often copied along with its
  /// line.
  void changeEverywhere(ArrayRef<Typo> alike) {
    ModelEdit first = edits[alike.front().edit];
    StringRef shown = alike.front().shown;
    auto start = static_cast<size_t>(shown.begin() - system.editContext.text.begin());
    std::vector<SourceEdit> changes, inShown;
    std::vector<std::string> others;
    StringSet<> seen{system.keys.of(shown)};
    for (const Typo &typo : alike) {
      append_range(changes, edits[typo.edit].changes);
      if (seen.insert(system.keys.of(typo.shown)).second)
        others.push_back(quote(typo.shown));
    }
    for (size_t done = start; const SourceEdit &one : changes)
      if (one.offset >= done && one.offset + one.length <= start + shown.size()) {
        inShown.push_back({one.offset - start, one.length, one.text});
        done = one.offset + one.length;
      }
    function = first.function;
    std::string rest = others.empty() ? " everywhere" : cat(", and ", join(others, " and "), " likewise");
    std::string description = describeReplacement(shown, applyEdits(shown, inShown)) + rest;
    add(EditKind::Operand, changes, description).changesValues = first.changesValues;
  }

  /// The expression that is currently being edited.
  const Outline::Expression *where = nullptr;
  std::vector<SourceEdit> probes; ///< The ModelEdit::reachabilityProbes for the edits of the current expression.
  const ast::BinaryExpr *top = nullptr; ///< The outermost operator of the current expression, or null.
  DenseMap<const ast::Expr *, Opposite> opposites;
  MapVector<std::pair<StringRef, StringRef>, std::vector<Typo>> typos;
  std::multimap<StringRef, const char *> computations; ///< The source position of each binary expression, by its normalized code.
};

} // namespace

void addExpressionEdits(const DefinitionEditor &editor) {
  ExpressionEditor(editor).run();
}

} // namespace tenon
