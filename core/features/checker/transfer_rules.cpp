#include "core/features/checker/transfer_rules.h"

#include <cassert>
#include <string>
#include <vector>

#include "core/model/record/storage_records.h"

namespace loom {

void TransferRules::transferBegin(const Record& record) {
    if (open_.find(record) != nullptr)
        return blame("transfer", name(record.data()) + " is already under way to " + name(record.to()));
    open_.insert(record.subject, record.a, record.b, static_cast<std::uint32_t>(flights_.size()));
    flights_.push_back({nodes_[record.a].life, nodes_[record.b].life, record.time});
    const std::string what = name(record.data()) + " is sent from " + name(record.from()) + " to " + name(record.to());
    if (record.extra == kReadFromStore) {
        if (requireUp(record.to(), what) && !copies_.exists(record.data())) blame("source", what + ", but no store has it");
        return;
    }
    const bool sender = requireUp(record.from(), what);
    if (record.from() != record.to()) requireUp(record.to(), what);
    if (sender && !copies_.on(record.data(), record.from())) blame("source", what + ", but it is not there");
}

void TransferRules::transferEnd(const Record& record) {
    const std::uint32_t* found = open_.find(record);
    if (found == nullptr) return blame("transfer", name(record.data()) + " arrives or breaks off without having been sent");
    assert(*found < flights_.size());
    const Flight flight = flights_[*found];
    open_.erase(record.subject, record.a, record.b);
    const bool arrived = record.kind == RecordKind::transferEnd;
    const auto outlived = [&](NodeId node, std::uint32_t life) {
        const NodeLife& facts = nodes_[node.index()];
        return facts.life != life && (arrived || facts.downSince != record.time);
    };
    // The blocks of a stored file come from many nodes, and have rules of their own.
    const bool direct = record.extra != kReadFromStore;
    const bool sender = direct && outlived(record.from(), flight.fromLife);
    if (sender || outlived(record.to(), flight.toLife)) {
        blame("dead node", "the transfer of " + name(record.data()) + " went on although " +
                               name(sender ? record.from() : record.to()) + " went down");
    }
    if (!arrived) return;
    // What is staged may have come off the link long before it is written.
    const bool isStaged = run_.scenario->file.disks.transfers == DiskTransfers::staged;
    if (!cut_.empty() && !isStaged && direct) requireRoute(record, flight.began);
    copies_.add(record.data(), record.to());
}

void TransferRules::linkChanged(const Record& record) {
    if (record.kind == RecordKind::linkDown)
        cut_.insert(record.link());
    else
        cut_.erase(record.link());
}

void TransferRules::requireRoute(const Record& record, Time began) {
    std::vector<LinkId> way;
    if (!platform_.routeAt(record.from(), record.to(), began, way)) return;
    for (const LinkId link : way) {
        if (!cut_.contains(link)) continue;
        blame("cut link", name(record.data()) + " arrives at " + name(record.to()) + " although link " +
                              platform_.link(link).name + " is down");
    }
}

}  // namespace loom
