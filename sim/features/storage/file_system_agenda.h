// Work that the parts of a file system leave for later: alarms, and reasons for a round of repairs.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/loop/logic.h"
#include "sim/loop/slot_list.h"

namespace loom {

struct FileSystemAlarm {
    enum class For : std::uint8_t { silence, failover, round, access, order, scan };
    For what = For::round;
    std::uint32_t subject = 0;  // the request, order or block
    NodeId node = {};
};

struct FileSystemAgenda {
    // Only alarms that a request may wait for keep the run alive.
    void setAlarm(const FileSystemAlarm& alarm, Time delay, Context& context) {
        const bool awaited = alarm.what == FileSystemAlarm::For::access || alarm.what == FileSystemAlarm::For::failover;
        context.request(Timer{alarms.add(alarm), delay, !awaited});
    }

    SlotList<FileSystemAlarm> alarms;   // by timer
    std::vector<std::uint32_t> parked;  // blocks that cannot be repaired until the cluster changes
    std::size_t busyBlocks = 0;         // found with busy sources since a repair was last ordered or ended
    bool retriesParked = false, needsBalancing = false;
};

}  // namespace loom
