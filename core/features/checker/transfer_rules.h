// The checker's rules for transfers: where data comes from, and which failures end a transfer.
#pragma once

#include <set>

#include "core/results/trace/checker/checker_part.h"
#include "core/results/trace/data_copies.h"
#include "core/results/trace/transfer_table.h"

namespace loom {

class TransferRules : CheckerPart {
public:
    TransferRules(CheckerState& state, DataCopies& copies) : CheckerPart(state), copies_(copies) {}
    void transferBegin(const Record& record);
    void transferEnd(const Record& record);
    void linkChanged(const Record& record);

private:
    void requireRoute(const Record& record, Time began);

    struct Flight {
        std::uint32_t fromLife = 0, toLife = 0;
        Time began;
    };
    DataCopies& copies_;
    TransferTable open_;  // indices into flights_
    std::vector<Flight> flights_;
    std::set<LinkId> cut_;  // links that are down
};

}  // namespace loom
