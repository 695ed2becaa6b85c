# One executable a room, mirroring the rooms; every .cpp of tests/<room>/ belongs to it.
find_package(GTest REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(SQLite3 REQUIRED)
find_library(LOOM_RAPIDCHECK rapidcheck REQUIRED)  # properties; Debian ships no CMake config for it
include(GoogleTest)

file(GLOB LOOM_TEST_SUPPORT CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/support/*.cpp)
add_library(loom_test_support STATIC ${LOOM_TEST_SUPPORT})
target_link_libraries(loom_test_support PUBLIC loom_real loom_options GTest::gtest GTest::gmock nlohmann_json::nlohmann_json ${LOOM_RAPIDCHECK})
target_compile_definitions(loom_test_support PUBLIC LOOM_SOURCE_DIR="${PROJECT_SOURCE_DIR}" LOOM_BINARY_DIR="${PROJECT_BINARY_DIR}")
target_precompile_headers(loom_test_support PRIVATE <gtest/gtest.h> <gmock/gmock.h> <filesystem> <fstream> <nlohmann/json.hpp>)  # the tests reuse it

# Optimising a test takes far longer than running it ever does (2.5 times the compile time); what it tests is optimised as
# ever.
set(LOOM_TEST_OPTIONS -O0)
target_compile_options(loom_test_support PRIVATE ${LOOM_TEST_OPTIONS})
loom_unite(loom_test_support)

# Properties draw the same cases in every run; RC_PARAMS=seed=N and a test program by hand try others.
# loom_test(core/graph) makes test_core_graph from tests/core/graph/*.cpp, if there are any.
# LOOM_TEST_ROOMS, when set, names the only rooms to build: what a sanitizer has something to find in.
function(loom_test room)
  if(LOOM_TEST_ROOMS AND NOT room IN_LIST LOOM_TEST_ROOMS)
    return()
  endif()
  string(REPLACE "/" "_" name ${room})
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${room}/*.cpp)
  if(NOT sources)
    return()
  endif()
  add_executable(test_${name} ${sources})
  target_link_libraries(test_${name} PRIVATE loom_test_support GTest::gtest_main ${ARGN})
  target_precompile_headers(test_${name} REUSE_FROM loom_test_support)
  target_compile_options(test_${name} PRIVATE ${LOOM_TEST_OPTIONS})
  loom_unite(test_${name})
  if(NOT LOOM_SANITIZE)
    gtest_discover_tests(test_${name} TEST_PREFIX "${room}: " DISCOVERY_MODE PRE_TEST WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
                         PROPERTIES TIMEOUT 300 ENVIRONMENT "RC_PARAMS=seed=1")
    return()
  endif()
  # A sanitizer takes a third of a second to start, most tests a hundredth: two halves of a program instead of each test. What
  # it looks for shows in a quarter of the cases of a property. A case of core/schedule plans with every scheduler.
  set(cases 25)
  if(room STREQUAL core/schedule)
    set(cases 6)
  endif()
  # Swarms run on one thread, and take minutes under the thread sanitizer.
  set(filter *)
  if(LOOM_SANITIZE STREQUAL thread)
    set(filter -*Swarm*)
  endif()
  foreach(half 0 1)
    add_test(NAME "${room}, half ${half}" COMMAND test_${name} --gtest_brief=1 --gtest_filter=${filter}
             WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    set_tests_properties("${room}, half ${half}" PROPERTIES TIMEOUT 900
                         ENVIRONMENT "GTEST_TOTAL_SHARDS=2;GTEST_SHARD_INDEX=${half};RC_PARAMS=seed=1 max_success=${cases}")
  endforeach()
endfunction()

foreach(room base text graph workloads platform cost laws prediction programs programs/raft programs/raft_judge schedule scaling import scenario trace bill
        durability promql dataflow vertex collectives ranks training learning crowd)
  loom_test(core/${room})
endforeach()
foreach(room runfile export)
  loom_test(core/${room} SQLite::SQLite3)  # what people write into saved runs
endforeach()
foreach(room seam virtual programs flow real faults adversary coordinator fleet script session explain simgrid sweep plan swarm remedy storage
        monitoring systems systems/mapreduce systems/spark systems/dask systems/ray systems/pregel systems/gang systems/mpi
        systems/megatron systems/data_parallel systems/crowd crowd processes farm)
  loom_test(sim/${room})
endforeach()
foreach(room play pages)
  loom_test(course/${room} loom_course)
endforeach()
loom_test(include)
loom_test(tidy)
loom_test(cli)
loom_test(examples)
foreach(user cli examples)
  if(TARGET test_${user})
    add_dependencies(test_${user} clusterloom)
  endif()
endforeach()
if(LOOM_GUI)
  include(gui.cmake)
endif()

# The library as another project uses it.
if(NOT LOOM_TEST_ROOMS AND NOT LOOM_SANITIZE)
  add_test(NAME "library: installed" COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/library/build.sh installed ${PROJECT_BINARY_DIR})
  add_test(NAME "library: fetched" COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/library/build.sh fetched)
  set_tests_properties("library: installed" "library: fetched" PROPERTIES TIMEOUT 300)
endif()

if(NOT LOOM_SANITIZE AND NOT LOOM_FUZZ)
  include(python.cmake)
  add_test(NAME "packaging: installed, moved, used, packed"
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/packaging/install.sh ${PROJECT_BINARY_DIR} ${LOOM_TEST_PYTHON})
  set_tests_properties("packaging: installed, moved, used, packed" PROPERTIES TIMEOUT 300)
endif()

# The peer on the same work, small and for correctness only: skipped, with the reason, where SimGrid is not at hand.
if(NOT LOOM_TEST_ROOMS)
  add_test(NAME "bench: peers on small work" COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bench/peers.sh --quick)
  set_tests_properties("bench: peers on small work" PROPERTIES SKIP_REGULAR_EXPRESSION "^skipped: " TIMEOUT 300
                       ENVIRONMENT "CLUSTERLOOM=$<TARGET_FILE:clusterloom>")
endif()
