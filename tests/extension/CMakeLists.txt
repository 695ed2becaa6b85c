# Adds a feature as a contributor would: a folder in each layer, and its name in the list. The programs and the Python module are then
# linked again from their unchanged objects, into extension/ of the build folder.
set(longer_list FEATURES ${LOOM_FEATURES} relay ROOT ${CMAKE_CURRENT_SOURCE_DIR})

file(GLOB_RECURSE sources CONFIGURE_DEPENDS core/*.cpp sim/*.cpp)
add_library(loom_relay OBJECT ${sources})
target_link_libraries(loom_relay PRIVATE loom_options)
loom_shareable(loom_relay)
loom_unite(loom_relay)
loom_list_features(loom_relay ROWS CoreFeature SimFeature ${longer_list})

set(folder ${PROJECT_BINARY_DIR}/extension)
add_executable(relay_cli)
target_link_libraries(relay_cli PRIVATE loom_relay loom_cli_shared loom_cli)
add_executable(relay_gui $<TARGET_OBJECTS:clusterloom-gui> ${CMAKE_CURRENT_SOURCE_DIR}/app/features/relay/relay_feature.cpp)
target_link_libraries(relay_gui PRIVATE loom_relay loom_gui loom_version)
loom_unite(relay_gui)
loom_list_features(relay_gui ROWS Feature ${longer_list})
add_library(relay_python MODULE $<TARGET_OBJECTS:loom_python>)
find_package(Boost CONFIG REQUIRED COMPONENTS context)
target_link_libraries(relay_python PRIVATE loom_relay loom_sim loom_options Boost::context)
set_target_properties(relay_cli relay_gui PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${folder})
set_target_properties(relay_python PROPERTIES PREFIX "" OUTPUT_NAME _native LIBRARY_OUTPUT_DIRECTORY ${folder})

add_test(NAME "extension: a new feature appears everywhere"
         COMMAND ${LOOM_TEST_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/relay_test.py ${folder})

# Without any feature.
add_test(NAME "extension: the minimal programs" COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/minimal_test.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
add_executable(test_first_start ${CMAKE_CURRENT_SOURCE_DIR}/test_first_start.cpp
               $<FILTER:$<TARGET_OBJECTS:clusterloom-gui-minimal>,EXCLUDE,entry_point>)
target_include_directories(test_first_start PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(test_first_start PRIVATE loom_gui_shared loom_minimal Qt6::Test)
set_target_properties(test_first_start PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${folder}/bin)
loom_unite(test_first_start)
loom_moc(test_first_start ${CMAKE_CURRENT_SOURCE_DIR}/test_first_start.cpp ${CMAKE_CURRENT_BINARY_DIR}/test_first_start.moc -i)
add_test(NAME "extension: the first start" COMMAND test_first_start -platform offscreen)
