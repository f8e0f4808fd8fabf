//===- LibraryCalls.cpp - The primitives of the library within a model ----===//

#include "LibraryCalls.h"

#include "Analyzer.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Front/Syntax/Polling.h"
#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Types/Primitives.h"

using namespace llvm;

namespace tenon {

/// Returns the type name of a function's first parameter if that is a reference, and otherwise that of its result.
static StringRef receiverOrResultTypeName(const ast::FunctionStatement &function) {
  bool takesOne = !function.formals.empty() && function.formals.front().isReference;
  return (takesOne ? function.formals.front().type : function.result).name.name;
}

/// Returns the name of the primitive that a library definition declares or operates on, or an empty string.
static StringRef primitiveNameOf(const ast::Definition &definition) {
  if (const auto *global = dyn_cast<ast::FunctionDefinition>(&definition))
    return receiverOrResultTypeName(*global->function);
  return isa<ast::StructDefinition>(definition) ? definition.name.name : StringRef();
}

void removeShadowedPrimitives(std::deque<ast::SourceFile> &files) {
  StringSet<> types, calls;
  for (const ast::SourceFile &file : files)
    for (const ast::Definition *definition : file.definitions) {
      if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
        for (const ast::FunctionStatement *operation : operationsOf(*component))
          calls.insert(operation->name.name);
      // Variables and channels do not hide a function, because the syntax distinguishes them from a call.
      if (isa<ast::FunctionDefinition, ast::MacroDefinition, ast::ComponentDefinition>(definition) &&
          (!file.isLibrary || primitiveNameOf(*definition).empty()))
        calls.insert(definition->name.name);
      else if (isa<ast::StructDefinition, ast::TypedefDefinition, ast::RangeDefinition, ast::SetDefinition>(
                   definition) &&
               !file.isLibrary)
        types.insert(definition->name.name);
    }
  for (ast::SourceFile &file : make_filter_range(files, std::mem_fn(&ast::SourceFile::isLibrary)))
    erase_if(file.definitions, [&](const ast::Definition *definition) {
      StringRef primitive = primitiveNameOf(*definition);
      bool isHiddenCall = isa<ast::FunctionDefinition>(definition) && calls.contains(definition->name.name);
      return !primitive.empty() && (isHiddenCall || types.contains(primitive));
    });
}

bool isPrimitiveFunction(const ast::FunctionStatement &function, const Analyzer &analyzer) {
  return analyzer.isInLibrary(function.range) && !receiverOrResultTypeName(function).empty();
}

bool checkReferenceArguments(const ast::FunctionStatement &function, ArrayRef<ir::ExprRef> places,
                             DiagnosticEngine &diagnostics) {
  unsigned errors = diagnostics.errorCount();
  for (auto [position, place] : enumerate(places))
    if (position == 0 && isLibraryPrimitive(place->type) && !isSharedPlace(*place))
      diagnostics.error(place->range, "this " + place->type.name() + " is not shared, so no other thread can see it")
          .note("declare it with `shared`, outside of components; a function takes it by reference, with `&`");
    else if (position > 0 && isSharedPlace(*place)) // The store would be atomic, and so could hide a race.
      diagnostics.error(place->range, "'" + function.name.name + "' cannot store into a shared variable")
          .note("pass a variable of the thread, and then assign that");
  return diagnostics.errorCount() == errors;
}

bool checkCopiesNoPrimitive(const ir::Expr &value, DiagnosticEngine &diagnostics) {
  if (!containsLibraryPrimitive(value.type))
    return true;
  if (!rootVariableOf(value))
    return all_of(value.operands,
                  [&](const ir::ExprRef &part) { return !part || checkCopiesNoPrimitive(*part, diagnostics); });
  diagnostics.error(value.range, "a " + value.type.name() + " cannot be copied")
      .note("a copy would be a second one, and no other name for it; keep them in an array, and assign the index");
  return false;
}

void moveDiagnosticsToCall(size_t mark, SMRange call, const Analyzer &analyzer, DiagnosticEngine &diagnostics) {
  for (Diagnostic &diagnostic : diagnostics.takeSince(mark)) {
    if (analyzer.isInLibrary(diagnostic.range))
      diagnostic.range = call;
    erase_if(diagnostic.notes, [&](const Diagnostic &note) { return analyzer.isInLibrary(note.range); });
    diagnostics.add(diagnostic);
  }
}

/// Returns the text of the comment that follows a statement on its line.
static StringRef commentAfter(SMRange statement) {
  StringRef rest = StringRef(statement.End.getPointer()).split('\n').first;
  return rest.split("//").second.trim();
}

namespace {

class CallSiteRelocator final : public ir::Rewriter {
public:
  CallSiteRelocator(SMRange call, bool isPoll, const Analyzer &analyzer)
      : callRange(call), isNonblockingCall(isPoll), analyzer(analyzer) {}

  ir::ExprRef rewriteExpr(const ir::ExprRef &e) override {
    ir::ExprRef inner = rewriteParts(e);
    return analyzer.isInLibrary(e->range) ? withSourceRange(inner, callRange) : inner;
  }

  ir::StmtRef rewriteStmt(const ir::StmtRef &s) override {
    ir::Stmt own = *rewriteParts(s);
    if (own.kind == ir::Stmt::Kind::Assert)
      own.traceRemark = commentAfter(own.range);
    if (own.kind == ir::Stmt::Kind::Declare && own.target->variable->name == ast::PollVariableName)
      own.operands = {ir::boolLiteral(isNonblockingCall)};
    // If the library call takes several steps, mark the first as "begins to wait". A trace shows such a call twice,
    // because other threads can run in between.
    if (own.kind == ir::Stmt::Kind::Block && !isWithinStep && own.children.size() > 1) {
      ir::Stmt first = own.child(0);
      first.traceRemark = "begins to wait";
      own.children.front() = ir::make(std::move(first));
    }
    if (own.range.isValid())
      own.range = callRange;
    return ir::make(std::move(own));
  }

private:
  ir::NameRef rewriteName(const ir::NameRef &written) override {
    if (!written)
      return nullptr;
    auto own = std::make_shared<ir::Name>(*written);
    own->range = callRange;
    return own;
  }

  SMRange callRange;
  bool isNonblockingCall;
  const Analyzer &analyzer;
};

} // namespace

ir::FunctionRef relocatedToCall(const ir::Function &function, SMRange call, bool isPoll, const Analyzer &analyzer) {
  ir::Function shown = function;
  shown.range = call;
  shown.body = CallSiteRelocator(call, isPoll, analyzer).rewriteStmt(function.body);
  return ir::make(std::move(shown));
}

} // namespace tenon
