//===- tenon/Services/View/Page.h - A page for the browser ----------------===//
//
// A page is one HTML file without anything from outside: the script and style of lib/Services/View/page, the layout
// library of lib/Services/View/vendor, and what is to be shown, as JSON. The script draws; nothing is computed here
// that it can compute.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_VIEW_PAGE_H
#define TENON_SERVICES_VIEW_PAGE_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/SMLoc.h"
#include "llvm/Support/raw_ostream.h"

#include <string>
#include <vector>

namespace tenon {

struct Page {
  std::string title;
  std::string data;                         ///< A JSON object; page/data.d.ts describes it.
  std::vector<llvm::SMRange> neverRun = {}; ///< What the page dims, for an editor that does the same.
};

/// Writes the HTML file. The title and the data are escaped, so that they are never read as markup.
void writePage(const Page &page, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_SERVICES_VIEW_PAGE_H
