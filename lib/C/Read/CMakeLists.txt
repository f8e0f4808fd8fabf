tenon_add_grammar(tenonCGrammar TenonC LAZY)
# A repair by tests reads thousands of candidates, each with its part of the library. The page has to stay small.
set(level 2)
if(EMSCRIPTEN)
  set(level g)
endif()
tenon_add_library(CRead OPTIMIZE ${level} DEPENDS Support Syntax Sema)
target_link_libraries(tenonCRead PRIVATE tenonCGrammar)
