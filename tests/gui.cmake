# Real clicks, offscreen. Every tests/app/*/test_*.cpp is one Qt Test class of the program test_app. They are the longest tests, so
# they have a COST and begin first.
# Qt's other definitions hold the checkout's path for QFINDTESTDATA, and would keep another checkout from using the compiler cache.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)
file(GLOB LOOM_GUI_TESTS CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/app/*/test_*.cpp)
add_executable(test_app ${CMAKE_CURRENT_SOURCE_DIR}/app/support/qt_test.cpp ${LOOM_GUI_TESTS})
target_include_directories(test_app PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(test_app PRIVATE loom_gui loom_test_paths Qt6::Test)
loom_unite(test_app)
if(NOT LOOM_LARGE_UNITS)
  loom_precompile_headers(test_app <QtWidgets> <QtTest> <app/session/studio/studio.h>)
endif()
add_dependencies(test_app clusterloom clusterloom-gui)

set(annotations ${CMAKE_CURRENT_SOURCE_DIR}/app/support/qt_thread_annotations.cpp)
add_library(qt_thread_annotations OBJECT EXCLUDE_FROM_ALL ${annotations})  # clang-tidy needs the compile command in every build
target_link_libraries(qt_thread_annotations PRIVATE Qt6::Core loom_options)
if(LOOM_SANITIZE STREQUAL thread)
  # Each line that begins with LOOM_WRAP(symbol, becomes an option --wrap=symbol.
  file(STRINGS ${annotations} wrapped REGEX "^LOOM_WRAP")
  list(TRANSFORM wrapped REPLACE "^LOOM_WRAP.([^,]*),.*" "LINKER:--wrap=\\1")
  target_link_options(qt_thread_annotations INTERFACE ${wrapped})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${annotations})
  target_link_libraries(test_app PRIVATE qt_thread_annotations)
  target_link_libraries(clusterloom-gui PRIVATE qt_thread_annotations)
endif()

foreach(source ${LOOM_GUI_TESTS})
  get_filename_component(name ${source} NAME_WE)
  loom_moc(test_app ${source} ${CMAKE_CURRENT_BINARY_DIR}/${name}.moc -i)
  add_test(NAME "app: ${name}" COMMAND test_app ${name})
  set_tests_properties("app: ${name}" PROPERTIES ENVIRONMENT "QT_QPA_PLATFORM=offscreen" COST 1)
endforeach()

add_test(NAME "app: test_readability at 150 %" COMMAND test_app test_readability)
set_tests_properties("app: test_readability at 150 %" PROPERTIES ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QT_SCALE_FACTOR=1.5" COST 1)
