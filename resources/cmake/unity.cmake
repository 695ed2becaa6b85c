# Unity builds (LOOM_UNITY). Most of a build's time goes into templates that every file instantiates and optimises again, so files
# are compiled together in units, and only those with inner loops are optimised in full. units.cmake says which. CMake's
# UNITY_BUILD offers neither options for single units nor an order of them.

set(LOOM_UNIT_FILES 32 CACHE STRING "A unit takes at most so many files of one folder; 0 takes the large units of resources/cmake/units.cmake")

# Inside another project, and in other build types, every file gets the flags of the build type.
if(LOOM_UNITY AND PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Release)
  set(LOOM_HOT_LEVEL -O3)
  set(LOOM_COLD_LEVEL -O1)
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    # g++ compiles -Og faster than -O0, because it inlines the smallest functions and never emits them. With a wider limit of
    # "smallest" it emits a quarter fewer functions. Its search for uninitialised values errs at this level.
    set(LOOM_COLD_LEVEL -Og -ftree-sra --param=early-inlining-insns=30 -Wno-maybe-uninitialized)
    # These passes take a twentieth of the time and only polish single instructions.
    list(APPEND LOOM_COLD_LEVEL -fno-forward-propagate -fno-cprop-registers -fno-shrink-wrap -fno-dce -fno-tree-fre -fno-tree-sink
         -fno-tree-slsr -fno-tree-copy-prop -fno-ipa-reference -fno-reorder-blocks -fira-algorithm=priority -fno-strict-aliasing
         -fno-ipa-pure-const -fno-guess-branch-probability)
    # These passes take a sixth of the time of -O3, and no benchmark gains from them.
    list(APPEND LOOM_HOT_LEVEL -fno-schedule-insns2 -fno-ipa-icf -fno-ipa-cp-clone -fno-ipa-vrp -fno-ipa-bit-cp -fno-gcse -fno-tree-pta
         -fno-gcse-after-reload -fno-rerun-cse-after-loop -fno-split-paths -fno-predictive-commoning -fno-tree-slp-vectorize
         -fno-tree-tail-merge -fno-crossjumping -fno-devirtualize-speculatively)
    # These spare g++ from tracking where the life of each temporary ends, which memory a function touches, and which macro a token
    # came from. Stack frames get larger.
    foreach(level LOOM_HOT_LEVEL LOOM_COLD_LEVEL)
      list(APPEND ${level} -fstack-reuse=none -fno-lifetime-dse -fno-ipa-modref -ftrack-macro-expansion=0)
    endforeach()
    # The window and the tests spend their time in Qt and in the engine, so they add these options, which compile faster still.
    set(LOOM_LESS_OPTIMISED --param=early-inlining-insns=6 -fno-ipa-profile -fno-tree-ccp -fno-tree-forwprop)
  endif()
elseif(LOOM_UNITY AND PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL MinSizeRel)
  set(LOOM_HOT_LEVEL -Os)
  set(LOOM_COLD_LEVEL -Oz)
elseif(LOOM_UNITY AND PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Debug)
  set(LOOM_HOT_LEVEL -O1)
  set(LOOM_COLD_LEVEL -O0)
endif()

# loom_unit(NAME [HOT] PATTERN...): the files of one large unit. A pattern is a folder, or a glob of files without ".cpp", and may
# hold one {a,b}. The first unit that names a file gets it. A pattern that matches nothing is an error, so that a renamed file does
# not lose its optimisation unnoticed.
function(loom_unit name)
  cmake_parse_arguments(PARSE_ARGV 1 unit HOT "" "")
  if(unit_HOT)
    string(APPEND name _hot)
  endif()
  foreach(argument ${unit_UNPARSED_ARGUMENTS})
    set(expanded ${argument})
    if(argument MATCHES "(.*){(.*)}(.*)")
      string(REPLACE "," ";" expanded ${CMAKE_MATCH_2})
      list(TRANSFORM expanded REPLACE ".+" "${CMAKE_MATCH_1}\\0${CMAKE_MATCH_3}")
    endif()
    list(APPEND patterns ${expanded})
  endforeach()
  foreach(pattern ${patterns})
    if(IS_DIRECTORY ${PROJECT_SOURCE_DIR}/${pattern})
      file(GLOB_RECURSE paths RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/${pattern}/*.cpp)
    else()
      file(GLOB paths RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/${pattern}.cpp)
    endif()
    if(NOT paths)
      message(FATAL_ERROR "resources/cmake/units.cmake names ${pattern}, which matches no file")
    endif()
    foreach(path ${paths})
      if(NOT DEFINED LOOM_UNIT_OF_${path})
        set(LOOM_UNIT_OF_${path} ${name} PARENT_SCOPE)
      endif()
    endforeach()
  endforeach()
endfunction()
include(${CMAKE_CURRENT_LIST_DIR}/units.cmake)

# A large unit takes up to 3 GB to compile, so the memory of the machine or of its container limits how many run at once.
if(LOOM_UNITY AND LOOM_UNIT_FILES EQUAL 0)
  set(LOOM_LARGE_UNITS ON)
  cmake_host_system_information(RESULT megabytes QUERY TOTAL_PHYSICAL_MEMORY)
  file(GLOB limit_file /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes)  # cgroup v2 or v1
  if(limit_file)
    file(STRINGS ${limit_file} limit REGEX "^[0-9]+$")
    math(EXPR limit "0${limit} / 1048576")
    if(limit GREATER 0 AND limit LESS megabytes)
      set(megabytes ${limit})
    endif()
  endif()
  math(EXPR jobs "(${megabytes} - 1000) / 3000")
  if(jobs LESS 1)
    set(jobs 1)
  endif()
  if(megabytes LESS 5000 AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    # g++ then collects its garbage more often. It is slower, but needs 2.4 GB and so leaves room for a desktop.
    target_compile_options(loom_options INTERFACE --param=ggc-min-heapsize=1048576 --param=ggc-min-expand=20)
  endif()
  set_property(GLOBAL APPEND PROPERTY JOB_POOLS large_units=${jobs})
  set(CMAKE_JOB_POOL_COMPILE large_units)
endif()

# loom_precompile(TARGET): its cold units take the standard library and the model's common headers precompiled. All such targets
# share one copy, so they are compiled with the same options.
function(loom_precompile target)
  loom_shareable(${target})
  if(NOT LOOM_COLD_LEVEL)
    return()
  endif()
  if(NOT TARGET loom_headers)
    file(CONFIGURE OUTPUT headers.cpp CONTENT "")
    add_library(loom_headers OBJECT ${CMAKE_CURRENT_BINARY_DIR}/headers.cpp)
    target_link_libraries(loom_headers PRIVATE loom_options)
    target_compile_options(loom_headers PRIVATE ${LOOM_COLD_LEVEL})
    loom_shareable(loom_headers)
    loom_precompile_headers(loom_headers <algorithm> <charconv> <cmath> <deque> <filesystem> <numeric> <set> <unordered_map>
                            <core/results/trace/metrics/metrics.h> <core/results/trace/run.h> <core/schedule/scheduler.h> <core/systems/system.h>
                            <core/workloads/system_job.h> <core/model/graph/graph_builder.h>)
  endif()
  target_precompile_headers(${target} REUSE_FROM loom_headers)
endfunction()

# loom_unite(TARGET): compiles the files that the target has now in units. Generated ones get the flags of the build type.
function(loom_unite target)
  if(NOT LOOM_UNITY)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  set(names "")
  foreach(source ${sources})
    if(source MATCHES "^\\$<")
      continue()
    endif()
    get_source_file_property(generated ${source} GENERATED)
    file(RELATIVE_PATH path ${PROJECT_SOURCE_DIR} ${source})
    if(generated OR NOT path MATCHES "\\.cpp$")
      set_source_files_properties(${source} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
      continue()
    endif()
    set(name ${LOOM_UNIT_OF_${path}})
    if(NOT LOOM_LARGE_UNITS)
      string(REGEX MATCH "_hot$" hot "${name}")
      get_filename_component(folder ${path} DIRECTORY)
      string(MAKE_C_IDENTIFIER ${folder} name)
      math(EXPR part "0${${name}${hot}_files} / ${LOOM_UNIT_FILES}")
      math(EXPR ${name}${hot}_files "0${${name}${hot}_files} + 1")
      string(APPEND name _${part}${hot})
    elseif(NOT name)
      set(name ${target})
    endif()
    list(APPEND names ${name})
    string(APPEND ${name}_text "#include \"${path}\"\n")
    set_source_files_properties(${source} PROPERTIES HEADER_FILE_ONLY ON)
  endforeach()
  list(REMOVE_DUPLICATES names)
  foreach(name ${names})
    set(unit ${CMAKE_CURRENT_BINARY_DIR}/Unity/${name}.cxx)
    get_source_file_property(taken ${unit} LOOM_TAKEN)
    if(taken)  # by another target with files in the same folder
      set(unit ${CMAKE_CURRENT_BINARY_DIR}/Unity/${target}_${name}.cxx)
    endif()
    set_source_files_properties(${unit} PROPERTIES LOOM_TAKEN ON)
    file(CONFIGURE OUTPUT ${unit} CONTENT "${${name}_text}" @ONLY)
    if(name MATCHES "_hot$" AND LOOM_HOT_LEVEL)
      # A precompiled header serves one optimisation level.
      set_source_files_properties(${unit} PROPERTIES COMPILE_OPTIONS "${LOOM_HOT_LEVEL}" SKIP_PRECOMPILE_HEADERS ON)
      list(APPEND hot_units ${unit})
    else()
      set_source_files_properties(${unit} PROPERTIES COMPILE_OPTIONS "${LOOM_COLD_LEVEL}")
      list(APPEND cold_units ${unit})
    endif()
  endforeach()
  set_target_properties(${target} PROPERTIES SOURCES "${hot_units};${cold_units};${sources}")
endfunction()

# loom_link_hot_first(TARGET PRIVATE|INTERFACE LIBRARY...): the linker keeps the first copy of a template. TARGET, or what links it,
# reads the hot units of the libraries before anything else, so that inner loops do not call the copies of cold units.
function(loom_link_hot_first target scope)
  if(LOOM_HOT_LEVEL)
    foreach(library ${ARGN})
      target_link_options(${target} ${scope} "$<FILTER:$<TARGET_OBJECTS:${library}>,INCLUDE,_hot\\.cxx>")
    endforeach()
  endif()
endfunction()
