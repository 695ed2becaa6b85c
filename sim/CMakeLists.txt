# What makes time pass: the loop, the simulated world, flows, faults, the coordinator. No Qt.
file(GLOB_RECURSE LOOM_SIM_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
loom_take(LOOM_REAL_SOURCES LOOM_SIM_SOURCES /real/)
find_package(Threads REQUIRED)
find_package(Lua 5.4 REQUIRED)
find_package(nlohmann_json REQUIRED)

loom_add_library(loom_sim SimFeature ${LOOM_SIM_SOURCES})
add_library(clusterloom::sim ALIAS loom_sim)
set_target_properties(loom_sim PROPERTIES EXPORT_NAME sim OUTPUT_NAME clusterloom_sim)
target_link_libraries(loom_sim PUBLIC loom_core)
foreach(target loom_sim_shared loom_sim)
  target_include_directories(${target} SYSTEM PRIVATE ${LUA_INCLUDE_DIR})
  target_link_libraries(${target} PRIVATE Threads::Threads ${CMAKE_DL_LIBS}
                        $<BUILD_INTERFACE:nlohmann_json::nlohmann_json>
                        "$<BUILD_INTERFACE:${LUA_LIBRARIES}>" $<INSTALL_INTERFACE:clusterloom::lua>)
  loom_precompile(${target})
endforeach()
if(NOT LOOM_PROGRAMS)
  return()
endif()

# Real kernels on real threads are for our programs alone: they need OpenCV, and they replace operator new.
# Debian's libopencv-dnn-dev has neither a CMake config nor a pkg-config file.
find_path(LOOM_OPENCV_INCLUDE opencv2/dnn.hpp PATH_SUFFIXES opencv4 REQUIRED)
find_library(LOOM_OPENCV_CORE opencv_core REQUIRED)
find_library(LOOM_OPENCV_IMGPROC opencv_imgproc REQUIRED)
find_library(LOOM_OPENCV_DNN opencv_dnn REQUIRED)
find_path(LOOM_XNNPACK_INCLUDE xnnpack.h REQUIRED)
find_library(LOOM_XNNPACK XNNPACK REQUIRED)
find_path(LOOM_STB_INCLUDE stb_image.h PATH_SUFFIXES stb REQUIRED)

loom_take(apart LOOM_REAL_SOURCES "/(aligned_new|embedded)\\.cpp$")  # one replaces operator new, one has definitions of its own
loom_add_library(loom_real RealFeature ${LOOM_REAL_SOURCES})
target_sources(loom_real_shared PRIVATE ${apart})
set_source_files_properties(${apart} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
target_link_libraries(loom_real PUBLIC loom_sim)
foreach(target loom_real_shared loom_real)
  target_include_directories(${target} SYSTEM PRIVATE ${LOOM_OPENCV_INCLUDE} ${LOOM_XNNPACK_INCLUDE} ${LOOM_STB_INCLUDE})
  target_link_libraries(${target} PRIVATE Threads::Threads ${LOOM_OPENCV_DNN} ${LOOM_OPENCV_IMGPROC} ${LOOM_OPENCV_CORE} ${LOOM_XNNPACK})
  loom_precompile(${target})
endforeach()
loom_link_hot_first(loom_real INTERFACE loom_sim_shared loom_core_shared loom_sim loom_core)

# The demo's network and its labelled images live inside the program.
set(LOOM_EMBEDDED ${PROJECT_SOURCE_DIR}/resources/kernels/digits.onnx ${PROJECT_SOURCE_DIR}/resources/kernels/digits_heldout.bin)
set_source_files_properties(${CMAKE_CURRENT_SOURCE_DIR}/real/kernels/embedded.cpp PROPERTIES
                            COMPILE_DEFINITIONS LOOM_RESOURCES="${PROJECT_SOURCE_DIR}/resources"
                            OBJECT_DEPENDS "${LOOM_EMBEDDED}")
