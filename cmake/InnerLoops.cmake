# Loops over each pixel or weight. Sanitizers make them ten times as slow, and every start of the program and
# every image runs them. So the program of a sanitizer build links copies without checks, which take the place
# of those in the libraries. The C tests and fuzzers keep the checked ones. List only files that a C test
# covers, and none that parses untrusted bytes or takes a lock.
set(inner_loops
  adapters/describers/concepts/weight_table.c
  adapters/stores/vector_files/precomputed_vectors.c
  domain/bursts/same_scene.c
  domain/description/colours/colour_shares.c
  domain/image/miniature.c
  domain/image/picture_identity.c
  domain/image/resample.c
  domain/image/row_sums.c
  domain/image/same_picture.c
  domain/map/repulsion.c
  domain/quality/focus.c
  domain/quality/luma_plane.c
  domain/quality/measurements.c
  domain/quality/page_orientation.c
  domain/vectors/cholesky.c
  domain/vectors/dot.c)
set_source_files_properties(${inner_loops} domain/clustering/auto/kind_tree.c
  domain/description/zero_shot/estimator.c domain/description/zero_shot/name_scores.c domain/themes/broad_groups.c
  PROPERTIES COMPILE_OPTIONS -O3) # vectorised in every preset

if(ICA_SANITIZE MATCHES address) # ASan, but not UBSan, stays: it catches wrong lengths from this file's many callers.
  set_property(SOURCE domain/vectors/dot.c APPEND PROPERTY COMPILE_OPTIONS -fsanitize=address)
endif()
# Every start also links thousands of names, from tables that ship with the program.
set(name_loops
  adapters/describers/concepts/name_tables.c
  adapters/describers/concepts/theme_tables.c
  adapters/describers/concepts/wording_table.c
  domain/description/concepts/concept_graph.c
  domain/description/words/name_tree.c)
if(ICA_SANITIZE)
  add_library(ica_inner_loops OBJECT ${inner_loops} ${name_loops})
  target_include_directories(ica_inner_loops PRIVATE ${PROJECT_SOURCE_DIR}/src)
  target_compile_definitions(ica_inner_loops PRIVATE _GNU_SOURCE)
  target_compile_options(ica_inner_loops PRIVATE -ffp-contract=off -fno-omit-frame-pointer)
  target_link_libraries(image-cluster-ai PRIVATE ica_inner_loops)
  target_sources(decode-image PRIVATE
    "$<FILTER:$<TARGET_OBJECTS:ica_inner_loops>,INCLUDE,/domain/(image|quality)/>")
endif()

# Counting lines would slow these loops as much, so the coverage leaves them out, and the product kernels too.
if(ICA_COVERAGE)
  file(GLOB product_kernels domain/vectors/product_avx*.c domain/vectors/product_neon.c)
  set_property(SOURCE ${inner_loops} ${product_kernels} APPEND PROPERTY
    COMPILE_OPTIONS -fno-profile-instr-generate -fno-coverage-mapping)
endif()
