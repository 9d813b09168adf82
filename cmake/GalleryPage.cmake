# ica_gallery_page(TARGET): compile the web client's template of a gallery into TARGET, with its style
# sheet and script in it, so that the page and the program share them.
function(ica_gallery_page target)
  set(folder ${PROJECT_SOURCE_DIR}/web/gallery)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${folder}/page.html)
  file(READ ${folder}/page.html page)
  foreach(name style.css viewer.js)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${folder}/${name})
    file(READ ${folder}/${name} text)
    string(REPLACE "{{${name}}}" "${text}" page "${page}")
  endforeach()
  string(REGEX REPLACE "[\\\"?]" "\\\\\\0" page "${page}") # two question marks may begin a trigraph
  string(REPLACE "\n" "\\n\"\n\"" page "${page}")
  set(out ${CMAKE_CURRENT_BINARY_DIR}/gallery_page.c)
  file(CONFIGURE OUTPUT ${out} @ONLY CONTENT [[
/* Made by cmake/GalleryPage.cmake. */
#include "adapters/reports/gallery/page.h"

#pragma GCC diagnostic ignored "-Woverlength-strings"

const char ica_page_template[] =
"@page@";
]])
  target_sources(${target} PRIVATE ${out})
endfunction()
