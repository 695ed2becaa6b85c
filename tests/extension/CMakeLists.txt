# Adds a system as a contributor would: the folders core and sim, and a row in each of the two lists. The programs and the Python module
# are then linked again from their unchanged objects, into extension/ of the build folder.

# loom_add_row(LIST HEADER FIRST_ROW ROW): writes a copy of the source LIST that includes HEADER and has ROW in front.
function(loom_add_row list header first_row row)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${list})
  file(READ ${PROJECT_SOURCE_DIR}/${list} text)
  string(REPLACE "${first_row}" "${row}, ${first_row}" text "${text}")
  cmake_path(GET list FILENAME name)
  file(CONFIGURE OUTPUT ${name} CONTENT "#include \"tests/extension/${header}\"\n${text}" @ONLY)
endfunction()
loom_add_row(core/systems/registry.cpp core/relay_plan.h "mapReduceSystem()" "relaySystem()")
loom_add_row(sim/features/systems/drivers.cpp sim/relay_driver.h "{\"mapreduce\"" "{\"relay\", makeRelayDriver}")

add_library(loom_relay OBJECT ${CMAKE_CURRENT_SOURCE_DIR}/core/relay_plan.cpp ${CMAKE_CURRENT_SOURCE_DIR}/sim/relay_driver.cpp
            ${CMAKE_CURRENT_BINARY_DIR}/registry.cpp ${CMAKE_CURRENT_BINARY_DIR}/drivers.cpp)
target_link_libraries(loom_relay PRIVATE loom_options)
target_compile_options(loom_relay PRIVATE ${LOOM_COLD_LEVEL})
loom_shareable(loom_relay)

set(folder ${PROJECT_BINARY_DIR}/extension)
add_executable(relay_cli $<TARGET_OBJECTS:clusterloom>)
target_link_libraries(relay_cli PRIVATE loom_relay loom_course loom_sim loom_version loom_options)
add_executable(relay_gui $<TARGET_OBJECTS:clusterloom-gui>)
target_link_libraries(relay_gui PRIVATE loom_relay loom_gui loom_version)
add_library(relay_python MODULE $<TARGET_OBJECTS:loom_python>)
find_package(Boost REQUIRED COMPONENTS context)
target_link_libraries(relay_python PRIVATE loom_relay loom_sim loom_options Boost::context)
set_target_properties(relay_cli relay_gui PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${folder})
set_target_properties(relay_python PROPERTIES PREFIX "" OUTPUT_NAME _native LIBRARY_OUTPUT_DIRECTORY ${folder})

add_test(NAME "extension: a new system appears everywhere"
         COMMAND ${LOOM_TEST_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/relay_test.py ${folder})
