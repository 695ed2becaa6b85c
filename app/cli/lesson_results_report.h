// What `lesson results` prints.
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "course/play/class_results.h"

namespace loom::cli {

// For each lesson a table of its questions and, unless `questionsOnly`, one of its students.
void printClassResults(const ClassResults& results, bool questionsOnly);
nlohmann::ordered_json classResultsJson(const ClassResults& results);
// One table for all lessons, with a row a student or a row a question. No cell is a formula to a spreadsheet.
std::string classResultsCsv(const ClassResults& results, bool questionsOnly);

}  // namespace loom::cli
