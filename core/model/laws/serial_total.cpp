#include "core/model/laws/serial_total.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace loom::laws {

namespace {

// Messages reach the one ingress link in the order their tasks finish and pass it one at a time. An empty message delays no other,
// so it need not be sorted.
double oneIngressLink(std::span<const double> compute, std::span<const double> transfer) {
    std::vector<std::pair<double, double>> messages;  // when each is sent, and how long it takes
    messages.reserve(compute.size());
    double lastEmpty = 0;
    for (std::size_t i = 0; i < compute.size(); ++i) {
        if (transfer[i] == 0) lastEmpty = std::max(lastEmpty, compute[i]);
        else messages.emplace_back(compute[i], transfer[i]);
    }
    std::stable_sort(messages.begin(), messages.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    double end = 0;
    for (const auto& [sent, takes] : messages) end = std::max(end, sent) + takes;
    return std::max(end, lastEmpty);
}

}  // namespace

TaskTotals taskTotals(std::span<const double> compute, std::span<const double> transfer, double reduce) {
    TaskTotals out;
    double longest = 0, transfers = 0;
    const std::size_t count = std::min(compute.size(), transfer.size());
    for (std::size_t i = 0; i < count; ++i) {
        out.serialTotal += compute[i] + transfer[i];
        out.privateLinks = std::max(out.privateLinks, compute[i] + transfer[i]);
        longest = std::max(longest, compute[i]);
        transfers += transfer[i];
    }
    out.serialTotal += reduce;
    out.privateLinks += reduce;
    out.sharedCollector = oneIngressLink(compute.first(count), transfer.first(count)) + reduce;
    out.overlapLowerBound = std::max(longest, transfers) + reduce;
    return out;
}

ItemTotals itemTotals(double items, double compute, double transfer, double reduce, double workers) {
    ItemTotals out;
    out.serialTotal = items * compute + items * transfer + reduce;
    out.parallelTransfers = items / workers * (compute + transfer) + reduce;
    out.serialTransfers = items * compute / workers + items * transfer + reduce;
    out.overlapped = std::max(items * compute / workers, items * transfer) + reduce;
    out.saturation = compute / transfer;
    return out;
}

}  // namespace loom::laws
