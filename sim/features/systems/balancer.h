// The ways in which a load balancer chooses among the servers that can take a request.
#pragma once

#include <cstddef>
#include <span>

#include "core/base/ranges.h"
#include "core/base/rng.h"

namespace loom {

// Each function returns one of `servers`, which are ascending numbers and not empty.
class Balancer {
public:
    using Servers = std::span<const std::size_t>;

    explicit Balancer(const RandomStream& draws) : draws_(draws) {}

    std::size_t inTurn(Servers servers) { return take(servers[placeOfNext(servers)]); }
    std::size_t atRandom(Servers servers) { return servers[draws_.below(servers.size())]; }

    // Equal servers take turns, as under nginx's least_conn.
    template <class Load>
    std::size_t leastLoaded(Servers servers, Load loadOf) {
        std::size_t place = placeOfNext(servers), best = servers[place];
        for (std::size_t i = 1; i < servers.size() && loadOf(best) > 0; ++i) {
            if (++place == servers.size()) place = 0;
            if (loadOf(servers[place]) < loadOf(best)) best = servers[place];
        }
        return take(best);
    }

    // The less loaded of two different ones (Mitzenmacher, IEEE TPDS 2001).
    template <class Load>
    std::size_t betterOfTwo(Servers servers, Load loadOf) {
        if (servers.size() == 1) return servers.front();
        const std::size_t first = draws_.below(servers.size());
        const std::size_t second = (first + 1 + draws_.below(servers.size() - 1)) % servers.size();
        return servers[loadOf(servers[second]) < loadOf(servers[first]) ? second : first];
    }

private:
    [[nodiscard]] std::size_t placeOfNext(Servers servers) const {
        const auto next = ranges::lower_bound(servers, next_);
        return next == servers.end() ? 0 : static_cast<std::size_t>(next - servers.begin());
    }
    std::size_t take(std::size_t server) {
        next_ = server + 1;
        return server;
    }

    RandomStream draws_;
    std::size_t next_ = 0;
};

}  // namespace loom
