// The GPUs that a plan may choose, and their prices.
#pragma once

#include <string>
#include <vector>

#include "sim/features/planning/search/search_space.h"

namespace loom {

struct GpuOffer {
    std::string gpu{};  // a name of the catalogue
    double price = 0;   // of one GPU for an hour
};

struct GpuOffers {
    std::vector<GpuOffer> offers{};  // at least one
    std::string currency{};
    bool areAssumed = false;
    bool countsMoney = true;  // false if the user chose no prices; the assumed ones then only rank the kinds of GPU
};

// The prices are those of the member gpuPrices or price, else the scenario's, else assumed. Without `gpus`, the offers are the
// GPUs that have a price of their own, or else the usual ones.
Result<GpuOffers> gpuOffersOf(std::vector<std::string> gpus, const PlanKeys& keys, const Scenario& scenario);

}  // namespace loom
