# Third-party libraries: the distribution's own through pkg-config, and OpenVINO, which
# tools/setup.sh unpacks below deps/ (or any installed one that OpenVINO_DIR names).
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)

# ica_pkg(NAME MODULE): target ica_pkg_NAME for a pkg-config module.
function(ica_pkg name module)
  pkg_check_modules(${name} REQUIRED IMPORTED_TARGET ${module})
  add_library(ica_pkg_${name} INTERFACE)
  target_link_libraries(ica_pkg_${name} INTERFACE PkgConfig::${name})
endfunction()

# ica_optional_pkg(NAME MODULE FORMATS): the same for a library that the program can do without;
# ica_pkg_NAME is only there where it is.
function(ica_optional_pkg name module formats)
  pkg_check_modules(${name} IMPORTED_TARGET ${module})
  if(${name}_FOUND)
    add_library(ica_pkg_${name} INTERFACE)
    target_link_libraries(ica_pkg_${name} INTERFACE PkgConfig::${name})
  else()
    message(WARNING "There is no ${module} here: the program will not read ${formats}.")
  endif()
endfunction()

ica_pkg(jpeg libjpeg)
ica_pkg(spng spng)
ica_pkg(webp libwebp)
ica_pkg(webpdemux libwebpdemux)
ica_pkg(tiff libtiff-4)
ica_pkg(heif libheif)
ica_pkg(openjp2 libopenjp2)
ica_pkg(lcms lcms2)
ica_pkg(zlib zlib)
ica_pkg(expat expat)
ica_optional_pkg(rsvg librsvg-2.0 "SVG")
ica_optional_pkg(jxl libjxl "JPEG XL")
ica_optional_pkg(raw libraw "camera RAW photos that have no large preview")
if(raw_FOUND) # the library alone: it brings its C++ and OpenMP, of which nothing is needed to link
  get_target_property(ica_raw_libraries PkgConfig::raw INTERFACE_LINK_LIBRARIES)
  list(GET ica_raw_libraries 0 ica_raw_library)
  set_target_properties(PkgConfig::raw PROPERTIES
    INTERFACE_LINK_OPTIONS "" INTERFACE_LINK_LIBRARIES "${ica_raw_library}")
endif()
ica_pkg(microhttpd libmicrohttpd)
ica_pkg(gnutls gnutls)
ica_pkg(nettle nettle>=3.4)
ica_pkg(jansson jansson)
ica_pkg(curl libcurl)
ica_pkg(utf8proc libutf8proc)
ica_pkg(sqlite sqlite3)

add_library(ica_pkg_openvino INTERFACE)
if(DEFINED ENV{OpenVINO_DIR})
  find_package(OpenVINO REQUIRED COMPONENTS Runtime)
  target_link_libraries(ica_pkg_openvino INTERFACE openvino::runtime::c)
else()
  find_library(ICA_OPENVINO_LIBRARY openvino_c PATHS ${ICA_DEPS_DIR}/openvino/lib NO_DEFAULT_PATH)
  if(NOT ICA_OPENVINO_LIBRARY)
    message(FATAL_ERROR "OpenVINO is missing in ${ICA_DEPS_DIR}/openvino: run tools/setup.sh, "
                        "or name an installed one with OpenVINO_DIR.")
  endif()
  target_include_directories(ica_pkg_openvino SYSTEM INTERFACE ${ICA_DEPS_DIR}/openvino/include)
  target_link_libraries(ica_pkg_openvino INTERFACE ${ICA_OPENVINO_LIBRARY})
endif()
