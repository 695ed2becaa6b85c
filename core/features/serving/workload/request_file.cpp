#include "core/features/serving/workload/request_file.h"

#include <algorithm>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/features/serving/workload/request_formats.h"
#include "core/io/text/place.h"

namespace loom {

namespace {

Status keepAnsweredInOrder(RequestFile& file) {
    ServingJob& job = file.job;
    const std::vector<ServingRequest> requests = std::exchange(job.requests, {});
    const std::vector<RecordedLatency> recorded = std::exchange(job.recorded, {});
    std::vector<std::uint32_t> cached = std::exchange(file.cachedTokens, {});
    cached.resize(requests.size());
    std::vector<std::size_t> order;
    bool isMeasured = false;
    for (std::size_t i = 0; i < requests.size(); ++i) {
        if (requests[i].promptTokens == 0 || requests[i].outputTokens == 0) continue;
        order.push_back(i);
        isMeasured = isMeasured || recorded[i].firstToken > 0 || recorded[i].endToEnd > 0;
    }
    if (order.empty()) return failure("the file has no request that was answered");
    if (order.size() < requests.size()) file.warnings.push_back(Message(kUnansweredRequests, {requests.size() - order.size()}));
    const auto isEarlier = [&](std::size_t a, std::size_t b) { return requests[a].arrival < requests[b].arrival; };
    if (!std::is_sorted(order.begin(), order.end(), isEarlier)) stableSort(order, isEarlier);
    for (const std::size_t i : order) {
        job.requests.push_back(requests[i]);
        job.requests.back().arrival -= requests[order.front()].arrival;
        file.cachedTokens.push_back(cached[i]);
        if (isMeasured) job.recorded.push_back(recorded[i]);
    }
    return Done{};
}

}  // namespace

std::string withoutPythonNumbers(std::string_view written) {
    std::string text(written);
    for (const auto& [word, instead] : {std::pair<std::string_view, const char*>("Infinity", "0       "), {"NaN", "{} "}})
        for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at))
            text.replace(at, word.size(), instead);
    return text;
}

Status eachJsonObject(std::string_view text, FunctionRef<bool(const JsonValue&, std::size_t)> take) {
    const std::string valid = withoutPythonNumbers(text);
    JsonPicker picker(64);
    std::size_t line = 1, counted = 0;
    for (std::size_t at = 0; (at = valid.find_first_not_of(" \t\r\n[],", at)) != std::string::npos; at += picker.end()) {
        for (; counted < at; ++counted) line += valid[counted] == '\n' ? 1 : 0;
        const JsonPicker::Outcome outcome = picker.read(std::string_view(valid).substr(at), true);
        if (outcome == JsonPicker::Outcome::wrong) return failureAt(placeOf(valid, at + picker.end()), picker.cause());
        if (outcome == JsonPicker::Outcome::early || picker.value().kind() != JsonKind::object)
            return failureAt(placeOf(valid, at), "a complete JSON object is expected here");
        if (!take(picker.value(), line)) break;
    }
    return Done{};
}

bool isRequestFile(std::string_view beginning) {
    return benchmarkFormatOf(beginning.substr(0, 1 << 18)) != BenchmarkFormat::none ||
           isRequestTable(beginning.substr(0, 1 << 16));
}

Result<RequestFile> parseRequestFile(std::string_view text, const RequestFileOptions& options) {
    RequestFile file;
    // A printed result may stand behind a long log.
    BenchmarkFormat format = benchmarkFormatOf(text.substr(0, 1 << 24));
    if (format != BenchmarkFormat::saved && format != BenchmarkFormat::aiPerf && isRequestTable(text.substr(0, 1 << 16)))
        format = BenchmarkFormat::none;
    const bool isBenchmark = format != BenchmarkFormat::none;
    if (isBenchmark && !options.only.empty()) file.warnings.push_back(Message("'%1' has no effect on these requests", {"only"}));
    if (options.result && !isBenchmark) return failure("'result' chooses among benchmark results, and this file is a trace");
    Status read = isBenchmark ? readBenchmarkResult(text, format, options, file) : readRequestTable(text, options, file);
    if (read) read = keepAnsweredInOrder(file);
    if (!read) return read.error();
    if (options.linksCachedTokens && !options.usesFormerRules && file.job.prefixIds.empty()) linkCachedPrefixes(file);
    return file;
}

Status readEngineFile(std::string_view text, RequestFile& file) {
    return eachJsonObject(text, [&](const JsonValue& meta, std::size_t /*line*/) {
        for (const char* part : {"engine_kwargs", "kv_cache", "hardware"}) readEngineSettings(meta[part], file);
        return false;
    });
}

Status readSummaryFile(std::string_view text, RequestFile& file) {
    const Result<RequestFile> summary = parseRequestFile(text, {});
    if (!summary) return summary.error();
    file.job.engine.model = summary->job.engine.model;
    file.gpu = summary->gpu;
    for (const Message& warning : summary->warnings)
        if (file.job.prefixIds.empty() && warning == Message(kUnreadRequestKey, {"prefix_prompt"}))
            file.warnings.push_back(warning);
    if (summary->rate != 0.0) return Done{};
    file.job.concurrency = summary->job.concurrency;
    file.rate = 0;
    file.hasArrivals = false;
    return Done{};
}

}  // namespace loom
