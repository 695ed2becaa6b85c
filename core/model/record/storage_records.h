// The meaning of the four kinds of storage records.
#pragma once

#include <cstdint>

#include "core/model/record/record.h"

namespace loom {

// blockChanged: what became of the replica on node `a`.
enum class BlockChange : std::uint8_t {
    written,
    repaired,   // `b` is a source node of the repair
    moved,      // moved by the balancer from node `b`, which deletes its replica next
    surplus,    // deleted: there were too many
    dropped,    // deleted: its file is written again, or its write was given up
    destroyed,  // destroyed with its node or disk
    rotted,     // the replica is silently corrupt from now on
    condemned,  // deleted: a checksum found it wrong
    lost,       // without this replica the block cannot be recovered
};

// blockFlow: a replica or unit moves from node `a` to node `b`. They are equal for a local disk access.
enum class FlowCause : std::uint8_t { read, degradedRead, write, repair, balance };
enum class FlowStep : std::uint8_t { begins, ends, breaks };

// storeChanged, in `a`. A node that is down, paused or cut off is silent at once; the name server notices later.
enum class StoreChange : std::uint8_t { back, silent, stale, dead, nameServerUp, nameServerDown };

// fileChanged, in `extra`; `a` is the client. A wrong read has ended with corrupt data.
enum class FileChange : std::uint8_t { writeBegins, written, writeBreaks, readBegins, read, readWrong, readBreaks };

// This flag in `extra` marks a task's transfer as a read from the store, whose traffic has its own records.
inline constexpr std::uint16_t kReadFromStore = 1;

[[nodiscard]] constexpr std::uint16_t blockExtra(BlockChange change, std::uint8_t unit) {
    return static_cast<std::uint16_t>(static_cast<unsigned>(change) | unsigned{unit} << 8U);
}
[[nodiscard]] constexpr std::uint16_t flowExtra(FlowCause cause, FlowStep step, std::uint8_t unit) {
    return static_cast<std::uint16_t>(static_cast<unsigned>(cause) | static_cast<unsigned>(step) << 4U | unsigned{unit} << 8U);
}
[[nodiscard]] constexpr BlockChange blockChangeOf(const Record& record) { return static_cast<BlockChange>(record.extra & 0xFFU); }
[[nodiscard]] constexpr FlowCause flowCauseOf(const Record& record) { return static_cast<FlowCause>(record.extra & 0xFU); }
[[nodiscard]] constexpr FlowStep flowStepOf(const Record& record) { return static_cast<FlowStep>(record.extra >> 4U & 0xFU); }
// The unit of an erasure code; 0 for replicas.
[[nodiscard]] constexpr std::uint8_t blockUnitOf(const Record& record) { return static_cast<std::uint8_t>(record.extra >> 8U); }
[[nodiscard]] constexpr StoreChange storeChangeOf(const Record& record) { return static_cast<StoreChange>(record.a); }
[[nodiscard]] constexpr FileChange fileChangeOf(const Record& record) { return static_cast<FileChange>(record.extra); }

[[nodiscard]] constexpr bool isStorageRecord(const Record& record) {
    return record.kind == RecordKind::blockChanged || record.kind == RecordKind::blockFlow ||
           record.kind == RecordKind::storeChanged || record.kind == RecordKind::fileChanged;
}

}  // namespace loom
