// Who is asked what next: idle people get leases on the items of the queue.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/features/crowd/driver/leases.h"

namespace loom {

// Its arguments must outlive it.
class CrowdDispatch {
public:
    // What may still come while no lease is held.
    struct Outlook {
        Time arrival = Time::never();  // the next arrival of somebody who would take an item
        NodeId closed = {};            // if nobody arrives: the node of such a person, which is down or closed and may come back
        bool lacksMoney = false;       // somebody would take an item, but cannot be paid
    };

    CrowdDispatch(SystemRuntime& runtime, CrowdBoard& board, ItemQueue& queue, AskingPolicy& policy, ItemTracker& tracker,
                  GoldItems& known, Roster& roster, CrowdLeases& leases);

    // Offers work to the people for whom something has changed: the participant first, then the longest idle.
    void offerNews();
    // Money that was pledged has come free, of which offerNews() does not know.
    void offerToUnpaid();
    Outlook outlook();

private:
    void offerToLine(bool ofExperts);
    void offer(std::uint32_t person);
    bool hasWork(std::uint32_t person);
    std::optional<std::uint32_t> chooseItem(std::uint32_t person);

    SystemRuntime& runtime_;
    CrowdBoard& board_;
    const CrowdPlan& plan_;
    ItemQueue& queue_;
    AskingPolicy& policy_;
    ItemTracker& tracker_;
    GoldItems& known_;
    Roster& roster_;
    CrowdLeases& leases_;
    double lowestPrice_;
    std::uint64_t posts_ = 0;                // the queue's posts() when the lines were last offered work
    std::vector<std::uint64_t> declinedAt_;  // by person: posts() when the policy last had nothing for them
    std::uint32_t awaited_ = 0;              // the person whom outlook() found last
    std::vector<std::uint32_t> offered_;
};

}  // namespace loom
