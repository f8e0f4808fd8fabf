tenon_add_grammar(tenonCGrammar TenonC)
tenon_add_library(CRead OPTIMIZE g DEPENDS Support Syntax Edits)
target_link_libraries(tenonCRead PRIVATE tenonCGrammar)
