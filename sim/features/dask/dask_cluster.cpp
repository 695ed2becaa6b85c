#include "sim/features/dask/dask_cluster.h"

#include <algorithm>
#include <utility>

namespace loom {

DaskCluster::DaskCluster(SystemRuntime& host)
    : runtime(host),
      plan(dynamic_cast<const DaskPlan&>(host.plan())),
      settings(plan.settings),
      graph(host.graph()),
      objects(host),
      estimator_(graph, host.platform()),
      views_(host.platform().nodeCount(), NodeView{.up = false}),
      view_{.estimate = estimator_, .ready = {}, .nodes = views_, .data = this},
      workers_(graph, views_.size(), settings.bandwidth),
      rows_(views_.size()) {
    workers_.look(view_);
    ledger().expectNews();
    workers_.keepMarks();
}

NodeId DaskCluster::source(DataId data, NodeId) const {
    return objects.exists(data) ? objects.copies(data).front().node : NodeId();
}

void DaskCluster::setStatus(NodeId node, DaskStatus status) {
    Row& row = rows_[node.index()];
    row.status = status;
    if (status == DaskStatus::absent) ++row.life;
    if (status == DaskStatus::paused)
        paused_.insert(node);
    else
        paused_.erase(node);
    views_[node.index()].up = status == DaskStatus::running;
    ++changes_;
    stir(node);
}

DaskWorkers& DaskCluster::workers() {
    if (std::exchange(looked_, changes_) != changes_) workers_.look(view_, std::vector<NodeId>(paused_.begin(), paused_.end()));
    return workers_;
}

void DaskCluster::whileAlive(NodeId node, Time delay, SystemRuntime::Then then, bool background) {
    const auto call = [this, node, life = rows_[node.index()].life, then = std::move(then)] {
        if (rows_[node.index()].life == life) then();
    };
    runtime.after(delay, call, background);
}

Time DaskCluster::orderDelay(Time own) {
    busyUntil_ = std::max(busyUntil_, runtime.now()) + own;
    return busyUntil_ - runtime.now() + settings.tell;
}

NodeId DaskCluster::nextStirred() { return stirred_.empty() ? NodeId() : stirred_.extract(stirred_.begin()).value(); }

void DaskCluster::show(DaskGauge gauge, double value, NodeId node) {
    Gauges& shown = node.valid() ? rows_[node.index()].shown : shown_;
    if (std::exchange(shown[static_cast<std::size_t>(gauge)], value) != value) runtime.gauge(gauge, value, node);
}

void DaskCluster::addTo(DaskGauge gauge, double amount, NodeId node) {
    show(gauge, rows_[node.index()].shown[static_cast<std::size_t>(gauge)] + amount, node);
}

}  // namespace loom
