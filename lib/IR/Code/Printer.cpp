//===- Printer.cpp - The IR as text ---------------------------------------===//

#include "Nodes.h"

#include "tenon/IR/Code/Printer.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Types/ValueText.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

namespace {

class UnitPrinter {
public:
  explicit UnitPrinter(const PrintNames &given) : nameTables(given) {}

  std::string run(const Unit &unit) {
    std::string code = unit.condition ? indentedLine(text(*unit.condition)) : unit.body ? linesOf(*unit.body) : "";
    for (auto [number, state] : enumerate(unit.states))
      code += linesOf(state, number);
    for (const StmtRef &operation : unit.operations)
      code += indentedLine("operation " + bracedBlock(operation->children));
    for (auto [word, step] :
         {std::pair("restart ", unit.restartStep), {"start ", unit.startStep}, {"finish ", unit.finishStep}})
      if (step)
        code += indentedLine(word + bracedBlock(step->children));
    for (const Thread &thread : unit.threads)
      code += indentedLine(
          "thread " + thread.component + "(" +
          join(map_range(thread.constantArguments, [&](const ExprRef &value) { return value ? text(*value) : "?"; }),
               ", ") +
          ")");
    for (size_t next = 0; next < functions.size();) {
      const Function &function = *functions[next++];
      std::string head = "function " + uniqueNameOf(&function, function.name) + "(" + parametersOf(function, {}) + ")";
      code += indentedLine(head + (function.resultType ? ": " + function.resultType->name() : "") + " " +
                           bracedBlock(function.body));
    }
    std::string all = (unit.condition ? "condition " : "component ") + unit.name + " {\n";
    for (const Variable *variable : variables)
      all += declarationOf(*variable);
    return all + code + "}\n";
  }

  std::string run(const Stmt &statement) { return linesOf(statement); }

private:
  using Kind = Stmt::Kind;

  std::string uniqueNameOf(const void *thing, StringRef own) {
    auto [entry, isNew] = uniqueNames.try_emplace(thing, own.str());
    if (isNew && ++useCountOfName[own] > 1)
      entry->second += "'" + std::to_string(useCountOfName[own]);
    return entry->second;
  }

  std::string text(const Variable &variable) {
    if (variable.storage != Storage::Bound)
      variables.insert(&variable);
    return uniqueNameOf(&variable, variable.name.empty() ? "at" : variable.name);
  }

  std::string declarationOf(const Variable &variable) {
    static constexpr const char *Words[] = {"own",       "shared", "local",  "scratch",
                                            "temporary", "bound",  "prefix", "observed"};
    bool showsValue = variable.initial && variable.storage != Storage::Scratch;
    return indentedLine(
        std::string(variable.isDurable ? "durable" : Words[static_cast<int>(variable.storage)]) + " " +
        uniqueNameOf(&variable, {}) + ": " + variable.type.name() + (variable.isMutex ? " mutex" : "") +
        (variable.storage == Storage::Observed ? " of leaf " + std::to_string(variable.ownerLeaf) : "") +
        (showsValue ? " = " + text(variable.type, *variable.initial) : ""));
  }

  static std::string text(DataType type, ArrayRef<Rational> value) {
    if (type.isArray() && type.isFlat() && all_equal(value))
      return "fill(" + textOf(type.element(), value) + ")";
    return value.empty() ? "none" : textOf(type, value);
  }

  std::string text(ArrayRef<LabelId> labels) const {
    std::vector<std::string> all;
    for (LabelId label : labels)
      all.push_back(nameTables.labels ? sourceName(nameTables.labels->path(label)) : std::to_string(label));
    return all.size() == 1 ? all.front() : "{" + join(all, ", ") + "}";
  }

  std::string text(const Name &name) {
    std::string all;
    for (const Name::Part &part : name.parts)
      all += part.index ? "[" + text(*part.index) + "]" : (all.empty() ? "" : ".") + text(part.labels);
    return all;
  }

  std::string commaSeparated(ArrayRef<ExprRef> values) {
    std::vector<std::string> all;
    for (const ExprRef &value : values)
      all.push_back(text(*value));
    return join(all, ", ");
  }

  std::string parametersOf(const Function &function, ArrayRef<ExprRef> arguments) {
    std::vector<std::string> all;
    for (auto [i, parameter] : enumerate(function.parameters)) {
      all.push_back(text(*parameter));
      all.back() += arguments.empty() ? "" : " = " + text(*arguments[i]);
    }
    return join(all, ", ");
  }

  static std::string quoted(StringRef words) { return words.empty() ? "" : "\"" + words.str() + "\""; }

  static bool isInfix(const Expr &e) { return e.op >= Op::Or && e.op <= Op::In; }

  std::string text(const Expr &e) {
    std::string word = shapeOf(e.op).printedName.str(), variable = e.variable ? text(*e.variable) : "";
    if (e.function || e.name)
      return textOfCall(e);
    std::vector<std::string> plain, tight;
    for (const ExprRef &operand : e.operands) {
      plain.push_back(text(*operand));
      tight.push_back(isInfix(*operand) ? "(" + plain.back() + ")" : plain.back());
    }
    if (isInfix(e))
      return tight[0] + " " + word + " " + tight[1] + (e.op == Op::Conditional ? " : " + tight[2] : "");
    if (isBinder(e.op) || e.op == Op::Let)
      return word + " [" + variable + ": " + plain[0] + "] (" + plain[1] + ")";
    switch (e.op) {
    case Op::Constant:
      return text(e.type, *e.constant);
    case Op::Variable:
      return variable;
    case Op::Element:
      return tight[0] + (e.isLastElement ? ".last" : "[" + plain[1] + "]");
    case Op::Member:
      return tight[0] + (e.requiresVariant ? "!." : ".") + e.operand(0).type.memberNames()[e.field];
    case Op::Aggregate:
    case Op::SetOf:
      return "{" + join(plain, ", ") + "}";
    case Op::Negate:
    case Op::Not:
    case Op::Complement:
      return word + (e.op == Op::Negate && tight[0].starts_with('-') ? "(" + plain[0] + ")" : tight[0]);
    case Op::Fail:
      return word + "(" + quoted(e.failureMessage) + ")";
    case Op::Span:
      return tight[0] + ".." + tight[1] +
             (plain.size() > 2 && !e.operand(2).isConstantBool(true) ? " if " + plain[2] : "");
    case Op::AllValues:
      return e.type.name();
    case Op::Do:
      return "do " + bracedBlock(e.body) + " (" + plain[0] + ")";
    default:
      return (e.op == Op::ToBits || e.op == Op::ToEnum ? e.type.name() : word) + "(" + join(plain, ", ") + ")";
    }
  }

  std::string textOfCall(const Expr &e) {
    if (e.body) {
      std::string head = "inlined " + e.function->name.str() + "(" + parametersOf(*e.function, e.operands) + ") ";
      return head + bracedBlock(e.body);
    }
    if (e.function)
      functions.insert(e.function.get());
    std::string callee = e.name ? "invoke " + text(*e.name) : uniqueNameOf(e.function.get(), e.function->name);
    return callee + "(" + commaSeparated(e.operands) + ")";
  }

  std::string indentedLine(const std::string &content) const { return std::string(2 * depth, ' ') + content + "\n"; }

  std::string bracedBlock(ArrayRef<StmtRef> statements) {
    std::string inner;
    for (const StmtRef &s : statements) {
      SaveAndRestore deeper(depth, depth + 1);
      inner += linesOf(*s);
    }
    return inner.empty() ? "{}" : "{\n" + inner + std::string(2 * depth, ' ') + "}";
  }

  /// Returns the annotations printed after a statement: flags such as `@in-expression`, and its remark for traces.
  static std::string annotationsOf(const Stmt &s) {
    std::string all;
    for (auto [isSet, word] : {std::pair<bool, StringRef>(s.takesStep && s.value()->constant, "step"),
                               {s.waitsForChange, "notes-reads"},
                               {s.isInExpression, "in-expression"},
                               {s.runsInPrelude, "only-computes"},
                               {s.inheritsIdle, "takes-idle"}})
      all += isSet ? " @" + word.str() : "";
    return s.traceRemark.empty() ? all : all + " " + quoted(s.traceRemark);
  }

  /// Returns the head of a communication, such as `send c <- x`, `receive c -> x` or `invoke f(x) -> y`.
  std::string headOfCommunication(const Stmt &s) {
    std::string head = shapeOf(s.kind).printedName.str() + " ";
    head += s.name                   ? text(*s.name)
            : s.usesQueue()          ? text(*s.value())
            : s.kind == Kind::Action ? text(s.labels)
            : nameTables.channel     ? nameTables.channel(s.channel)
                                     : std::to_string(s.channel);
    std::string sent = commaSeparated(ArrayRef(s.operands).drop_front(s.usesQueue() ? 1 : 0));
    head += s.kind == Kind::Invoke ? "(" + sent + ")" : sent.empty() ? "" : " <- " + sent;
    return s.target ? head + " -> " + text(*s.target) : head;
  }

  /// Returns the text of a statement without its flags and children.
  std::string headOf(const Stmt &s) {
    if (s.name || s.isSynchronization() || s.usesQueue())
      return headOfCommunication(s);
    std::string head = s.kind == Kind::Assign || s.kind == Kind::Update ? "" : shapeOf(s.kind).printedName.str();
    auto add = [&](const std::string &more) { head += more.empty() || head.empty() ? more : " " + more; };
    add(s.target ? text(*s.target) : s.kind == Kind::UnrolledChoice ? s.text : "");
    if (s.target && (!s.operands.empty() || s.function))
      add(s.kind == Kind::Update                ? shapeOf(s.op).printedName.str() + "="
          : s.kind <= Kind::Store || s.function ? "="
                                                : "<-");
    if (s.function)
      add(s.function->name.str() + (s.kind == Kind::Call ? "(" + parametersOf(*s.function, s.operands) + ")" : ""));
    else
      add(commaSeparated(s.operands));
    return head;
  }

  /// Returns the keywords printed between a statement's children, such as `then` and `else`. A plain sequence has none.
  static std::vector<std::string> keywordsBetweenChildren(const Stmt &s) {
    switch (s.kind) {
    case Kind::If:
      return {"then", "else"};
    case Kind::While:
    case Kind::DoWhile:
      return {"repeat", "next"};
    case Kind::Await:
      return {"or"};
    case Kind::RetryLoop:
      return {"first", "pause"};
    case Kind::Synchronized:
      return {"return"};
    case Kind::LockedBlock:
      return {"release", "return"};
    default:
      return std::vector<std::string>(s.kind == Kind::Select || s.kind == Kind::ConfinedSelect ? s.children.size() : 0,
                                      "or");
    }
  }

  std::string linesOf(const Stmt &s) {
    std::string all;
    if (s.kind == Kind::Block) {
      for (const StmtRef &child : s.children)
        all += linesOf(*child);
      return all;
    }
    all = headOf(s) + annotationsOf(s);
    std::vector<std::string> joints = keywordsBetweenChildren(s);
    if (s.kind == Kind::Declare && s.operands.empty() && s.target->variable->storage == Storage::Own)
      return "";
    if (s.children.empty() && s.kind != Kind::Test && shapeOf(s.kind).childArity.allows(1))
      return indentedLine(all + " {}");
    if (joints.empty())
      return indentedLine(
          s.children.empty() ? all : all + (s.kind == Kind::Test ? " after " : " ") + bracedBlock(s.children));
    const Stmt &first = s.child(0);
    all += " " + (first.kind == Kind::Test && first.children.empty() ? text(*first.value()) + annotationsOf(first)
                                                                     : bracedBlock(s.children.front()));
    for (auto [joint, child] : zip(joints, drop_begin(s.children)))
      if (std::string part = bracedBlock(child); part != "{}" || joint == "or")
        all.append(" ").append(joint).append(" ").append(part);
    return indentedLine(all);
  }

  std::string linesOf(const State &state, size_t number) {
    std::string all = indentedLine("state " + std::to_string(number) + (state.name.empty() ? "" : " " + state.name) +
                                   (state.isIdle ? " idle" : "") + (state.accepting ? "" : " reject"));
    SaveAndRestore deeper(depth, depth + 1);
    for (const State::Transition &step : state.transitions)
      all += indentedLine("to " + (step.target == ErrorTarget ? "ERROR" : std::to_string(step.target)) + " " +
                          bracedBlock(step.action));
    return all;
  }

  const PrintNames &nameTables;
  SetVector<const Variable *> variables;
  SetVector<const Function *> functions;
  DenseMap<const void *, std::string> uniqueNames;
  StringMap<unsigned> useCountOfName;
  size_t depth = 1;
};

} // namespace

StringRef spellingOf(Op op) {
  return shapeOf(op).printedName;
}

std::string print(const Unit &unit, const PrintNames &names) {
  return UnitPrinter(names).run(unit);
}

std::vector<std::string> print(ArrayRef<const Stmt *> statements, const PrintNames &names) {
  UnitPrinter printer(names);
  std::vector<std::string> texts;
  for (const Stmt *statement : statements)
    texts.push_back(printer.run(*statement));
  return texts;
}

} // namespace tenon::ir
