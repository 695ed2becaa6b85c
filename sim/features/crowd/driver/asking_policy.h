// Who is asked what next, and when an item has answers enough: where a script departs from the parameters of `crowd`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "core/base/result.h"

namespace loom {

// It reads a CrowdBoard. The defaults leave everything to the parameters. An error fails the run with its text. Whatever it says,
// nobody sees an item twice, and bans, the budget, gold items and `most` hold.
class AskingPolicy {
public:
    virtual ~AskingPolicy() = default;

    // The urgency of an item that needs answers, at first and after each answer: 0 to 1, in 20 steps. The most urgent are offered
    // first, equal ones in the order in which they came. None: those that have answers go before the others.
    virtual Result<std::optional<double>> urgency(std::uint32_t /*item*/) { return std::optional<double>(); }
    // How many items choose() is offered at most.
    [[nodiscard]] virtual std::size_t choices() const { return 1; }
    // For each place of a lease: an index into the most urgent items that the person may take, of which there is at least one.
    // None: the lease has no more; a person without any waits until an item is queued again. People are asked longest idle first.
    virtual Result<std::optional<std::size_t>> choose(std::uint32_t /*person*/, std::span<const std::uint32_t> /*offered*/) {
        return std::optional<std::size_t>(0);
    }
    // Called after each answer to an item. True: it is decided, for the label that `redundancy` has in front. False: at least one
    // more answer is asked. None: as `redundancy` says.
    virtual Result<std::optional<bool>> enough(std::uint32_t /*item*/) { return std::optional<bool>(); }
};

}  // namespace loom
