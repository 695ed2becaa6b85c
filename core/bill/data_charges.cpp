#include "core/bill/data_charges.h"

#include <algorithm>
#include <utility>

#include "core/cost/places.h"
#include "core/laws/economy.h"

namespace loom {

namespace {

// The region that data leaves is what `from` calls its source, or else the source's group.
bool isTrafficOf(const TrafficPrice& row, const NodeInfo& from, const NodeInfo& to) {
    if (!row.to.empty() && nameAnswering(to, row.to).empty()) return false;
    const bool leavesGroup = from.group != to.group;
    if (row.from.empty()) return leavesGroup || (!row.to.empty() && nameAnswering(from, row.to).empty());
    const std::string_view region = nameAnswering(from, row.from);
    return !region.empty() && (!answersTo(to, region) || (!row.to.empty() && leavesGroup));
}

}  // namespace

bool chargesTransfers(const PriceList& prices, const Platform& platform) {
    if (prices.storage && prices.storage->perRequest > 0 && platform.storage().valid()) return true;
    for (const TrafficPrice& row : prices.traffic)
        for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
            const NodeInfo& node = platform.node(NodeId(n));
            const std::vector<std::string>& words = row.from.empty() ? row.to : row.from;
            if (words.empty() ? node.group != platform.node(NodeId(0)).group : !nameAnswering(node, words).empty()) return true;
        }
    return false;
}

DataCharges::DataCharges(const Scenario& scenario, const PriceList& prices)
    : scenario_(&scenario),
      prices_(&prices),
      storage_(prices.storage.value_or(StoragePrice{})),
      traffic_(prices.traffic.size()),
      stored_(storage_.bytes) {
    const TaskGraph& graph = *scenario.graph;
    if (storage_.perGigabyteMonth == 0 || graph.dataCount() == 0) return;
    unmade_.resize(graph.taskCount());
    for (std::size_t d = 0; d < graph.dataCount(); ++d) {
        const TaskId producer = graph.producer(DataId(d));
        (producer.valid() ? unmade_[producer.index()] : stored_) += graph.dataBytes(DataId(d));
    }
}

void DataCharges::arrived(const Record& record) {
    const Platform& platform = *scenario_->platform;
    if (record.from() == record.to()) return;
    if (record.from() == platform.storage() || record.to() == platform.storage()) ++requests_;
    for (std::size_t row = 0; row < traffic_.size(); ++row) {
        const TrafficPrice& price = prices_->traffic[row];
        if (!isTrafficOf(price, platform.node(record.from()), platform.node(record.to()))) continue;
        Traffic& traffic = traffic_[row];
        if (const std::int64_t period = record.time.nanoseconds() / price.period.nanoseconds(); period != traffic.period)
            traffic = {traffic.bytes, trafficCost(row), 0, period};
        const double bytes = scenario_->graph->dataBytes(record.data());
        traffic.bytes += bytes;
        traffic.gigabytes += bytes / kBytesInGigabyte;
        return;
    }
}

void DataCharges::committed(const Record& record) {
    if (unmade_.empty() || unmade_[record.subject] == 0) return;
    earlierByteSeconds_ = byteSeconds(record.time);
    storedSince_ = record.time;
    stored_ += std::exchange(unmade_[record.subject], 0);
}

double DataCharges::trafficCost(std::size_t row) const {
    return traffic_[row].earlierCost + laws::tieredCost(traffic_[row].gigabytes, prices_->traffic[row].tiers);
}

double DataCharges::storageCost(Time now) const {
    return byteSeconds(now) / kBytesInGigabyte / kSecondsInMonth * storage_.perGigabyteMonth;
}

double DataCharges::spentUntil(Time now) const {
    double spent = storageCost(now) + requests_ * storage_.perRequest;
    for (std::size_t row = 0; row < traffic_.size(); ++row) spent += trafficCost(row);
    return spent;
}

void DataCharges::finish(Time end, Bill& bill) const {
    for (std::size_t row = 0; row < traffic_.size(); ++row)
        if (traffic_[row].bytes > 0)
            bill.items.push_back({BillPart::traffic, prices_->traffic[row].name, traffic_[row].bytes, trafficCost(row)});
    if (storageCost(end) > 0) bill.items.push_back({BillPart::storage, {}, byteSeconds(end), storageCost(end)});
    if (requests_ * storage_.perRequest > 0)
        bill.items.push_back({BillPart::requests, {}, requests_, requests_ * storage_.perRequest});
}

}  // namespace loom
