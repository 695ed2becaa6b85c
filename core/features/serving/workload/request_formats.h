// The readers behind request_file.h. They give the requests in the order of the file, each with a recorded latency, and give a
// request that failed no output tokens.
#pragma once

#include "core/features/serving/workload/request_file.h"
#include "core/io/fields/function_ref.h"
#include "core/io/text/json_value.h"

namespace loom {

inline constexpr Text kUnreadRequestKey("'%1' is not read, although it may change the work of the requests");
inline constexpr Text kUnansweredRequests(
    "%1 %plural{request that failed or has no tokens is|requests that failed or have no tokens are}1 left out");

// Python writes Infinity and NaN, which JSON lacks. Their replacements are as long, so that the places of errors hold.
std::string withoutPythonNumbers(std::string_view written);
// Calls `take` with each object of JSON lines or of an array, and the line on which it begins, until it returns false.
Status eachJsonObject(std::string_view text, FunctionRef<bool(const JsonValue& object, std::size_t line)> take);

// The keys of the first JSON record and of its parts. The text may be cut short.
std::vector<std::string> keysOfRequestRecord(std::string_view beginning);
Result<std::string> tableOfRequestRecords(std::string_view text, const RequestFileOptions& options);

// Whether a column that is not read deserves a warning.
bool mayChangeRequestLoad(std::string_view title);
bool isRequestTable(std::string_view beginning);
Status readRequestTable(std::string_view text, const RequestFileOptions& options, RequestFile& file);

// The requests that arrived in an interval, and the sums of their tokens.
struct RequestTotals {
    double begin = 0, seconds = 0;  // without a length, it is the shortest distance between two rows
    double count = 0, prompt = 0, output = 0, cached = 0;
    std::size_t line = 0;
};
Status spreadRequestTotals(std::vector<RequestTotals> rows, const RequestFileOptions& options, RequestFile& file);
// Gives the requests, which must be in order, prefixes that repeat their `cachedTokens`.
void linkCachedPrefixes(RequestFile& file);

enum class BenchmarkFormat : std::uint8_t { none, saved, printed, guideLlm, aiPerf, unreadExport };
BenchmarkFormat benchmarkFormatOf(std::string_view beginning);
// Returns a line of the format `saved` for each result of another format.
Result<std::string> restateBenchmarkReport(std::string_view text, BenchmarkFormat format);
Status readBenchmarkResult(std::string_view text, BenchmarkFormat format, const RequestFileOptions& options, RequestFile& file);
// Whether readEngineSettings() takes the key over or warns of it.
bool isEngineKey(std::string_view key);
void readEngineSettings(const JsonValue& object, RequestFile& file);

}  // namespace loom
