# Installs the library for other CMake projects, which then call find_package(clusterloom).
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(LOOM_PACKAGE_FOLDER ${CMAKE_INSTALL_LIBDIR}/cmake/clusterloom)

install(TARGETS loom_core loom_sim EXPORT clusterloom
        ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT Development
        INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
install(DIRECTORY clusterloom DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT Development FILES_MATCHING PATTERN "*.h")
install(EXPORT clusterloom NAMESPACE clusterloom:: FILE clusterloom-targets.cmake DESTINATION ${LOOM_PACKAGE_FOLDER}
        COMPONENT Development)

write_basic_package_version_file(clusterloom-config-version.cmake VERSION ${PROJECT_VERSION} COMPATIBILITY SameMajorVersion)
configure_file(clusterloom-config.cmake clusterloom-config.cmake @ONLY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/clusterloom-config.cmake ${CMAKE_CURRENT_BINARY_DIR}/clusterloom-config-version.cmake
        DESTINATION ${LOOM_PACKAGE_FOLDER} COMPONENT Development)
