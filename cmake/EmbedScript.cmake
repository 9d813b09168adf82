# Writes OUT: a C source with the bytes of FILES (names relative to FOLDER) as ARRAY. GZIP omits
# names and timestamps, so the output is reproducible.
set(rows "")
set(index 0)

file(MAKE_DIRECTORY ${OUT}.packed)
file(WRITE ${OUT} "/* Made by cmake/EmbedScript.cmake. */\n#include \"http/routes/embedded.h\"\n\n")

# Add `static const unsigned char NAME[]` with the content of `path`, and a zero after it. The hash makes the source
# change with the file, for compiler caches that do not follow #embed.
function(append_array name path)
  file(SHA256 ${path} hash)
  file(APPEND ${OUT} "static const unsigned char ${name}[] = { /* ${hash} */\n#embed \"${path}\" suffix(,)\n0};\n")
endfunction()

foreach(file IN LISTS FILES)
  set(path ${FOLDER}/${file})
  set(packed ${OUT}.packed/${index}.gz)
  append_array(file_${index} ${path})
  execute_process(COMMAND ${GZIP} -9nc ${path} OUTPUT_FILE ${packed} COMMAND_ERROR_IS_FATAL ANY)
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
file(APPEND ${OUT} "const struct ica_embedded_file ${ARRAY}[] = {\n${rows}    {0, {0, 0}, {0, 0}},\n};\n")
