# Tests: unit (domain alone), contract (each port, every adapter), integration (the real program).
# Exit status 77 means skipped. The label "extended" keeps a test out of the default tier of test.sh.
# Python's tests get -v, so that unittest prints the reason of each skip for runner/summary.py.
pkg_check_modules(cmocka REQUIRED IMPORTED_TARGET cmocka)
find_package(Python3 REQUIRED COMPONENTS Interpreter)

# As if the hints about SigLIP had been shown: else the first test to run would get them.
foreach(command cluster search)
  file(WRITE ${CMAKE_BINARY_DIR}/cache/image-cluster-ai/hint-${command} "")
endforeach()
set(ICA_TEST_ENVIRONMENT
  ICA_DEFAULT_TEXT=off # Tesseract would read the images of every collection
  ICA_NO_CACHE=1 # each test looks for itself
  XDG_CACHE_HOME=${CMAKE_BINARY_DIR}/cache # not that of who runs the tests
  XDG_DATA_HOME=${CMAKE_BINARY_DIR}/user-data # nor their models: SigLIP would change the names
  PYTHONDONTWRITEBYTECODE= # if it is set, each of Ray's processes compiles its imports for four seconds
  TBB_ENABLE_SANITIZERS=1 # else it loads a library in a way that the address sanitizer refuses
  ASAN_OPTIONS=detect_leaks=1:strict_string_checks=1
  UBSAN_OPTIONS=print_stacktrace=1
  LSAN_OPTIONS=suppressions=${CMAKE_CURRENT_SOURCE_DIR}/suppressions/leak.txt
  TSAN_OPTIONS=suppressions=${CMAKE_CURRENT_SOURCE_DIR}/suppressions/thread.txt:halt_on_error=1:atexit_sleep_ms=0)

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
set(ICA_HAS_THREADS "threads\\.h|thread_executor\\.h|pthread\\.h|test_http_server\\.h|served\\.h|inference\\.h|sqlite_index\\.h")
# These compare long computations with reference results. Shorter tests run the same threads.
set(ICA_ONLY_COMPARES "/test_(growth_reference|parity)\\.c$")

# The debug preset runs every functional test, so only the analyser and the sanitizers give way to a deadline.
# Scripts are skipped first, which leaves the time to the fuzzers and the far shorter C tests.
if(ICA_SANITIZE)
  set(if_time_for_c ${CMAKE_CURRENT_SOURCE_DIR}/runner/if_time_left.sh 5)
  set(if_time_for_script ${CMAKE_CURRENT_SOURCE_DIR}/runner/if_time_left.sh 25)
endif()

# ica_tests(KIND libraries...): one executable and one test per KIND/test_*.c.
function(ica_tests kind)
  file(GLOB sources CONFIGURE_DEPENDS ${kind}/test_*.c)
  foreach(source IN LISTS sources)
    file(STRINGS ${source} threads REGEX "#include .*(${ICA_HAS_THREADS})")
    if(ICA_SANITIZE MATCHES thread AND (NOT threads OR source MATCHES ${ICA_ONLY_COMPARES}))
      continue()
    endif()
    get_filename_component(name ${source} NAME_WE)
    string(REGEX REPLACE "^test_" "" name ${name})
    set(program ${kind}_${name})
    add_executable(${program} ${source})
    target_link_libraries(${program} PRIVATE ica_options ica_test_support ${ARGN})
    add_test(NAME ${kind}/${name} COMMAND ${if_time_for_c} $<TARGET_FILE:${program}>)
    set_tests_properties(${kind}/${name} PROPERTIES
      TIMEOUT 600 LABELS ${kind} ENVIRONMENT "${ICA_TEST_ENVIRONMENT}")
  endforeach()
endfunction()

add_library(ica_test_stores STATIC support/sql/test_stores.c)
target_link_libraries(ica_test_stores PRIVATE ica_options PUBLIC ica_test_support ${ICA_ADAPTERS})

ica_tests(unit ica_domain)
ica_tests(contract ica_test_stores ica_application ica_support_sandbox ${ICA_ADAPTERS})
ica_tests(cli ica_cli)
ica_tests(capi image_cluster_ai)

add_test(NAME contract/s3/blob_store COMMAND ${if_time_for_script} ${Python3_EXECUTABLE} -B
  ${CMAKE_CURRENT_SOURCE_DIR}/integration/s3_server.py $<TARGET_FILE:contract_blob_store>)
set_tests_properties(contract/s3/blob_store PROPERTIES
  TIMEOUT 600 LABELS "contract;extended" ENVIRONMENT "${ICA_TEST_ENVIRONMENT}")

# ica_postgres_test(NAME [--pgvector] COMMAND...): a test with a server of its own in ICA_TEST_POSTGRES.
function(ica_postgres_test name)
  add_test(NAME ${name} COMMAND ${if_time_for_script} ${Python3_EXECUTABLE} -B
    ${CMAKE_CURRENT_SOURCE_DIR}/integration/postgres_server.py ${ARGN})
  set_tests_properties(${name} PROPERTIES
    TIMEOUT 600 LABELS contract ENVIRONMENT "${ICA_TEST_ENVIRONMENT}")
endfunction()

# The contracts of the SQL stores again, on PostgreSQL.
file(GLOB contracts CONFIGURE_DEPENDS contract/test_*.c)
foreach(source IN LISTS contracts)
  file(STRINGS ${source} uses_stores REGEX "#include .*test_stores\\.h")
  string(REGEX REPLACE ".*/test_(.*)\\.c$" "\\1" name ${source})
  if(uses_stores AND TARGET contract_${name} AND TARGET ica_pkg_pq)
    ica_postgres_test(contract/postgres/${name} $<TARGET_FILE:contract_${name}>)
  endif()
endforeach()

if(TARGET ica_pkg_pq AND NOT ICA_SANITIZE MATCHES thread)
  add_executable(contract_vector_index contract/postgres/test_vector_index.c)
  target_link_libraries(contract_vector_index PRIVATE ica_options ica_test_stores)
  ica_postgres_test(contract/postgres/vector_scan $<TARGET_FILE:contract_vector_index>)
  ica_postgres_test(contract/postgres/vector_index --pgvector $<TARGET_FILE:contract_vector_index> pgvector)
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

# Nor one that prints the evidence for names, which tools/training/fit_names.py learns from.
add_executable(weigh_names tools/weigh_names.c)
target_link_libraries(weigh_names PRIVATE ica_options ica_test_support ica_program)

# A captioner as it is published, but very small and with made-up weights.
set(ICA_TEST_FLORENCE ${CMAKE_CURRENT_BINARY_DIR}/florence)
set(florence_tool ${PROJECT_SOURCE_DIR}/tools/fixtures/make_tiny_florence.py)
add_custom_command(OUTPUT ${ICA_TEST_FLORENCE}/manifest.json
  COMMAND Python3::Interpreter -B ${florence_tool} ${ICA_TEST_FLORENCE}
  DEPENDS ${florence_tool} ${PROJECT_SOURCE_DIR}/tools/setup/onnx_file.py)
add_custom_target(tiny_florence DEPENDS ${ICA_TEST_FLORENCE}/manifest.json)
add_dependencies(contract_florence tiny_florence)
target_compile_definitions(contract_florence PRIVATE ICA_TEST_FLORENCE="${ICA_TEST_FLORENCE}")

# SMALL_MODEL of integration/server.py.
set(convnet ${CMAKE_CURRENT_BINARY_DIR}/models/convnet-tiny)
set(convnet_tool ${PROJECT_SOURCE_DIR}/tools/fixtures/make_tiny_convnet.py)
add_custom_command(OUTPUT ${convnet}/manifest.json
  COMMAND Python3::Interpreter -B ${convnet_tool} ${convnet}
  DEPENDS ${convnet_tool} ${PROJECT_SOURCE_DIR}/tools/setup/convert_efficientnet_lite.py)
add_custom_target(tiny_convnet ALL DEPENDS ${convnet}/manifest.json)

add_library(ica_test_served STATIC support/http/served.c)
target_link_libraries(ica_test_served PRIVATE ica_options
  PUBLIC ica_test_support ica_http ica_adapter_system_clock ica_adapter_sqlite)
ica_tests(http ica_test_served)

# This test replaces ports inside the C API's engine, which the shared library hides.
set(capi_sources capi.c engine.c result.c run.c)
list(TRANSFORM capi_sources PREPEND ${PROJECT_SOURCE_DIR}/src/capi/)
target_sources(contract_decode_count PRIVATE ${capi_sources})
target_include_directories(contract_decode_count PRIVATE ${PROJECT_SOURCE_DIR}/include)
target_link_libraries(contract_decode_count PRIVATE ica_test_served ica_program)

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
if(ICA_SANITIZE MATCHES fuzzer)
  file(GLOB sources CONFIGURE_DEPENDS fuzz/fuzz_*.c)
  if(NOT TARGET ica_pkg_jxl)
    list(FILTER sources EXCLUDE REGEX fuzz_jxl)
  endif()
  foreach(source IN LISTS sources)
    get_filename_component(program ${source} NAME_WE)
    string(REGEX REPLACE "^fuzz_" "" name ${program})
    add_executable(${program} ${source})
    target_link_libraries(${program} PRIVATE ica_options ica_http ${ICA_ADAPTERS})
    target_link_options(${program} PRIVATE -fsanitize=fuzzer)
    if(NOT ICA_FUZZ_CORPUS_${name} AND EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/${name})
      set(ICA_FUZZ_CORPUS_${name} ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/${name})
    endif()
    add_test(NAME fuzz/${name}
      COMMAND ${if_time_for_c} ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/run.sh $<TARGET_FILE:${program}>
              ${CMAKE_CURRENT_BINARY_DIR}/corpus-${name} ${ICA_FUZZ_CORPUS_${name}})
    set_tests_properties(fuzz/${name} PROPERTIES # it watches the time itself
      TIMEOUT 1000000 LABELS "fuzz;extended" ENVIRONMENT "${ICA_TEST_ENVIRONMENT}")
  endforeach()
  if(TARGET fuzz_jxl) # it has the helper's sources in it
    target_include_directories(fuzz_jxl PRIVATE ${PROJECT_SOURCE_DIR}/src)
    target_link_libraries(fuzz_jxl PRIVATE ica_pkg_jxl)
  endif()
endif()

# Other versions of clang-format lay code out differently.
find_program(ICA_CLANG_FORMAT clang-format-14)
if(ICA_CLANG_FORMAT AND NOT ICA_SANITIZE)
  file(GLOB_RECURSE formatted CONFIGURE_DEPENDS
    ${PROJECT_SOURCE_DIR}/include/*.h ${PROJECT_SOURCE_DIR}/src/*.[ch] ${PROJECT_SOURCE_DIR}/tests/*.[ch] ${PROJECT_SOURCE_DIR}/bench/*.[ch])
  add_test(NAME style/clang-format COMMAND ${ICA_CLANG_FORMAT} --dry-run -Werror ${formatted})
  set_tests_properties(style/clang-format PROPERTIES LABELS "style;extended")
endif()

# Ubuntu 22.04's compiler lacks some ways to compile a function for several processors.
find_program(ICA_OLDEST_GCC gcc-11)
if(ICA_OLDEST_GCC AND NOT ICA_SANITIZE)
  add_test(NAME style/gcc-11 WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/src
    COMMAND ${ICA_OLDEST_GCC} -I. -S -o /dev/null domain/clustering/duplicates/sketch.c)
  set_tests_properties(style/gcc-11 PROPERTIES LABELS "style;extended")
endif()

# What is new; style/older-files.txt names what is left alone.
if(NOT ICA_SANITIZE)
  foreach(language python javascript c shell workflows)
    add_test(NAME style/${language}
      COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/style/lint.py ${language} ${CMAKE_BINARY_DIR})
    set_tests_properties(style/${language} PROPERTIES TIMEOUT 900 LABELS "style;extended")
  endforeach()
  # CONFIGURATIONS hides this test from every test preset but `analyze`.
  add_test(NAME analyze/c CONFIGURATIONS Analyze
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/runner/if_time_left.sh 4
            ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/style/analyze.py --build ${CMAKE_BINARY_DIR})
  set_tests_properties(analyze/c PROPERTIES TIMEOUT 1800 LABELS analyze)
endif()

if(NOT ICA_SANITIZE)
  add_test(NAME runner/summary COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/runner/test_summary.py -v)
  set_tests_properties(runner/summary PROPERTIES TIMEOUT 300 LABELS runner)
endif()

# ica_integration_test(NAME SCRIPT [unittest's arguments...])
function(ica_integration_test name script)
  add_test(NAME integration/${name} COMMAND ${if_time_for_script} ${Python3_EXECUTABLE} ${script} -v ${ARGN}
           WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/integration)
  set_tests_properties(integration/${name} PROPERTIES
    TIMEOUT 900 LABELS integration
    ENVIRONMENT "${ICA_TEST_ENVIRONMENT};ICA_TEST_PROGRAM=$<TARGET_FILE:image-cluster-ai>;ICA_TEST_SANITIZE=${ICA_SANITIZE}")
endfunction()

# The debug preset has every script. ASan has all but those listed here.
file(GLOB integration CONFIGURE_DEPENDS integration/test_*.py)
list(TRANSFORM integration REPLACE ".*/test_(.*)\\.py$" "\\1")
set(not_sanitized
  deploy install layers manifests photo_sets shells # about scripts and packages
  captioners default_onnx embed embed_once guides openai_llama search words # C tests cover the same code, far sooner
  failover main_job)
if(ICA_SANITIZE MATCHES thread)
  set(integration
    http v1 v1_models load # requests side by side
    library collections collection_names background_pass derived_results # background threads beside requests
    jobs workers shared_state shared_database) # heartbeats, the relay of events, the pool of connections
elseif(ICA_SANITIZE)
  list(REMOVE_ITEM integration ${not_sanitized})
  ica_integration_test(main_job test_main_job.py -k any_effort -k long_theme_is_divided -k coarser_groups_are_broader)
endif()
foreach(name IN LISTS integration)
  ica_integration_test(${name} ${CMAKE_CURRENT_SOURCE_DIR}/integration/test_${name}.py)
endforeach()
set_property(TEST integration/load APPEND PROPERTY LABELS extended)
if(NOT ICA_SANITIZE) # The tier quick leaves out the label "integration", but must guard groups and names.
  set_property(TEST integration/main_job PROPERTY LABELS quality)
endif()
# With strict string checks, ASan would measure a list of 30,000 names again for each of them.
set_property(TEST integration/collection_names APPEND PROPERTY ENVIRONMENT ASAN_OPTIONS=detect_leaks=1)
# Classes that their scripts run only when named, because they install large tools.
if(NOT ICA_SANITIZE MATCHES thread)
  ica_integration_test(openapi_generated test_openapi.py Generated)
  set_property(TEST integration/openapi_generated APPEND PROPERTY LABELS extended)
endif()
if(NOT ICA_SANITIZE)
  ica_integration_test(model_data_vectors test_model_data.py Vectors)
  set_property(TEST integration/model_data_vectors APPEND PROPERTY LABELS extended)
endif()
# The tests of int8 again, with each instruction set below the processor's best: OpenVINO's kernels differ.
if(NOT ICA_SANITIZE)
  file(STRINGS /proc/cpuinfo cpu_flags REGEX "^flags" LIMIT_COUNT 1)
  set(flags avx2 avx_vnni avx512bw avx512_vnni amx_int8)
  set(sets AVX2 AVX2_VNNI AVX512_CORE AVX512_CORE_VNNI AVX512_CORE_AMX)
  foreach(flag isa IN ZIP_LISTS flags sets)
    if(cpu_flags MATCHES " ${flag}")
      list(APPEND lower_sets ${isa})
    endif()
  endforeach()
  list(POP_BACK lower_sets)
  foreach(isa IN LISTS lower_sets)
    ica_integration_test(int8/${isa} test_checkpoints.py -k TokenMerging -k those_of_transformers)
    set_property(TEST integration/int8/${isa} APPEND PROPERTY ENVIRONMENT ONEDNN_MAX_CPU_ISA=${isa})
  endforeach()
endif()
# Collection tests again: with two servers and a worker on one store (collection_server.py), and with
# PostgreSQL and S3 as the store (remote_store.py). The stores' contracts run on both databases, and the
# random walk mixes the operations that the other scripts try one by one.
if(NOT ICA_SANITIZE)
  set(two_servers collection_files collection_walk)
  set(remote_store collections collection_files collection_walk
    albums dates image_text jobs people review # their SQL is in no contract
    sharing privacy clean_up) # they guard private files
  foreach(variant two_servers remote_store)
    string(TOUPPER ICA_TEST_${variant}=1 setting)
    foreach(name IN LISTS ${variant})
      ica_integration_test(${variant}/${name} test_${name}.py)
      set_property(TEST integration/${variant}/${name} APPEND PROPERTY ENVIRONMENT ${setting})
      set_property(TEST integration/${variant}/${name} APPEND PROPERTY LABELS extended)
    endforeach()
  endforeach()
  ica_integration_test(remote_store/heirs test_collection_identity.py Heirs)
  ica_integration_test(remote_store/takeout test_outside_facts.py -k hidden_until)
  set_property(TEST integration/remote_store/heirs integration/remote_store/takeout APPEND PROPERTY ENVIRONMENT ICA_TEST_REMOTE_STORE=1)
  set_property(TEST integration/remote_store/heirs integration/remote_store/takeout APPEND PROPERTY LABELS extended)
  set_property(TEST integration/failover integration/manifests APPEND PROPERTY LABELS extended)
  set_tests_properties(integration/failover PROPERTIES PROCESSORS 2)
endif()

# Large models with their published weights. They are downloaded to ICA_TEST_MODELS, which is kept between runs.
# They share that store and take turns, but other tests use the cores while they download.
if(NOT ICA_SANITIZE)
  file(GLOB published CONFIGURE_DEPENDS published/test_*.py)
  foreach(script IN LISTS published)
    get_filename_component(name ${script} NAME_WE)
    string(REGEX REPLACE "^test_" "" name ${name})
    file(MAKE_DIRECTORY ${ICA_DEPS_DIR}/published)
    add_test(NAME published/${name} COMMAND Python3::Interpreter ${script} -v
             WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/published)
    set_tests_properties(published/${name} PROPERTIES
      TIMEOUT 2400 LABELS "published;extended" RESOURCE_LOCK published PROCESSORS 2
      ENVIRONMENT "${ICA_TEST_ENVIRONMENT};ICA_TEST_PROGRAM=$<TARGET_FILE:image-cluster-ai>;ICA_TEST_SANITIZE=;ICA_TEST_MODELS=${ICA_DEPS_DIR}/published;PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}/integration")
  endforeach()
endif()

# The Python package, over the library that is built here. Python cannot load an instrumented library.
if(NOT ICA_SANITIZE)
  foreach(name package client curation datasets duplicates grouping people albums image_text interfaces distributed ray_cluster)
    add_test(NAME python/${name} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/python/test_${name}.py -v)
    set_tests_properties(python/${name} PROPERTIES
      TIMEOUT 900 LABELS python
      ENVIRONMENT "${ICA_TEST_ENVIRONMENT};ICA_TEST_PROGRAM=$<TARGET_FILE:image-cluster-ai>;ICA_TEST_SANITIZE=")
  endforeach()
  # Ray starts a dozen processes, and the second test builds the wheel.
  set_tests_properties(python/distributed python/ray_cluster PROPERTIES LABELS "python;extended" PROCESSORS 2 TIMEOUT 1500)
endif()

# The web client: its modules alone under node's test runner, then the page in a real browser. With
# sanitizers only what tries the server: clients of another origin, and with that of threads the
# progress.
set(ICA_WEB_RUN ${CMAKE_CURRENT_SOURCE_DIR}/browser/run.sh)
file(GLOB modules CONFIGURE_DEPENDS web/*.test.mjs)
file(GLOB flows CONFIGURE_DEPENDS browser/*.test.mjs)
if(ICA_SANITIZE MATCHES thread)
  list(FILTER flows INCLUDE REGEX "/(progress|original_client)\\.test")
elseif(ICA_SANITIZE)
  list(FILTER flows INCLUDE REGEX "/original_client\\.test")
else()
  add_test(NAME web/unit COMMAND ${ICA_WEB_RUN} unit ${modules})
  set_tests_properties(web/unit PROPERTIES TIMEOUT 300 LABELS web)
endif()
if(NOT ICA_SANITIZE)
  add_test(NAME clients/javascript
    COMMAND ${ICA_WEB_RUN} unit ${CMAKE_CURRENT_SOURCE_DIR}/clients/javascript.test.mjs)
  set_tests_properties(clients/javascript PROPERTIES
    TIMEOUT 300 LABELS clients
    ENVIRONMENT "${ICA_TEST_ENVIRONMENT};ICA_TEST_PROGRAM=$<TARGET_FILE:image-cluster-ai>")
endif()
foreach(script IN LISTS flows)
  get_filename_component(name ${script} NAME_WE)
  add_test(NAME browser/${name} COMMAND ${if_time_for_script} ${ICA_WEB_RUN} browser ${script})
  set_tests_properties(browser/${name} PROPERTIES
    TIMEOUT 900 LABELS browser
    ENVIRONMENT "${ICA_TEST_ENVIRONMENT};ICA_TEST_PROGRAM=$<TARGET_FILE:image-cluster-ai>;ICA_TEST_SANITIZE=${ICA_SANITIZE}")
endforeach()

get_property(tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${tests} PROPERTIES SKIP_RETURN_CODE 77)

# ctest starts the tests of the highest COST first. Long ones come before short ones, so that no core is idle
# at the end. A test that takes two of ctest's slots comes first of all: once shorter tests run, slots
# become free one at a time, and it would wait until they are all done.
set(slow_tests integration/collection_rules integration/privacy integration/remote_store/privacy
  integration/openapi_generated integration/v1 integration/cli integration/search integration/library
  integration/people integration/text_search integration/videos integration/workers integration/collection_faults
  browser/actions browser/collection-views browser/collections browser/same-search browser/saving browser/themes
  browser/timeline browser/videos-and-text browser/progress python/interfaces style/c unit/clustering fuzz/decoder)
foreach(test IN LISTS tests)
  get_test_property(${test} PROCESSORS slots)
  if(slots GREATER 1)
    set_tests_properties(${test} PROPERTIES COST 1000)
  elseif(test IN_LIST slow_tests)
    set_tests_properties(${test} PROPERTIES COST 100)
  elseif(test MATCHES "^(integration|browser|python|style|fuzz)/")
    set_tests_properties(${test} PROPERTIES COST 20)
  endif()
endforeach()
