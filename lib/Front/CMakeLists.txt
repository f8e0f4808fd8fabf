# From text to a model whose names are resolved. Library holds the built-in models, which Sema takes in.
add_subdirectory(Syntax)
add_subdirectory(Sema)
