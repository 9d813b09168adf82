# The tests that are scripts: Python's, which drive the program and the package, and those of the web client.
# Each runs once, under ASan and UBSan unless a list here says why not. TSan repeats those that test concurrency.

# ica_script(NAME FILE [options of ica_test()] [ARGUMENTS those of unittest...])
# -v makes unittest print the reason of each skip, for runner/summary.py.
function(ica_script name file)
  cmake_parse_arguments(PARSE_ARGV 2 script "" "" ARGUMENTS)
  ica_test(${name} ${script_UNPARSED_ARGUMENTS}
    COMMAND ${ICA_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/${file} -v ${script_ARGUMENTS})
endfunction()

# ica_names(OUT PATTERN): the part of each matching file's name that * stands for.
function(ica_names out pattern)
  file(GLOB names CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${pattern})
  string(REPLACE "*" "(.*)" pattern ${pattern})
  list(TRANSFORM names REPLACE "^${pattern}$" "\\1")
  set(${out} ${names} PARENT_SCOPE)
endfunction()

# ica_options_of(NAME): sets `options` to those of ica_test() that the lists below give this test.
function(ica_options_of name)
  set(options IN asan)
  if(name IN_LIST not_sanitized OR (name MATCHES ^browser/ AND NOT name IN_LIST sanitized_flows))
    set(options IN release)
  endif()
  if(name IN_LIST concurrent)
    list(APPEND options tsan)
  endif()
  if(name IN_LIST core)
    list(APPEND options LABELS core)
  endif()
  if(name IN_LIST real_inference)
    list(APPEND options REAL_INFERENCE)
  endif()
  set(options ${options} PARENT_SCOPE)
endfunction()

# The options of a test in the long tier.
set(long LABELS long TIMEOUT 7200 ENVIRONMENT ICA_TEST_LONG=1)

# The main job through each interface, for ./test.sh. None of these may skip.
set(core integration/cli integration/v1 python/package browser/first-run browser/results)

set(not_sanitized
  # about scripts, packages and the build's files
  integration/deploy integration/generated_client integration/install integration/layers integration/manifests
  integration/photo_sets integration/shells
  # about what OpenVINO computes, which no sanitizer sees into
  integration/default_onnx integration/embed integration/openai_llama
  # Sanitizers keep freed memory.
  integration/review_memory
  # It compares the interfaces on 3,900 images. Other scripts take each interface through ASan.
  python/interfaces)

# The other flows are about the page. Scripts make the same requests under ASan.
set(sanitized_flows browser/original_client)

set(real_inference
  # about inference
  integration/default_onnx integration/doctor integration/embed integration/model_data integration/models
  # these act while a model loads or computes, or need its threads and files
  integration/http integration/v1 integration/load integration/failing_calls
  browser/accessibility browser/failures browser/progress
  # these use other files of the build
  integration/deploy integration/install integration/layers integration/shells)

set(concurrent
  # requests side by side
  integration/http integration/v1 integration/v1_models integration/load browser/progress browser/original_client
  # background threads beside requests
  integration/library integration/collections integration/collection_names integration/background_pass
  integration/derived_results
  # jobs side by side, heartbeats, the relay of events, the pool of connections
  integration/jobs integration/workers integration/shared_state integration/shared_database
  # decisions that teach while jobs run
  integration/review)

# ---- The program ----

ica_names(names integration/test_*.py)
list(REMOVE_ITEM names main_job failover)
foreach(name IN LISTS names)
  ica_options_of(integration/${name})
  ica_script(integration/${name} integration/test_${name}.py ${options})
endforeach()
# Its workers must renew leases of two seconds under steady traffic, which under ASan two cores cannot carry.
ica_script(integration/failover integration/test_failover.py IN release PROCESSORS 2)
ica_script(release/smoke release/test_smoke.py IN release LABELS core REAL_INFERENCE
  ENVIRONMENT PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}/integration)

# The quality floors group thousands of stored embeddings. Three cases reach all of that code under ASan.
ica_script(integration/main_job integration/test_main_job.py IN release LABELS core quick REAL_INFERENCE)
if(ICA_SANITIZE)
  ica_script(integration/main_job integration/test_main_job.py IN asan REAL_INFERENCE
    ARGUMENTS -k any_effort -k long_theme_is_divided -k coarser_groups_are_broader)
endif()

ica_script(integration/jobs/small_machine integration/test_jobs.py IN release ARGUMENTS -k cannot_fit) # ASan skips it
ica_script(integration/http/memory integration/test_http.py IN release REAL_INFERENCE
  ARGUMENTS -k memory_does_not_grow) # likewise

# Classes that their scripts run only when named, because they install large tools.
ica_script(integration/openapi_generated integration/test_openapi.py IN asan ARGUMENTS Generated)
ica_script(integration/model_data_vectors integration/test_model_data.py IN release REAL_INFERENCE ARGUMENTS Vectors)

# The tests of int8 again, with each instruction set below the processor's best: OpenVINO's kernels differ.
# With oneDNN's limit alone, OpenVINO would still choose bfloat16 where the processor has it.
set(flags avx2 avx_vnni avx512bw avx512_vnni amx_int8)
set(sets AVX2 AVX2_VNNI AVX512_CORE AVX512_CORE_VNNI AVX512_CORE_AMX)
foreach(flag isa IN ZIP_LISTS flags sets)
  if(ICA_CPU_FLAGS MATCHES " ${flag}")
    list(APPEND lower_sets ${isa})
  endif()
endforeach()
list(POP_BACK lower_sets)
foreach(isa IN LISTS lower_sets)
  ica_script(integration/int8/${isa} integration/test_checkpoints.py IN release
    ENVIRONMENT ONEDNN_MAX_CPU_ISA=${isa} OV_CPU_MAX_ISA=${isa}
    ARGUMENTS -k TokenMerging -k those_of_transformers)
endforeach()

# Collection tests again: with two servers and a worker on one store (collection_server.py), and with
# PostgreSQL and S3 as the store (remote_store.py). The stores' contracts run on both databases, and the
# random walk mixes the operations that the other scripts try one by one. ASan has run each of these scripts.
set(two_servers collection_files collection_walk)
set(remote_store collections collection_files collection_walk
  albums dates image_text jobs people review # their SQL is in no contract
  sharing) # it guards private files
foreach(variant two_servers remote_store)
  string(TOUPPER ICA_TEST_${variant}=1 setting)
  foreach(name IN LISTS ${variant})
    ica_script(integration/${variant}/${name} integration/test_${name}.py IN release ENVIRONMENT ${setting})
  endforeach()
endforeach()
ica_script(integration/remote_store/heirs integration/test_collection_identity.py IN release
  ENVIRONMENT ICA_TEST_REMOTE_STORE=1 ARGUMENTS Heirs)
ica_script(integration/remote_store/takeout integration/test_outside_facts.py IN release
  ENVIRONMENT ICA_TEST_REMOTE_STORE=1 ARGUMENTS -k hidden_until)

# The queues of the analysers and of clips, in a few cases: the rest of these scripts starts no other threads.
if(ICA_SANITIZE MATCHES thread)
  ica_script(integration/image_text integration/test_image_text.py IN tsan ARGUMENTS -k stored_text -k all_reads)
  ica_script(integration/videos integration/test_videos.py IN tsan ARGUMENTS -k conversions_block)
  ica_script(integration/collection_faults integration/test_collection_faults.py IN tsan
    ARGUMENTS -k two_processes -k clients_vanish)
endif()

# ---- Large models with their published weights ----

# They share one store of downloads and take turns, but other tests use the cores while they download.
file(MAKE_DIRECTORY ${ICA_DEPS_DIR}/published)
set(published ICA_TEST_MODELS=${ICA_DEPS_DIR}/published PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}/integration
  XDG_CACHE_HOME=${ICA_DEPS_DIR}/published-graphs) # their compiled graphs are kept too
ica_names(names published/test_*.py)
foreach(name IN LISTS names)
  ica_script(published/${name} published/test_${name}.py IN release TIMEOUT 2400 PROCESSORS 2 LOCK published
    ENVIRONMENT ${published})
endforeach()

# ---- The Python package ----

# Python is not built with ASan, so the loader puts ASan's runtime in front of it. Unlike LD_PRELOAD, that leaves the
# programs that a test starts alone. Python itself frees little at its exit, so leaks are left to capi/*.
if(ICA_SANITIZE MATCHES address)
  execute_process(COMMAND ${CMAKE_C_COMPILER} -print-file-name=libclang_rt.asan-${CMAKE_SYSTEM_PROCESSOR}.so
    OUTPUT_VARIABLE asan_runtime OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  find_program(ICA_LOADER NAMES ld-linux-x86-64.so.2 ld-linux-aarch64.so.1 PATHS /lib64 /lib REQUIRED)
  set(loader ${ICA_LOADER} --preload ${asan_runtime})
  list(JOIN loader " " loader_words)
endif()
ica_names(names python/test_*.py)
list(REMOVE_ITEM names distributed ray_cluster)
foreach(name IN LISTS names)
  ica_options_of(python/${name})
  ica_test(python/${name} ${options} ENVIRONMENT ASAN_OPTIONS=detect_leaks=0 "ICA_TEST_LOADER=${loader_words}"
    COMMAND ${loader} ${ICA_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/python/test_${name}.py -v)
endforeach()
# Ray starts a dozen Python processes of its own, and the second test builds the wheel.
foreach(name distributed ray_cluster)
  ica_script(python/${name} python/test_${name}.py IN release PROCESSORS 2 TIMEOUT 1500)
endforeach()

# ---- The web client: its modules alone under Node's test runner, then the page in a real browser ----

set(node ${CMAKE_CURRENT_SOURCE_DIR}/browser/run.sh)
file(GLOB modules CONFIGURE_DEPENDS web/*.test.mjs)
ica_test(web/unit IN release LABELS core quick COMMAND ${node} unit ${modules})
ica_test(clients/javascript IN asan COMMAND ${node} unit ${CMAKE_CURRENT_SOURCE_DIR}/clients/javascript.test.mjs)
ica_names(names browser/*.test.mjs)
foreach(name IN LISTS names)
  ica_options_of(browser/${name})
  set(flow COMMAND ${node} browser ${CMAKE_CURRENT_SOURCE_DIR}/browser/${name}.test.mjs)
  ica_test(browser/${name} ${options} ${flow})
  list(FILTER options INCLUDE REGEX REAL_INFERENCE)
  ica_test(long/browser/${name} ${options} ${long} ${flow}) # at both widths, and its searches in full
endforeach()

# ---- Long searches. The tests above run a seeded sample of each; tests/integration/server.py has LONG. ----

ica_script(long/kills integration/test_collection_faults.py ${long} ARGUMENTS Killed)
ica_script(long/killed_backups integration/test_backup.py ${long} ARGUMENTS Killed)
ica_script(long/changed_files integration/test_changed_files.py ${long})
ica_script(long/move_walk integration/test_move_walk.py ${long})
ica_script(long/collection_rules integration/test_collection_rules.py ${long})
ica_script(long/collection_walk integration/test_collection_walk.py ${long})
ica_script(long/privacy integration/test_privacy.py ${long} ARGUMENTS Walk)
ica_script(long/requests integration/test_openapi.py ${long} ARGUMENTS Generated)
foreach(name privacy clean_up) # CI runs them on the default store
  ica_script(long/remote_store/${name} integration/test_${name}.py ${long} ICA_TEST_REMOTE_STORE=1)
endforeach()
set(long_published ${long} ${published} LOCK published) # they share one model store
ica_script(long/model_loads published/test_embeddings.py ${long_published} ARGUMENTS -k every_load)
ica_script(long/presets published/test_embeddings.py ${long_published} ARGUMENTS -k proof_of_concept)
ica_script(long/captions published/test_smolvlm.py ${long_published} ARGUMENTS -k tokens -k command_line)

set(soak COMMAND ${ICA_PYTHON} ${PROJECT_SOURCE_DIR}/bench/bench_soak.py $<TARGET_FILE:image-cluster-ai>)
ica_test(long/soak ${long} ${soak})
ica_test(integration/soak IN release ${soak} --images 4000)
