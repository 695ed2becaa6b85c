#include "core/features/formats/workflows/chrome_slices.h"

#include <algorithm>
#include <cmath>

#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr double kMost = 1e18;  // us: 30,000 years

}  // namespace

std::uint32_t ChromeSlices::processOf(const JsonValue& event) {
    const std::string pid = event["pid"].text();
    const std::uint32_t number = processIds_.number(pid);
    if (number == processes.size()) processes.push_back("process " + pid);
    return number;
}

std::uint32_t ChromeSlices::threadOf(const JsonValue& event) {
    const std::uint32_t process = processOf(event);
    const std::uint32_t number = threadIds_.number(std::to_string(process) + " " + event["tid"].text());
    if (number == threads.size()) threads.push_back({process});
    return number;
}

// Names of processes; those of threads say nothing a task needs.
void ChromeSlices::describe(const JsonValue& event) {
    if (event["name"].text() != "process_name") return;
    if (const std::string name = event["args"]["name"].text(); !name.empty()) processes[processOf(event)] = name;
}

void ChromeSlices::begin(const JsonValue& event, double time, double duration, bool open) {
    ChromeSlice slice;
    slice.thread = threadOf(event);
    std::string name = event["name"].text();
    const std::string category = event["cat"].text(), kind = event["args"]["kind"].text();
    // Ray before version 2 calls every task so, and says there which function it ran.
    if (name == "task" && category == name)
        if (std::string function = event["args"]["name"].text(); !function.empty()) name = std::move(function);
    slice.name = texts.number(name.empty() ? "slice" : name);
    slice.kind = kind.empty() ? slice.name : texts.number(kind);
    slice.category = categories.number(category);
    slice.begin = time;
    slice.duration = open ? std::nan("") : duration;
    if (open) marks_.push_back({slice.thread, time, static_cast<std::uint32_t>(slices.size())});
    slices.push_back(slice);
}

// Arrows may also stand in the slices they join: those with one bind_id, from such with flow_out to such with flow_in.
void ChromeSlices::bind(const JsonValue& event) {
    const bool in = event["flow_in"].isTrue(), out = event["flow_out"].isTrue();
    const std::string id = event["bind_id"].text();
    if (id.empty() || !(in || out)) return;
    const auto last = static_cast<std::uint32_t>(slices.size() - 1);
    const std::uint32_t flow = flows.number("bind_id" + std::string(1, '\0') + id);
    arrows.push_back({flow, slices[last].thread, slices[last].begin, !in, !out, false, last});
}

Status ChromeSlices::take(const JsonValue& event, std::uint64_t limit) {
    const std::string phase = event["ph"].text();
    if (phase == "M") {
        describe(event);
        return Done{};
    }
    const std::string name = event["name"].text();
    const bool flow = phase == "s" || phase == "t" || phase == "f";
    if (phase != "X" && phase != "B" && phase != "E" && !flow) {
        otherEvents.add(phase + " " + name);
        return Done{};
    }
    const std::optional<double> microseconds = event["ts"].number();
    const double duration = event["dur"].number().value_or(0);
    if (!microseconds || std::abs(*microseconds) > kMost || !(duration >= 0 && duration <= kMost) || (phase == "X" && !event["dur"].number())) {
        incomplete.add(phase + " " + name);
        return Done{};
    }
    const double time = *microseconds;
    last_ = std::max({last_, time, time + duration});
    if (slices.size() >= limit || arrows.size() >= limit || marks_.size() >= 2 * limit) return failure("more than %1 events", {limit});
    if (phase == "X" || phase == "B") {
        begin(event, time, duration, phase == "B");
        bind(event);
    } else if (phase == "E") {
        marks_.push_back({threadOf(event), time, TextTable::kNone});
    } else {
        const std::uint32_t number = flows.number(event["cat"].text() + '\0' + name + '\0' + event["id"].text());
        arrows.push_back({number, threadOf(event), time, phase == "s", phase == "f", phase == "f" && event["bp"].text() != "e",
                          TextTable::kNone});
    }
    return Done{};
}

void ChromeSlices::close() {
    stableSort(marks_,
               [](const ChromeMark& a, const ChromeMark& b) { return std::pair(a.thread, a.time) < std::pair(b.thread, b.time); });
    std::vector<std::uint32_t> open;  // of the thread, outermost first
    for (std::size_t m = 0; m < marks_.size(); ++m) {
        const ChromeMark& mark = marks_[m];
        if (m > 0 && mark.thread != marks_[m - 1].thread) open.clear();
        if (mark.slice != TextTable::kNone) {
            open.push_back(mark.slice);
        } else if (open.empty()) {
            strayEnds.add("");
        } else {
            slices[open.back()].duration = mark.time - slices[open.back()].begin;
            open.pop_back();
        }
    }
    for (ChromeSlice& slice : slices) {
        if (!std::isnan(slice.duration)) continue;
        slice.duration = std::max(0.0, last_ - slice.begin);
        unended.add(texts.text(slice.name));
    }
}

}  // namespace loom
