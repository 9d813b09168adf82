# ica_gallery_style(TARGET): compile the style sheet of the web client's gallery into TARGET, so that
# the page and the program share it. It is the module's only template literal; backslashes are
# escaped as in C.
function(ica_gallery_style target)
  set(module ${PROJECT_SOURCE_DIR}/web/js/export/gallery-style.js)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${module})
  file(READ ${module} text)
  if(NOT text MATCHES "GALLERY_STYLE = `\n([^`$]+)`")
    message(FATAL_ERROR "${module} has no plain template literal GALLERY_STYLE.")
  endif()
  string(REPLACE "\"" "\\\"" css "${CMAKE_MATCH_1}")
  string(REPLACE "\n" "\\n\"\n\"" css "${css}")
  set(out ${CMAKE_CURRENT_BINARY_DIR}/gallery_style.c)
  file(CONFIGURE OUTPUT ${out} @ONLY CONTENT [[
/* Made by cmake/GalleryStyle.cmake. */
#include "adapters/reports/gallery/page_style.h"

#pragma GCC diagnostic ignored "-Woverlength-strings"

const char ica_gallery_style[] =
"@css@";
]])
  target_sources(${target} PRIVATE ${out})
endfunction()
