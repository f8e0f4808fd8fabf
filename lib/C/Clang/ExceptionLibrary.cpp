//===- ExceptionLibrary.cpp - Models of the C++ exception runtime ---------===//
//
// The models follow the conventions of SystemLibrary.cpp. An exception has a header with its type, its destructor and a
// reference count. The throw in progress, each active handler and each `std::exception_ptr` hold a counted pointer to
// the header. The header is a separate heap block, so that an out-of-bounds access of the program cannot reach it. If
// the thrown value is a pointer, Clang's landing pad code reads it at offset 32 of the header, so it is stored there.
//
//===----------------------------------------------------------------------===//

#include "Externals.h"
#include "Linkage.h"

#include "llvm/IR/Constants.h"

using namespace llvm;

namespace tenon::seq::bitcode {

const StringLiteral ExceptionVariablesSource = R"c(
enum { TYPE, DESTRUCTOR, OWNERS, EARLIER = OWNERS, OBJECT, THROWN_POINTER, HEADER, NESTED_HANDLERS = 32 };
_Thread_local void **__unowned, **__in_flight, **__caught[NESTED_HANDLERS];
_Thread_local int __uncaught, __catching;
)c";

const StringLiteral ExceptionFunctionsSource =
    R"c(
int __is_pointer_type(void **type) { return *type == _ZTVN10__cxxabiv119__pointer_type_infoE + 2; }
void **__cxa_allocate_exception(size_t size) { return (void **)__new(size); }
/* The constructor of the object may run after this, and make other exceptions. So the new headers form a stack. */
void **__cxa_init_primary_exception(void **object, void *type, void *destructor) {
  void **header = (void **)__new(HEADER * sizeof(void *));
  header[TYPE] = type;
  header[DESTRUCTOR] = destructor;
  header[OBJECT] = object;
  header[EARLIER] = __unowned;
  return __unowned = header;
}
void **__take_header(void) {
  void **header = __unowned;
  __unowned = header[EARLIER];
  *(long *)(header + OWNERS) = 0;
  if (__is_pointer_type(header[TYPE])) header[THROWN_POINTER] = *(void **)header[OBJECT];
  return header;
}
void __cxa_free_exception(void **object) {
  if (__unowned && __unowned[OBJECT] == object) free(__take_header());
  free(object);
}
long __count_owners(void **header, int more) { __begin(); long now = *(long *)(header + OWNERS) += more; __end(); return now; }
void __share_exception(void ***pointer) { if (*pointer) __count_owners(*pointer, 1); }
void __point_to_exception(void ***pointer, void **header) { *pointer = header; __share_exception(pointer); }
void __point_to_new_exception(void ***pointer, void **object) { __point_to_exception(pointer, __take_header()); }
void __drop_exception(void ***pointer) {
  void **header = *pointer;
  if (!header || __count_owners(header, -1)) return;
  void (*destructor)(void *) = header[DESTRUCTOR];
  if (destructor) destructor(header[OBJECT]);
  free(header[OBJECT]);
  free(header);
  *pointer = 0;
}
void __launch(void **header) {
  if (__cleanups) __unsupported(); /* An exception would run the handlers of `pthread_cleanup_push` that it passes. */
  __point_to_exception(&__in_flight, header);
  __uncaught++;
}
void __cxa_throw(void **object, void *type, void *destructor) {
  __cxa_init_primary_exception(object, type, destructor);
  __launch(__take_header());
}
void __cxa_rethrow(void) { if (!__catching) __terminate(); __launch(__caught[__catching - 1]); }
void __rethrow(void ***pointer) { __launch(*pointer); }
void __current_exception(void ***pointer) { __point_to_exception(pointer, __catching ? __caught[__catching - 1] : 0); }
int __count_uncaught(void) { return __uncaught; }
int __is_caught_as(void **type) {
  if (!type || type == __in_flight[TYPE]) return 1;
  if (__is_pointer_type(type) && __is_pointer_type(__in_flight[TYPE])) __unsupported();
  return __derives_from(__in_flight[TYPE], type);
}
void __find_handler(void) { for (long i = 0; !__is_caught_as((void **)__catches(i)); i++) {} }
void **__land(void) { void **header = __in_flight; __in_flight = 0; return header; }
void __resume(void **header) { __in_flight = header; }
void *__cxa_get_exception_ptr(void **header) { return header[__is_pointer_type(header[TYPE]) ? THROWN_POINTER : OBJECT]; }
void *__cxa_begin_catch(void **header) {
  if (__catching == NESTED_HANDLERS) __unsupported();
  __uncaught--;
  return __cxa_get_exception_ptr(__caught[__catching++] = header);
}
void __cxa_end_catch(void) {
  void **header = __caught[--__catching];
  __caught[__catching] = 0;
  __drop_exception(&header);
}

void __make_error(void **table, void **error, char *text) { error[0] = table + 2; error[1] = strdup(text); }
void __make_error_of_string(void **table, void **error, char **string) { __make_error(table, error, *string); }
void __copy_error(void **table, void **error, char **other) { __make_error(table, error, other[1]); }
void __move_error(void **table, void **error, char **other) { error[0] = table + 2; error[1] = other[1]; other[1] = strdup(""); }
char *__error_text(char **error) { return error[1]; }
void __destroy_error(void **error) { free(error[1]); }
void __delete_error(void **error) { __destroy_error(error); __delete_object(error); }
char *__name_of_exception(void) { return "std::exception"; }
void __throw_plain(void **table) {
  void **error = __cxa_allocate_exception(sizeof(void *));
  *error = table + 2;
  __cxa_throw(error, table[1], 0);
}
void __throw_error(void **table, char *text) {
  void **error = __cxa_allocate_exception(2 * sizeof(void *));
  __make_error(table, error, text);
  __cxa_throw(error, table[1], table[2]);
}
)c"
    // Error codes. A `future_error` or `system_error` has a code, which consists of a number and a category. A standard
    // category stores its vtable, its name, and the category of its portable conditions.
    R"c(
void *__category(void *category) { return category; }
char *__name_of_category(char **category) { return category[1]; }
char *__text_of_code(char **category, int code) {
  if (strcmp(category[1], "future")) return strerror(code);
  return code == 1 ? "Future already retrieved" : code == 2 ? "Promise already satisfied"
       : code == 3 ? "No associated state" : code == 4 ? "Broken promise" : "Unknown error";
}
void __message_of_code(char **string, char **category, int code) {
  enum { LENGTH = 1, CAPACITY, LOCAL_CAPACITY = 15 };
  char *text = __text_of_code(category, code);
  size_t *numbers = (size_t *)string;
  numbers[LENGTH] = strlen(text);
  numbers[CAPACITY] = numbers[LENGTH] + LOCAL_CAPACITY;
  *string = strcpy(__operator_new(NEW, numbers[CAPACITY] + 1), text);
}
void __own_condition(void *category, int code) { *(int *)__results = code; *(void **)(__results + 2) = category; }
void __portable_condition(void **category, int code) { __own_condition(category[2], code); }
int __is_code(void *category, void **other, int code) { return other[1] == category && *(int *)other == code; }
int __has_condition(void ***category, int code, void **condition) {
  enum { DEFAULT_CONDITION = 5 };
  void (*give_condition)(void *, int) = (*category)[DEFAULT_CONDITION];
  give_condition(category, code);
  return __is_code(*(void **)(__results + 2), condition, *(int *)__results);
}
void __throw_code(void **table, int code) {
  enum { CODE = 2, CATEGORY, CATEGORY_OF_CLASS = 5 };
  void **error = __cxa_allocate_exception((CATEGORY + 1) * sizeof(void *));
  char **category = error[CATEGORY] = table[CATEGORY_OF_CLASS], text[64];
  strcpy(text, strcmp(category[1], "future") ? "" : "std::future_error: ");
  __make_error(table, error, strcat(text, __text_of_code(category, code)));
  *(int *)(error + CODE) = code;
  __cxa_throw(error, table[1], table[2]);
}
)c";

namespace {

struct StandardException {
  StringLiteral name, base;
  bool storesMessage = false;
  StringLiteral errorCategory =
      ""; ///< The category of the error codes that the library throws with this class, if any.

  std::string mangled() const { return "St" + std::to_string(name.size()) + name.str(); }
};

} // namespace

/// The standard exception classes. Each is listed after its base.
static constexpr StandardException StandardExceptions[] = {
    {"exception", ""},
    {"bad_alloc", "exception"},
    {"bad_array_new_length", "bad_alloc"},
    {"bad_cast", "exception"},
    {"bad_function_call", "exception"},
    {"logic_error", "exception", true},
    {"domain_error", "logic_error", true},
    {"invalid_argument", "logic_error", true},
    {"length_error", "logic_error", true},
    {"out_of_range", "logic_error", true},
    {"future_error", "logic_error", true, "future"},
    {"runtime_error", "exception", true},
    {"range_error", "runtime_error", true},
    {"overflow_error", "runtime_error", true},
    {"underflow_error", "runtime_error", true},
    {"system_error", "runtime_error", true, "generic"},
};

/// Maps the members of `error_category` to their models. libstdc++ does not define `name`, `message` and
/// `portable_condition` in this class. Tenon uses these symbols in the vtable of the standard categories.
static constexpr NamePattern ErrorCategoryModelPatterns[] = {
    {"std::_V2::error_category::~error_category(", "__nothing"},
    {"std::_V2::error_category::name(", "__name_of_category"},
    {"std::_V2::error_category::message(", "__message_of_code"},
    {"std::_V2::error_category::portable_condition(", "__portable_condition"},
    {"std::_V2::error_category::default_error_condition(", "__own_condition"},
    {"std::_V2::error_category::equivalent(int", "__has_condition"},
    {"std::_V2::error_category::equivalent(", "__is_code"},
};

static std::string symbolOfErrorCategory(StringRef name) {
  return ("_ZT." + name + "_category").str();
}

static const StandardException *findException(StringRef name) {
  const auto *found = find_if(StandardExceptions, [&](const StandardException &one) { return one.name == name; });
  return found == std::end(StandardExceptions) ? nullptr : found;
}

std::optional<ExternalFunctionModel> exceptionModelFor(StringRef symbol) {
  std::string demangled = demangledName(symbol, /*withParameters=*/true);
  StringRef name = demangled;
  if (symbol == "__cxa_throw" || symbol == "__cxa_rethrow" || name.starts_with("std::rethrow_exception("))
    return ExternalFunctionModel{.function = symbol.starts_with("_Z") ? "__rethrow" : symbol.str(), .throws = true};
  if (!name.consume_front("std::"))
    return std::nullopt;
  if (StringRef member = findModelByPattern(symbol, ErrorCategoryModelPatterns); !member.empty())
    return ExternalFunctionModel{member.str()};
  if (is_contained({"future_category()", "_V2::generic_category()", "_V2::system_category()"}, name))
    return ExternalFunctionModel{.function = "__category",
                                 .vtableSymbol =
                                     symbolOfErrorCategory(name.substr(name.rfind(':') + 1).split('_').first)};
  bool throws = name.consume_front("__throw_");
  StringRef className = name.take_front(name.find_first_of(":("));
  className.consume_back("_fmt");
  const StandardException *known = findException(className);
  if (!known)
    return std::nullopt;
  std::string table = "_ZTV" + known->mangled();
  if (throws && !known->errorCategory.empty())
    return ExternalFunctionModel{.function = "__throw_code", .vtableSymbol = table, .throws = true};
  if (throws)
    return ExternalFunctionModel{
        .function = known->storesMessage ? "__throw_error" : "__throw_plain", .vtableSymbol = table, .throws = true};
  auto [member, parameters] = name.split("::").second.split('(');
  if (member.starts_with("~") && symbol.ends_with("D0Ev"))
    return ExternalFunctionModel{known->storesMessage ? "__delete_error" : "__delete_object"};
  if (member.starts_with("~"))
    return ExternalFunctionModel{known->storesMessage ? "__destroy_error" : "__nothing"};
  if (member == "what")
    return ExternalFunctionModel{known->storesMessage ? "__error_text" : "__name_of_exception"};
  if (member != className || !known->storesMessage)
    return std::nullopt;
  return ExternalFunctionModel{.function = parameters.starts_with("char const*") ? "__make_error"
                                           : parameters.contains("basic_string") ? "__make_error_of_string"
                                           : parameters.contains("&&")           ? "__move_error"
                                                                                 : "__copy_error",
                               .vtableSymbol = table};
}

std::unique_ptr<Module> makeStandardExceptionModule(LLVMContext &context) {
  auto module = std::make_unique<Module>("libstdc++", context);
  PointerType *pointer = PointerType::getUnqual(context);
  auto define = [&](const Twine &name, Constant *value) {
    auto *global = cast<GlobalVariable>(module->getOrInsertGlobal(name.str(), value->getType()));
    global->setInitializer(value);
    global->setLinkage(GlobalValue::WeakODRLinkage);
    global->setConstant(true);
    return global;
  };
  auto defineRow = [&](const Twine &name, ArrayRef<Constant *> items) {
    return define(name, ConstantArray::get(ArrayType::get(pointer, items.size()), items));
  };
  // An object's vtable pointer points past the first two entries of the vtable.
  auto startOf = [&](Constant *table) {
    return ConstantExpr::getGetElementPtr(pointer, table, ConstantInt::get(Type::getInt64Ty(context), 2));
  };
  auto describe = [&](StringRef mangled, StringRef kind, Constant *base) {
    Constant *start = startOf(module->getOrInsertGlobal(("_ZTVN10__cxxabiv1" + kind + "_type_infoE").str(), pointer));
    return defineRow("_ZTI" + mangled,
                     {start, define("_ZTS" + mangled, ConstantDataArray::getString(context, mangled)), base});
  };
  Constant *null = ConstantPointerNull::get(pointer);
  for (StringRef letter : {"b", "c", "a", "h", "s", "t", "i", "j", "l", "m", "x", "y", "f", "d"})
    describe(letter, "23__fundamental", null);
  for (StringRef text : {"Pc", "PKc"})
    describe(text, "19__pointer", null);
  // No model throws `__forced_unwind`, but libstdc++'s handlers refer to it.
  describe("N10__cxxabiv115__forced_unwindE", "17__class", null);

  auto method = [&](const Twine &symbol, Type *result, auto... others) {
    return cast<Constant>(module->getOrInsertFunction(symbol.str(), result, pointer, others...).getCallee());
  };
  Type *none = Type::getVoidTy(context), *number = Type::getInt32Ty(context), *truth = Type::getInt1Ty(context);
  std::string member = "_ZNKSt3_V214error_category";
  // The null vtable entries are never called: nothing destroys a standard error category, or asks it for an old-ABI
  // string.
  Constant *table =
      defineRow(symbolOfErrorCategory("any"),
                {null, describe("NSt3_V214error_categoryE", "17__class", null), null, null,
                 method(member + "4nameEv", pointer), null, method(member + "7messageEi", none, pointer, number),
                 method(member + "18portable_conditionEi", StructType::get(number, pointer), number),
                 method(member + "10equivalentEiRKSt15error_condition", truth, number, pointer),
                 method(member + "10equivalentERKSt10error_codei", truth, pointer, number)});
  for (StringRef name : {"future", "generic", "system"})
    defineRow(symbolOfErrorCategory(name),
              {startOf(table), define("_ZTS" + name, ConstantDataArray::getString(context, name)),
               module->getOrInsertGlobal(symbolOfErrorCategory(name == "system" ? "generic" : name),
                                         ArrayType::get(pointer, 3))});

  for (const StandardException &one : StandardExceptions) {
    const StandardException *base = findException(one.base);
    std::string name = one.mangled();
    Constant *type = describe(name, base ? "20__si_class" : "17__class",
                              base ? module->getNamedGlobal("_ZTI" + base->mangled()) : null);
    Constant *category =
        one.errorCategory.empty() ? null : module->getNamedGlobal(symbolOfErrorCategory(one.errorCategory));
    defineRow("_ZTV" + name, {null, type, method("_ZN" + name + "D1Ev", none), method("_ZN" + name + "D0Ev", none),
                              method("_ZNK" + name + "4whatEv", pointer), category});
  }
  return module;
}

} // namespace tenon::seq::bitcode
