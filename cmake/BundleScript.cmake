# Copies the shared libraries that PROGRAMS need into LIBRARIES (unless that is ""), and their Debian copyright files
# into NOTICES. Skips the C and C++ runtimes, which every system has, and OpenVINO, libheif and the place tables,
# which are installed separately.
file(GET_RUNTIME_DEPENDENCIES EXECUTABLES ${PROGRAMS}
  RESOLVED_DEPENDENCIES_VAR found
  PRE_EXCLUDE_REGEXES "^ld-linux" "^libopenvino" "^libica-places"
                      "^lib(c|m|dl|rt|pthread|resolv|stdc\\+\\+|gcc_s)\\.so")

list(FILTER found EXCLUDE REGEX "/lib(heif|de265)-ica") # only now, because libheif needs libaom

file(MAKE_DIRECTORY ${LIBRARIES} ${NOTICES})
# One search for all, because each reads the file lists of every package.
list(TRANSFORM found REPLACE ".*/" "*/" OUTPUT_VARIABLE patterns)
execute_process(COMMAND dpkg-query -S ${patterns} OUTPUT_VARIABLE owners COMMAND_ERROR_IS_FATAL ANY)
set(list "")
foreach(path IN LISTS found)
  get_filename_component(name ${path} NAME)
  file(REAL_PATH ${path} file)
  if(LIBRARIES)
    file(COPY_FILE ${file} ${LIBRARIES}/${name})
  endif()
  string(REGEX REPLACE "[.+]" "[\\0]" pattern ${name})
  string(REGEX MATCH "[^\n]*/${pattern}\n" owner "${owners}")
  string(REGEX REPLACE ":.*" "" package "${owner}")
  execute_process(COMMAND dpkg-query -W -f "\${source:Package} \${source:Version}" ${package}
                  OUTPUT_VARIABLE source COMMAND_ERROR_IS_FATAL ANY)
  string(APPEND list "${name}: package ${package}, source ${source}\n")
  file(COPY_FILE /usr/share/doc/${package}/copyright ${NOTICES}/${package}.copyright)
endforeach()
file(WRITE ${NOTICES}/README
  "These libraries are copies of Debian's, unchanged but for their names in a Python package; Debian publishes their sources under the\n"
  "names and versions below. PACKAGE.copyright beside this file holds authors and licences.\n\n${list}")
