# Joins the scripts of the page into the file OUTPUT, with dom.js first and main.js last. ESBUILD takes the types out.

set(folder ${CMAKE_CURRENT_LIST_DIR}/page)
file(GLOB names RELATIVE ${folder} ${folder}/*.js ${folder}/*.ts)
list(FILTER names EXCLUDE REGEX "\\.d\\.ts$|^(dom|main)\\.js$")
set(script "")
foreach(name dom.js ${names} main.js)
  if(name MATCHES "\\.ts$")
    execute_process(COMMAND ${ESBUILD} --loader=ts --target=es2022 --charset=utf8 --log-level=warning --sourcefile=${name}
      INPUT_FILE ${folder}/${name} OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
  else()
    file(READ ${folder}/${name} text)
  endif()
  string(APPEND script "${text}")
endforeach()
file(WRITE ${OUTPUT} "${script}")
