// The cost of interruptions to a job that needs all its servers at once. Times are in seconds.
#pragma once

#include <cstdint>
#include <optional>

namespace loom {

// 419 unexpected interruptions in 54 days on 2048 servers: The Llama 3 Herd of Models, 2024, section 3.3.4.
inline constexpr double kLlamaInterruptionsPerThousandServerDays = 419.0 / (54 * 2.048);

inline constexpr std::uint32_t kMaxSpares = 1U << 16;

// The time between interruptions is exponential. They occur only while the job computes or checkpoints.
struct InterruptionModel {
    double serverMttf = 1000 * 86400 / kLlamaInterruptionsPerThousandServerDays;  // 0: no interruptions
    double save = 30;                                                             // time for which a checkpoint blocks
    double restart = 600;                                                         // time to find the fault and start again
    double repair = 86400;                                                        // time for which a server is away
    std::optional<double> interval = {};       // compute time between checkpoints; if unset, Daly's interval
    std::optional<std::uint32_t> spares = {};  // spare servers; if unset, one is always available
};

struct Goodput {
    double mtbf = 0;      // the job's MTBF; infinite without interruptions
    double interval = 0;  // infinite without checkpoints
    // Shares of the time taken, which add up to 1. `useful` is the goodput.
    double useful = 1, repeated = 0, saving = 0, restarting = 0, waiting = 0;
    double interruptionsPerSecond = 0;  // interruptions per second of elapsed time
};

Goodput goodputOf(const InterruptionModel& stops, std::uint32_t servers);
// The fewest spares with which the job waits for a server less than `waiting` of the time; at most kMaxSpares.
std::uint32_t sparesNeeded(const InterruptionModel& stops, std::uint32_t servers, double waiting);

}  // namespace loom
