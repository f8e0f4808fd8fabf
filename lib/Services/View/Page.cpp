//===- Page.cpp - A page for the browser ----------------------------------===//

#include "tenon/Services/View/Page.h"

#include "Assets.h"

#include "tenon/Config/Version.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/JSON.h"

using namespace llvm;

namespace tenon {

/// `<` occurs within strings only, where it may be written as its number; then nothing can end the element.
static void writeData(StringRef data, raw_ostream &os) {
  interleave(split(data, "<"), os, "\\u003c");
}

void writePage(const Page &page, raw_ostream &os) {
  StringRef rest = TenonAssetPage;
  while (!rest.empty()) {
    size_t mark = rest.find("{{");
    os << rest.take_front(mark);
    if (mark == StringRef::npos)
      return;
    auto [name, behind] = rest.drop_front(mark + 2).split("}}");
    rest = behind;
    if (name == "title")
      printHTMLEscaped(toValidUtf8(page.title), os);
    else if (name == "version")
      os << TENON_VERSION_STRING;
    else if (name == "style")
      os << TenonAssetStyle;
    else if (name == "script")
      os << TenonAssetScript;
    else if (name == "layout")
      os << TenonAssetLayout;
    else if (name == "data")
      writeData(page.data, os);
    else
      llvm_unreachable("a mark of page.html without a meaning");
  }
}

} // namespace tenon
