# From a violated goal to an edit of the source.
add_subdirectory(Edits)
add_subdirectory(TraceRemoval)
add_subdirectory(Judge)
add_subdirectory(Selection)
