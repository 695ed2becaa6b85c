// The flows of one attempt that fetches from a shuffle.
#pragma once

#include <cstdint>
#include <map>

#include "core/base/function.h"
#include "sim/features/dataflow/fetch_list.h"

namespace loom {

// Its flows refer to it: it may go only with its attempt, or once it is complete.
class ShuffleFetch {
public:
    // Called last when a flow has ended, with what the driver is to hear of that. It may destroy the fetch.
    using Heard = Function<void(AttemptId, const FetchFailure*)>;

    ShuffleFetch(ShuffleContext& context, FetchOrder order, std::uint32_t bundleMaps, const Heard& heard);
    ShuffleFetch(const ShuffleFetch&) = delete;
    ShuffleFetch& operator=(const ShuffleFetch&) = delete;

    [[nodiscard]] FetchOrder& order() { return order_; }
    [[nodiscard]] FetchList& list() { return list_; }
    [[nodiscard]] bool complete() const { return arrived_ == list_.maps(); }
    [[nodiscard]] double fetched() const { return complete() ? 1 : static_cast<double>(arrived_) / list_.maps(); }
    [[nodiscard]] bool lacks(std::uint32_t map) const;
    // Begins as many flows as it may.
    void proceed();
    // The node holds no output any more: flows from it are given up.
    void abandon(NodeId node);

    bool due = false;  // the shuffle will let it proceed in this instant

private:
    struct Flight {
        FetchBatch batch;
        bool counts = false;  // the flow counts against the limits
        Ticket ticket = {};
    };

    [[nodiscard]] bool isEmpty(const FetchBatch& batch) const { return !(batch.sum.bytes * order_.share > 0); }
    void arrive(const FetchBatch& batch);
    void launch(FetchBatch batch, bool counts, double maxRate);
    [[nodiscard]] std::uint16_t streamsOf(const FetchBatch& batch) const;
    [[nodiscard]] std::size_t maxCopies() const;
    Flight land(std::uint32_t flight);
    void ended(std::uint32_t flight, Reason reason);

    ShuffleContext& context_;
    FetchOrder order_;
    FetchList list_;
    const Heard& heard_;
    std::map<std::uint32_t, Flight> flights_;
    std::uint32_t launched_ = 0, copies_ = 0, arrived_ = 0;
    double owedToDisk_ = 0;  // B
};

}  // namespace loom
