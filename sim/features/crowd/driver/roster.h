// Which people of a crowd are present, and which of them wait for work.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <vector>

#include "core/features/crowd/model/person_hours.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Its timers are in the background, so hours that come round for ever keep no run alive. Its arguments must outlive it.
class Roster {
public:
    using Line = std::map<std::uint64_t, std::uint32_t>;  // people, longest idle first

    Roster(SystemRuntime& runtime, const CrowdPlan& plan);

    void start();
    // Call this when the person's node has changed.
    void review(std::uint32_t person);
    // Somebody who is busy does not leave.
    void setBusy(std::uint32_t person, bool busy);
    // The person leaves for good.
    void retire(std::uint32_t person);

    // Whether it is the person's time, the node is open, and the person is not retired.
    [[nodiscard]] bool mayWork(std::uint32_t person) const;
    [[nodiscard]] bool isIdle(std::uint32_t person) const { return rows_[person].place != 0; }
    [[nodiscard]] bool isRetired(std::uint32_t person) const { return rows_[person].retired; }
    // The begin of the stay that goes on or comes next.
    [[nodiscard]] Time staysFrom(std::uint32_t person) const { return rows_[person].stay.from; }
    // Idle people who may answer any item: the experts who adjudicate, or the others.
    [[nodiscard]] const Line& line(bool ofExperts) const { return lines_[ofExperts]; }
    // Those of `others` who are idle, and all who have become so since the last call: each once, longest idle first.
    std::vector<std::uint32_t> takeNewlyIdle(std::vector<std::uint32_t> others);

private:
    struct Row {
        Attendance attendance;
        PersonStay stay = {};
        std::uint64_t place = 0;  // position in a line; 0 while not idle
        bool present = false, busy = false, retired = false;
    };

    void followHours(std::uint32_t person);
    [[nodiscard]] bool isDue(const Row& row) const;

    SystemRuntime& runtime_;
    const CrowdPlan& plan_;
    std::vector<Row> rows_;  // by person
    std::array<Line, 2> lines_;
    std::vector<std::uint32_t> newlyIdle_;
    std::uint64_t places_ = 0;
    std::uint32_t present_ = 0;
};

}  // namespace loom
