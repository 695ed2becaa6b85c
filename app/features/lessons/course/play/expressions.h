// The expressions of a lesson, computed over its runs. Errors have a cause only.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/features/lessons/course/play/lesson_run.h"
#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {

struct ExpressionScope {
    const LessonRuns* runs = nullptr;
    const ShownLessonRun* shown = nullptr;  // the student's run, which `until` may read
    // May be null. Sees each number that is read, and returns the one to compute with. `run` is empty for a formula.
    Function<double(const std::string& run, const std::string& name, const LessonMeasure& measure)> read{};
};

Result<bool> conditionHolds(const std::string& code, const ExpressionScope& scope);
// Evaluates to a finite number, whose unit is derived from the metrics in the expression.
Result<LessonMeasure> numberOf(const std::string& code, const LessonRuns& runs, const ShownLessonRun* inWindow = nullptr);

// A global name in an expression, and the member after its dot, if any.
struct NameUse {
    std::string name{}, member{};
};
std::vector<NameUse> namesIn(std::string_view code);

// Whether the expression uses something of a real run that differs from computer to computer.
bool differsByComputer(std::string_view code, const LessonRuns& runs);

// Removes all spaces outside quotes, so that expressions can be compared.
std::string withoutBlanks(std::string_view code);

// Errors name the nearest known name.
Result<TaskId> lessonTask(const Run& run, const std::string& name);

}  // namespace loom
