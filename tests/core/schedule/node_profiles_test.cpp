// NodeProfiles against a table with one count for each node and nanosecond.
#include "core/features/jobs/schedule/node_profiles.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <random>

namespace loom::node_profiles_test {
namespace {

using Counts = std::vector<std::uint64_t>;  // by node

Time at(std::size_t time) { return Time::fromNanoseconds(static_cast<std::int64_t>(time)); }
std::uint64_t sum(const Counts& counts) { return std::accumulate(counts.begin(), counts.end(), std::uint64_t{0}); }

struct Comparison {
    struct Taken {
        std::size_t start, end;
        Counts cores;
        NodeProfiles::Allocation allocation = {};
    };

    [[nodiscard]] Counts least(std::size_t start, std::size_t end, const Counts& among) const {
        Counts free = table[start];
        for (std::size_t n = 0; n < free.size(); ++n) {
            for (std::size_t t = start; t < end; ++t) free[n] = std::min(free[n], table[t][n]);
            if (!among.empty() && (among[n / 64] >> n % 64 & 1) == 0) free[n] = 0;
        }
        return free;
    }
    void occupy(std::size_t start, std::size_t end) {
        Taken job{start, end, least(start, end, {})};
        const std::size_t first = random() % job.cores.size();
        for (std::size_t n = 0; n < job.cores.size(); ++n) {
            job.cores[n] = n >= first && n < first + 700 ? random() % (job.cores[n] + 1) : 0;
            if (job.cores[n] > 0) profiles.add(job.allocation, NodeId(n), job.cores[n]);
            for (std::size_t t = start; t < end; ++t) table[t][n] -= job.cores[n];
        }
        profiles.occupy(at(start), at(end), job.allocation);
        taken.push_back(std::move(job));
    }
    void vacateAny(std::size_t now) {
        std::swap(taken[random() % taken.size()], taken.back());
        const Taken& job = taken.back();
        if (job.end > now) profiles.vacate(at(std::max(now, job.start)), at(job.end), job.allocation);
        for (std::size_t t = job.start; t < job.end; ++t)
            for (std::size_t n = 0; n < job.cores.size(); ++n) table[t][n] += job.cores[n];
        taken.pop_back();
    }
    void search(std::size_t start, std::size_t length) {
        Counts among(random() % 2 * ((table[0].size() + 63) / 64));
        for (std::uint64_t& word : among) word = random();
        const Counts expected = least(start, start + length, among);
        ASSERT_TRUE(profiles.search(at(start), at(start + length), sum(expected), among));
        Counts found(expected.size());
        profiles.forEachFree([&](NodeId node, std::uint64_t cores) { return (found.at(node.index()) = cores) > 0; });
        EXPECT_EQ(found, expected);

        const std::uint64_t tooMany = sum(expected) + 1 + random() % (sum(expected) / 8 + 1);
        ASSERT_FALSE(profiles.search(at(start), at(start + length), tooMany, among));
        EXPECT_GT(profiles.nextStart(), at(start));
        for (std::size_t t = start; at(t) < profiles.nextStart() && t < start + 10; ++t)
            EXPECT_LT(sum(least(t, t + length, among)), tooMany);
    }

    std::mt19937_64 random{1};
    std::vector<Counts> table;  // by time
    NodeProfiles profiles{Counts()};
    std::vector<Taken> taken;
};

TEST(NodeProfiles, AgreeWithATable) {
    for (const auto& [nodes, most] : {std::pair(3, 200), {64, 1}, {130, 16}, {1024, 1}, {2100, 3}}) {
        Comparison both;
        Counts cores(nodes);
        for (std::uint64_t& count : cores) count = both.random() % (most + 1);
        both.table.assign(70, cores);
        both.profiles = NodeProfiles(cores);
        for (std::size_t round = 0; round < 80; ++round) {
            const std::size_t now = round / 4, start = now + both.random() % 25, length = 1 + both.random() % 10;
            both.profiles.forgetBefore(at(now));
            both.search(start, length);
            both.occupy(start, start + length);
            if (round % 2 == 1) both.vacateAny(now);
        }
    }
}

}  // namespace
}  // namespace loom::node_profiles_test
