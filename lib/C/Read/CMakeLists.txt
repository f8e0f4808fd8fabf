tenon_add_grammar(tenonCGrammar TenonC)
tenon_add_library(CRead OPTIMIZE g DEPENDS Support Syntax Sema)
target_link_libraries(tenonCRead PRIVATE tenonCGrammar)
