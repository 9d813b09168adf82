# ica_test(), through which every test is added, with its environment and its measured cost.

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
  ICA_TEST_REAL_PROGRAM=$<TARGET_FILE:image-cluster-ai>
  ICA_TEST_SANITIZE=${ICA_SANITIZE})

if(ICA_SANITIZE MATCHES thread)
  set(ICA_TEST_PRESET tsan)
elseif(ICA_SANITIZE)
  set(ICA_TEST_PRESET asan)
else()
  set(ICA_TEST_PRESET release)
endif()

# ctest starts the tests of the highest cost first, so that no core is idle at the end.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS times.tsv)
file(STRINGS times.tsv times REGEX "^[0-9]")
foreach(row IN LISTS times)
  string(REGEX MATCH "^([0-9.]+)\t([a-z]+)\t(.+)" row ${row})
  if(CMAKE_MATCH_2 STREQUAL ICA_TEST_PRESET OR NOT DEFINED cost_of_${CMAKE_MATCH_3})
    set(cost_of_${CMAKE_MATCH_3} ${CMAKE_MATCH_1})
  endif()
endforeach()
set(unmeasured_cost 30)

# ica_test(KIND/NAME [IN presets...] [LABELS tiers...] [REAL_INFERENCE] [ENVIRONMENT NAME=value...]
#          [TIMEOUT seconds] [PROCESSORS n] [LOCK name] COMMAND words...)
#
# IN names the presets in which `./test.sh all` runs the test: release, asan, tsan. A build with sanitizers has only
# its own tests. Any other build has them all, and the label "release" marks those that CI runs there.
# LABELS adds the test to the tiers core, quick or long.
# ICA_TEST_PROGRAM reuses stored outputs of the models (StoredInference.cmake), unless REAL_INFERENCE is given.
function(ica_test name)
  cmake_parse_arguments(PARSE_ARGV 1 test REAL_INFERENCE "TIMEOUT;PROCESSORS;LOCK" "IN;LABELS;ENVIRONMENT;COMMAND")
  if(ICA_SANITIZE)
    if(NOT ICA_TEST_PRESET IN_LIST test_IN)
      return()
    endif()
    list(PREPEND test_COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/runner/sanitized.sh)
  endif()
  set(program ${ICA_STORED_HOME}/bin/image-cluster-ai)
  if(test_REAL_INFERENCE)
    set(program ${CMAKE_BINARY_DIR}/bin/image-cluster-ai)
  endif()
  set(cost ${unmeasured_cost})
  if(test_PROCESSORS) # It goes first: once other tests run, ctest's slots become free one at a time.
    set(cost 10000)
  elseif(DEFINED cost_of_${name})
    set(cost ${cost_of_${name}})
  endif()
  string(REGEX MATCH "^[^/]+" kind ${name})
  add_test(NAME ${name} COMMAND ${test_COMMAND})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 1800 COST ${cost}
    LABELS "${kind};${test_IN};${test_LABELS}"
    ENVIRONMENT "${ICA_TEST_ENVIRONMENT};ICA_TEST_PROGRAM=${program};${test_ENVIRONMENT}")
  foreach(property TIMEOUT PROCESSORS)
    if(DEFINED test_${property})
      set_property(TEST ${name} PROPERTY ${property} ${test_${property}})
    endif()
  endforeach()
  set_property(TEST ${name} PROPERTY RESOURCE_LOCK ${test_LOCK})
endfunction()
