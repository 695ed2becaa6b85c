// The numbers of the looks of all bars in a schedule.
#pragma once

#include "app/views/timeline/attempt_style.h"
#include "app/views/timeline/feature_rows.h"
#include "app/views/timeline/trouble_rows.h"

namespace loom {

// Classes that make bars derive from this, so that they can use the constants unqualified.
struct ScheduleLooks {
    // Looks below kSlotUses are those of SlotUse. A bar's id is an index into its model's bars, except where noted.
    static constexpr std::uint8_t kDownLook = kSlotUses, kThinLook = kDownLook + 1, kThinDownLook = kThinLook + 1;
    static constexpr std::uint8_t kOffLook = kThinDownLook + 1, kStartingLook = kOffLook + 1, kSaveLook = kStartingLook + 1;
    static constexpr std::uint8_t kTransferLook = kSaveLook + 1;                                                // no id
    static constexpr std::uint8_t kSchedulerLook = kTransferLook + 1, kSchedulerDownLook = kSchedulerLook + 1;  // into the spans
    static constexpr std::uint8_t kLostMessageLook = kSchedulerDownLook + 1;  // the id indexes the lost messages
    static constexpr std::uint8_t kAdditionLook = kLostMessageLook + 1;       // the id indexes the additions
    static constexpr std::uint8_t kGroupLooks = kAdditionLook + 1, kAdditionGroupLooks = kGroupLooks + kOtherGroup + 1;
    static constexpr std::uint8_t kPaleGroupLooks = kAdditionGroupLooks + kOtherGroup + 1,
                                  kWrongLook = kPaleGroupLooks + kOtherGroup + 1;
    static constexpr std::uint8_t kPathWaitLooks = kWrongLook + 1;                    // of PathRow
    static constexpr std::uint8_t kPhaseLooks = kPathWaitLooks + 3;                   // by AttemptPhase
    static constexpr std::uint8_t kStageLooks = kPhaseLooks + kAttemptPhases;         // of StageBand
    static constexpr std::uint8_t kTroubleLooks = kStageLooks + StageBand::kLooks;    // of TroubleRows
    static constexpr std::uint8_t kStyleLooks = kTroubleLooks + TroubleRows::kLooks;  // of AttemptStyle
    static constexpr std::uint8_t kJobLooks = kStyleLooks + AttemptStyle::kLooks;     // of QueueRows

    // Useful work has the colour of its group, if any. Lost work and waiting keep their own looks.
    static std::uint8_t lookOf(SlotUse use, std::uint8_t group) {
        const bool isGrouped = group != kNoGroup && (use == SlotUse::compute || use == SlotUse::repeated);
        return isGrouped ? static_cast<std::uint8_t>(kGroupLooks + group) : static_cast<std::uint8_t>(use);
    }

    static std::uint8_t lookOf(AttemptPhase phase) {
        return phase == AttemptPhase::computing ? lookOf(SlotUse::compute, kNoGroup)
                                                : static_cast<std::uint8_t>(kPhaseLooks + static_cast<int>(phase));
    }

    // The looks by number, in the present theme. Each part may be null.
    static std::vector<BarLook> all(const StageBand* stages, const QueueRows* jobs, const AttemptStyle* style);
};

}  // namespace loom
