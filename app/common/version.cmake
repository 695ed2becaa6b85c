# Writes OUT, the source of programVersion(), when it has changed: cmake -DSOURCE=... -DVERSION=... -DLOSSES=... -DOUT=... -P version.cmake
# Run at every build, so that a new commit is named without configuring again.
set(text ${VERSION})
find_program(GIT git)
# Sources unpacked inside another project's checkout must not be called by its commit.
if(GIT AND EXISTS ${SOURCE}/.git)
  execute_process(COMMAND ${GIT} -C ${SOURCE} rev-parse --short=10 HEAD OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE
                  ERROR_QUIET RESULT_VARIABLE failed)
  if(NOT failed)
    string(APPEND text " (${commit})")
  endif()
endif()
file(WRITE version.txt ${text})  # the engine for browsers carries a copy
list(TRANSFORM LOSSES PREPEND "\\nBuilt without ")
list(JOIN LOSSES "" losses)
file(CONFIGURE OUTPUT ${OUT} @ONLY CONTENT [[
#include "app/common/version.h"

namespace loom {

const char* programVersion() { return "@text@"; }
const char* missingLibraryLines() { return "@losses@"; }

}  // namespace loom
]])
