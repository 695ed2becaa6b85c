#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/formats/topologies/simgrid_zones.h"
#include "core/model/platform/heaviest_group.h"
#include "core/model/platform/zones/zones.h"

namespace loom {

namespace {

std::uint64_t keyOf(std::uint32_t from, std::uint32_t to) { return (static_cast<std::uint64_t>(from) << 32) | to; }

// Routes sorted by their ends; the links of all of them stand in one column.
class TableZone final : public Zone {
public:
    TableZone(std::vector<DeclaredRoute> routes, LinkId loopback) : loopback_(loopback) {
        stableSort(routes, [](const DeclaredRoute& a, const DeclaredRoute& b) {
            return keyOf(a.from, a.to) < keyOf(b.from, b.to);
        });
        for (const DeclaredRoute& route : routes) {
            keys_.push_back(keyOf(route.from, route.to));
            gateways_.push_back(route.gateways);
            links_.insert(links_.end(), route.links.begin(), route.links.end());
            ends_.push_back(links_.size());
        }
    }

    bool route(std::uint32_t from, std::uint32_t to, RouteWriter& writer, Gateways& gateways) const override {
        const auto it = ranges::lower_bound(keys_, keyOf(from, to));
        if (it == keys_.end() || *it != keyOf(from, to)) {
            if (from == to && loopback_.valid()) writer.links.push_back(loopback_);
            return from == to;
        }
        const auto index = static_cast<std::size_t>(it - keys_.begin());
        const std::size_t begin = index == 0 ? 0 : ends_[index - 1];
        writer.links.insert(writer.links.end(), links_.begin() + static_cast<std::ptrdiff_t>(begin),
                            links_.begin() + static_cast<std::ptrdiff_t>(ends_[index]));
        gateways = gateways_[index];
        return true;
    }

    std::vector<std::uint32_t> heaviestGroup(std::span<const double> weights, std::span<const std::uint32_t> must) const override {
        std::vector<JoinedPair> joined;
        for (const std::uint64_t key : keys_) {
            const auto from = static_cast<std::uint32_t>(key >> 32), to = static_cast<std::uint32_t>(key);
            if (from < to && std::binary_search(keys_.begin(), keys_.end(), keyOf(to, from))) joined.emplace_back(from, to);
        }
        if (joined.size() == weights.size() * (weights.size() - 1) / 2) return Zone::heaviestGroup(weights, must);
        return loom::heaviestGroup(weights, must, joined);
    }

private:
    LinkId loopback_;
    std::vector<std::uint64_t> keys_;
    std::vector<std::size_t> ends_;  // of the routes in `links_`
    std::vector<Gateways> gateways_;
    std::vector<LinkId> links_;
};

class EmptyZone final : public Zone {
public:
    bool route(std::uint32_t from, std::uint32_t to, RouteWriter&, Gateways&) const override { return from == to; }
    std::vector<std::uint32_t> heaviestGroup(std::span<const double> weights, std::span<const std::uint32_t> must) const override {
        return loom::heaviestGroup(weights, must, {});
    }
};

class WifiZone final : public Zone {
public:
    WifiZone(std::uint32_t accessPoint, LinkId medium) : accessPoint_(accessPoint), medium_(medium) {}

    bool route(std::uint32_t from, std::uint32_t to, RouteWriter& writer, Gateways&) const override {
        for (const std::uint32_t end : {from, to})
            if (end != accessPoint_) writer.links.push_back(medium_);
        return true;
    }

private:
    std::uint32_t accessPoint_;
    LinkId medium_;
};

}  // namespace

std::unique_ptr<const Zone> tableZone(std::vector<DeclaredRoute> routes, LinkId loopback) {
    return std::make_unique<TableZone>(std::move(routes), loopback);
}

std::unique_ptr<const Zone> wifiZone(std::uint32_t accessPoint, LinkId medium) {
    return std::make_unique<WifiZone>(accessPoint, medium);
}

std::unique_ptr<const Zone> emptyZone() { return std::make_unique<EmptyZone>(); }

}  // namespace loom
