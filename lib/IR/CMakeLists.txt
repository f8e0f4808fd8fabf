# What the front ends hand on, and what all later groups share.
add_subdirectory(Types)
add_subdirectory(Formulas)
add_subdirectory(Code)
add_subdirectory(Passes)
