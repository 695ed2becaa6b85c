// The logic of a run's store: it takes the reads and writes of coordinators and of the scenario, and records what becomes of
// them.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/features/storage/storage_layout.h"
#include "core/model/record/storage_records.h"
#include "core/results/trace/metrics/totals.h"
#include "core/scenario/scenario.h"
#include "sim/features/storage/store.h"
#include "sim/loop/slot_list.h"

namespace loom {

class StorageService;

class ServicePort final : public StorePort {
public:
    ServicePort(StorageService& service, std::uint32_t firstData);

    [[nodiscard]] bool keeps(DataId data) const override { return fileOf(data) != StorageLayout::kNoFile; }
    [[nodiscard]] FileState state(DataId data) const override;
    [[nodiscard]] NodeId writer(DataId data) const override;
    [[nodiscard]] NodeId nearest(DataId data, NodeId reader) const override;
    [[nodiscard]] std::vector<NodeId> holders(DataId data) const override;
    [[nodiscard]] std::string name(DataId data) const override { return layout().fileName(fileOf(data)); }
    void read(DataId data, NodeId node) override;
    void write(DataId data, NodeId node) override;
    void cancelRead(DataId data, NodeId node) override;
    void cancelWrite(DataId data) override;
    [[nodiscard]] bool writesResults() const override;
    [[nodiscard]] Message trouble() const override;

private:
    friend class StorageService;
    [[nodiscard]] const StorageLayout& layout() const;
    [[nodiscard]] std::uint32_t fileOf(DataId data) const { return layout().fileOfData[data.index() + firstData_]; }

    StorageService* service_;
    std::uint32_t firstData_;
};

// It must come after the coordinators among the logics. Refers to the scenario, which has a store and must outlive it.
class StorageService final : public Logic, private StoreListener {
public:
    explicit StorageService(const Scenario& scenario);
    StorageService(const StorageService&) = delete;
    StorageService& operator=(const StorageService&) = delete;

    // The port of workloads[workload], or of the one graph.
    StorePort& port(std::size_t workload) { return ports_[workload]; }
    [[nodiscard]] std::size_t portCount() const { return ports_.size(); }
    // Counts what tasks have read, which is no transfer of their coordinators.
    void addReadsTo(RunTotals& totals) const;

    using Logic::done;
    void start(Context& context) override;
    void handle(const Event& event, Context& context) override;
    void settle(Context& context) override;
    // Whether every write, and every access of the scenario, is over. Repairs may go on.
    [[nodiscard]] bool finished() const override;
    [[nodiscard]] Outcome outcome() const override { return failure_.empty() ? Outcome::finished : Outcome::failed; }
    [[nodiscard]] Message failure() const override;

private:
    friend class ServicePort;
    static constexpr std::uint32_t kNoAccess = 0xFFFFFFFFU;
    struct Request {
        std::uint32_t file = 0;
        NodeId client = {};  // none() if the row is not in use
        bool writes = false;
        std::uint32_t access = kNoAccess;  // index in the layout; unset for a coordinator's request
        bool begun = false, wrong = false;
        bool unwanted = false;  // it is cancelled
        NodeId from = {};       // the source of a task's read that is recorded as a transfer
    };

    void serving(std::uint32_t request, NodeId from, Context& context) override;
    void spoiled(std::uint32_t request) override { requests_[request].wrong = true; }
    void done(std::uint32_t request, Context& context) override;
    void failed(std::uint32_t request, const Message& why, Context& context) override;
    void changed(std::uint32_t file) override { tell(file, StoreNews::What::changed); }

    void ask(const Request& request);
    void cancel(std::uint32_t request);
    void begin(std::uint32_t request, Context& context);
    void abandon(std::uint32_t request, Context& context);
    void end(std::uint32_t request, bool success, Context& context);
    void changeLife(const NodeChanged& change, Context& context);
    void beginAccesses(Context& context);
    [[nodiscard]] std::size_t portOf(DataId data) const;
    void tell(std::uint32_t file, StoreNews::What what, NodeId node = {}, bool wrong = false);
    void noteTransfer(RecordKind kind, const Request& read, Context& context) const;

    const StorageLayout& layout_;
    Time until_;
    std::unique_ptr<Store> store_;
    std::deque<ServicePort> ports_;  // ascending by their first objects
    SlotList<Request> requests_;
    std::vector<std::uint32_t> asked_;                                   // requests not begun
    std::vector<std::uint32_t> cancelled_;                               // requests cancelled since the last settling
    std::map<std::pair<std::uint32_t, NodeId>, std::uint32_t> readers_;  // requests of coordinators, by file and client
    std::map<std::uint32_t, std::uint32_t> writers_;                     // requests, by file
    std::vector<bool> down_;                                             // by node
    // Reads whose client went down, by that node. A coordinator may hear of a crash late, and must not ask again before it is
    // over.
    std::multimap<NodeId, std::uint32_t> orphans_;
    std::size_t nextAccess_ = 0, openAccesses_ = 0;
    bool wakes_ = false;  // a timer lets the coordinators settle again
    std::uint64_t reads_ = 0;
    double readBytes_ = 0;
    Message failure_;
};

}  // namespace loom
