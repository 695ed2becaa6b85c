#include "sim/features/dataflow/shuffle_fetch.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

ShuffleFetch::ShuffleFetch(ShuffleContext& context, FetchOrder order, std::uint32_t bundleMaps, const Heard& heard)
    : context_(context), order_(std::move(order)), list_(context, order_, bundleMaps), heard_(heard) {}

bool ShuffleFetch::lacks(std::uint32_t map) const {
    if (map < order_.firstMap || map >= order_.endMap) return false;
    return list_.lacks(map) || ranges::any_of(flights_, [&](const auto& each) { return list_.isIn(each.second.batch, map); });
}

void ShuffleFetch::arrive(const FetchBatch& batch) {
    arrived_ += batch.sum.maps;
    list_.release(batch);
}

std::size_t ShuffleFetch::maxCopies() const {
    const std::size_t holders = context_.outputs.holders().size();
    return order_.copies == 0 ? holders : std::min<std::size_t>(order_.copies, holders);
}

// Under a limit of the rate the flows go in rounds, and share it so that they end together.
void ShuffleFetch::proceed() {
    std::vector<FetchBatch> round;
    double bytes = 0;
    while ((order_.maxRate == 0 || copies_ == 0) && copies_ + round.size() < maxCopies()) {
        std::optional<FetchBatch> batch = list_.nextRemote();
        if (!batch) break;
        if (isEmpty(*batch)) {
            arrive(*batch);
            continue;
        }
        bytes += batch->sum.bytes;
        round.push_back(std::move(*batch));
    }
    for (FetchBatch& batch : round) {
        const double maxRate = order_.maxRate * (batch.sum.bytes / bytes);
        launch(std::move(batch), true, maxRate);
    }
    while (std::optional<FetchBatch> batch = list_.nextLocal()) {
        if (isEmpty(*batch))
            arrive(*batch);
        else
            launch(std::move(*batch), false, 0);
    }
}

// Where there are fewer bundles than fetches at once, each competes as its part of those would.
std::uint16_t ShuffleFetch::streamsOf(const FetchBatch& batch) const {
    if (batch.kind != FetchBatch::Kind::rack && batch.kind != FetchBatch::Kind::remote) return 1;
    const double streams = std::round(static_cast<double>(maxCopies()) * batch.sum.maps / list_.maps());
    return static_cast<std::uint16_t>(std::clamp<double>(streams, 1, std::numeric_limits<std::uint16_t>::max()));
}

void ShuffleFetch::launch(FetchBatch batch, bool counts, double maxRate) {
    const double bytes = batch.sum.bytes * order_.share;
    owedToDisk_ += bytes * order_.diskShare;
    const bool writes = order_.diskShare > 0 && 2 * owedToDisk_ >= bytes;
    if (writes) owedToDisk_ -= bytes;
    const FlowDisks withoutWriting = order_.readsDisk ? FlowDisks::read : FlowDisks::none;
    const FlowDisks withWriting = order_.readsDisk ? FlowDisks::both : FlowDisks::write;
    const FlowOrder flow{.from = batch.from,
                         .to = context_.runtime.facts(order_.attempt).node,
                         .bytes = bytes,
                         .disks = writes ? withWriting : withoutWriting,
                         .attempt = order_.attempt,
                         .streams = streamsOf(batch),
                         .maxRate = maxRate};
    const std::uint32_t flight = launched_++;
    const Ticket ticket = context_.runtime.move(flow, [this, flight](Reason reason) { ended(flight, reason); });
    flights_.emplace(flight, Flight{std::move(batch), counts, ticket});
    copies_ += counts ? 1 : 0;
}

ShuffleFetch::Flight ShuffleFetch::land(std::uint32_t flight) {
    Flight over = std::move(flights_.extract(flight).mapped());
    copies_ -= over.counts ? 1 : 0;
    return over;
}

void ShuffleFetch::abandon(NodeId node) {
    std::vector<std::uint32_t> from;
    for (const auto& [number, flight] : flights_)
        if (flight.batch.from == node && context_.runtime.isUnderWay(flight.ticket)) from.push_back(number);
    for (const std::uint32_t number : from) {
        const Flight flight = land(number);
        context_.runtime.cancel(flight.ticket);
        list_.putBack(flight.batch);
    }
}

void ShuffleFetch::ended(std::uint32_t flight, Reason reason) {
    const FetchBatch batch = land(flight).batch;
    const bool bundled = list_.bundleMaps() > 0;
    if (reason == Reason::none) {
        if (bundled) context_.sources.trust(batch.from);
        arrive(batch);
        return heard_(order_.attempt, nullptr);
    }
    // A disk that fails is noticed at once. It may have been the reader's, and is no reason to ask the sender less.
    const bool ownDisk = reason == Reason::diskFailed;
    if (bundled && !ownDisk && !context_.runtime.nodes().isDown(batch.from)) context_.sources.doubt(batch.from);
    const FetchFailure failure{batch.from, reason, list_.putBack(batch)};
    if (ownDisk) list_.resume(batch.from);
    heard_(order_.attempt, failure.maps.empty() || ownDisk ? nullptr : &failure);
}

}  // namespace loom
