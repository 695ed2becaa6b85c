// Restates the reports of other benchmarks, and what vLLM and SGLang print, under the keys of vLLM's saved results.
#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "core/base/join.h"
#include "core/base/units.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/serving/workload/request_formats.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"
#include "core/io/text/text_escape.h"

namespace loom {

namespace {

using ResultMembers = std::map<std::string, std::string>;  // the values are JSON

std::string objectOfMembers(const ResultMembers& members) {
    return "{" + joinTexts(members, ",", [](const auto& member) { return jsonText(member.first) + ":" + member.second; }) + "}\n";
}

std::string jsonOfPrinted(std::string_view word) {
    if (const std::optional<double> number = finiteNumber(word)) return formatNumber(*number, 15);
    return word == "True" ? "true" : word == "False" ? "false" : word == "None" ? "null" : jsonText(word.substr(0, 200));
}

void setResultMeans(double count, double prompt, double output, ResultMembers& result) {
    result["completed"] = finiteNumber(count);
    result["total_input_tokens"] = finiteNumber(std::round(count * prompt));
    result["total_output_tokens"] = finiteNumber(std::round(count * output));
}

// Reads "--max-num-seqs 64" of a command, and "max_num_seqs=64" of the arguments that both benchmarks print first.
void readPrintedOptions(std::string line, ResultMembers& engine, ResultMembers& load) {
    const bool hasArguments = line.find("Namespace(") != std::string::npos;
    for (char& c : line) c = std::string_view("=,'\"()`\\").find(c) != std::string_view::npos ? ' ' : c;
    const std::vector<std::string_view> all = words(line, 1000);
    for (std::size_t i = 0; i < all.size(); ++i) {
        std::string_view value = i + 1 < all.size() && !all[i + 1].starts_with('-') ? all[i + 1] : "True";
        const bool startsVllm = i > 0 && all[i - 1] == "vllm" && all[i] == "serve";
        if (startsVllm || all[i] == "sglang.launch_server") engine.clear();
        if (!startsVllm && !hasArguments && !all[i].starts_with('-')) continue;
        std::string key(all[i].substr(std::min(all[i].find_first_not_of('-'), all[i].size())));
        std::replace(key.begin(), key.end(), '-', '_');
        if (key.starts_with("speculative_config.")) key = "speculative_config";
        if (startsVllm || key == "model_path") key = "model";
        if (isListedWord(key, " tp pp dp ep ")) key += "_size";
        if (key.starts_with("no_enable_")) {
            key.erase(0, 3);
            value = "False";
        }
        if (isListedWord(
                key,
                " request_rate max_concurrency burstiness ramp_up_strategy random_prefix_len dataset_name random_range_ratio "))
            load[key] = jsonOfPrinted(value);
        else if (isEngineKey(key) && value != "None" && !value.starts_with('$'))
            engine[key] = jsonOfPrinted(value);
    }
}

// The labels are those of vllm/benchmarks/serve.py and sglang/bench_serving.py. Options hold for the results that follow them,
// and for a single result wherever they stand.
std::string restatePrintedResults(std::string_view text) {
    constexpr std::pair<std::string_view, const char*> kLabels[]{{"Successful requests:", "completed"},
                                                                 {"Failed requests:", "failed"},
                                                                 {"request concurrency:", "max_concurrency"},
                                                                 {"Traffic request rate:", "request_rate"},
                                                                 {"Request rate configured (RPS):", "request_rate"},
                                                                 {"Burstiness factor:", "burstiness"},
                                                                 {"ramp-up strategy:", "ramp_up_strategy"},
                                                                 {"Benchmark duration (s):", "duration"},
                                                                 {"Total input tokens:", "total_input_tokens"},
                                                                 {"Total input vision tokens:", "total_input_vision_tokens"},
                                                                 {"Total generated tokens:", "total_output_tokens"},
                                                                 {"Peak concurrent requests:", "max_concurrent_requests"},
                                                                 {"Mean TTFT (ms):", "mean_ttft_ms"},
                                                                 {"Mean TPOT (ms):", "mean_tpot_ms"},
                                                                 {"Mean E2EL (ms):", "mean_e2el_ms"},
                                                                 {"Mean E2E Latency (ms):", "mean_e2e_latency_ms"},
                                                                 {"Accept length:", "accept_length"},
                                                                 {"Acceptance length:", "accept_length"}};
    std::vector<ResultMembers> results;
    ResultMembers engine, next;
    const auto finish = [&] {
        if (!next.contains("completed")) return;
        // vLLM prints its rate unless that is infinite, but older versions print neither the rate nor these two.
        if (next.contains("max_concurrency") || next.contains("max_concurrent_requests")) next.emplace("request_rate", "0");
        if (!next.contains("mean_e2e_latency_ms")) next.erase("random_range_ratio");  // vLLM's has another meaning than SGLang's
        next.insert(engine.begin(), engine.end());
        results.push_back(std::exchange(next, {}));
    };
    Lines lines(text);
    for (std::string_view line; lines.next(line);) {
        for (const char* mark : {"=====", "```", "Successful requests:", "Traffic request rate:", "Namespace(", "vllm bench"})
            if (line.find(mark) != std::string_view::npos) finish();
        readPrintedOptions(std::string(line), engine, next);
        for (const auto& [label, key] : kLabels)
            if (const std::size_t at = line.find(label); at != std::string_view::npos)
                for (const std::string_view value : words(line.substr(at + label.size()), 1)) next[key] = jsonOfPrinted(value);
    }
    finish();
    if (results.size() == 1) results.front().merge(engine);
    return joinTexts(results, "", objectOfMembers);
}

// The keys are those of guidellm/benchmark/schemas, and of benchmark/benchmark.py before version 0.4.
std::string restateGuideLlm(const JsonValue& benchmark) {
    const auto either = [](const JsonValue& newer, const JsonValue& older) { return newer ? newer : older; };
    const auto number = [](const JsonValue& value) { return value.number().value_or(0); };
    const JsonValue metrics = benchmark["metrics"], totals = either(metrics["request_totals"], benchmark["request_totals"]),
                    strategy = either(benchmark["config"], benchmark["args"])["strategy"];
    const auto mean = [&](const char* name) { return number(metrics[name]["successful"]["mean"]); };
    const std::string type = strategy["type_"].text();
    double users = type == "synchronous" ? 1 : number(strategy["streams"]);
    if (type == "throughput") users = number(either(metrics["request_concurrency"]["total"]["max"], strategy["max_concurrency"]));
    ResultMembers result{
        {"model", jsonText(either(benchmark["config"]["backend"]["model"], benchmark["worker"]["backend_model"]).text())},
        {"failed", finiteNumber(number(totals["errored"]))},
        {"max_concurrency", finiteNumber(users)},
        {"request_rate", finiteNumber(users > 0 ? 0 : strategy["rate"].number().value_or(mean("requests_per_second")))},
        {"burstiness", type == "constant" ? "1e6" : "1"},
        {"mean_ttft_ms", finiteNumber(mean("time_to_first_token_ms"))},
        {"mean_e2el_ms", finiteNumber(1000 * mean("request_latency"))}};
    setResultMeans(number(totals["successful"]), mean("prompt_token_count"), mean("output_token_count"), result);
    std::map<std::string, std::vector<std::string>> lists;
    benchmark["requests"]["successful"].each([&](const JsonValue& request) {
        const double firstToken = number(request["time_to_first_token_ms"]) / 1000;
        lists["input_lens"].push_back(finiteNumber(number(request["prompt_tokens"])));
        lists["output_lens"].push_back(finiteNumber(number(request["output_tokens"])));
        lists["cached_tokens"].push_back(finiteNumber(number(request["cached_tokens"])));
        lists["ttfts"].push_back(finiteNumber(firstToken));
        lists["itls"].push_back("[" + finiteNumber(number(request["request_latency"]) - firstToken) + "]");
        if (const auto start =
                either(request["request_start_time"], either(request["start_time"], request["info"]["timings"]["request_start"]))
                    .number())
            lists["start_times"].push_back(exactNumber(*start));
    });
    for (const auto& [key, values] : lists)  // a report may keep only a sample of its requests
        if (static_cast<double>(values.size()) >= number(totals["successful"])) result[key] = "[" + joinTexts(values, ",") + "]";
    return objectOfMembers(result);
}

// The place of these settings differs between versions: config/prompt_config.py of AIPerf, and config/input/config_defaults.py
// of GenAI-Perf, which has a length even without prefixes.
bool asksForPrefixPrompts(const JsonValue& config, bool isOfPrefixes = false) {
    bool asks = isOfPrefixes && (config.kind() == JsonKind::text || config.number() > 0.0);
    config.each([&](const JsonValue& element) { asks = asks || asksForPrefixPrompts(element); });
    config.eachMember([&](const JsonValue& member) {
        const bool opens = isListedWord(member.writtenKey(), " prefix_prompt prefix_prompts system_prompt system_prompt_file ");
        asks = asks || (member.writtenKey() != "length" && asksForPrefixPrompts(member, isOfPrefixes || opens));
    });
    return asks;
}

// profile_export_aiperf.json, by docs/reference/json-export-schema.md of AIPerf. GenAI-Perf has the same metrics
// (genai-perf/tests/test_exporters/test_json_exporter.py of perf_analyzer).
std::string restateAiPerf(const JsonValue& report) {
    const auto mean = [&](const char* name) { return report[name]["avg"].number().value_or(0); };
    const JsonValue config = report["input_config"];
    JsonValue load = config["loadgen"]         ? config["loadgen"]
                     : config["perf_analyzer"] ? config["perf_analyzer"]["stimulus"]
                                               : config;
    config["phases"].each([&](const JsonValue& phase) { load = phase; });  // the warm-up comes first
    const double users = load["concurrency"].number().value_or(0);
    const std::optional<double> rate = load[load["rate"] ? "rate" : "request_rate"].number();
    ResultMembers result{
        {"failed", finiteNumber(mean("error_request_count"))},
        {"max_concurrency", finiteNumber(users)},
        {"request_rate", rate || users > 0 ? finiteNumber(rate.value_or(0)) : "null"},
        {"duration", finiteNumber(mean("request_count") / mean("request_throughput"))},
        {"burstiness", load["type"].text() == "constant" || load["request_rate_mode"].text() == "constant" ? "1e6" : "1"},
        {"num_prefix_prompts", finiteNumber(config["num_prefix_prompts"].number().value_or(0))},
        {"prefix_prompt", asksForPrefixPrompts(config) ? "1" : "0"},
        {"usage_prompt_cache_read_tokens", finiteNumber(mean("usage_prompt_cache_read_tokens"))}};
    for (const JsonValue& name :
         {config["model"].firstElement(), config["model_names"].firstElement(), config["endpoint"]["model_names"].firstElement(),
          config["models"]["items"].firstElement()["name"]})
        if (name) result["model"] = jsonText(name.text());
    report["telemetry_data"]["endpoints"].eachMember([&](const JsonValue& endpoint) {
        endpoint["gpus"].eachMember([&](const JsonValue& gpu) { result["gpu"] = jsonText(gpu["gpu_name"].text()); });
    });
    for (const auto& [name, key] :
         {std::pair("ttft", "mean_ttft_ms"), {"time_to_first_token", "mean_ttft_ms"}, {"request_latency", "mean_e2el_ms"}})
        if (const Result<double> unit = parseQuantity("1 " + report[name]["unit"].text(), Dimension::time); unit && report[name])
            result[key] = finiteNumber(1000 * *unit * mean(name));
    // Without streaming, GenAI-Perf states the whole latency as that of the first token.
    if (mean("time_to_first_token") == mean("request_latency") && mean("output_sequence_length") > 1)
        result.erase("mean_ttft_ms");
    setResultMeans(mean("request_count"), mean("input_sequence_length"), mean("output_sequence_length"), result);
    return objectOfMembers(result);
}

}  // namespace

BenchmarkFormat benchmarkFormatOf(std::string_view beginning) {
    const auto has = [&](const char* part) { return beginning.find(part) != std::string_view::npos; };
    const std::string_view first = beginning.substr(std::min(beginning.find_first_not_of(" \t\r\n["), beginning.size()));
    const bool isGuideLlm = has("generative_benchmark") || has("guidellm_version");
    if (!first.starts_with('{')) {
        if (has("Successful requests:") && has("Total input tokens:")) return BenchmarkFormat::printed;
        const bool isAiPerf = has("Request Latency") && (has("LLM Metrics") || first.starts_with("Metric,"));
        return isGuideLlm || isAiPerf || first.starts_with("Run Info,") ? BenchmarkFormat::unreadExport : BenchmarkFormat::none;
    }
    const auto hasKey = [&](const std::vector<std::string_view>& keys) { return !firstTopLevelKey(first, keys).empty(); };
    if (hasKey({"input_lens", "total_input_tokens", "sharegpt_output_len"})) return BenchmarkFormat::saved;
    if (hasKey({"benchmarks"}) && (isGuideLlm || has("\"time_to_first_token_ms\""))) return BenchmarkFormat::guideLlm;
    return has("\"avg\"") && hasKey({"input_sequence_length"}) ? BenchmarkFormat::aiPerf : BenchmarkFormat::none;
}

Result<std::string> restateBenchmarkReport(std::string_view text, BenchmarkFormat format) {
    if (format == BenchmarkFormat::printed) return restatePrintedResults(text);
    if (format == BenchmarkFormat::unreadExport)
        return failure(
            "only the JSON files of this benchmark are read; give AIPerf's profile_export.jsonl or "
            "profile_export_aiperf.json, or GuideLLM's benchmarks.json");
    std::string results;
    bool isCounted = true;
    const Status read = eachJsonObject(text, [&](const JsonValue& report, std::size_t /*line*/) {
        if (format == BenchmarkFormat::aiPerf) {
            results += restateAiPerf(report);
            if (!report["request_count"]) isCounted = false;
        }
        report["benchmarks"].each([&](const JsonValue& benchmark) { results += restateGuideLlm(benchmark); });
        return true;
    });
    if (!read) return read.error();
    if (!isCounted)
        return failure("the summary lacks the number of requests; add it in the form %1", {R"("request_count": {"avg": 500})"});
    return results;
}

}  // namespace loom
