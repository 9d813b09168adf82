# Tests: unit (domain alone), contract (each port, every adapter), integration (the real program).
# Exit status 77 means skipped. The test presets of CMakePresets.json choose among the tests by their labels.
pkg_check_modules(cmocka REQUIRED IMPORTED_TARGET cmocka)
# The interpreter itself: a version manager's shim is a shell script, which takes longer to start than Python.
execute_process(COMMAND python3 -c "import sys; print(sys.executable, end='')" WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  OUTPUT_VARIABLE ICA_PYTHON COMMAND_ERROR_IS_FATAL ANY)

# The tests' own code compiles in half the time, and runs as fast: the work is done in src/.
string(REPLACE -O3 -O1 CMAKE_C_FLAGS_RELEASE "${CMAKE_C_FLAGS_RELEASE}")

include(cmake/StoredInference.cmake)
include(cmake/AddTest.cmake)
include(cmake/CTests.cmake)
include(cmake/Scripts.cmake)
include(cmake/Checks.cmake)
