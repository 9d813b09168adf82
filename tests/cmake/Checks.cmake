# Formatting, linters, the analyser, and the tests of these checks and of the runner.
set(style ${CMAKE_CURRENT_SOURCE_DIR}/style)

# Other versions of clang-format lay code out differently.
find_program(ICA_CLANG_FORMAT clang-format-22)
if(ICA_CLANG_FORMAT)
  file(GLOB_RECURSE formatted CONFIGURE_DEPENDS
    ${PROJECT_SOURCE_DIR}/include/*.h ${PROJECT_SOURCE_DIR}/src/*.[ch] ${PROJECT_SOURCE_DIR}/tests/*.[ch] ${PROJECT_SOURCE_DIR}/bench/*.[ch])
  ica_test(style/clang-format IN release LABELS quick COMMAND ${ICA_CLANG_FORMAT} --dry-run -Werror ${formatted})
endif()

# What is new; style/older-files.txt names what is left alone.
foreach(language python javascript c shell workflows)
  ica_test(style/${language} IN release LABELS quick TIMEOUT 3600
    COMMAND ${ICA_PYTHON} ${style}/lint.py ${language} ${CMAKE_BINARY_DIR})
endforeach()
ica_test(analyze/c TIMEOUT 3600 COMMAND ${ICA_PYTHON} ${style}/analyze.py --build ${CMAKE_BINARY_DIR})
ica_test(style/checks IN release LABELS quick COMMAND ${ICA_PYTHON} ${style}/test_checks.py -v)

ica_test(runner/summary IN release LABELS quick COMMAND ${ICA_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/runner/test_summary.py -v)
if(ICA_SANITIZE)
  ica_test(runner/sanitized IN asan tsan ENVIRONMENT CC=${CMAKE_C_COMPILER}
    COMMAND ${ICA_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/runner/test_sanitized.py -v)
endif()
