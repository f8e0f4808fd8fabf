# Clang does not accept one header of the runtime, which nothing here needs. This is the umbrella header without it.
file(READ ${ANTLR4_INCLUDE_DIR}/antlr4-runtime.h umbrella)
string(REPLACE "#include \"misc/InterpreterDataReader.h\"" "" umbrella "${umbrella}")
file(CONFIGURE OUTPUT antlr/antlr4-runtime.h CONTENT "${umbrella}" @ONLY)

# Generates the parser of grammar/${grammar}Parser.g4 as the library `target`. ANTLR's names stay with who links it.
# With LAZY, its tables are built at their first use, which is slower than at the start, but free for who needs none.
function(tenon_add_grammar target grammar)
  set(grammar_dir ${PROJECT_SOURCE_DIR}/grammar)
  set(lazy_script ${PROJECT_SOURCE_DIR}/cmake/LazyGrammar.cmake)
  set(generated_dir ${CMAKE_CURRENT_BINARY_DIR}/generated)
  set(outputs ${generated_dir}/${grammar}Lexer.cpp ${generated_dir}/${grammar}Parser.cpp)
  if(LAZY IN_LIST ARGN)
    set(postprocess COMMAND ${CMAKE_COMMAND} -DSTEM=${generated_dir}/${grammar} -P ${lazy_script})
  endif()
  file(MAKE_DIRECTORY ${generated_dir})
  add_custom_command(
    OUTPUT ${outputs} ${generated_dir}/${grammar}Lexer.h ${generated_dir}/${grammar}Parser.h
    COMMAND ${TENON_ANTLR} -Dlanguage=Cpp -no-listener -no-visitor -package tenon::grammar -Werror -lib ${generated_dir}
            -o ${generated_dir} -Xexact-output-dir ${grammar_dir}/${grammar}Lexer.g4 ${grammar_dir}/${grammar}Parser.g4
    ${postprocess}
    DEPENDS ${grammar_dir}/${grammar}Lexer.g4 ${grammar_dir}/${grammar}Parser.g4 ${lazy_script}
    COMMENT "Generating the parser of ${grammar}"
    VERBATIM)
  add_library(${target} STATIC ${outputs})
  target_include_directories(${target} SYSTEM PUBLIC
                             ${PROJECT_BINARY_DIR}/lib/Front/Syntax/antlr ${ANTLR4_INCLUDE_DIR} ${generated_dir})
  target_link_libraries(${target} PUBLIC tenon::antlr4)
  target_compile_options(${target} PRIVATE -w)
  tenon_compile_together(${target})
  tenon_optimize(${target} g)
  # What the 4.7 tool writes does not compile as C++20 or later.
  set_target_properties(${target} PROPERTIES CXX_STANDARD 17)
endfunction()

tenon_add_grammar(tenonGrammar Tenon)
tenon_add_library(Syntax OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION} DEPENDS Support)
target_link_libraries(tenonSyntax PRIVATE tenonGrammar)
