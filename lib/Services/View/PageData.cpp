//===- PageData.cpp - What all pages have ---------------------------------===//

#include "PageData.h"

#include "Automata.h"

#include "tenon/Config/Version.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Support/FileEncoding.h"

using namespace llvm;

namespace tenon {

std::string pageData(StringRef file, const SourceMgr &sources, ArrayRef<unsigned> buffers,
                     function_ref<void(json::OStream &)> write) {
  std::string text;
  raw_string_ostream os(text);
  json::OStream json(os);
  json.object([&] {
    json.attribute("tool", "tenon");
    json.attribute("version", TENON_VERSION_STRING);
    json.attribute("file", toValidUtf8(file));
    writeObjects(json, "sources", buffers, [&](unsigned id) {
      const MemoryBuffer *buffer = sources.getMemoryBuffer(id);
      json.attribute("id", id);
      json.attribute("name", toValidUtf8(buffer->getBufferIdentifier()));
      json.attribute("text", toValidUtf8(buffer->getBuffer()));
    });
    write(json);
  });
  return text;
}

} // namespace tenon
