# Unity builds (LOOM_UNITY). Most of a build's time goes into templates that every file instantiates and optimises again, so the
# files of a folder are compiled together, and only folders with inner loops are optimised in full. CMake's UNITY_BUILD offers
# neither options for single units nor an order of them.

# Inside another project, and in other build types, every file gets the flags of the build type.
set(LOOM_UNIT_FILES 32)  # keeps the rebuild after a change under a minute
if(LOOM_UNITY AND PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Release)
  set(LOOM_HOT_LEVEL -O3)
  set(LOOM_COLD_LEVEL -O1)
  set(LOOM_HOT_FOLDERS "^(core|sim)|^app/views/(canvas|cluster|dag|timecanvas|timeline|topology)$")
  set(LOOM_COLD_FOLDERS "^core/(api|laws|measures|prediction|tournament)$|^sim/(adversary|api|explain)$")
  set(LOOM_UNIT_FILES 128)
elseif(LOOM_UNITY AND PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Debug)
  set(LOOM_HOT_LEVEL -O1)
  set(LOOM_COLD_LEVEL -O0)
  if(LOOM_SANITIZE STREQUAL thread)
    set(LOOM_HOT_FOLDERS "^(sim/real|core/base|core/record)$")
  elseif(LOOM_FUZZ)
    set(LOOM_HOT_FOLDERS "^core/(base|graph|import|text)$")
  else()
    set(LOOM_HOT_FOLDERS "^sim|^core/(base|cost|graph|platform|programs.*|record|schedule|text|trace)$|^tests/(sim/flow|tidy)$")
  endif()
endif()

# loom_precompile(TARGET [HEADER...]): unoptimised units take the standard library precompiled. Optimised ones gain little.
function(loom_precompile target)
  if(LOOM_COLD_LEVEL STREQUAL -O0)
    target_precompile_headers(${target} PRIVATE <algorithm> <cmath> <filesystem> <functional> <map> <memory> <optional> <set> <span>
                              <string> <unordered_map> <variant> <vector> ${ARGN})
  endif()
endfunction()

# loom_unite(TARGET [REGEX...]): compiles up to LOOM_UNIT_FILES files of a folder as one unit. Files that match a REGEX stay apart.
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
    set(unit ${source})
    if(NOT apart OR NOT path MATCHES "${apart}")
      string(MAKE_C_IDENTIFIER ${folder} name)
      math(EXPR part "0${${name}_files} / ${LOOM_UNIT_FILES}")
      math(EXPR ${name}_files "0${${name}_files} + 1")
      list(APPEND names ${name}_${part})
      string(APPEND ${name}_${part}_text "#include \"${path}\"\n")
      set(unit ${CMAKE_CURRENT_BINARY_DIR}/Unity/${name}_${part}.cxx)
      list(APPEND units ${unit})
      set_source_files_properties(${source} PROPERTIES HEADER_FILE_ONLY ON)
    endif()
    if(LOOM_HOT_FOLDERS AND folder MATCHES "${LOOM_HOT_FOLDERS}" AND NOT (LOOM_COLD_FOLDERS AND folder MATCHES "${LOOM_COLD_FOLDERS}"))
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

# The linker keeps the first copy of a template. Programs that link TARGET read the engine first, and in it the optimised units
# first, so that the engine does not run the unoptimised copies of its callers.
function(loom_link_engine_first target)
  if(LOOM_COLD_LEVEL)
    target_link_options(${target} INTERFACE
                        "LINKER:--whole-archive,$<TARGET_FILE:loom_sim>,$<TARGET_FILE:loom_core>,--no-whole-archive,--gc-sections")
  endif()
endfunction()
