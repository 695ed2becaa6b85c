#include "sim/features/dataflow/shuffle.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "sim/features/dataflow/shuffle_fetch.h"

namespace loom {

namespace {

// Bundles of a reduce of mean size. With four rounds of Hadoop's five parallel copies, the ragged end of the last round is within
// a few per cent; with many more reduces than nodes, the reduces of a node even it out between them.
double bundlesOfReduce(std::uint32_t reduces, std::uint64_t maxExactPairs) {
    constexpr double kUsual = 20, kFewest = 2, kMax = 64;
    constexpr double kMaxFlows = 400'000;  // the limit on flows of the whole shuffle
    const double count = std::max(1.0, static_cast<double>(reduces));
    return std::clamp(std::max(std::min(kUsual * count, kMaxFlows), static_cast<double>(maxExactPairs)) / count, kFewest, kMax);
}

}  // namespace

class ShuffleFetches {
public:
    ShuffleFetches(SystemRuntime& runtime, std::uint32_t maps, std::uint32_t reduces, std::uint64_t maxExactPairs)
        : context_(runtime, maps),
          reduces_(reduces),
          bundles_(bundlesOfReduce(reduces, maxExactPairs)),
          bundled_(std::uint64_t{maps} * reduces > maxExactPairs) {}

    [[nodiscard]] const MapOutputs& outputs() const { return context_.outputs; }
    [[nodiscard]] bool isBundled() const { return bundled_; }

    void add(std::uint32_t map, NodeId node, double bytes) {
        const std::uint32_t logged = outputs().logged();
        const bool none = outputs().missing() == outputs().maps();
        context_.outputs.add(map, node, bytes);
        if (bundled_) context_.sources.added(map);
        if (const auto waiters = context_.waiters.extract(map)) {
            for (const AttemptId attempt : waiters.mapped()) {
                if (ShuffleFetch* fetch = find(attempt)) {
                    fetch->list().deliver(map);
                    stir(*fetch);
                }
            }
        }
        // Bundles hear of new outputs in batches, which get smaller towards the end.
        unheard_ += outputs().logged() - logged;
        const double batch = std::min(outputs().maps() / bundles_ / 2, 4.0 * (outputs().maps() - outputs().logged()));
        if (!none && (unheard_ == 0 || (bundled_ && unheard_ < batch))) return;
        unheard_ = 0;
        for (auto& [attempt, fetch] : fetches_) stir(fetch);
    }

    // All `maps` must lie on one node.
    void remove(const std::vector<std::uint32_t>& maps) {
        if (maps.empty()) return;
        const NodeId node = outputs().node(maps.front());
        for (const std::uint32_t map : maps) context_.outputs.remove(map);
        if (bundled_) context_.sources.removed(node);
        const bool emptied = outputs().holders().at(node).maps.empty();
        for (auto& [attempt, fetch] : fetches_) {
            if (emptied) fetch.abandon(node);
            fetch.list().review(node);
            stir(fetch);
        }
    }

    // NOLINTNEXTLINE(performance-unnecessary-value-param): `order` is moved
    void begin(FetchOrder order) {
        const AttemptId attempt = order.attempt;
        if (!context_.runtime.isAlive(attempt)) return;
        const std::uint32_t maps = bundleMaps(order);
        if (maps > 0 && order.copies > 0 && order.copies < bundles_)
            context_.sources.expect(order.share * order.mapsOf(outputs().maps()) / outputs().maps());
        stir(fetches_.try_emplace(attempt, context_, std::move(order), maps, heard_).first->second);
        context_.runtime.atEnd(attempt, [this, attempt](bool) { fetches_.erase(attempt); });
    }

    void retry(AttemptId attempt, NodeId from) {
        if (ShuffleFetch* fetch = find(attempt)) {
            fetch->list().resume(from);
            stir(*fetch);
        }
    }

    [[nodiscard]] ShuffleFetch* find(AttemptId attempt) {
        const auto found = fetches_.find(attempt);
        return found == fetches_.end() ? nullptr : &found->second;
    }

    [[nodiscard]] bool isAwaited(std::uint32_t map) const {
        return ranges::any_of(fetches_, [map](const auto& each) { return each.second.lacks(map); });
    }

private:
    // A large partition has more bundles, not larger ones. None where the nodes are no more than the bundles would be.
    [[nodiscard]] std::uint32_t bundleMaps(const FetchOrder& order) const {
        if (!bundled_) return 0;
        const double maps = order.mapsOf(outputs().maps());
        const double bundles = std::floor(bundles_ * std::max(1.0, order.share * reduces_));
        const bool settled = outputs().complete() && outputs().outdated().empty();
        if (maps <= bundles || (settled && static_cast<double>(outputs().holders().size()) <= bundles)) return 0;
        return static_cast<std::uint32_t>(std::ceil(maps / bundles));
    }

    void stir(ShuffleFetch& fetch) {
        if (std::exchange(fetch.due, true)) return;
        if (due_.empty()) context_.runtime.after(Time::zero(), [this] { proceedDue(); });
        due_.push_back(fetch.order().attempt);
    }

    void proceedDue() {
        for (const AttemptId attempt : std::exchange(due_, {})) {
            if (ShuffleFetch* fetch = find(attempt); fetch != nullptr && !context_.runtime.finished()) {
                fetch->due = false;
                proceed(attempt, nullptr);
            }
        }
    }

    // The driver may end the attempt from any call of it.
    void proceed(AttemptId attempt, const FetchFailure* failure) {
        if (failure != nullptr) tell(attempt, *failure);
        ShuffleFetch* fetch = find(attempt);
        if (fetch == nullptr || context_.runtime.finished()) return;
        fetch->proceed();
        if (fetch->complete()) {
            const Function<void()> done = std::move(fetch->order().done);
            fetches_.erase(attempt);
            if (context_.runtime.nodes().isSilent(context_.runtime.facts(attempt).node))
                context_.runtime.pause(attempt, Time::zero(), done);
            else if (done)
                done();
        } else if (const std::optional<std::uint32_t> map = fetch->list().takeMissing(); map && !fetch->order().waits) {
            if (!outputs().has(*map)) tell(attempt, {outputs().lastNode(*map), Reason::outputLost, {*map}});
        }
    }

    void tell(AttemptId attempt, const FetchFailure& failure) {
        if (const auto broken = find(attempt)->order().broken) broken(failure);
    }

    ShuffleContext context_;
    std::uint32_t reduces_;
    double bundles_;  // bundles of a reduce of mean size
    bool bundled_;
    std::uint32_t unheard_ = 0;  // entries of the log since the fetches were last told
    const ShuffleFetch::Heard heard_ = [this](AttemptId attempt, const FetchFailure* failure) { proceed(attempt, failure); };
    std::map<AttemptId, ShuffleFetch> fetches_;
    std::vector<AttemptId> due_;
};

Shuffle::Shuffle(SystemRuntime& runtime, std::uint32_t maps, std::uint32_t reduces, std::uint64_t maxExactPairs)
    : fetches_(std::make_unique<ShuffleFetches>(runtime, maps, reduces, maxExactPairs)) {}
Shuffle::Shuffle(Shuffle&&) noexcept = default;
Shuffle& Shuffle::operator=(Shuffle&&) noexcept = default;
Shuffle::~Shuffle() = default;

const MapOutputs& Shuffle::outputs() const { return fetches_->outputs(); }

void Shuffle::registerOutput(std::uint32_t map, NodeId node, double bytes) {
    unregister(map);
    fetches_->add(map, node, bytes);
}

void Shuffle::unregister(std::uint32_t map) {
    if (outputs().has(map)) fetches_->remove({map});
}

std::vector<std::uint32_t> Shuffle::unregisterOn(NodeId node) {
    std::vector<std::uint32_t> maps = outputs().on(node);
    fetches_->remove(maps);
    return maps;
}

void Shuffle::fetch(FetchOrder order) { fetches_->begin(std::move(order)); }

void Shuffle::retry(AttemptId attempt, NodeId from) { fetches_->retry(attempt, from); }

double Shuffle::fetched(AttemptId attempt) const {
    const ShuffleFetch* fetch = fetches_->find(attempt);
    return fetch == nullptr ? 1 : fetch->fetched();
}

bool Shuffle::lacks(AttemptId attempt, std::uint32_t map) const {
    const ShuffleFetch* fetch = fetches_->find(attempt);
    return fetch != nullptr && fetch->lacks(map);
}

bool Shuffle::isAwaited(std::uint32_t map) const { return fetches_->isAwaited(map); }

bool Shuffle::isBundled() const { return fetches_->isBundled(); }

}  // namespace loom
