# Lessons: read, played, checked and printed. No Qt.
file(GLOB LOOM_COURSE_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*/*.cpp)
add_library(loom_course STATIC ${LOOM_COURSE_SOURCES})
target_link_libraries(loom_course PUBLIC loom_real PRIVATE loom_options)
loom_precompile(loom_course)
loom_unite(loom_course)
