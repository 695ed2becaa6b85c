// The keys "prices" and "power" of a scenario.
#pragma once

namespace loom {

struct Tariff;

struct Billing {
    friend bool operator==(const Billing&, const Billing&) = default;
};

}  // namespace loom
