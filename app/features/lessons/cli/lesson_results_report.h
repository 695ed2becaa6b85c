// What `lesson results` prints.
#pragma once

#include <string>

#include "app/features/lessons/course/play/class_results.h"
#include "core/io/report/report.h"

namespace loom::cli {

// For each lesson a table of its questions and, unless `questionsOnly`, one of its students.
Report classResultsReport(const ClassResults& results, bool questionsOnly);
// One table for all lessons, with one row per student or per question. No cell is a formula to a spreadsheet.
std::string classResultsCsv(const ClassResults& results, bool questionsOnly);

}  // namespace loom::cli
