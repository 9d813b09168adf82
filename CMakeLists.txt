# Image Cluster AI: one native program. `cmake --list-presets` shows the ways to build it.
cmake_minimum_required(VERSION 4.4)
project(image-cluster-ai VERSION 0.7.0 LANGUAGES C
        DESCRIPTION "Offline image clustering and semantic search for photo libraries and datasets")

if(NOT CMAKE_C_COMPILER_ID STREQUAL Clang AND CMAKE_C_COMPILER_VERSION VERSION_LESS 16
   OR CMAKE_C_COMPILER_ID STREQUAL Clang AND CMAKE_C_COMPILER_VERSION VERSION_LESS 22)
  message(FATAL_ERROR "The program needs GCC 16 or clang 22, or newer. ${CMAKE_C_COMPILER} is ${CMAKE_C_COMPILER_VERSION}.")
endif()
set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

# Off unless asked for, so that the warnings of a newer compiler or library never stop a user's build.
option(ICA_WERROR "Treat warnings as errors" $ENV{ICA_WERROR})
set(ICA_SANITIZE "" CACHE STRING "Sanitizers to build with, e.g. address,undefined")
option(ICA_COVERAGE "Count the lines that run; needs clang" OFF)
set(ICA_DEPS_DIR ${PROJECT_SOURCE_DIR}/deps CACHE PATH "Where tools/setup.sh put OpenVINO and the models")

set(ICA_LINKER "" CACHE STRING "Linker to use if it is there, e.g. lld, which takes a fifth of the time")

include(GNUInstallDirs)
include(CheckPIESupported)
check_pie_supported(LANGUAGES C)
find_program(ICA_LINKER_PROGRAM ld.${ICA_LINKER})
if(ICA_LINKER AND ICA_LINKER_PROGRAM)
  add_link_options(-fuse-ld=${ICA_LINKER})
endif()
include(cmake/Layers.cmake)
include(cmake/Dependencies.cmake)
include(cmake/Embed.cmake)

add_subdirectory(src)

include(CTest)
if(BUILD_TESTING)
  find_program(ICA_LLD ld.lld)
  if(ICA_LLD AND NOT ICA_LINKER) # for the hundreds of test programs only
    add_link_options(-fuse-ld=lld)
  endif()
  add_subdirectory(tests)
  if(NOT ICA_SANITIZE)
    add_subdirectory(bench)
  endif()
endif()
include(cmake/Install.cmake)
include(cmake/Package.cmake)
