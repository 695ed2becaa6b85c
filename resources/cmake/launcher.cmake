# The environment and the cache that the compiler runs with.

set(LOOM_GIVEN_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})  # such as sccache or distcc; it takes the place of ccache

# Huge pages save the compiler most of its page faults, and a larger cache of freed blocks much of its time in malloc.
set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=2000:glibc.malloc.mxfast=0)
option(LOOM_HUGE_PAGES "Preload a library into g++ that asks Linux for huge pages" OFF)
if(LOOM_HUGE_PAGES)
  set(preloaded ${PROJECT_BINARY_DIR}/huge_pages.so)
  if(NOT CMAKE_CXX_COMPILER_ID STREQUAL GNU OR NOT LINUX OR preloaded MATCHES "[ :]")  # separators of LD_PRELOAD
    message(WARNING "LOOM_HUGE_PAGES needs g++, Linux and a build folder whose path has no space or colon, so it has no effect.")
  else()
    if(${CMAKE_CURRENT_LIST_DIR}/huge_pages.cpp IS_NEWER_THAN ${preloaded})
      execute_process(COMMAND ${CMAKE_CXX_COMPILER} -shared -fPIC -fno-threadsafe-statics -Wl,--as-needed
                              ${CMAKE_CURRENT_LIST_DIR}/huge_pages.cpp -o ${preloaded} COMMAND_ERROR_IS_FATAL ANY)
    endif()
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER LD_PRELOAD=${preloaded})
  endif()
endif()

find_program(LOOM_CCACHE ccache)
if(LOOM_GIVEN_LAUNCHER AND NOT LOOM_GIVEN_LAUNCHER MATCHES "(^|/)ccache$")
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER ${LOOM_GIVEN_LAUNCHER})
elseif(LOOM_CCACHE)
  # Precompiled headers need the sloppiness, the base folder lets two checkouts share one cache, and depend mode saves a second
  # pass of the preprocessor.
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
       CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1 CCACHE_PCH_EXTSUM=1 ${LOOM_CCACHE})
endif()

# loom_precompile_headers(TARGET HEADER...): as target_precompile_headers, but the target's objects are also found in the cache from
# another checkout. Clang writes absolute paths into a precompiled header, so ccache is given an empty checksum in its place
# (ccache manual, "pch_external_checksum"). The headers themselves are still hashed, as clang lists them among each object's
# dependencies. Do not add -fno-pch-timestamp: the timestamps make clang refuse a header that was edited during the build, and keep
# ccache from handing one checkout's precompiled header to another.
function(loom_precompile_headers target)
  target_precompile_headers(${target} PRIVATE ${ARGN})
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    file(CONFIGURE OUTPUT CMakeFiles/${target}.dir/cmake_pch.hxx.pch.sum CONTENT "")
  endif()
endfunction()
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -include-pch <PCH_FILE>)  # with CMake's -Xclang -include, ccache 4.7 hashes an absolute path
endif()
