# Writes OUT: a C source with the bytes of FILES (names relative to FOLDER) as ARRAY. GZIP omits
# names and timestamps, so the output is reproducible.
set(rows "")
set(index 0)
set(packed ${OUT}.gz)

file(WRITE ${OUT} "/* Made by cmake/EmbedScript.cmake. */\n#include \"http/routes/embedded.h\"\n\n"
     "#pragma GCC diagnostic ignored \"-Woverlength-strings\"\n\n")

# Add `static const unsigned char NAME[]` with the content of `path`, as a string.
function(append_array name path)
  execute_process(COMMAND od -An -v -tx1 ${path} OUTPUT_VARIABLE bytes COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE " " "\\x" bytes "${bytes}")
  string(REPLACE "\n" "\"\n\"" bytes "${bytes}")
  file(APPEND ${OUT} "static const unsigned char ${name}[] =\n\"${bytes}\";\n")
endfunction()

foreach(file IN LISTS FILES)
  set(path ${FOLDER}/${file})
  append_array(file_${index} ${path})
  execute_process(COMMAND ${GZIP} -9nc ${path} OUTPUT_FILE ${packed} RESULT_VARIABLE failed)
  if(failed)
    message(FATAL_ERROR "${GZIP} cannot compress ${path}.")
  endif()
  file(SIZE ${path} size)
  file(SIZE ${packed} packed_size)
  set(twin "0, 0")
  if(packed_size LESS size)
    append_array(gzip_${index} ${packed})
    set(twin "gzip_${index}, sizeof gzip_${index} - 1")
  endif()
  string(APPEND rows "    {\"${file}\", {file_${index}, sizeof file_${index} - 1}, {${twin}}},\n")
  math(EXPR index "${index} + 1")
endforeach()
file(REMOVE ${packed})
file(APPEND ${OUT} "const struct ica_embedded_file ${ARRAY}[] = {\n${rows}    {0, {0, 0}, {0, 0}},\n};\n")
