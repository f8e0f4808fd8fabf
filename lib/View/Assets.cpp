//===- Assets.cpp - The files of the page ---------------------------------===//
//
// The assembler takes the files in as they are: no generated source, no limit on the length of a string.
//
//===----------------------------------------------------------------------===//

#define TENON_BEGIN(name) ".pushsection .rodata\n.global TenonAsset" name "\nTenonAsset" name ":\n"
#define TENON_FILE(path) ".incbin \"" TENON_SOURCE_DIR "/lib/View/" path "\"\n"
#define TENON_END ".byte 0\n.popsection\n"

asm(TENON_BEGIN("Page") TENON_FILE("page/page.html") TENON_END);
asm(TENON_BEGIN("Style") TENON_FILE("page/style.css") TENON_FILE("page/graph.css") TENON_END);
asm(TENON_BEGIN("Script") TENON_FILE("page/dom.js") TENON_FILE("page/automaton.js") TENON_FILE("page/layout.js")
        TENON_FILE("page/canvas.js") TENON_FILE("page/structure.js") TENON_FILE("page/explorer.js")
            TENON_FILE("page/run.js") TENON_FILE("page/machine.js") TENON_FILE("page/hand.js")
                TENON_FILE("page/picture.js") TENON_FILE("page/text.js") TENON_FILE("page/main.js") TENON_END);
asm(TENON_BEGIN("Layout") TENON_FILE("vendor/graphviz.js") TENON_END);
