# One executable of every benchmark here: build/bench/bin/loom_bench --benchmark_filter=...
find_package(benchmark REQUIRED)
file(GLOB LOOM_BENCHES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
list(FILTER LOOM_BENCHES EXCLUDE REGEX "/(gui_[^/]*|simgrid_cases[.]cpp|own_locality[.]cpp)$")
add_executable(loom_bench ${LOOM_BENCHES})
target_link_libraries(loom_bench PRIVATE loom_real loom_options benchmark::benchmark benchmark::benchmark_main)
target_compile_definitions(loom_bench PRIVATE LOOM_BENCH_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

# Task graphs for the comparison with SimGrid; see accuracy.sh.
add_executable(simgrid_cases ${CMAKE_CURRENT_SOURCE_DIR}/simgrid_cases.cpp ${PROJECT_SOURCE_DIR}/tests/support/simgrid_cases.cpp)
target_link_libraries(simgrid_cases PRIVATE loom_core loom_options)

# A scheduler on the public headers, beside its twins in Lua and Python; see python_speed.py.
add_executable(own_locality ${CMAKE_CURRENT_SOURCE_DIR}/own_locality.cpp)
target_link_libraries(own_locality PRIVATE loom_real loom_sim loom_options)

# The desktop's canvases and the whole window, by thread CPU: QT_QPA_PLATFORM=offscreen build/bench/bin/gui_frame_bench
if(LOOM_GUI)
  foreach(bench gui_frame_bench gui_window_bench gui_compare_bench gui_export_bench gui_rooms_bench gui_wait_bench)
    add_executable(${bench} ${CMAKE_CURRENT_SOURCE_DIR}/${bench}.cpp)
    target_link_libraries(${bench} PRIVATE loom_gui Qt6::Test)
  endforeach()
endif()
