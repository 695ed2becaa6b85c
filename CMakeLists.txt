cmake_minimum_required(VERSION 3.25)
file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/VERSION LOOM_VERSION)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/VERSION)
project(clusterloom VERSION ${LOOM_VERSION} LANGUAGES CXX)

# Inside another project (FetchContent, add_subdirectory) only the library is built, as that project builds its own code.
if(PROJECT_IS_TOP_LEVEL)
  option(LOOM_WERROR "Warnings are errors" OFF)
  option(LOOM_PROGRAMS "Build the programs, their packages and the tests; without them, the library and the Python module" ON)
  option(LOOM_GUI "Build the desktop" ON)
  option(LOOM_TESTS "Build the tests" ON)
  option(LOOM_BENCH "Build the benchmarks" OFF)
  option(LOOM_FUZZ "Build the fuzzers (clang)" OFF)
  option(LOOM_UNITY "Compile several files of a folder at a time" OFF)
  set(LOOM_SANITIZE "" CACHE STRING "Sanitizers, as for -fsanitize=")
  set(LOOM_SANITIZE_EXCEPT "" CACHE STRING "Checks of the sanitizers to leave out, as for -fno-sanitize=")
  set(LOOM_PYTHON AUTO CACHE STRING "Build the Python module: ON, OFF, or AUTO for where its packages are found")
  set_property(CACHE LOOM_PYTHON PROPERTY STRINGS AUTO ON OFF)

  set(CMAKE_CXX_STANDARD 20)
  set(CMAKE_CXX_STANDARD_REQUIRED ON)
  set(CMAKE_CXX_EXTENSIONS OFF)
  set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
  set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
  if(NOT CMAKE_BUILD_TYPE)
    set(CMAKE_BUILD_TYPE Release)
  endif()

  find_program(LOOM_CCACHE ccache)
  if(LOOM_CCACHE)
    # Precompiled headers need the sloppiness; the base folder lets two checkouts share one cache.
    # Depend mode saves a second pass of the preprocessor. Huge pages save the compiler most of its page faults, and a larger
    # cache of freed blocks much of its time in malloc.
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_DEPEND=1
        GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=2000:glibc.malloc.mxfast=0
        CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
        CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1 ${LOOM_CCACHE})
  endif()
else()
  option(LOOM_UNITY "Compile several files of a folder at a time" ON)
  set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL ON)  # who links the library, outside this folder, links what it needs
endif()

# What every target of ours compiles with; each links it PRIVATE, so that none of it reaches who uses the library. No
# contraction of a*b+c: the same scenario and seed must give the same fingerprint on every compiler and build type.
add_library(loom_options INTERFACE)
target_compile_features(loom_options INTERFACE cxx_std_20)
if(PROJECT_IS_TOP_LEVEL)
  target_compile_options(loom_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wno-sign-conversion)
endif()
target_compile_options(loom_options INTERFACE -ffp-contract=off)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 13)
  target_compile_options(loom_options INTERFACE -Wno-restrict)  # false alarm in optimised std::string (GCC bug 105329)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND PROJECT_IS_TOP_LEVEL)
  target_compile_options(loom_options INTERFACE --param=ggc-min-heapsize=1048576)  # kB before g++ first collects its garbage
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND PROJECT_IS_TOP_LEVEL)
  target_compile_options(loom_options INTERFACE "SHELL:-Xclang -fno-pch-timestamp")  # ccache manual, "Precompiled headers"
endif()
if(LOOM_WERROR)
  target_compile_options(loom_options INTERFACE -Werror)
endif()
if(PROJECT_IS_TOP_LEVEL)
  target_compile_definitions(loom_options INTERFACE $<$<CONFIG:Debug>:_GLIBCXX_ASSERTIONS>)
endif()
# lld links in a fifth of the time.
if(PROJECT_IS_TOP_LEVEL)
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=lld LOOM_LLD)
  if(LOOM_LLD)
    target_link_options(loom_options INTERFACE -fuse-ld=lld)
  endif()
endif()
if(LOOM_SANITIZE)
  target_compile_options(loom_options INTERFACE -fsanitize=${LOOM_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  target_link_options(loom_options INTERFACE -fsanitize=${LOOM_SANITIZE})
  if(LOOM_SANITIZE_EXCEPT)
    target_compile_options(loom_options INTERFACE -fno-sanitize=${LOOM_SANITIZE_EXCEPT})
  endif()
endif()
if(LOOM_FUZZ)
  target_compile_options(loom_options INTERFACE -fsanitize=fuzzer-no-link)
endif()
target_include_directories(loom_options INTERFACE ${PROJECT_SOURCE_DIR})

# loom_shareable(TARGET): it may be linked into a shared library, such as the Python module. Its functions cannot be replaced from
# outside, so they are inlined as in a program.
function(loom_shareable target)
  set_target_properties(${target} PROPERTIES POSITION_INDEPENDENT_CODE ON VISIBILITY_INLINES_HIDDEN ON)
  target_compile_options(${target} PRIVATE -fno-semantic-interposition)
endfunction()

include(cmake/unity.cmake)
if(LOOM_LARGE_UNITS)
  target_compile_options(loom_options INTERFACE -Wno-shadow)  # a local name may hide a constant of another folder's file
endif()

add_subdirectory(core)
add_subdirectory(sim)
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

add_subdirectory(include)
if(LOOM_PYTHON AND NOT LOOM_SANITIZE AND NOT LOOM_FUZZ)  # a sanitizer's runtime must be in the program, here the interpreter
  add_subdirectory(app/python)
endif()
if(NOT LOOM_PROGRAMS)
  return()
endif()

add_subdirectory(course)
add_subdirectory(app)
if(NOT LOOM_SANITIZE AND NOT LOOM_FUZZ)
  add_subdirectory(packaging)
endif()
if(LOOM_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
# With the tests, benchmarks and fuzzers are built on request; clang-tidy needs their compile commands.
find_package(benchmark QUIET)
if(LOOM_BENCH)
  add_subdirectory(tests/bench)
elseif(LOOM_TESTS AND benchmark_FOUND)
  add_subdirectory(tests/bench EXCLUDE_FROM_ALL)
endif()
if(LOOM_FUZZ OR (LOOM_TESTS AND LOOM_SANITIZE MATCHES address))
  add_subdirectory(tests/fuzz)
elseif(LOOM_TESTS)
  add_subdirectory(tests/fuzz EXCLUDE_FROM_ALL)
endif()
