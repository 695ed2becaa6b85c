# Unity builds (LOOM_UNITY). Most of a build's time goes into templates that every file instantiates and optimises again, so the
# files of a folder are compiled together, and only folders with inner loops are optimised in full. CMake's UNITY_BUILD offers
# neither options for single units nor an order of them.

# Large units, for releases and sanitizers: each of these with its subfolders, and all other folders of a target; optimised and cold
# files stay apart. Other builds take at most 32 files of one folder, so that a change is rebuilt in under a minute.
set(LOOM_UNIT_FOLDERS "^(app/(cli|rooms|session|views)|core/(export|import|lua|platform|programs|runfile|scenario|schedule|systems|trace)|sim/(real|systems))")

# Inside another project, and in other build types, every file gets the flags of the build type.
if(LOOM_UNITY AND PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Release)
  set(LOOM_HOT_LEVEL -O3)
  set(LOOM_COLD_LEVEL -O1 CACHE STRING "How far the folders without inner loops are optimised")
  set(LOOM_HOT_FOLDERS "^(core|sim)|^app/views/(canvas|cluster|dag|timecanvas|timeline|topology)$")
  set(LOOM_COLD_FOLDERS core/laws core/lua core/measures core/prediction core/remote core/runfile core/scenario
                        core/systems/dask core/systems/data_parallel core/systems/mapreduce core/systems/megatron core/systems/ray
                        core/systems/spark core/tournament core/training
                        sim/adversary sim/api sim/calibrate sim/explain sim/farm sim/plan sim/plan/training sim/remedy
                        sim/study sim/study/plan)
  set(LOOM_LARGE_UNITS ON)
elseif(LOOM_UNITY AND PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Debug)
  set(LOOM_HOT_LEVEL -O1)
  set(LOOM_COLD_LEVEL -O0)
  set(LOOM_COLD_FOLDERS sim/api sim/study sim/study/plan)
  if(LOOM_SANITIZE)
    set(LOOM_LARGE_UNITS ON)
  endif()
  if(LOOM_SANITIZE STREQUAL thread)
    set(LOOM_HOT_FOLDERS "^(sim/real|core/base|core/record)$")
  elseif(LOOM_FUZZ)
    set(LOOM_HOT_FOLDERS "^core/(base|graph|import|text)$")
  else()
    set(LOOM_HOT_FOLDERS "^sim|^core/(base|collectives|cost|crowd|durability|graph|learning|platform|programs.*|record|schedule|text|trace|vertex)$|^tests/(sim/flow|tidy)$")
  endif()
endif()

# A large unit takes about 2 GB to compile, so memory limits how many run at once.
if(LOOM_LARGE_UNITS)
  cmake_host_system_information(RESULT megabytes QUERY TOTAL_PHYSICAL_MEMORY)
  math(EXPR jobs "(${megabytes} + 1500) / 3000")
  if(jobs LESS 1)
    set(jobs 1)
  endif()
  set_property(GLOBAL APPEND PROPERTY JOB_POOLS large_units=${jobs})
  set(CMAKE_JOB_POOL_COMPILE large_units)
endif()

# loom_precompile(TARGET [HEADER...]): unoptimised units take the standard library precompiled. Optimised ones gain little.
function(loom_precompile target)
  if(LOOM_COLD_LEVEL STREQUAL -O0)
    target_precompile_headers(${target} PRIVATE <algorithm> <cmath> <filesystem> <functional> <map> <memory> <optional> <set> <span>
                              <string> <unordered_map> <variant> <vector> ${ARGN})
  endif()
endfunction()

# loom_unite(TARGET [REGEX...]): compiles the target's files in units. Files that match a REGEX stay apart.
function(loom_unite target)
  if(NOT LOOM_UNITY)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  list(JOIN ARGN "|" apart)
  foreach(source ${sources})
    get_source_file_property(generated ${source} GENERATED)
    if(generated OR NOT source MATCHES "\\.cpp$")
      continue()
    endif()
    file(RELATIVE_PATH path ${PROJECT_SOURCE_DIR} ${source})
    get_filename_component(folder ${path} DIRECTORY)
    set(level cold)
    if(LOOM_HOT_FOLDERS AND folder MATCHES "${LOOM_HOT_FOLDERS}" AND NOT folder IN_LIST LOOM_COLD_FOLDERS)
      set(level optimised)
    endif()
    set(unit ${source})
    if(NOT apart OR NOT path MATCHES "${apart}")
      if(NOT LOOM_LARGE_UNITS)
        string(MAKE_C_IDENTIFIER ${folder} name)
        math(EXPR part "0${${name}_files} / 32")
        math(EXPR ${name}_files "0${${name}_files} + 1")
        string(APPEND name _${part})
      elseif(folder MATCHES "${LOOM_UNIT_FOLDERS}")
        string(MAKE_C_IDENTIFIER ${CMAKE_MATCH_0}_${level} name)
      else()
        set(name ${target}_${level})
      endif()
      list(APPEND names ${name})
      string(APPEND ${name}_text "#include \"${path}\"\n")
      set(unit ${CMAKE_CURRENT_BINARY_DIR}/Unity/${name}.cxx)
      list(APPEND units ${unit})
      set_source_files_properties(${source} PROPERTIES HEADER_FILE_ONLY ON)
    endif()
    if(level STREQUAL "optimised")
      list(APPEND hot ${unit})
      # A precompiled header serves one optimisation level.
      set_source_files_properties(${unit} PROPERTIES COMPILE_OPTIONS ${LOOM_HOT_LEVEL} SKIP_PRECOMPILE_HEADERS ON)
    endif()
  endforeach()
  list(REMOVE_DUPLICATES names)
  foreach(name ${names})
    file(CONFIGURE OUTPUT Unity/${name}.cxx CONTENT "${${name}_text}" @ONLY)
  endforeach()
  list(PREPEND sources ${hot} ${units})
  list(REMOVE_DUPLICATES sources)
  set_target_properties(${target} PROPERTIES SOURCES "${sources}")
  target_compile_options(${target} PRIVATE ${LOOM_COLD_LEVEL})
endfunction()

# loom_link_engine_first(TARGET PRIVATE|INTERFACE): the linker keeps the first copy of a template. TARGET, or what links it, reads
# the engine first, and in it the optimised units first, so that the engine does not run the unoptimised copies of its callers.
function(loom_link_engine_first target scope)
  if(LOOM_COLD_LEVEL)
    target_link_options(${target} ${scope}
                        "LINKER:--whole-archive,$<TARGET_FILE:loom_sim>,$<TARGET_FILE:loom_core>,--no-whole-archive,--gc-sections")
  endif()
endfunction()
