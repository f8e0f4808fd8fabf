//===- Assets.cpp - The files of the page ---------------------------------===//
//
// The assembler embeds the files unchanged, so there is no generated source and no limit on the length of a string.
//
//===----------------------------------------------------------------------===//

// The build defines the path of the bundled script. This fallback is for clang-tidy and clangd.
#ifndef TENON_PAGE_SCRIPT
#define TENON_PAGE_SCRIPT ""
#endif

#define TENON_BEGIN(name) ".pushsection .rodata\n.global TenonAsset" name "\nTenonAsset" name ":\n"
#define TENON_PATH(path) ".incbin \"" path "\"\n"
#define TENON_FILE(path) TENON_PATH(TENON_SOURCE_DIR "/lib/Services/View/" path)
#define TENON_END ".byte 0\n.popsection\n"

asm(TENON_BEGIN("Page") TENON_FILE("page/page.html") TENON_END);
asm(TENON_BEGIN("Style") TENON_FILE("page/style.css") TENON_FILE("page/graph.css") TENON_END);
asm(TENON_BEGIN("Script") TENON_PATH(TENON_PAGE_SCRIPT) TENON_END);
asm(TENON_BEGIN("Layout") TENON_FILE("vendor/graphviz.js") TENON_END);
