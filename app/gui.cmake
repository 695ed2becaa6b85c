# The desktop face. Everything but main.cpp is a library, so that the tests can click it.
file(GLOB LOOM_RESOURCE_FILES CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/icons/*.svg)

# loom_moc(TARGET SOURCE OUTPUT [OPTION...]): runs moc without include paths. AUTOMOC has it read Qt's headers for each file, which
# takes a minute in all, and our classes use no macro from them that moc does not know by itself.
function(loom_moc target source output)
  add_custom_command(OUTPUT ${output} COMMAND Qt6::moc --no-notes ${ARGN} ${source} -o ${output} DEPENDS ${source} VERBATIM)
  target_sources(${target} PRIVATE ${output})
endfunction()

if(LOOM_QCUSTOMPLOT_SOURCES)
  loom_find_sources(LOOM_QCUSTOMPLOT_SOURCES qcustomplot.cpp)
  add_library(loom_qcustomplot STATIC ${LOOM_QCUSTOMPLOT_SOURCES}/qcustomplot.cpp ${LOOM_QCUSTOMPLOT_SOURCES}/qcustomplot.h)
  set_target_properties(loom_qcustomplot PROPERTIES AUTOMOC ON COMPILE_OPTIONS "-w;-O1")
  target_include_directories(loom_qcustomplot SYSTEM PUBLIC ${LOOM_QCUSTOMPLOT_SOURCES})
  target_link_libraries(loom_qcustomplot PUBLIC Qt6::Widgets Qt6::PrintSupport)
  set(qcustomplot loom_qcustomplot)
elseif(QCustomPlotQt6_FOUND)
  set(qcustomplot QCustomPlotQt6::QCustomPlotQt6)
else()
  add_library(loom_qcustomplot INTERFACE)
  target_include_directories(loom_qcustomplot SYSTEM INTERFACE ${LOOM_QCUSTOMPLOT_QT6_INCLUDE})
  target_link_libraries(loom_qcustomplot INTERFACE ${LOOM_QCUSTOMPLOT_QT6} Qt6::PrintSupport)
  set(qcustomplot loom_qcustomplot)
endif()

loom_take(bootstrap LOOM_APP_SOURCES ^app/features/bootstrap/)
set(meta_objects_of_loom_gui_shared ${CMAKE_CURRENT_BINARY_DIR}/meta_objects.cpp)
set(meta_objects_of_loom_gui ${CMAKE_CURRENT_BINARY_DIR}/features/meta_objects.cpp)
loom_add_library(loom_gui Feature ${LOOM_APP_SOURCES} ${meta_objects_of_loom_gui_shared} ${meta_objects_of_loom_gui})
foreach(target loom_gui_shared loom_gui)
  get_target_property(headers ${target} SOURCES)
  list(FILTER headers INCLUDE REGEX "\\.h$")
  cmake_path(GET meta_objects_of_${target} PARENT_PATH folder)
  set(meta_objects "")
  foreach(header ${headers})
    file(RELATIVE_PATH path ${PROJECT_SOURCE_DIR} ${header})
    string(MAKE_C_IDENTIFIER ${path} name)
    loom_moc(${target} ${header} ${folder}/${name}.moc -f ${path})
    string(APPEND meta_objects "#include \"${name}.moc\"\n")
  endforeach()
  file(CONFIGURE OUTPUT ${meta_objects_of_${target}} CONTENT "${meta_objects}" @ONLY)
  target_link_libraries(${target} PUBLIC loom_options Qt6::Widgets Qt6::Svg Qt6::Concurrent ${qcustomplot}
                        INTERFACE $<TARGET_OBJECTS:loom_gui_resources>)
  if(NOT LOOM_LARGE_UNITS)  # a few large units read Qt's headers faster than they are precompiled
    loom_precompile_headers(${target} <QtWidgets> <app/session/studio/studio.h>)
  endif()
endforeach()
target_link_libraries(loom_gui INTERFACE loom_course)
loom_link_hot_first(loom_gui INTERFACE loom_gui_shared loom_gui loom_course_shared loom_course)

add_library(loom_gui_resources OBJECT)
target_link_libraries(loom_gui_resources PRIVATE Qt6::Core)
qt_add_resources(loom_gui_resources loom_icons PREFIX "/" BASE ${PROJECT_SOURCE_DIR}/resources FILES ${LOOM_RESOURCE_FILES})
# The first window is never empty, not even where only the program was copied to; scripts are what new ones start from.
file(GLOB LOOM_EXAMPLE_FILES CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/examples/*/scenario.json
     ${PROJECT_SOURCE_DIR}/examples/gallery/*/scenario.json
     ${PROJECT_SOURCE_DIR}/examples/*/*.lua
     ${PROJECT_SOURCE_DIR}/examples/*/README*.md)
if(LOOM_EXAMPLE_FILES)
  qt_add_resources(loom_gui_resources loom_examples PREFIX "/" BASE ${PROJECT_SOURCE_DIR} FILES ${LOOM_EXAMPLE_FILES})
endif()
# English has a file for its plural forms only. `ninja update_translations` reads the sources again.
set(LOOM_TRANSLATIONS ${PROJECT_SOURCE_DIR}/resources/translations/clusterloom_zh_CN.ts
                      ${PROJECT_SOURCE_DIR}/resources/translations/clusterloom_en.ts)
list(GET LOOM_TRANSLATIONS 0 chinese)
qt_add_lupdate(loom_gui TS_FILES ${chinese} SOURCES ${LOOM_APP_SOURCES} ${bootstrap} OPTIONS -locations none -no-obsolete)
qt_add_lrelease(loom_gui_resources TS_FILES ${LOOM_TRANSLATIONS}
                QM_FILES_OUTPUT_VARIABLE LOOM_QM_FILES)
qt_add_resources(loom_gui_resources loom_translations PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${LOOM_QM_FILES})

add_executable(clusterloom-gui ${CMAKE_CURRENT_SOURCE_DIR}/window/entry_point.cpp)
target_link_libraries(clusterloom-gui PRIVATE loom_gui loom_version)
add_executable(clusterloom-gui-minimal ${bootstrap})
loom_unite(clusterloom-gui-minimal)
target_sources(clusterloom-gui-minimal PRIVATE window/entry_point.cpp)
loom_list_features(clusterloom-gui-minimal ROWS Feature FEATURES bootstrap)
target_link_libraries(clusterloom-gui-minimal PRIVATE loom_gui_shared loom_minimal)
