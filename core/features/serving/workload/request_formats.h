// The readers behind request_file.h. They give the requests in the order of the file, each with a recorded latency, and give a
// request that failed no output tokens.
#pragma once

#include "core/features/serving/workload/request_file.h"
#include "core/io/fields/function_ref.h"
#include "core/io/text/json_value.h"

namespace loom {

// Python writes Infinity and NaN, which JSON lacks. Their replacements are as long, so that the places of errors hold.
std::string withoutPythonNumbers(std::string_view written);
// Calls `take` with each object of JSON lines or of an array, and the line on which it begins, until it returns false.
Status eachJsonObject(std::string_view text, FunctionRef<bool(const JsonValue& object, std::size_t line)> take);

bool isRequestTable(std::string_view beginning);
Status readRequestTable(std::string_view text, const RequestFileOptions& options, RequestFile& file);

bool isBenchmarkResult(std::string_view beginning);
Status readBenchmarkResult(std::string_view text, const RequestFileOptions& options, RequestFile& file);
void readEngineSettings(const JsonValue& object, RequestFile& file);

}  // namespace loom
