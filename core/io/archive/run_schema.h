// The schema of saved runs: what tells them from other SQLite files, and their tables.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace loom {

inline constexpr std::uint32_t kRunFileId = 0x4C4F4F4D;  // "LOOM", SQLite's application_id
inline constexpr std::uint32_t kRunFileVersion = 17;     // SQLite's user_version
// Runs are written in the oldest format that holds them, so that older versions read them.
inline constexpr std::uint32_t kPlainRuns = 4;     // one attempt of a task at a time, on neighbouring cores of one node
inline constexpr std::uint32_t kWithPrograms = 5;  // adds programs
inline constexpr std::uint32_t kWithShapes = 6;    // work of every shape, but no jobs, autoscalers or bills
inline constexpr std::uint32_t kWithJobs = 7;      // adds those, but only crashes, slowdowns and cuts; no storage or alerts
inline constexpr std::uint32_t kWithFailures = 8;  // adds all failures, storage and alerts, but no systems
inline constexpr std::uint32_t kWithSystems = 9;   // adds systems, but no people
inline constexpr std::uint32_t kWithPeople = 10;   // adds people
inline constexpr std::uint32_t kWithSites = 11;    // adds sites, privacy, devices and streams, but no JSON programs
inline constexpr std::uint32_t kWithJsonPrograms = 12;
inline constexpr std::uint32_t kWithServing = 13;
inline constexpr std::uint32_t kWithSlotSharing = 14;  // adds the keys and the revised models that came after 1.8.0
inline constexpr std::uint32_t kWithLimits = 15;       // adds accounts, QOS, GPU types and fractions of cores
inline constexpr std::uint32_t kWithSpeedups = 16;     // adds speed-ups, set-up times and assumptions about recorded runs
inline constexpr std::uint32_t kWithContention = 17;   // adds tasks that slow each other, smaller requests and today's tests

// The key in `meta` under which a saved run has its ModelRevision, if that is later than version18.
inline constexpr const char* kModelRevisionKey = "modelRevision";

// One table; `sql` is compared letter by letter on open.
struct RunFileTable {
    std::string name;
    std::string sql;
};
// The tables of a format version, in file order.
std::vector<RunFileTable> runTables(std::uint32_t version);

}  // namespace loom
