# The methods that decide a task, beside the searches of Goals.
add_subdirectory(Saturation)
add_subdirectory(Provers)
add_subdirectory(Learn)
add_subdirectory(AssumeGuarantee)
add_subdirectory(Interface)
if(MPI_FOUND)
  add_subdirectory(Cluster)
endif()
