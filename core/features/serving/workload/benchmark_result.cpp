// The keys are those that vllm/benchmarks/serve.py of vLLM and python/sglang/bench_serving.py of SGLang write.
#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/serving/workload/request_formats.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

constexpr std::pair<const char*, const char*> kEngineParameters[]{{"tensor_parallel_size", "tensorParallelSize"},
                                                                  {"tp_size", "tensorParallelSize"},
                                                                  {"data_parallel_size", "dataParallelSize"},
                                                                  {"enable_expert_parallel", "enableExpertParallel"},
                                                                  {"max_num_seqs", "maxNumSeqs"},
                                                                  {"max_running_requests", "maxNumSeqs"},
                                                                  {"max_num_batched_tokens", "maxNumBatchedTokens"},
                                                                  {"chunked_prefill_size", "maxNumBatchedTokens"},
                                                                  {"enable_chunked_prefill", "enableChunkedPrefill"},
                                                                  {"enable_prefix_caching", "enablePrefixCaching"},
                                                                  {"gpu_memory_utilization", "gpuMemoryUtilization"},
                                                                  {"max_cudagraph_capture_size", "maxCudagraphCaptureSize"},
                                                                  {"block_size", "blockSize"},
                                                                  {"num_gpu_blocks", "numGpuBlocks"}};
// Settings that change the latencies and are not modelled.
constexpr std::string_view kUnmodelledEngineKeys =
    " pipeline_parallel_size pp_size dp_size ep_size decode_context_parallel_size enable_dp_attention speculative_config"
    " speculative_model speculative_algorithm disaggregation_mode kv_transfer_config enforce_eager disable_cuda_graph "
    "cpu_offload_gb"
    " enable_lora lora_modules enable_hierarchical_cache kv_cache_memory_bytes mem_fraction_static ";

std::vector<JsonValue> benchmarkList(const JsonValue& list) {
    std::vector<JsonValue> values;
    list.each([&](const JsonValue& value) { values.push_back(value); });
    return values;
}

Status readBenchmarkDetails(const JsonValue& result, RequestFile& file) {
    enum : std::uint8_t { prompts, outputs, starts, firstTokens, gaps, errors, kLists };
    constexpr const char* kKeys[kLists]{"input_lens", "output_lens", "start_times", "ttfts", "itls", "errors"};
    std::vector<JsonValue> lists[kLists];
    for (std::size_t list = 0; list < kLists; ++list) {
        lists[list] = benchmarkList(result[kKeys[list]]);
        if (lists[list].size() != lists[prompts].size() && (list == outputs || !lists[list].empty()))
            return failureAt(kKeys[list], "must have as many values as 'input_lens', %1", {lists[prompts].size()});
        lists[list].resize(lists[prompts].size());
    }
    file.hasArrivals = static_cast<bool>(result[kKeys[starts]].firstElement());
    for (std::size_t i = 0; i < lists[prompts].size(); ++i) {
        ServingRequest& request = file.job.requests.emplace_back();
        RecordedLatency& latency = file.job.recorded.emplace_back();
        const auto place = [&](std::size_t list) { return kKeys[list] + ("[" + std::to_string(i)) + "]"; };
        request.outputTokens = 0;
        if (!lists[errors][i].text().empty()) continue;
        for (const std::size_t list : {prompts, outputs}) {
            const std::uint64_t tokens = wholeNumber(lists[list][i].written()).value_or(kMaxRequestTokens + 1);
            if (tokens > kMaxRequestTokens) return failureAt(place(list), "must be a whole number from 0 to 16777216");
            (list == prompts ? request.promptTokens : request.outputTokens) = static_cast<std::uint32_t>(tokens);
        }
        if (file.hasArrivals && !lists[starts][i].number()) return failureAt(place(starts), "the request has no arrival time");
        request.arrival = lists[starts][i].number().value_or(0);
        latency.firstToken = std::max(0.0, lists[firstTokens][i].number().value_or(0));
        if (!lists[gaps][i] || latency.firstToken == 0) continue;
        latency.endToEnd = latency.firstToken;
        lists[gaps][i].each([&](const JsonValue& gap) { latency.endToEnd += std::max(0.0, gap.number().value_or(0)); });
    }
    result["cached_tokens"].each([&](const JsonValue& tokens) {
        file.cachedTokens.push_back(
            static_cast<std::uint32_t>(std::clamp<double>(tokens.number().value_or(0), 0, kMaxRequestTokens)));
    });
    return Done{};
}

// Divides `total` tokens among the requests. The shares are uniform between `shortest` and 1, and the same under every seed.
void shareOutTokens(double total, double shortest, std::uint32_t ServingRequest::*tokens, ServingJob& job) {
    RandomStream stream(1, Purpose::workload, tokens == &ServingRequest::promptTokens ? 0 : 1);
    std::vector<double> sums{0};
    for (std::size_t i = 0; i < job.requests.size(); ++i) sums.push_back(sums.back() + stream.uniform(shortest, 1));
    const double scale = (total - static_cast<double>(job.requests.size())) / sums.back();
    for (std::size_t i = 0; i < job.requests.size(); ++i)
        job.requests[i].*tokens =
            1 + static_cast<std::uint32_t>(
                    std::min(kMaxRequestTokens - 1.0, std::round(sums[i + 1] * scale) - std::round(sums[i] * scale)));
}

Status readBenchmarkSummary(const JsonValue& result, RequestFile& file) {
    const auto number = [&](const char* key) { return std::max(0.0, result[key].number().value_or(0)); };
    const double count = std::floor(number("completed"));
    if (count < 1 || count > kMaxServingRequests)
        return failureAt("completed", "must be a number of requests from 1 to %1", {kMaxServingRequests});
    ServingJob& job = file.job;
    job.requests.resize(static_cast<std::size_t>(count));
    const bool isUniform = result["dataset_name"].text().starts_with("random") && result["random_range_ratio"];  // SGLang's
    for (const auto& [key, tokens] : {std::pair("total_input_tokens", &ServingRequest::promptTokens),
                                      {"total_output_tokens", &ServingRequest::outputTokens}}) {
        if (number(key) < count || number(key) > count * kMaxRequestTokens)
            return failureAt(key, "must give each request from 1 to %1 tokens", {kMaxRequestTokens});
        shareOutTokens(number(key), isUniform ? std::min(1.0, number("random_range_ratio")) : 1, tokens, job);
    }
    double endToEnd = std::max(number("mean_e2el_ms"), number("mean_e2e_latency_ms"));
    if (endToEnd == 0 && number("mean_tpot_ms") > 0)
        endToEnd = number("mean_ttft_ms") + number("mean_tpot_ms") * (number("total_output_tokens") / count - 1);
    job.recorded.assign(job.requests.size(), {number("mean_ttft_ms") / 1000, endToEnd / 1000});
    job.engine.hasOnlyMeans = true;
    file.hasArrivals = false;
    file.warnings.emplace_back(
        Text("the result is a summary, so only the means of lengths and latencies are known; vLLM saves every request with "
             "--save-detailed, and SGLang with --output-details"));
    return Done{};
}

void warnOfUnmodelledLoad(const JsonValue& result, RequestFile& file) {
    for (const char* key : {"spec_decode_acceptance_length", "accept_length"})
        if (const double tokens = result[key].number().value_or(0); tokens > 1)
            file.warnings.push_back(
                Message("speculative decoding gave %1 tokens a step; it is not modelled, so the recorded latencies are not those "
                        "of the simulated engine",
                        {formatNumber(tokens, 3)}));
    for (const char* key : {"total_input_vision_tokens", "random_prefix_len", "num_prefix_prompts", "prefix_prompt",
                            "usage_prompt_cache_read_tokens", "dataset_name"})
        if (result[key].number().value_or(0) > 0 || result[key].text().find("prefix") != std::string::npos)
            file.warnings.push_back(Message(kUnreadRequestKey, {key}));
}

// Requests that failed took a share of the rate, but hardly any of the server's time.
void discountFailedRequests(const JsonValue& result, RequestFile& file) {
    const auto listed = static_cast<double>(file.job.requests.size());
    const auto answered = static_cast<double>(
        ranges::count_if(file.job.requests, [](const ServingRequest& request) { return request.outputTokens > 0; }));
    const double sent = std::max(
        {1.0, listed,
         std::min(1e9, answered + result["failed"].number().value_or(result["num_prompts"].number().value_or(0) - answered))});
    if (file.rate) *file.rate *= answered / sent;
    if (sent > listed) file.warnings.push_back(Message(kUnansweredRequests, {static_cast<std::size_t>(sent - listed)}));
}

// Little's law gives the mean number of outstanding requests.
void assumeUsersOfResult(double duration, RequestFile& file) {
    double seconds = 0;
    for (const RecordedLatency& latency : file.job.recorded) seconds += latency.endToEnd;
    if (duration <= 0 || seconds == 0) return;
    file.rate = 0;
    file.job.concurrency = static_cast<std::uint32_t>(std::clamp(std::round(seconds / duration), 1.0, 1e6));
    file.warnings.push_back(Message(
        "the result states neither a rate nor a concurrency, so its mean concurrency of %1 is assumed", {file.job.concurrency}));
}

Status readOneBenchmark(const JsonValue& result, bool usesFormerRules, RequestFile& file) {
    if (Status read = result["input_lens"] ? readBenchmarkDetails(result, file) : readBenchmarkSummary(result, file); !read)
        return read;
    const JsonValue server = result["server_info"], rate = result["request_rate"];
    if (!usesFormerRules) file.kvCacheTokens = std::clamp(server["max_total_num_tokens"].number().value_or(0), 0.0, 1e10);
    for (const JsonValue& part : {server["internal_states"].firstElement(), server, result}) readEngineSettings(part, file);
    file.job.concurrency = static_cast<std::uint32_t>(std::clamp(result["max_concurrency"].number().value_or(0), 0.0, 1e6));
    file.rate = rate.text() == "inf" ? 0 : rate.number();
    if (file.rate && *file.rate < 0) file.rate.reset();
    if (const std::optional<double> shape = result["burstiness"].number())
        file.burstiness = *shape > 0 ? std::clamp(*shape, 0.01, 1e6) : 1e6;  // Infinity has become 0
    // In a closed loop the start times are an outcome of the run, not its input.
    if (file.rate == 0.0 && file.job.concurrency > 0) file.hasArrivals = false;
    if (!file.hasArrivals && !result["ramp_up_strategy"].text().empty())
        return failureAt("ramp_up_strategy", "a rising rate can be read only from a result that has 'start_times'");
    warnOfUnmodelledLoad(result, file);
    if (usesFormerRules) return Done{};
    discountFailedRequests(result, file);
    if (!file.hasArrivals && !file.rate && file.job.concurrency == 0)
        assumeUsersOfResult(result["duration"].number().value_or(0), file);
    return Done{};
}

}  // namespace

void readEngineSettings(const JsonValue& object, RequestFile& file) {
    RecordedEngine& engine = file.job.engine;
    for (const auto& [key, parameter] : kEngineParameters) {
        const JsonValue value = object[key];
        const bool isFlag = value.isTrue() || value.kind() == JsonKind::untruth;
        if (isFlag || (isNumber(value.text()) && value.text().front() != '-'))
            engine.settings.set(parameter, std::string(value.written()));
    }
    if (object["kv_cache_dtype"].text().starts_with("fp8")) engine.settings.set("kvCacheDtype", "fp8");
    if (object["disable_radix_cache"].isTrue()) engine.settings.set("enablePrefixCaching", "false");
    for (const auto& [key, name] : {std::pair("model", &engine.model),
                                    {"model_path", &engine.model},
                                    {"model_id", &engine.model},
                                    {"gpu", &file.gpu},
                                    {"device_name", &file.gpu},
                                    {"quantization", &engine.quantization}})
        if (object[key].kind() == JsonKind::text && object[key].written().size() < 300) *name = object[key].text();
    object.eachMember([&](const JsonValue& setting) {
        const std::string_view key = setting.writtenKey();
        if (!isListedWord(key, kUnmodelledEngineKeys) || isListedWord(setting.written(), " null false 0 0.0 1 ")) return;
        if (key == "mem_fraction_static" && file.kvCacheTokens > 0) return;
        addOnce(file.warnings, Message("the recorded engine's '%1' is not taken over", {setting.key()}));
    });
}

bool isEngineKey(std::string_view key) {
    return isListedWord(key, " model quantization kv_cache_dtype disable_radix_cache ") ||
           isListedWord(key, kUnmodelledEngineKeys) ||
           ranges::any_of(kEngineParameters, [&](const auto& known) { return known.first == key; });
}

// Both benchmarks append their results to one file.
Status readBenchmarkResult(std::string_view text, BenchmarkFormat format, const RequestFileOptions& options, RequestFile& file) {
    if (format != BenchmarkFormat::saved) {
        const Result<std::string> restated = restateBenchmarkReport(text, format);
        return restated ? readBenchmarkResult(*restated, BenchmarkFormat::saved, options, file) : restated.error();
    }
    std::uint32_t count = 0, seen = 0;
    Status read = eachJsonObject(text, [&](const JsonValue&, std::size_t) { return ++count > 0; });
    if (!read) return read;
    const std::uint32_t wanted = options.result.value_or(count);
    if (wanted > count) return failure("the file has only %1 %plural{result|results}1", {count});
    if (count > 1 && !options.result)
        file.warnings.push_back(Message("the file has %1 results, and the last is read; 'result' chooses another", {count}));
    (void)eachJsonObject(text, [&](const JsonValue& result, std::size_t /*line*/) {
        if (++seen == wanted) read = readOneBenchmark(result, options.usesFormerRules, file);
        return seen < wanted;
    });
    return read;
}

}  // namespace loom
