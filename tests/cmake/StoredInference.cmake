# A second copy of the program and the library, for the tests that are not about inference. It has the same
# object files, and tools/stored_inference.c in front of OpenVINO. Its folder looks like an installation too.
set(ICA_STORED_HOME ${CMAKE_BINARY_DIR}/stored)

# Stored outputs hold for one OpenVINO, one way to call it, and one kind of processor.
file(GLOB engine_files ${PROJECT_SOURCE_DIR}/src/adapters/inference/openvino/*)
list(APPEND engine_files ${ICA_OPENVINO_LIBRARY} ${PROJECT_SOURCE_DIR}/src/ports/inference.h)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${engine_files})
file(STRINGS /proc/cpuinfo ICA_CPU_FLAGS REGEX "^(flags|Features)" LIMIT_COUNT 1)
set(engine ${ICA_CPU_FLAGS})
foreach(file IN LISTS engine_files)
  file(SHA256 ${file} hash)
  string(SHA256 engine "${engine} ${hash}")
endforeach()

add_library(ica_stored_inference OBJECT tools/stored_inference.c)
target_compile_definitions(ica_stored_inference PRIVATE
  ICA_ENGINE_HASH="${engine}" ICA_STORED_OUTPUTS="${ICA_DEPS_DIR}/inference")
target_link_libraries(ica_stored_inference PRIVATE ica_options ica_ports)
target_link_options(ica_stored_inference INTERFACE -Wl,--wrap=ica_openvino_inference_open)

add_executable(stored_program)
add_library(stored_library SHARED)
set(copies stored_program stored_library)
set(originals image-cluster-ai image_cluster_ai)
foreach(copy original IN ZIP_LISTS copies originals)
  target_sources(${copy} PRIVATE $<TARGET_OBJECTS:${original}>)
  foreach(property LINK_LIBRARIES LINK_OPTIONS LINK_DEPENDS SOVERSION BUILD_WITH_INSTALL_RPATH INSTALL_RPATH)
    get_property(value TARGET ${original} PROPERTY ${property})
    set_property(TARGET ${copy} PROPERTY ${property} ${value})
  endforeach()
  target_link_libraries(${copy} PRIVATE ica_stored_inference)
  set_target_properties(${copy} PROPERTIES OUTPUT_NAME ${original}
    RUNTIME_OUTPUT_DIRECTORY ${ICA_STORED_HOME}/bin LIBRARY_OUTPUT_DIRECTORY ${ICA_STORED_HOME}/lib)
endforeach()

file(MAKE_DIRECTORY ${ICA_STORED_HOME}/${CMAKE_INSTALL_LIBDIR})
foreach(folder ${CMAKE_INSTALL_LIBDIR}/image-cluster-ai libexec share tests)
  file(CREATE_LINK ${CMAKE_BINARY_DIR}/${folder} ${ICA_STORED_HOME}/${folder} SYMBOLIC)
endforeach()
