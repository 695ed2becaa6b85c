#pragma once

#include "app/cli/commands.h"

namespace loom::cli {

DeclareCommand declareLesson, declareLessonList, declareLessonNew, declareLessonCheck, declareLessonFill, declareLessonPrint,
    declareLessonExport, declareLessonResults;

}  // namespace loom::cli
