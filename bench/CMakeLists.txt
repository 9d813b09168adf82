# Measuring programs; see README.md here. They may use every adapter. The target "benchmarks" builds them.
add_custom_target(benchmarks)
file(GLOB sources CONFIGURE_DEPENDS bench_*.c)
foreach(source IN LISTS sources)
  get_filename_component(name ${source} NAME_WE)
  add_executable(${name} EXCLUDE_FROM_ALL ${source})
  add_dependencies(benchmarks ${name})
  target_link_libraries(${name} PRIVATE ica_options ica_test_support ica_application ${ICA_ADAPTERS})
endforeach()
