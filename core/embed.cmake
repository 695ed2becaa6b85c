# loom_embed(SOURCES NAME FILE...) appends to the list SOURCES a source that defines `std::span<const EmbeddedFile> loom::NAME()`.
function(loom_embed sources name)
  set(out ${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp)
  add_custom_command(OUTPUT ${out} COMMAND ${CMAKE_COMMAND} -DNAME=${name} "-DFILES=${ARGN}" -P ${CMAKE_CURRENT_FUNCTION_LIST_FILE}
                     DEPENDS ${ARGN} ${CMAKE_CURRENT_FUNCTION_LIST_FILE} VERBATIM)
  set_source_files_properties(${out} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
  set(${sources} ${${sources}} ${out} PARENT_SCOPE)
endfunction()

if(CMAKE_SCRIPT_MODE_FILE)
  set(rows "")
  foreach(file ${FILES})
    get_filename_component(name ${file} NAME)
    file(READ ${file} text)
    string(APPEND rows "        {\"${name}\", R\"embedded(${text})embedded\"sv},\n")
  endforeach()
  file(WRITE ${NAME}.cpp "#include \"core/base/embedded_file.h\"
#pragma GCC diagnostic ignored \"-Woverlength-strings\"

namespace loom {
std::span<const EmbeddedFile> ${NAME}() {
    using namespace std::string_view_literals;
    static constexpr EmbeddedFile files[]{
${rows}    };
    return files;
}
}
")
endif()
