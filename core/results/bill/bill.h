// What a run costs in money, energy and carbon, integrated over its records in one pass.
// resources/manual/explanations/cost-and-energy.md has the rules.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/run.h"
#include "core/scenario/operations/billing_tariff.h"

namespace loom {

// `system` is what a system pays, such as for QPUs or to people.
enum class BillPart : std::uint8_t { nodes, starts, traffic, storage, requests, electricity, system };

struct BillItem {
    BillPart part = BillPart::nodes;
    std::string name = {};  // name of the price row; may be empty
    double quantity = 0;    // node-seconds, starts, B, B x s, transfers, J, s of the run
    double cost = 0;
    std::uint32_t nodes = 0;  // number of nodes under that price row
    PriceTerms terms = PriceTerms::onDemand;
    bool isBought = false;
};

// A user or a queue. Shares add up to 1, so idle nodes are paid by all who used the cluster.
struct Payer {
    std::string name;  // empty for tasks that name no user or queue
    double coreSeconds = 0;
    double share = 0;
};

// The bill covers the time from 0 to the last record.
struct Bill {
    double seconds = 0;
    double nodeSeconds = 0;  // paid, with minimum and step
    double meanNodes = 0;    // compute nodes that are up
    std::uint32_t peakNodes = 0;

    // With prices, or under a system that pays:
    std::optional<double> cost;
    std::vector<BillItem> items;     // they add up to `cost`
    std::optional<double> idleCost;  // of the nodes' cost, what paid for cores and devices that did not compute

    // With power, PUE included:
    std::optional<double> energy;  // J
    double equipmentEnergy = 0;    // J without PUE
    double peakPower = 0;          // W
    std::optional<double> carbon;  // g CO2e

    std::vector<Payer> users, queues;  // greatest share first; empty where no task states one

    [[nodiscard]] double costOf(BillPart part) const;
    [[nodiscard]] double quantityOf(BillPart part) const;
};

// A series is empty where the bill has no such figure.
struct BillCurves {
    Series nodes;   // number of nodes that are up
    Series power;   // W, PUE included
    Series money;   // spent so far, at equal steps of time
    Series carbon;  // g emitted so far, at the same steps
};

// The least detail of records that the scenario's bill can be made of. Payers and `idleCost` need `tasks`.
RecordDetail detailForBill(const Scenario& scenario);
// Whether a bill is shown unasked: the scenario has prices, power or an autoscaler.
bool isBilled(const Scenario& scenario);

// None where the run kept too few records. Without prices and power it has the figures of nodes alone.
std::optional<Bill> billOf(const Run& run, BillCurves* curves = nullptr);

}  // namespace loom
