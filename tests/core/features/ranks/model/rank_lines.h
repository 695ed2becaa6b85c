// The operations of a rank as text, for comparisons.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "core/base/join.h"
#include "core/base/units.h"
#include "core/features/ranks/collectives/collective_names.h"
#include "core/features/ranks/model/rank_source.h"

namespace loom::test {

// "send 8 to 1 #3 @2 r0": with tag, group and request where they are not the usual ones.
inline std::string rankLine(const RankOperation& operation) {
    using enum RankOperation::Kind;
    const auto numberOrAny = [](std::uint32_t value) { return value == RankOperation::kAny ? "any" : std::to_string(value); };
    const std::string amount = formatNumber(operation.amount);
    constexpr const char* kWords[]{"flop", "compute", "send", "recv", "", "wait", "waitall", "save", "repeat", "end"};
    constexpr const char* kModes[]{"", "s", "b"};
    std::string line = kModes[static_cast<int>(operation.mode)] + std::string(kWords[static_cast<int>(operation.kind)]);
    if (operation.amount != 0) line += " " + amount;
    if (operation.kind == send || operation.kind == receive)
        line += (operation.kind == send ? " to " : " ") + numberOrAny(operation.peer);
    if (const Collective& all = operation.collective; operation.kind == collective) {
        line = collectiveNamesOf(all.kind).name + (" " + formatNumber(all.bytes));
        if (all.root != 0) line += " root " + std::to_string(all.root);
        if (all.algorithm != CollectiveAlgorithm::automatic) line += std::string(" ") + collectiveNamesOf(all.algorithm).name;
    }
    if (operation.tag != 0) line += " #" + numberOrAny(operation.tag);
    if (operation.group != 0) line += " @" + std::to_string(operation.group);
    if (operation.request != RankOperation::kBlocking) line += " r" + std::to_string(operation.request);
    return line;
}

// Of one rank, joined by "; ", or the error.
inline std::string rankLines(const Result<RankJob>& job, std::uint32_t rank, std::uint32_t size) {
    if (!job) return job.error().text();
    const auto programs = job->programs(size);
    return programs ? joinTexts((*programs)->ranks.at(rank), "; ", rankLine) : programs.error().text();
}

inline std::string rankLines(const std::string& content, std::uint32_t rank, std::uint32_t size) {
    return rankLines(makeRankJob(content, {}), rank, size);
}

}  // namespace loom::test
