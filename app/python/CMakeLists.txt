# The Python package in BUILD/python, ready for PYTHONPATH: the module clusterloom._native, and links to the files of clusterloom/.

# Unless an interpreter is named, it is the first in PATH that has NumPy and its own headers.
function(loom_python_suits result python)
  execute_process(COMMAND ${python} -c "import numpy, os, sysconfig; os.stat(sysconfig.get_path('include') + '/Python.h')"
                  RESULT_VARIABLE failed OUTPUT_QUIET ERROR_QUIET)
  if(failed)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()
if(NOT Python_EXECUTABLE AND NOT Python_ROOT_DIR)
  find_program(Python_EXECUTABLE python3 VALIDATOR loom_python_suits DOC "The interpreter that the Python module is built for")
endif()

find_package(Python 3.9 QUIET COMPONENTS Interpreter Development.Module)
set(PYBIND11_NOPYTHON ON)  # its headers alone, without its search for Python and its link-time optimisation
find_package(pybind11 2.10 CONFIG QUIET)
find_package(Boost CONFIG QUIET COMPONENTS context)
set(missing "")
if(NOT Python_FOUND)
  list(APPEND missing "Python 3.9 or newer with its headers (python3-dev)")
endif()
if(NOT pybind11_FOUND)
  list(APPEND missing "pybind11 2.10 or newer (pybind11-dev)")
endif()
if(NOT TARGET Boost::context)
  list(APPEND missing "Boost.Context (libboost-context-dev)")
endif()
if(missing)
  list(JOIN missing ", " missing)
  if(NOT LOOM_PYTHON STREQUAL AUTO)
    message(FATAL_ERROR "The Python module needs ${missing}")
  endif()
  message(STATUS "Python module: not built; it needs ${missing}")
  return()
endif()

set(package ${PROJECT_BINARY_DIR}/python/clusterloom)
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
Python_add_library(loom_python MODULE WITH_SOABI ${sources})
set_target_properties(loom_python PROPERTIES OUTPUT_NAME _native LIBRARY_OUTPUT_DIRECTORY ${package} CXX_VISIBILITY_PRESET hidden
                      LINK_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/exports.map)
target_compile_definitions(loom_python PRIVATE LOOM_VERSION="${PROJECT_VERSION}")
if(LOOM_SANITIZE STREQUAL thread)
  target_compile_definitions(loom_python PRIVATE LOOM_THREAD_SANITIZER)
endif()
target_link_libraries(loom_python PRIVATE loom_sim loom_options pybind11::headers Boost::context)
target_link_options(loom_python PRIVATE LINKER:--version-script=${CMAKE_CURRENT_SOURCE_DIR}/exports.map)
target_link_options(loom_python PRIVATE LINKER:--wrap=__cxa_atexit)  # static_objects.cpp says why
if(-O3 IN_LIST LOOM_HOT_LEVEL)
  set(LOOM_COLD_LEVEL -O2)  # every decision of a scheduler in Python passes through here
endif()
loom_shareable(loom_python)
loom_unite(loom_python)
loom_link_hot_first(loom_python PRIVATE loom_sim_shared loom_core_shared loom_sim loom_core)

# Links, so that an edit shows without a build. Those to files that are gone must go.
file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/clusterloom clusterloom/*.py clusterloom/*.pyi
     clusterloom/py.typed)
file(GLOB_RECURSE links ${package}/*.py ${package}/*.pyi)
file(REMOVE ${links} ${package}/bin/clusterloom-gui)
function(loom_python_link original name)
  cmake_path(GET name PARENT_PATH folder)
  file(MAKE_DIRECTORY ${package}/${folder})
  file(CREATE_LINK ${original} ${package}/${name} SYMBOLIC)
endfunction()
foreach(file ${files})
  loom_python_link(${CMAKE_CURRENT_SOURCE_DIR}/clusterloom/${file} ${file})
endforeach()
if(LOOM_PROGRAMS AND LOOM_GUI)
  loom_python_link(${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/clusterloom-gui bin/clusterloom-gui)  # it draws the figures
endif()
message(STATUS "Python module: PYTHONPATH=${PROJECT_BINARY_DIR}/python ${Python_EXECUTABLE}")

# For packaging and tests.
set(LOOM_PYTHON_FILES ${files})
return(PROPAGATE LOOM_PYTHON_FILES Python_EXECUTABLE Python_SOABI Python_VERSION_MINOR)
