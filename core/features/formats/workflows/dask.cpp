// What dask.distributed's Client.get_task_stream() returns, dumped as JSON: which worker did what when, without dependencies.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/readers/workload_draft.h"
#include "core/features/formats/workflows/json_records.h"
#include "core/io/text/text_window.h"

namespace loom {
namespace {

// A key that is a tuple in Python comes as an array: ["sum-8f3a", 0, 1] is ('sum-8f3a', 0, 1).
std::string keyOf(const JsonValue& entry) {
    const JsonValue key = entry["key"];
    if (key.kind() != JsonKind::array) return key.text();
    std::string text;
    key.each([&](const JsonValue& part) {
        const std::string word = part.kind() == JsonKind::text ? "'" + part.text() + "'" : std::string(part.written());
        text += (text.empty() ? "(" : ", ") + word;
    });
    return text.empty() ? text : text + ")";
}

// "inc-8f3a..." is an inc, "('sum-partial-8f3a...', 0, 1)" a sum-partial.
std::string functionOf(std::string key) {
    if (key.starts_with("('")) key = key.substr(2, key.find('\'', 2) - 2);
    const std::size_t dash = key.rfind('-');
    return dash == std::string::npos || dash == 0 ? key : key.substr(0, dash);
}

class DaskReader {
public:
    explicit DaskReader(WorkloadDraft& draft) : draft_(draft) {}

    Status take(const JsonValue& entry);
    void say();

private:
    void readInterval(const JsonValue& interval, TaskRecord& record, double& compute);

    WorkloadDraft& draft_;
    UniqueNames names_;
    std::map<std::string, std::set<std::string>> threads_;  // by worker
    double moved_ = 0;  // s spent in transfers
    CaseTally failed_, timeless_, nameless_;
};

void DaskReader::readInterval(const JsonValue& interval, TaskRecord& record, double& compute) {
    // {"action": "compute", "start": 1.5, "stop": 2}; before 2020 ["compute", 1.5, 2].
    JsonValue parts[] = {interval["action"], interval["start"], interval["stop"]};
    std::size_t count = 0;
    interval.each([&](const JsonValue& part) {
        if (count < 3) parts[count++] = part;
    });
    const std::optional<double> start = parts[1].number(), stop = parts[2].number();
    if (!start || !stop || *stop < *start) return;
    record.start = record.start < *start ? record.start : *start;
    record.finish = record.finish > *stop ? record.finish : *stop;
    const std::string action = parts[0].text();
    if (action == "compute") compute = (std::isnan(compute) ? 0 : compute) + (*stop - *start);
    if (action == "transfer") moved_ += *stop - *start;
}

Status DaskReader::take(const JsonValue& entry) {
    const std::string key = keyOf(entry);
    if (key.empty()) {
        nameless_.add("");
        return Done{};
    }
    const std::string name = names_.take(key), kind = functionOf(key);
    TaskRecord record;
    double compute = RecordedRun::kUnknown;
    entry["startstops"].each([&](const JsonValue& interval) { readInterval(interval, record, compute); });
    DraftTask task;
    task.name = name;
    task.kind = kind;
    if (std::isnan(compute))
        timeless_.add(name);
    else
        task.runtime = compute;
    if (const std::string status = entry["status"].text(); !status.empty() && status != "OK") failed_.add(name + ", " + status);
    const std::uint32_t number = draft_.addTask(task);
    if (draft_.failed()) return Done{};
    if (const std::string worker = entry["worker"].text(); !worker.empty()) {
        draft_.machine(worker);
        record.machine = draft_.machineNumber(worker);
        threads_[worker].insert(entry["thread"].text());
    }
    draft_.record(number, record);
    if (const std::optional<double> bytes = entry["nbytes"].number(); bytes && *bytes >= 0 && *bytes < 1.8e19) {
        const std::uint32_t result = draft_.files().addFile(name);
        draft_.files().sizeFile(result, static_cast<std::uint64_t>(*bytes));
        draft_.files().writes(number, result);
    }
    return Done{};
}

void DaskReader::say() {
    std::size_t cores = 0;
    for (const auto& [worker, threads] : threads_) {
        draft_.machine(worker).cores = static_cast<double>(threads.size());
        cores += threads.size();
    }
    draft_.fact("workers", static_cast<double>(threads_.size()));
    draft_.fact("threads", static_cast<double>(cores));
    draft_.fact("transferSeconds", moved_);
    draft_.tellAssumed(Message("a task stream has no dependencies: the tasks are independent"));
    draft_.tellDropped(nameless_, Text("%1 %plural{entry has no key and is|entries have no key and are}1 ignored"));
    draft_.tellAssumed(failed_, Text("%1 %plural{task did not end well and counts|tasks did not end well and count}1 as any other"));
    if (names_.repeated().count() > 0)
        draft_.tellRead(names_.repeated().line(Text("%1 %plural{key was|keys were}1 computed again; each time is a task")));
}

bool looksLikeDask(std::string_view content) {
    const std::string_view key = firstKeyOfRecord(content, {"startstops", "worker", "ph"});
    return key == "startstops" || key == "worker";
}

Status importDask(TextWindow& text, WorkloadDraft& draft) {
    JsonRecords shape;
    shape.keys = {"action", "key", "nbytes", "start", "startstops", "status", "stop", "thread", "worker"};
    shape.depth = draft.limits().depth;
    DaskReader reader(draft);
    const Result<ListEnd> end = eachRecord(text, shape, [&](const JsonValue& entry) { return reader.take(entry); });
    if (!end) return end.error();
    if (*end == ListEnd::early) return endsEarly(text);
    if (draft.taskCount() == 0 && !draft.failed()) return failure("there is no task in the list");
    reader.say();
    return Done{};
}

}  // namespace

const WorkloadImporter kDaskImporter{.name = "Dask task stream", .recognises = looksLikeDask, .parse = byDraft<importDask>, .streams = true, .namesWorkers = true};

}  // namespace loom
