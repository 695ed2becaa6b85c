# Lessons: read, played, checked and printed. No Qt.
file(GLOB LOOM_COURSE_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*/*.cpp)
file(GLOB LOOM_LESSON_FILES CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/lessons/[0-9]*.md)
loom_embed(LOOM_COURSE_SOURCES courseFiles ${LOOM_LESSON_FILES} ${PROJECT_SOURCE_DIR}/resources/lessons/course.txt)
find_library(LOOM_MD4C_HTML md4c-html REQUIRED)
add_library(loom_course STATIC ${LOOM_COURSE_SOURCES})
target_link_libraries(loom_course PUBLIC loom_real PRIVATE loom_options ${LOOM_MD4C_HTML})
loom_precompile(loom_course)
loom_unite(loom_course)
