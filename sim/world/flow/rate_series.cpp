#include "sim/world/flow/rate_series.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/results/trace/metrics/metrics_series.h"
#include "core/results/trace/record_fits.h"
#include "sim/world/flow/flow_course.h"
#include "sim/world/flow/network_snapshot.h"

namespace loom {

namespace {

constexpr std::size_t kPollEvery = 1024;  // records or changes between two looks at `progress`

bool isLink(const Record& record) {
    return record.kind == RecordKind::linkDown || record.kind == RecordKind::linkUp || record.kind == RecordKind::linkRate ||
           record.kind == RecordKind::linkLatency;
}

// The published records of a run about transfers and links, in order; those whose ids fit nothing are skipped.
class NetworkRecords {
public:
    explicit NetworkRecords(const Run& run)
        : run_(&run), bounds_(*run.scenario->graph, *run.scenario->platform), size_(run.trace->size()) {
        skip();
    }
    [[nodiscard]] bool done() const { return at_ >= size_; }
    [[nodiscard]] Record current() const { return (*run_->trace)[at_]; }
    [[nodiscard]] const Trace& trace() const { return *run_->trace; }
    [[nodiscard]] std::size_t position() const { return at_; }
    [[nodiscard]] std::size_t size() const { return size_; }
    void advance() {
        ++at_;
        skip();
    }

private:
    void skip() {
        while (at_ < size_) {
            const Record& record = (*run_->trace)[at_];
            if ((beginsTransfer(record) || endsTransfer(record) || isLink(record)) && bounds_.fit(record)) return;
            ++at_;
        }
    }

    const Run* run_;
    RecordBounds bounds_;
    std::size_t size_;
    std::size_t at_ = 0;
};

// What is under way, in no particular order, and how links differ from what was built.
class NetworkState {
public:
    void fold(const NetworkRecords& records) {
        if (isLink(records.current())) return foldLink(links_, records.current());
        foldTransfer(records.trace(), records.position(), all_, index_);
    }
    [[nodiscard]] const std::vector<ActiveTransfer>& transfers() const { return all_; }
    [[nodiscard]] const std::vector<LinkStatus>& links() const { return links_; }
    [[nodiscard]] const LinkStatus& of(LinkId link) const {
        return *ranges::lower_bound(links_, link, [](const LinkStatus& s, LinkId id) { return s.link < id; });
    }

private:
    std::vector<LinkStatus> links_;
    std::vector<ActiveTransfer> all_;
    TransferTable index_;
};

struct Window {
    Time begin, end;
};

struct WindowChanges {
    std::size_t moments = 0;
    std::size_t flows = 0;  // of a system under way, added up over those
};

WindowChanges countChanges(const Run& run, const Window& window) {
    WindowChanges changes;
    Time last = Time::never();
    std::size_t flows = 0;
    for (NetworkRecords records(run); !records.done() && records.current().time <= window.end; records.advance()) {
        const Record& record = records.current();
        if (record.kind == RecordKind::flowBegin) ++flows;
        if (record.kind == RecordKind::flowEnd && flows > 0) --flows;
        if (record.time < window.begin || record.time == last) continue;
        last = record.time;
        ++changes.moments;
        changes.flows += flows;
    }
    return changes;
}

bool stopped(Progress* progress, std::size_t step) {
    return step % kPollEvery == 0 && Progress::cancelled(progress);
}

// `state` is only asked about links.
void advance(FlowCourse& course, NetworkState& state, const NetworkRecords& records) {
    const Record& change = records.current();
    if (isLink(change)) {
        state.fold(records);
        return course.setLink(state.of(change.link()), change.time);
    }
    const ActiveTransfer transfer = transferAt(records.trace(), records.position());
    if (beginsTransfer(change)) return course.begin(transfer);
    course.end(transfer, change.time);
}

// Every change in the window, one after the other.
template <class Read>
Result<Series> follow(const Run& run, LinkId watched, const Window& window, Progress* progress, Read read) {
    Result<FlowCourse> course = FlowCourse::make(run.scenario->file.network, *run.scenario->platform, watched, run.scenario->system != nullptr);
    if (!course) return course.error();
    NetworkRecords records(run);
    NetworkState state;
    for (; !records.done() && records.current().time < window.begin; records.advance())
        advance(*course, state, records);
    course->startUntil(window.begin);
    StepBuilder steps;
    steps.set(window.begin, read(*course));
    std::size_t step = 0;
    while (!stopped(progress, step++)) {
        const Time record = records.done() ? Time::never() : records.current().time;
        const Time now = std::min(record, course->nextStart());
        if (now.isNever() || now > window.end) break;
        for (; !records.done() && records.current().time == now; records.advance()) advance(*course, state, records);
        course->startUntil(now);
        steps.set(now, read(*course));
        if (progress != nullptr) progress->advanceTo(records.position());
    }
    return steps.finish(window.end);
}

// The state at evenly spaced moments of the window.
template <class Read>
Result<Series> sample(const Run& run, const Window& window, std::size_t samples, Progress* progress, Read read) {
    NetworkRecords records(run);
    NetworkState state;
    StepBuilder steps;
    const double span = static_cast<double>((window.end - window.begin).nanoseconds());
    for (std::size_t i = 0; i < samples; ++i) {
        if (Progress::cancelled(progress)) break;
        const double part = (static_cast<double>(i) + 0.5) / static_cast<double>(samples);
        const Time now = window.begin + Time::fromNanoseconds(static_cast<std::int64_t>(part * span));
        for (; !records.done() && records.current().time <= now; records.advance()) state.fold(records);
        const Result<NetworkSnapshot> snapshot =
            networkSnapshot(run.scenario->file.network, *run.scenario->platform, state.transfers(), now, state.links());
        if (!snapshot) return snapshot.error();
        steps.set(now, read(*snapshot));
        if (progress != nullptr) progress->advanceTo(records.position());
    }
    return steps.finish(window.end);
}

template <class ReadCourse, class ReadSnapshot>
Result<RateSeries> series(const Run& run, LinkId watched, const Window& window, Progress* progress,
                          const RateSeriesLimits& limits, ReadCourse readCourse, ReadSnapshot readSnapshot) {
    if (progress != nullptr) progress->begin(run.trace->size());
    RateSeries answer;
    const WindowChanges changes = countChanges(run, window);
    answer.changes = changes.moments;
    answer.sampled = changes.moments > limits.changes || changes.flows > limits.flows;
    // A snapshot costs several times what a change does.
    const std::size_t affordable = limits.flows / 4 / (changes.flows / std::max<std::size_t>(changes.moments, 1) + 1);
    const std::size_t samples = std::min(limits.samples, std::max(affordable, limits.samples / 10));
    Result<Series> steps = answer.sampled ? sample(run, window, samples, progress, readSnapshot)
                                          : follow(run, watched, window, progress, readCourse);
    if (!steps) return steps.error();
    answer.series = std::move(*steps);
    return answer;
}

}  // namespace

Result<RateSeries> linkLoadSeries(const Run& run, LinkId link, Progress* progress, const RateSeriesLimits& limits) {
    return series(
        run, link, {Time::zero(), run.trace->end()}, progress, limits, [](FlowCourse& course) { return course.load(); },
        [link](const NetworkSnapshot& snapshot) { return snapshot.load[link.index()]; });
}

Result<RateSeries> transferRateSeries(const Run& run, const TransferSpan& transfer, Progress* progress,
                                      const RateSeriesLimits& limits) {
    const auto same = [&](const FlowShare& flow) {
        return flow.transfer.data == transfer.data && flow.transfer.flow.number == transfer.flow &&
               flow.transfer.from == transfer.from && flow.transfer.to == transfer.to;
    };
    return series(
        run, LinkId::none(), {transfer.begin, transfer.end}, progress, limits,
        [&](FlowCourse& course) { return course.rate({transfer.data, transfer.from, transfer.to, transfer.begin, {transfer.flow}}); },
        [&](const NetworkSnapshot& snapshot) {
            const auto flow = ranges::find_if(snapshot.flows, same);
            return flow == snapshot.flows.end() ? 0 : flow->rate;
        });
}

}  // namespace loom
