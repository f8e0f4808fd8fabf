# From a question to an answer that is explained and certified.
add_subdirectory(Runs)
add_subdirectory(Certify)
add_subdirectory(Reference)
add_subdirectory(Goals)
add_subdirectory(Review)
