file(GLOB sources CONFIGURE_DEPENDS *.cpp)
list(FILTER sources EXCLUDE REGEX "/main[.]cpp$")
# tenon-mpi uses these, too.
add_library(tenonCommands OBJECT ${sources})
target_link_libraries(tenonCommands PUBLIC tenonOptions ${TENON_LIBRARIES})
tenon_compile_together(tenonCommands)
tenon_compile_at(tenonCommands g USES_GOALS)
# The linker keeps the first copy of each template that it meets, so the best optimized code comes first.
get_property(optimized GLOBAL PROPERTY TENON_OBJECTS_OF_SEARCHES)
add_executable(tenon main.cpp ${optimized})
target_link_libraries(tenon PRIVATE tenonCommands tenonFullHost)
tenon_compile_at(tenon g USES_GOALS)
# This file names the commit, and is compiled again after each.
set_source_files_properties(Version.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
# The table uses the names of the commands unqualified, which would hide types such as Lts in the other files.
set_source_files_properties(OptionTable.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
tenon_link_runtime_statically(tenon)
add_dependencies(tenonCommands tenonRevision)

# The page that `tenon guide` prints becomes part of the program; see ManualCommands.cpp.
set(guide ${PROJECT_SOURCE_DIR}/tools/skills/tenon/SKILL.md)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${guide})
file(READ ${guide} guide_text)
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/include/tenon/Config/Guide.inc CONTENT "R\"guide(@guide_text@)guide\"\n" @ONLY)

# Manual pages and completions: the program writes them as soon as it is linked, so that it can be installed then.
set(manual_dir ${CMAKE_CURRENT_BINARY_DIR}/manual)
file(MAKE_DIRECTORY ${manual_dir}/man1)
set(completions)
foreach(shell bash zsh fish)
  list(APPEND completions COMMAND tenon completion ${shell} -o ${manual_dir}/tenon.${shell})
endforeach()
add_custom_command(TARGET tenon POST_BUILD COMMAND tenon man -o ${manual_dir}/man1 ${completions} VERBATIM)

install(TARGETS tenon)
install(FILES ${guide} DESTINATION ${CMAKE_INSTALL_DATADIR}/tenon/skills/tenon)
install(DIRECTORY ${manual_dir}/man1 TYPE MAN)
install(FILES ${manual_dir}/tenon.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME tenon)
install(FILES ${manual_dir}/tenon.zsh DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions RENAME _tenon)
install(FILES ${manual_dir}/tenon.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
