//===- Z3Exits.cpp - Keeping Z3 from ending the process -------------------===//
//
// Z3 calls exit() when one of its assertions fails, and has no setting against that. The linker's --wrap does not reach
// into a shared library, and defining exit() would also change it for a program that embeds Tenon. So only Z3's own
// import entries for exit() and abort() are redirected here. Z3 is compiled on the assumption that these do not throw,
// so control returns by a long jump.
//
//===----------------------------------------------------------------------===//

#include "Z3Bridge.h"

#include "llvm/Support/SaveAndRestore.h"

#include <csetjmp>
#include <cstdlib>

#include <link.h>
#include <sys/mman.h>
#include <unistd.h>

using namespace llvm;

namespace tenon {

/// The target of the long jump out of Z3, or null outside of callWithoutEnding().
static thread_local std::jmp_buf *exitJumpTarget = nullptr;

[[noreturn]] static void exitOfZ3(int code) {
  if (exitJumpTarget)
    std::longjmp(*exitJumpTarget, 1);
  std::exit(code);
}

[[noreturn]] static void abortOfZ3() {
  if (exitJumpTarget)
    std::longjmp(*exitJumpTarget, 1);
  std::abort();
}

namespace {

/// Redirects Z3's calls of exit() and abort() to exitOfZ3() and abortOfZ3(), for the lifetime of this object. It has no
/// effect where the system does not allow that.
class RedirectedExits {
public:
  RedirectedExits() {
    dl_iterate_phdr([](dl_phdr_info *object, size_t,
                       void *self) { return int(static_cast<RedirectedExits *>(self)->redirectIfZ3(*object)); },
                    this);
  }
  /// Restores the original entries, because Tenon's shared library may be unloaded while Z3 stays loaded.
  ~RedirectedExits() {
    for (auto [entry, target] : originalImportEntries)
      overwriteImportEntry(entry, target);
  }
  RedirectedExits(const RedirectedExits &) = delete;
  RedirectedExits &operator=(const RedirectedExits &) = delete;

private:
  bool redirectIfZ3(const dl_phdr_info &object);
  void redirect(uintptr_t base, const ElfW(Dyn) * tags);
  void overwriteImportEntry(uintptr_t entry, uintptr_t target) const;

  /// The RELRO segment, whose whole pages the loader has made read-only.
  uintptr_t protectedBegin = 0, protectedEnd = 0;
  std::vector<std::pair<uintptr_t, uintptr_t>> originalImportEntries;
};

} // namespace

/// If the loaded shared object is Z3, redirects its calls of exit() and abort(), and returns true. Z3 is recognized by
/// the address of its version string.
bool RedirectedExits::redirectIfZ3(const dl_phdr_info &object) {
  auto version = reinterpret_cast<uintptr_t>(Z3_get_full_version());
  const ElfW(Dyn) *tags = nullptr;
  bool isZ3 = false;
  protectedBegin = protectedEnd = 0;
  for (const ElfW(Phdr) & segment : ArrayRef(object.dlpi_phdr, object.dlpi_phnum)) {
    uintptr_t begin = object.dlpi_addr + segment.p_vaddr, end = begin + segment.p_memsz;
    isZ3 |= segment.p_type == PT_LOAD && begin <= version && version < end;
    if (segment.p_type == PT_DYNAMIC)
      tags = reinterpret_cast<const ElfW(Dyn) *>(begin);
    if (segment.p_type == PT_GNU_RELRO)
      std::tie(protectedBegin, protectedEnd) = std::pair(begin, end);
  }
  if (isZ3 && tags)
    redirect(object.dlpi_addr, tags);
  return isZ3;
}

void RedirectedExits::redirect(uintptr_t base, const ElfW(Dyn) * tags) {
  auto valueOf = [&](int wanted) -> uintptr_t {
    const ElfW(Dyn) *tag = tags;
    while (tag->d_tag != DT_NULL && tag->d_tag != wanted)
      ++tag;
    return tag->d_tag == wanted ? tag->d_un.d_val : 0;
  };
  // A dynamic tag holds an offset or an absolute address, depending on the loader.
  auto addressOf = [&](int wanted) { return valueOf(wanted) + (valueOf(wanted) < base ? base : 0); };
  const auto *symbols = reinterpret_cast<const ElfW(Sym) *>(addressOf(DT_SYMTAB));
  const auto *names = reinterpret_cast<const char *>(addressOf(DT_STRTAB));
  if (sizeof(void *) != 8 || valueOf(DT_PLTREL) == DT_REL)
    return;
  // Search both relocation tables, because the calls use DT_RELA if Z3 is compiled with -fno-plt.
  for (auto [table, size] : {std::pair(DT_JMPREL, DT_PLTRELSZ), std::pair(DT_RELA, DT_RELASZ)})
    for (const Elf64_Rela &relocation :
         ArrayRef(reinterpret_cast<const Elf64_Rela *>(addressOf(table)), valueOf(size) / sizeof(Elf64_Rela))) {
      StringRef name = names + symbols[ELF64_R_SYM(relocation.r_info)].st_name;
      if (name != "exit" && name != "abort")
        continue;
      uintptr_t entry = base + relocation.r_offset;
      originalImportEntries.emplace_back(entry, *reinterpret_cast<uintptr_t *>(entry));
      overwriteImportEntry(entry, name == "exit" ? reinterpret_cast<uintptr_t>(exitOfZ3)
                                                 : reinterpret_cast<uintptr_t>(abortOfZ3));
    }
}

void RedirectedExits::overwriteImportEntry(uintptr_t entry, uintptr_t target) const {
  auto pageSize = static_cast<uintptr_t>(sysconf(_SC_PAGESIZE));
  uintptr_t page = entry / pageSize * pageSize;
  bool isProtected = page + pageSize > protectedBegin && page + pageSize <= protectedEnd;
  if (isProtected && mprotect(reinterpret_cast<void *>(page), pageSize, PROT_READ | PROT_WRITE) != 0)
    return;
  *reinterpret_cast<uintptr_t *>(entry) = target;
  if (isProtected)
    mprotect(reinterpret_cast<void *>(page), pageSize, PROT_READ);
}

bool callWithoutEnding(function_ref<void()> call) {
  static const RedirectedExits Redirected;
  std::jmp_buf here;
  SaveAndRestore inCall(exitJumpTarget, &here);
  if (setjmp(here) != 0)
    return false;
  call();
  return true;
}

} // namespace tenon
