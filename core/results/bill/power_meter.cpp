#include "core/results/bill/power_meter.h"
#include "core/model/platform/gpu_cluster.h"

#include <algorithm>

namespace loom {

PowerMeter::PowerMeter(const Scenario& scenario, const PowerSheet& sheet)
    : platform_(scenario.platform.get()),
      sheet_(&sheet),
      electricity_(scenario.tariff->prices ? &scenario.tariff->prices->electricity : nullptr),
      clock_(scenario.tariff->clock),
      nodes_(platform_->nodeCount()) {
    for (const NodePower& row : sheet.nodes) circuits_.push_back({row.pue, &row.carbon});
    circuits_.push_back({sheet.pue, &sheet.carbon, sheet.base + sheet.perLink * static_cast<double>(platform_->linkCount())});
    watts_ = circuits_.back().watts * sheet.pue;
    double gpusOfHost = 0;
    for (std::size_t n = 0; n < nodes_.size(); ++n) {
        nodes_[n].row = scenario.tariff->powerRow[n];
        // A row without figures for devices describes the GPU itself.
        if (nodes_[n].row != Tariff::kNoRow && sheet.nodes[nodes_[n].row].devicePeak > 0 &&
            isGpuNode(platform_->node(NodeId(n)))) {
            if (gpusOfHost == 0) gpusOfHost = gpuClusterOf(*platform_).gpus;
            nodes_[n].gpusOfHost = gpusOfHost;
        }
        for (const AcceleratorInfo& devices : platform_->node(NodeId(n)).accelerators) nodes_[n].allDevices += devices.count;
        update(NodeId(n), Time::zero());
    }
}

void PowerMeter::fold(const Record& record) {
    Node& node = nodes_[record.subject];
    node.state = record.kind == RecordKind::nodeUp        ? State::up
                 : record.kind == RecordKind::nodeOrdered ? State::starting
                                                          : State::off;
    if (node.state == State::off) node.devices = 0;
    node.idleSince = record.time;
    update(record.node(), record.time);
}

void PowerMeter::load(NodeId id, std::int64_t cores, double devices, Time now) {
    constexpr double kRounding = 1e-9;  // a part whose lanes are not neighbours has its device in fractions
    Node& node = nodes_[id.index()];
    node.cores += cores;
    node.devices = node.devices + devices < kRounding ? 0 : node.devices + devices;
    node.idleSince = now;
    if (node.state == State::asleep) node.state = State::up;
    update(id, now);
}

void PowerMeter::transfer(double bytes, Time now) {
    const double at = clock_ + now.seconds();
    charge(circuits_.back(), sheet_->joulesPerGigabyte * bytes / kBytesInGigabyte, at, at + 1);
}

void PowerMeter::fallAsleep() {
    const auto [now, id] = alarms_.top();
    alarms_.pop();
    Node& node = nodes_[id.index()];
    node.hasAlarm = false;
    if (node.state == State::up && node.idle() && node.idleSince + sheet_->nodes[node.row].sleepAfter <= now)
        node.state = State::asleep;
    update(id, now);
}

double PowerMeter::wattsOf(NodeId id) const {
    const Node& node = nodes_[id.index()];
    const NodePower& row = sheet_->nodes[node.row];
    const double load = node.cores > 0 ? static_cast<double>(node.cores) / platform_->node(id).slotCount() : 0;
    const bool isGpu = node.gpusOfHost > 0;
    const double sharers = isGpu ? node.gpusOfHost : 1, devices = isGpu ? 1 : node.allDevices;
    if (node.state == State::off) return row.off / sharers;
    if (node.state == State::asleep) return row.asleep / sharers;
    if (node.state == State::starting) return row.starting / sharers + devices * row.deviceIdle;
    return row.wattsAt(load) / sharers + devices * row.deviceIdle +
           std::min(isGpu ? load : node.devices, devices) * (row.devicePeak - row.deviceIdle);
}

void PowerMeter::update(NodeId id, Time now) {
    Node& node = nodes_[id.index()];
    if (node.row == Tariff::kNoRow) return;
    Circuit& circuit = circuits_[node.row];
    settle(circuit, now);
    const double more = wattsOf(id) - node.watts;
    node.watts += more;
    circuit.watts += more;
    watts_ += more * circuit.pue;
    const Time sleepAfter = sheet_->nodes[node.row].sleepAfter;
    if (sleepAfter.isNever() || node.hasAlarm || node.state != State::up || !node.idle()) return;
    node.hasAlarm = true;
    alarms_.emplace(node.idleSince + sleepAfter, id);
}

void PowerMeter::settle(Circuit& circuit, Time now) {
    if (now <= circuit.since) return;
    const double joules = std::max(0.0, circuit.watts) * (now - circuit.since).seconds();
    charge(circuit, joules, clock_ + circuit.since.seconds(), clock_ + now.seconds());
    circuit.since = now;
}

// The joules are drawn evenly between two readings of the clock.
void PowerMeter::charge(const Circuit& circuit, double joules, double from, double to) {
    const double energy = joules * circuit.pue;
    reading_.equipment += joules;
    reading_.energy += energy;
    if (!(to > from)) return;  // nanoseconds late in a long run, which a double cannot tell apart
    const auto priced = [&](const DayCurve& curve) {
        return energy / kJoulesInKilowattHour * (curve.integral(to) - curve.integral(from)) / (to - from);
    };
    reading_.carbon += priced(*circuit.carbon);
    if (electricity_ != nullptr) reading_.electricity += priced(*electricity_);
}

PowerMeter::Reading PowerMeter::read(Time now) {
    for (Circuit& circuit : circuits_) settle(circuit, now);
    return reading_;
}

}  // namespace loom
