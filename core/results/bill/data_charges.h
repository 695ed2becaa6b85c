// What data costs: traffic that leaves a region, storage, and requests to the storage node or an object store.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/model/platform/location.h"
#include "core/model/process/program.h"
#include "core/results/bill/bill.h"
#include "core/results/bill/carried_data.h"

namespace loom {

// Whether some transfer on this platform may cost money.
bool chargesTransfers(const PriceList& prices, const Platform& platform);

// Keeps a reference to scenario and prices.
class DataCharges {
public:
    DataCharges(const Scenario& scenario, const PriceList& prices, CarriedDataListener listener = {});
    DataCharges(DataCharges&&) = delete;  // the meter of the store refers to it

    // These take a valid transferEnd and a valid computeEnd record.
    void arrived(const Record& record, double bytes);
    void committed(const Record& record);
    // Takes an objectRequest or a fileChanged record.
    void usedStore(std::size_t index, const Record& record) {
        if (storeMeter_) storeMeter_->read(index, record);
    }

    // What the meter of a store reports.
    void carried(CarriedData data);
    void store(double bytes, Time now);
    void requested(std::uint32_t count, bool writes) { (writes ? puts_ : requests_) += count; }

    [[nodiscard]] double spentUntil(Time now) const;
    void finish(Time end, Bill& bill) const;

private:
    struct Traffic {
        std::string_view provider;  // empty unless the row counts by provider
        double bytes = 0;
        double earlierCost = 0;  // cost of the earlier billing periods
        double gigabytes = 0;    // in this period
        std::int64_t period = 0;
    };
    // Returns what the data adds to the bill.
    double charge(std::size_t row, const CarriedData& data);
    [[nodiscard]] double requestCost() const;
    [[nodiscard]] double trafficCost(std::size_t row) const;
    [[nodiscard]] double byteSeconds(Time now) const { return earlierByteSeconds_ + stored_ * (now - storedSince_).seconds(); }
    [[nodiscard]] double storageCost(Time now) const;

    const Scenario* scenario_;
    const PriceList* prices_;
    StoragePrice storage_;
    std::unique_ptr<RecordSink> storeMeter_;  // null where the storage node is billed
    CarriedDataListener listener_;
    std::vector<NodeLocation> locations_;        // by node; empty unless a row names a boundary
    std::vector<std::vector<Traffic>> traffic_;  // by row
    std::vector<double> unmade_;                 // by task: B of its outputs until it first commits; empty where storage is free
    double stored_ = 0;                          // B
    Time storedSince_;
    double earlierByteSeconds_ = 0;
    double requests_ = 0, puts_ = 0;  // the latter are not among the former
};

}  // namespace loom
