#include "core/features/formats/system_series.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "core/extension/core_feature.h"
#include "core/model/record/storage_records.h"
#include "core/systems/system_flows.h"

namespace loom {

namespace {

// The means over equal steps of a sum of quantities that each hold for a while. O(1) for each.
class StepMeans {
public:
    StepMeans(double step, std::size_t steps) : step_(step), steps_(steps) {}

    void hold(double value, Time from, Time to) {
        rise(value, from);
        rise(-value, to);
    }
    // Spreads `amount` evenly over the interval.
    void spread(double amount, Time from, Time to) {
        const double seconds = (to - from).seconds();
        if (stepOf(from) != stepOf(to)) return hold(amount / seconds, from, to);
        rise(0, to);
        within_[stepOf(to)] += amount / step_;
    }
    void rise(double by, Time at) {
        if (!std::isfinite(by)) return;
        within_.resize(steps_);
        after_.resize(steps_);
        const std::size_t i = stepOf(at);
        within_[i] += by * std::clamp(static_cast<double>(i + 1) - at.seconds() / step_, 0.0, 1.0);
        after_[i] += by;
    }
    [[nodiscard]] std::vector<double> means() const {
        constexpr double kRounding = 1e-12;  // relative to the maximum; covers the residue of sums that cancel
        std::vector<double> means = within_;
        double level = 0, most = 0;
        for (std::size_t i = 0; i < means.size(); ++i) {
            means[i] += level;
            level += after_[i];
            most = std::max(most, std::abs(means[i]));
            if (std::abs(means[i]) < kRounding * most) means[i] = 0;
        }
        return means;
    }

private:
    [[nodiscard]] std::size_t stepOf(Time at) const {
        return static_cast<std::size_t>(std::clamp(at.seconds() / step_, 0.0, static_cast<double>(steps_ - 1)));
    }

    double step_;
    std::size_t steps_;
    std::vector<double> within_, after_;  // by step: what it adds to that step, and to all later ones
};

class SystemSeriesFold {
public:
    SystemSeriesFold(const SystemPlan& plan, std::vector<double> fileBytes, const StepMeans& empty)
        : plan_(plan),
          fileBytes_(std::move(fileBytes)),
          rates_(kFlowPurposes, empty),
          gauges_(plan.system->words.gauges.size(), empty) {}

    void read(const Record& record) {
        if (const std::optional<SystemFlow> flow = flows_.read(record); flow && flow->arrived)
            count({flow->begin, flow->bytes, static_cast<std::size_t>(flow->purpose)}, flow->end);
        switch (record.kind) {
            case RecordKind::transferBegin:
            case RecordKind::transferEnd:
                return readTransfer(record);
            case RecordKind::fileChanged:
                return readWrite(record);
            case RecordKind::gaugeSet:
                return setGauge(record);
            default:
                return;
        }
    }

    void fill(SystemSeries& series) const {
        for (std::size_t i = 0; i < kFlowPurposes; ++i) series.rates[i] = rates_[i].means();
        for (std::size_t i = 0; i < gauges_.size(); ++i) series.gauges[i] = gauges_[i].means();
    }

private:
    struct Moving {
        Time begun;
        double bytes = 0;
        std::size_t purpose = 0;
    };

    void count(const Moving& flow, Time end) {
        if (flow.purpose < kFlowPurposes && flow.bytes > 0 && std::isfinite(flow.bytes))
            rates_[flow.purpose].spread(flow.bytes, flow.begun, end);
    }

    void readTransfer(const Record& record) {
        if (record.subject >= plan_.graph->dataCount()) return;
        const std::pair key(record.subject, record.b);
        const FlowPurpose purpose = record.extra == kReadFromStore ? FlowPurpose::input : FlowPurpose::object;
        if (record.kind == RecordKind::transferBegin)
            transfers_[key] = {record.time, plan_.graph->dataBytes(record.data()), static_cast<std::size_t>(purpose)};
        else if (const auto transfer = transfers_.extract(key))
            count(transfer.mapped(), record.time);
    }

    void readWrite(const Record& record) {
        if (record.subject >= fileBytes_.size()) return;
        if (fileChangeOf(record) == FileChange::writeBegins)
            writes_[record.subject] = {record.time, fileBytes_[record.subject], static_cast<std::size_t>(FlowPurpose::output)};
        if (fileChangeOf(record) != FileChange::written) return;
        if (const auto write = writes_.extract(record.subject)) count(write.mapped(), record.time);
    }

    void setGauge(const Record& record) {
        if (record.extra >= gauges_.size() || !std::isfinite(amountOf(record))) return;
        const double before = std::exchange(values_[{record.extra, record.subject}], amountOf(record));
        gauges_[record.extra].rise(amountOf(record) - before, record.time);
    }

    const SystemPlan& plan_;
    std::vector<double> fileBytes_;
    std::vector<StepMeans> rates_, gauges_;
    FlowReader flows_;
    std::map<std::uint32_t, Moving> writes_;                               // by file
    std::map<std::pair<std::uint32_t, std::uint32_t>, Moving> transfers_;  // by object and receiver
    std::map<std::pair<std::uint16_t, std::uint32_t>, double> values_;     // by gauge and node
};

}  // namespace

SystemSeries systemSeries(const SystemPlan& plan, const Trace& trace, std::size_t steps, const Scenario* scenario) {
    SystemSeries series;
    series.gauges.resize(plan.system->words.gauges.size());
    const std::size_t count = trace.size();
    const Time end = count == 0 ? Time::zero() : trace[count - 1].time;
    if (steps == 0 || end <= Time::zero()) return series;
    series.steps = steps;
    series.step = end.seconds() / static_cast<double>(steps);
    std::vector<double> fileBytes;
    if (scenario != nullptr) fileBytes = firstAnswer(coreFeatures(), &CoreFeature::storedObjectBytes, *scenario);
    SystemSeriesFold fold(plan, std::move(fileBytes), StepMeans(series.step, steps));
    for (std::size_t i = 0; i < count; ++i) fold.read(trace[i]);
    fold.fill(series);
    std::vector<StepMeans> attempts(kAttemptPhases, StepMeans(series.step, steps));
    for (const PhaseStretch& each : phaseStretches(trace))
        attempts[static_cast<std::size_t>(each.phase)].hold(1, each.begin, each.end);
    for (std::size_t i = 0; i < kAttemptPhases; ++i) series.attempts[i] = attempts[i].means();
    return series;
}

std::vector<std::vector<GaugePoint>> gaugeSeries(const SystemPlan& plan, const Trace& trace, std::uint16_t gauge) {
    const std::vector<GaugeText>& gauges = plan.system->words.gauges;
    if (gauge >= gauges.size()) return {};
    const bool byNode = gauges[gauge].byNode;
    std::vector<std::vector<GaugePoint>> series(byNode ? plan.platform->nodeCount() : 1);
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) {
        const Record& record = trace[i];
        if (record.kind != RecordKind::gaugeSet || record.extra != gauge || (byNode && record.subject >= series.size())) continue;
        if (!std::isfinite(amountOf(record))) continue;
        std::vector<GaugePoint>& points = series[byNode ? record.subject : 0];
        if (!points.empty() && points.back().time == record.time) points.pop_back();
        points.push_back({record.time, amountOf(record)});
    }
    return series;
}

}  // namespace loom
