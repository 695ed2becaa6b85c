#include "core/results/bill/data_charges.h"

#include <utility>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/model/laws/economy.h"
#include "core/scenario/operations/traffic_prices.h"

namespace loom {

namespace {

bool namesBoundaries(const PriceList& prices) {
    return ranges::any_of(prices.traffic, [](const TrafficPrice& row) { return !row.across.empty(); });
}

}  // namespace

bool chargesTransfers(const PriceList& prices, const Platform& platform) {
    if (prices.storage && prices.storage->perRequest > 0 && platform.storage().valid()) return true;
    if (namesBoundaries(prices)) return true;
    for (const TrafficPrice& row : prices.traffic)
        for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
            const NodeInfo& node = platform.node(NodeId(n));
            const std::vector<std::string>& words = row.from.empty() ? row.to : row.from;
            if (words.empty() ? node.group != platform.node(NodeId(0)).group : !nameAnswering(node, words).empty()) return true;
        }
    return false;
}

DataCharges::DataCharges(const Scenario& scenario, const PriceList& prices, CarriedDataListener listener)
    : scenario_(&scenario),
      prices_(&prices),
      storage_(prices.storage.value_or(StoragePrice{})),
      listener_(std::move(listener)),
      traffic_(prices.traffic.size()),
      stored_(storage_.bytes) {
    if (namesBoundaries(prices))
        for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n)
            locations_.push_back(locationOf(scenario.platform->node(NodeId(n))));
    storeMeter_ = firstAnswer(coreFeatures(), &CoreFeature::storeMeter, scenario, *this);
    if (storeMeter_) return;
    const TaskGraph& graph = *scenario.graph;
    if (storage_.perGigabyteMonth == 0 || graph.dataCount() == 0) return;
    unmade_.resize(graph.taskCount());
    for (std::size_t d = 0; d < graph.dataCount(); ++d) {
        const TaskId producer = graph.producer(DataId(d));
        (producer.valid() ? unmade_[producer.index()] : stored_) += graph.dataBytes(DataId(d));
    }
}

void DataCharges::arrived(const Record& record, double bytes) {
    const Platform& platform = *scenario_->platform;
    if (record.from() == record.to()) return;
    if (storeMeter_ == nullptr && (record.from() == platform.storage() || record.to() == platform.storage())) ++requests_;
    carried({record.time, record.from(), record.to(), record.kind == RecordKind::transferEnd ? record.data() : DataId::none(),
             bytes});
}

void DataCharges::carried(CarriedData data) {
    const Platform& platform = *scenario_->platform;
    const Boundary crossed =
        locations_.empty() ? Boundary::none : boundaryBetween(locations_[data.from.index()], locations_[data.to.index()]);
    for (std::size_t row = 0; row < traffic_.size(); ++row) {
        if (!isTrafficOf(prices_->traffic[row], platform.node(data.from), platform.node(data.to), crossed)) continue;
        data.cost = charge(row, data);
        break;
    }
    if (listener_) listener_(data);
}

double DataCharges::charge(std::size_t row, const CarriedData& data) {
    const TrafficPrice& price = prices_->traffic[row];
    const std::string_view provider = price.across.empty() ? std::string_view() : locations_[data.from.index()].provider;
    const auto known = ranges::find(traffic_[row], provider, &Traffic::provider);
    Traffic& traffic = known != traffic_[row].end() ? *known : traffic_[row].emplace_back(Traffic{provider});
    if (const std::int64_t period = data.time.nanoseconds() / price.period.nanoseconds(); period != traffic.period)
        traffic = {provider, traffic.bytes, traffic.earlierCost + laws::tieredCost(traffic.gigabytes, price.tiers), 0, period};
    const double before = laws::tieredCost(traffic.gigabytes, price.tiers);
    traffic.bytes += data.bytes;
    traffic.gigabytes += data.bytes / kBytesInGigabyte;
    return laws::tieredCost(traffic.gigabytes, price.tiers) - before;
}

void DataCharges::committed(const Record& record) {
    if (unmade_.empty() || unmade_[record.subject] == 0) return;
    store(std::exchange(unmade_[record.subject], 0), record.time);
}

void DataCharges::store(double bytes, Time now) {
    earlierByteSeconds_ = byteSeconds(now);
    storedSince_ = now;
    stored_ += bytes;
}

double DataCharges::requestCost() const {
    return requests_ * storage_.perRequest + puts_ * storage_.perPut.value_or(storage_.perRequest);
}

double DataCharges::trafficCost(std::size_t row) const {
    double cost = 0;
    for (const Traffic& each : traffic_[row])
        cost += each.earlierCost + laws::tieredCost(each.gigabytes, prices_->traffic[row].tiers);
    return cost;
}

double DataCharges::storageCost(Time now) const {
    return byteSeconds(now) / kBytesInGigabyte / kSecondsInMonth * storage_.perGigabyteMonth;
}

double DataCharges::spentUntil(Time now) const {
    double spent = storageCost(now) + requestCost();
    for (std::size_t row = 0; row < traffic_.size(); ++row) spent += trafficCost(row);
    return spent;
}

void DataCharges::finish(Time end, Bill& bill) const {
    for (std::size_t row = 0; row < traffic_.size(); ++row) {
        double bytes = 0;
        for (const Traffic& each : traffic_[row]) bytes += each.bytes;
        if (bytes > 0) bill.items.push_back({BillPart::traffic, prices_->traffic[row].name, bytes, trafficCost(row)});
    }
    if (storageCost(end) > 0) bill.items.push_back({BillPart::storage, {}, byteSeconds(end), storageCost(end)});
    if (requestCost() > 0) bill.items.push_back({BillPart::requests, {}, requests_ + puts_, requestCost()});
}

}  // namespace loom
