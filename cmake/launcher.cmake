# The environment and the cache that the compiler runs with.

set(LOOM_GIVEN_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})  # such as sccache or distcc; it takes the place of ccache

# Huge pages save the compiler most of its page faults, and a larger cache of freed blocks much of its time in malloc.
set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=2000:glibc.malloc.mxfast=0)
set(LOOM_HUGE_PAGES ${PROJECT_BINARY_DIR}/huge_pages.so)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND LINUX AND NOT CMAKE_CROSSCOMPILING AND NOT LOOM_HUGE_PAGES MATCHES "[ :]")  # separators of LD_PRELOAD
  if(${CMAKE_CURRENT_LIST_DIR}/huge_pages.cpp IS_NEWER_THAN ${LOOM_HUGE_PAGES})
    execute_process(COMMAND ${CMAKE_CXX_COMPILER} -shared -fPIC -fno-threadsafe-statics -Wl,--as-needed
                            ${CMAKE_CURRENT_LIST_DIR}/huge_pages.cpp -o ${LOOM_HUGE_PAGES} ERROR_QUIET)
  endif()
  if(EXISTS ${LOOM_HUGE_PAGES})
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER LD_PRELOAD=${LOOM_HUGE_PAGES})
  endif()
endif()

find_program(LOOM_CCACHE ccache)
if(LOOM_GIVEN_LAUNCHER AND NOT LOOM_GIVEN_LAUNCHER MATCHES "(^|/)ccache$")
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER ${LOOM_GIVEN_LAUNCHER})
elseif(LOOM_CCACHE)
  # Precompiled headers need the sloppiness, the base folder lets two checkouts share one cache, and depend mode saves a second
  # pass of the preprocessor.
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
       CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1 ${LOOM_CCACHE})
endif()
