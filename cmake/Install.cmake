# `cmake --install build/release --prefix DIR`: a folder that can be moved anywhere, with the engine's
# libraries and the installed models in it.
set(ICA_INSTALL_MODELS "" CACHE STRING "Models whose weights are installed; empty for all there are")

set(ica_lib ${CMAKE_INSTALL_LIBDIR}/image-cluster-ai)
set(ica_share ${CMAKE_INSTALL_DATADIR}/image-cluster-ai)

# RPATH, unlike RUNPATH, also applies to indirect dependencies. The tar.gz of cmake/Package.cmake
# relies on that.
foreach(program image-cluster-ai image_cluster_ai ${ICA_HELPERS})
  target_link_options(${program} PRIVATE -Wl,--disable-new-dtags)
endforeach()
install(TARGETS image-cluster-ai RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
if(ICA_HELPERS)
  install(TARGETS ${ICA_HELPERS} RUNTIME DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/image-cluster-ai)
endif()
# The C library and its header are not in the packages. The Python wheel needs only the library.
install(TARGETS image_cluster_ai LIBRARY DESTINATION lib
        COMPONENT library NAMELINK_COMPONENT development)
# The wheel has both the program and the library, which share the 15 MB of place tables there. Linked first,
# this library takes the place of the same object file in the domain layer.
if(SKBUILD)
  add_library(ica-places SHARED "$<FILTER:$<TARGET_OBJECTS:ica_domain>,INCLUDE,/place_tables>")
  set_target_properties(ica-places PROPERTIES
    LINKER_LANGUAGE C LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/${ica_lib})
  foreach(program image-cluster-ai image_cluster_ai)
    add_dependencies(${program} ica-places)
    target_link_options(${program} PRIVATE "LINKER:--push-state,--no-as-needed,$<TARGET_FILE:ica-places>,--pop-state")
  endforeach()
  install(TARGETS ica-places LIBRARY DESTINATION ${ica_lib})
endif()
install(FILES include/image_cluster_ai.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT development)
install(DIRECTORY models/ DESTINATION ${ica_share}/models FILES_MATCHING PATTERN "*.json")
install(DIRECTORY data/concepts data/doctor DESTINATION ${ica_share})

# The program generates its own man page and shell completions.
if(NOT ICA_SANITIZE)
  set(ica_texts ${CMAKE_BINARY_DIR}/texts)
  file(MAKE_DIRECTORY ${ica_texts})
  add_custom_command(OUTPUT ${ica_texts}/image-cluster-ai.1.gz
    BYPRODUCTS ${ica_texts}/image-cluster-ai ${ica_texts}/_image-cluster-ai ${ica_texts}/image-cluster-ai.fish
    COMMAND image-cluster-ai manual > ${ica_texts}/image-cluster-ai.1
    COMMAND gzip -9nf ${ica_texts}/image-cluster-ai.1
    COMMAND image-cluster-ai completion bash > ${ica_texts}/image-cluster-ai
    COMMAND image-cluster-ai completion zsh > ${ica_texts}/_image-cluster-ai
    COMMAND image-cluster-ai completion fish > ${ica_texts}/image-cluster-ai.fish
    DEPENDS image-cluster-ai COMMENT "Writing the man page and completions" VERBATIM)
  add_custom_target(program_texts ALL DEPENDS ${ica_texts}/image-cluster-ai.1.gz)
  set(ica_data ${CMAKE_INSTALL_DATADIR})
  install(FILES ${ica_texts}/image-cluster-ai.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  install(FILES ${ica_texts}/image-cluster-ai DESTINATION ${ica_data}/bash-completion/completions)
  install(FILES ${ica_texts}/_image-cluster-ai DESTINATION ${ica_data}/zsh/vendor-completions)
  install(FILES ${ica_texts}/image-cluster-ai.fish DESTINATION ${ica_data}/fish/vendor_completions.d)
endif()
install(FILES LICENSE NOTICE DESTINATION ${CMAKE_INSTALL_DOCDIR})
if(EXISTS ${ica_heif}/lib)
  install(DIRECTORY ${ica_heif}/lib/ DESTINATION ${ica_lib})
  install(DIRECTORY ${ica_heif}/licenses/ DESTINATION ${CMAKE_INSTALL_DOCDIR}/libheif)
endif()
if(NOT DEFINED ENV{OpenVINO_DIR})
  # libopenvino_c.so without a version is for the linker.
  install(DIRECTORY ${ICA_DEPS_DIR}/openvino/lib/ DESTINATION ${ica_lib}
          PATTERN libopenvino_c.so EXCLUDE)
  install(DIRECTORY ${ICA_DEPS_DIR}/openvino/licenses/ DESTINATION ${CMAKE_INSTALL_DOCDIR}/openvino)
endif()

# The hidden files are the stamps of tools/setup.sh.
if(ICA_INSTALL_MODELS)
  list(TRANSFORM ICA_INSTALL_MODELS PREPEND ${ICA_DEPS_DIR}/models/ OUTPUT_VARIABLE ica_weights)
else()
  set(ica_weights ${ICA_DEPS_DIR}/models/)
endif()
install(DIRECTORY ${ica_weights} DESTINATION ${ica_share}/weights OPTIONAL PATTERN ".*" EXCLUDE)
