# The tests that are C programs, the fuzzers, and the tools that scripts run.

file(GLOB support_sources CONFIGURE_DEPENDS support/*.c)
add_library(ica_test_support STATIC ${support_sources})
target_include_directories(ica_test_support PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(ica_test_support PRIVATE ica_options
  PUBLIC ica_ports ica_support_sql ica_pkg_jansson Threads::Threads PkgConfig::cmocka)
target_compile_definitions(ica_test_support PUBLIC
  ICA_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/data"
  ICA_DATA_DIR="${PROJECT_SOURCE_DIR}/data"
  ICA_MODELS_DIR="${PROJECT_SOURCE_DIR}/models"
  ICA_WEIGHTS_DIR="${ICA_DEPS_DIR}/models")
if(ICA_SANITIZE)
  target_compile_definitions(ica_test_support PUBLIC ICA_TEST_SANITIZED)
endif()

# The thread sanitizer finds nothing where there is one thread.
set(has_threads "threads\\.h|thread_executor\\.h|pthread\\.h|test_http_server\\.h|served\\.h|inference\\.h|sqlite_index\\.h")
# These compare long computations with reference results. Shorter tests run the same code under the sanitizers.
set(not_sanitized contract/growth_reference unit/determinism/extra)
# These start no threads of their own, and TSan cannot see into those of OpenVINO.
set(not_thread_sanitized contract/damaged_models contract/parity contract/tokenizer)
# These need photo sets, like the extra cases of other tests (support/cmocka_all.h).
set(not_core contract/growth_reference unit/hdbscan_reference)

# ASan measures each string that the C library is given. Scripts go without this, because it slows OpenVINO.
set(strict ENVIRONMENT ASAN_OPTIONS=strict_string_checks=1)

# ica_c_presets(NAME SOURCE): sets `presets` to those that run this test.
function(ica_c_presets name source)
  set(presets release)
  if(NOT name IN_LIST not_sanitized)
    list(APPEND presets asan)
    file(STRINGS ${source} threads REGEX "#include .*(${has_threads})")
    if(threads AND NOT name IN_LIST not_thread_sanitized)
      list(APPEND presets tsan)
    endif()
  endif()
  set(presets ${presets} PARENT_SCOPE)
endfunction()

# ica_tests(KIND libraries...): one executable and one test per KIND/test_*.c.
function(ica_tests kind)
  file(GLOB sources CONFIGURE_DEPENDS ${kind}/test_*.c)
  foreach(source IN LISTS sources)
    string(REGEX REPLACE ".*/test_(.*)\\.c$" "${kind}/\\1" name ${source})
    string(REPLACE / _ program ${name})
    ica_c_presets(${name} ${source})
    if(NOT ICA_TEST_PRESET IN_LIST presets)
      continue()
    endif()
    add_executable(${program} ${source})
    target_link_libraries(${program} PRIVATE ica_options ica_test_support ${ARGN})
    set(tiers quick core)
    if(name IN_LIST not_core)
      set(tiers quick)
    endif()
    ica_test(${name} IN ${presets} LABELS ${tiers} ${strict} COMMAND $<TARGET_FILE:${program}>)

    file(STRINGS ${source} has_extra REGEX run_tests_or_extra)
    if(has_extra)
      ica_c_presets(${name}/extra ${source})
      ica_test(${name}/extra IN ${presets} LABELS quick ${strict} COMMAND $<TARGET_FILE:${program}> extra)
    endif()

    file(STRINGS ${source} uses_stores REGEX "#include .*test_stores\\.h")
    if(uses_stores AND TARGET ica_pkg_pq) # the same contract on PostgreSQL
      string(REPLACE / /postgres/ name ${name})
      list(REMOVE_ITEM presets release)
      ica_test(${name} IN ${presets} ${strict} COMMAND ${with_postgres} $<TARGET_FILE:${program}>)
    endif()
  endforeach()
endfunction()
set(with_postgres ${ICA_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/integration/postgres_server.py)

add_library(ica_test_stores STATIC support/sql/test_stores.c)
target_link_libraries(ica_test_stores PRIVATE ica_options PUBLIC ica_test_support ${ICA_ADAPTERS})

ica_tests(unit ica_domain)
ica_tests(contract ica_test_stores ica_application ica_support_sandbox ${ICA_ADAPTERS})
ica_tests(cli ica_cli)
ica_tests(capi image_cluster_ai)

add_library(ica_test_served STATIC support/http/served.c)
target_link_libraries(ica_test_served PRIVATE ica_options
  PUBLIC ica_test_support ica_http ica_adapter_system_clock ica_adapter_sqlite)
ica_tests(http ica_test_served ica_adapter_concepts ica_adapter_vector_files)

# This test replaces ports inside the C API's engine, which the shared library hides.
set(capi_sources capi.c engine.c result.c run.c)
list(TRANSFORM capi_sources PREPEND ${PROJECT_SOURCE_DIR}/src/capi/)
target_sources(contract_decode_count PRIVATE ${capi_sources})
target_include_directories(contract_decode_count PRIVATE ${PROJECT_SOURCE_DIR}/include)
target_link_libraries(contract_decode_count PRIVATE ica_test_served ica_program)

if(TARGET contract_blob_store)
  ica_test(contract/s3/blob_store IN asan tsan
    COMMAND ${ICA_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/integration/s3_server.py $<TARGET_FILE:contract_blob_store>)
endif()
if(TARGET ica_pkg_pq AND NOT ICA_SANITIZE MATCHES thread)
  add_executable(contract_vector_index contract/postgres/test_vector_index.c)
  target_link_libraries(contract_vector_index PRIVATE ica_options ica_test_stores)
  ica_test(contract/postgres/vector_scan IN asan COMMAND ${with_postgres} $<TARGET_FILE:contract_vector_index>)
  ica_test(contract/postgres/vector_index IN asan
    COMMAND ${with_postgres} --pgvector $<TARGET_FILE:contract_vector_index> pgvector)
endif()

# The program has no command that prints a text's embedding.
add_executable(embed_texts tools/embed_texts.c)
target_link_libraries(embed_texts PRIVATE ica_options ica_test_support ica_application ${ICA_ADAPTERS})

# Nor one that prints face vectors.
add_executable(find_faces tools/find_faces.c)
target_link_libraries(find_faces PRIVATE ica_options ica_program)

# Nor one that groups and names stored embeddings. bench/scoreboard.py runs it too.
add_executable(group_embeddings tools/group_embeddings.c)
target_link_libraries(group_embeddings PRIVATE ica_options ica_test_support ica_program)
if(ICA_SANITIZE) # as in the program: cmake/InnerLoops.cmake
  target_link_libraries(group_embeddings PRIVATE ica_inner_loops)
endif()

# Nor one that records all that it needs to give the groups of `cluster`.
add_executable(record_images tools/record_images.c)
target_link_libraries(record_images PRIVATE ica_options ica_program)

# Nor one that prints the evidence for names, which tools/training/fit_names.py learns from.
add_executable(weigh_names tools/weigh_names.c)
target_link_libraries(weigh_names PRIVATE ica_options ica_test_support ica_program)

# A captioner as it is published, but very small and with made-up weights.
set(smolvlm ${CMAKE_CURRENT_BINARY_DIR}/smolvlm)
set(smolvlm_tool ${CMAKE_CURRENT_SOURCE_DIR}/integration/tiny_checkpoint.py)
add_custom_command(OUTPUT ${smolvlm}/config.json
  COMMAND ${ICA_PYTHON} -B ${smolvlm_tool} smolvlm ${smolvlm}
  DEPENDS ${smolvlm_tool} ${CMAKE_CURRENT_SOURCE_DIR}/data/tokenizers/smol.json)
add_custom_target(tiny_smolvlm DEPENDS ${smolvlm}/config.json)
if(TARGET contract_captioner)
  add_dependencies(contract_captioner tiny_smolvlm)
  target_compile_definitions(contract_captioner PRIVATE ICA_TEST_SMOLVLM="${smolvlm}")
endif()

# SMALL_MODEL of integration/server.py.
set(convnet ${CMAKE_CURRENT_BINARY_DIR}/models/convnet-tiny)
set(convnet_tool ${PROJECT_SOURCE_DIR}/tools/fixtures/make_tiny_convnet.py)
add_custom_command(OUTPUT ${convnet}/manifest.json
  COMMAND ${ICA_PYTHON} -B ${convnet_tool} ${convnet}
  DEPENDS ${convnet_tool} ${PROJECT_SOURCE_DIR}/tools/setup/convert_efficientnet_lite.py)
add_custom_target(tiny_convnet ALL DEPENDS ${convnet}/manifest.json)

# Fuzzing: one libFuzzer target per entry for bytes from outside, and the folder where it begins: that of
# its name, unless one is said here. fuzz/run.sh tells how much is tried.
set(ICA_FUZZ_CORPUS_decoder ${CMAKE_CURRENT_SOURCE_DIR}/data/images)
set(ICA_FUZZ_CORPUS_bmp ${CMAKE_CURRENT_SOURCE_DIR}/data/images)
set(ICA_FUZZ_CORPUS_jpeg ${CMAKE_CURRENT_SOURCE_DIR}/data/images)
set(ICA_FUZZ_CORPUS_exif ${CMAKE_CURRENT_SOURCE_DIR}/data/images)
set(ICA_FUZZ_CORPUS_raw_photo ${CMAKE_CURRENT_SOURCE_DIR}/data/images)
set(ICA_FUZZ_CORPUS_unseen_content ${CMAKE_CURRENT_SOURCE_DIR}/data/images)
set(ICA_FUZZ_CORPUS_jxl ${CMAKE_CURRENT_SOURCE_DIR}/data/images)
set(ICA_FUZZ_CORPUS_onnx ${CMAKE_CURRENT_SOURCE_DIR}/data/graphs)
set(ICA_FUZZ_CORPUS_manifest ${PROJECT_SOURCE_DIR}/models)
set(ICA_FUZZ_CORPUS_xmp ${CMAKE_CURRENT_SOURCE_DIR}/data/xmp)
set(ICA_FUZZ_CORPUS_classifier ${CMAKE_CURRENT_SOURCE_DIR}/data/classifiers)
if(ICA_SANITIZE MATCHES address)
  add_custom_target(fuzzers)
  file(GLOB sources CONFIGURE_DEPENDS fuzz/fuzz_*.c)
  if(NOT TARGET ica_pkg_jxl)
    list(FILTER sources EXCLUDE REGEX fuzz_jxl)
  endif()
  set(mode sample)
  if(ICA_SANITIZE MATCHES fuzzer) # only this build tells the fuzzer which way an input took
    set(mode search)
  endif()
  foreach(source IN LISTS sources)
    get_filename_component(program ${source} NAME_WE)
    string(REGEX REPLACE "^fuzz_" "" name ${program})
    add_executable(${program} ${source})
    add_dependencies(fuzzers ${program})
    target_link_libraries(${program} PRIVATE ica_options ica_http ${ICA_ADAPTERS})
    target_compile_options(${program} PRIVATE -fsanitize=fuzzer)
    target_link_options(${program} PRIVATE -fsanitize=fuzzer)
    if(NOT ICA_FUZZ_CORPUS_${name} AND EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/${name})
      set(ICA_FUZZ_CORPUS_${name} ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/${name})
    endif()
    ica_test(fuzz/${name} IN asan ${strict} TIMEOUT 1000000 # it watches the time itself
      COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/run.sh ${mode} $<TARGET_FILE:${program}>
              ${CMAKE_CURRENT_BINARY_DIR}/corpus-${name} ${ICA_FUZZ_CORPUS_${name}})
  endforeach()
  if(TARGET fuzz_jxl) # it has the helper's sources in it
    target_include_directories(fuzz_jxl PRIVATE ${PROJECT_SOURCE_DIR}/src)
    target_link_libraries(fuzz_jxl PRIVATE ica_pkg_jxl)
  endif()
  add_dependencies(fuzzers ${ICA_HELPERS})
endif()
