// Gold items: when a person gets one, and what the answers lead to.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/features/crowd/system/crowd_messages.h"
#include "sim/features/crowd/driver/crowd_board.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// The participant (`you`) gets no gold items. Its arguments must outlive it.
class GoldItems {
public:
    GoldItems(SystemRuntime& runtime, CrowdBoard& board);

    // Whether the person gets gold items only.
    [[nodiscard]] bool isScreening(std::uint32_t person) const { return !rows_[person].admitted; }
    // The task for the next place of a lease that holds `held` items, if a gold one is due and the person has not had them all.
    std::optional<std::uint32_t> next(std::uint32_t person, std::size_t held);
    // The person is given an item of the job.
    void countOther(std::uint32_t person);
    // A gold item of a lease will not be answered. Another is due in its place.
    void takeBack(std::uint32_t person);
    // Returns false if the person is turned away or banned.
    bool answered(std::uint32_t person, std::uint32_t task, Label label);
    // Ends a screening with the answers that it has. Returns false if the person is turned away.
    bool endScreening(std::uint32_t person);

private:
    struct Row {
        bool admitted = true;
        std::uint32_t passed = 0;  // gold items that the person has had or cannot answer
        double due = 0;            // one is given whenever this reaches 1
    };

    void note(CrowdRule rule, std::uint32_t person);

    SystemRuntime& runtime_;
    CrowdBoard& board_;
    const CrowdPlan& plan_;
    std::vector<Row> rows_;  // by person
};

}  // namespace loom
