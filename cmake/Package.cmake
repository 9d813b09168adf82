# The packages that deploy/package.sh builds: a .deb, which depends on Debian's libraries, and a
# tar.gz, which bundles all but the C and C++ runtimes. Files for only one package are in separate
# components, which `cmake --install` skips.
set(ica_deploy ${PROJECT_SOURCE_DIR}/deploy)

# ---- the .deb ------------------------------------------------------------------------------------

string(TIMESTAMP ica_date "%a, %d %b %Y %H:%M:%S +0000" UTC)
set(ica_package ${PROJECT_BINARY_DIR}/package)
set(ica_contact "Image Cluster AI maintainers <maintainers@image-cluster-ai.invalid>")
file(WRITE ${ica_package}/changelog
     "image-cluster-ai (${PROJECT_VERSION}) stable; urgency=medium\n\n"
     "  * See the project's CHANGELOG.md.\n\n -- ${ica_contact}  ${ica_date}\n")
add_custom_command(OUTPUT ${ica_package}/changelog.gz
  COMMAND gzip -9nc ${ica_package}/changelog > ${ica_package}/changelog.gz
  DEPENDS ${ica_package}/changelog VERBATIM)
add_custom_target(package_texts DEPENDS ${ica_package}/changelog.gz)

set(ica_debian COMPONENT debian EXCLUDE_FROM_ALL)
install(FILES ${ica_deploy}/image-cluster-ai.service
        DESTINATION /usr/lib/systemd/system ${ica_debian})
install(FILES ${ica_deploy}/image-cluster-ai.conf DESTINATION /etc/image-cluster-ai ${ica_debian})
install(FILES ${ica_package}/changelog.gz ${ica_deploy}/debian/copyright
        DESTINATION /usr/share/doc/image-cluster-ai ${ica_debian})

set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION graphics)
set(CPACK_DEBIAN_PACKAGE_PRIORITY optional)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS_PRIVATE_DIRS ${ICA_DEPS_DIR}/openvino/lib ${ica_heif}/lib)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS procps) # kill, which reloads the service
# For captioning servers with https, for videos, and for the text in images.
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS
  "ca-certificates, ffmpeg, tesseract-ocr, tesseract-ocr-eng, tesseract-ocr-por, tesseract-ocr-spa")
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
foreach(control conffiles postinst prerm postrm)
  list(APPEND CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${ica_deploy}/debian/${control})
endforeach()

# ---- the tar.gz ----------------------------------------------------------------------------------

set(ica_programs "$<TARGET_FILE:image-cluster-ai>")
foreach(helper ${ICA_HELPERS})
  list(APPEND ica_programs "$<TARGET_FILE:${helper}>")
endforeach()
# ica_bundle(COMPONENT LIBRARIES programs...): bundle the programs' libraries and their licence notices.
function(ica_bundle component libraries)
  install(CODE "
    set(PROGRAMS \"${ARGN}\")
    set(LIBRARIES \"${libraries}\")
    set(NOTICES \"\${CMAKE_INSTALL_PREFIX}/${CMAKE_INSTALL_DOCDIR}/libraries\")
    include(\"${PROJECT_SOURCE_DIR}/cmake/BundleScript.cmake\")"
    COMPONENT ${component} EXCLUDE_FROM_ALL)
endfunction()
ica_bundle(bundle "\${CMAKE_INSTALL_PREFIX}/${ica_lib}" ${ica_programs})
# For the wheel, auditwheel copies the libraries, and pyproject.toml omits draw-svg.
list(FILTER ica_programs EXCLUDE REGEX draw-svg)
ica_bundle(notices "" ${ica_programs})

# ---- both ----------------------------------------------------------------------------------------

set(CPACK_PACKAGE_NAME image-cluster-ai)
set(CPACK_PACKAGE_CONTACT ${ica_contact})
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "offline image clustering and semantic search")
set(CPACK_PACKAGE_DESCRIPTION
"Groups and names the images of photo libraries and datasets, searches them by
text, and finds near-duplicates, blurred photos and outliers. One program
provides the command line, a web page and an HTTP API. The package includes the
inference engine and a model, so it needs no network access and no GPU.")
set(CPACK_PACKAGE_FILE_NAME
    image-cluster-ai-${PROJECT_VERSION}-linux-${CMAKE_SYSTEM_PROCESSOR})
set(CPACK_PACKAGE_CHECKSUM SHA256)
set(CPACK_STRIP_FILES ON)
set(CPACK_THREADS 0)

# CPack reads this once for each kind of package.
set(CPACK_PROJECT_CONFIG_FILE ${ica_package}/CPackKind.cmake)
file(WRITE ${CPACK_PROJECT_CONFIG_FILE} [=[
if(CPACK_GENERATOR STREQUAL "DEB")
  set(CPACK_SET_DESTDIR ON)
  set(CPACK_INSTALL_PREFIX /usr)
  set(component debian)
else()
  set(component bundle)
endif()
list(GET CPACK_INSTALL_CMAKE_PROJECTS 0 build)
set(CPACK_INSTALL_CMAKE_PROJECTS
    "${build};image-cluster-ai;Unspecified;/;${build};image-cluster-ai;${component};/")
]=])
include(CPack)
