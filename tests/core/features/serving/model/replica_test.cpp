#include "core/features/serving/model/replica.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <random>

#include "tests/support/environment.h"

namespace loom {
namespace {

using StepTokens = std::vector<double>;

StepTokens tokensOfSteps(Replica& replica, const std::vector<ReplicaRequest>& requests) {
    for (const ReplicaRequest& request : requests) replica.add(request);
    StepTokens tokens;
    for (; !replica.empty(); replica.endStep()) {
        const StepLoad load = replica.beginStep();
        tokens.push_back(load.decodes + load.prefillTokens);
    }
    return tokens;
}

StepTokens tokensOfSteps(const ReplicaSettings& settings, const std::vector<ReplicaRequest>& requests) {
    Replica replica(settings);
    return tokensOfSteps(replica, requests);
}

TEST(Replica, ChunksAPromptOrLetsItWait) {
    const std::vector<ReplicaRequest> requests{{0, 800, 3}, {1, 800, 2}, {2, 10, 1}};
    EXPECT_EQ(tokensOfSteps({.maxNumBatchedTokens = 1024}, requests), (StepTokens{1024, 1 + 576 + 10, 2}));
    // The short prompt does not overtake.
    EXPECT_EQ(tokensOfSteps({.maxNumBatchedTokens = 1024, .chunkedPrefill = false}, requests), (StepTokens{800, 811, 2}));
}

TEST(Replica, StaticBatchingLeavesPlacesEmpty) {
    const std::vector<ReplicaRequest> requests{{0, 10, 3}, {1, 10, 1}, {2, 10, 1}};
    EXPECT_EQ(tokensOfSteps({.maxNumSeqs = 2}, requests), (StepTokens{20, 11, 1}));
    EXPECT_EQ(tokensOfSteps({.maxNumSeqs = 2, .staticBatching = true}, requests), (StepTokens{20, 1, 1, 10}));
}

TEST(Replica, APreemptedRequestRecomputesWhatWasOverwritten) {
    const std::vector<ReplicaRequest> requests{{0, 80, 2}, {1, 80, 2}};
    EXPECT_EQ(tokensOfSteps({.cache = {.blocks = 10, .prefixCaching = false}}, requests), (StepTokens{160, 1, 81}));
    EXPECT_EQ(tokensOfSteps({.cache = {.blocks = 10}}, requests), (StepTokens{160, 1, 17}));
    EXPECT_EQ(tokensOfSteps({.reservesOutput = true, .cache = {.blocks = 10}}, requests), (StepTokens{80, 1, 80, 1}));
    EXPECT_TRUE(Replica({.cache = {.blocks = 10}}).canServe({0, 80, 81}));
    EXPECT_FALSE(Replica({.cache = {.blocks = 10}}).canServe({0, 80, 82}));
}

TEST(Replica, AWhollyCachedPromptRecomputesItsLastBlockAndACrashLosesTheCache) {
    const std::uint32_t hashes[]{7, 8};
    const ReplicaRequest request{.prompt = 1024, .hashes = hashes};
    Replica replica(ReplicaSettings{});
    EXPECT_EQ(tokensOfSteps(replica, {request, request}), StepTokens{1024 + 16});
    EXPECT_EQ(replica.cachedTokens(request), 1024U);
    replica.add(request);
    EXPECT_EQ(tokensOfSteps(replica, replica.clear()), StepTokens{1024});
}

TEST(Replica, RequestsShareAPrefixButNeitherTheirSlidingWindowsNorTheirStates) {
    const std::uint32_t hashes[]{7};
    Replica replica({.cache = {.slidingShare = 1, .slidingWindow = 160, .stateBlocks = 2}});
    for (std::uint32_t id = 0; id < 3; ++id) replica.add({.id = id, .prompt = 800, .hashes = hashes});
    replica.beginStep();
    EXPECT_EQ(replica.usedBlocks(), 10U + 3 * (10 + 2));
}

TEST(Replica, ARequestThatBringsItsCacheOnlyDecodes) {
    EXPECT_EQ(tokensOfSteps(ReplicaSettings{}, {{0, 500, 3, 1, true}}), (StepTokens{1, 1}));
    EXPECT_EQ(tokensOfSteps(ReplicaSettings{}, {{0, 500, 3, 1, false}}), (StepTokens{501, 1}));
}

TEST(Replica, ANewRequestMissesTheStepThatIsScheduledAhead) {
    for (const bool ahead : {false, true}) {
        Replica replica({.asyncScheduling = ahead});
        replica.add({0, 10, 3});
        EXPECT_EQ(replica.beginStep().prefillTokens, 10);
        replica.add({1, 20, 1});
        replica.endStep();
        EXPECT_EQ(tokensOfSteps(replica, {}), (ahead ? StepTokens{1, 21} : StepTokens{21, 1}));
    }
}

TEST(Replica, WaitsUntilTheBatchIsFull) {
    Replica replica({.maxNumSeqs = 3, .maxWait = 0.5});
    replica.add({.arrival = 2});
    replica.add({.arrival = 2.25});
    EXPECT_EQ(replica.earliestStep(), 2.5);
    replica.add({.arrival = 2.3});
    EXPECT_EQ(replica.earliestStep(), 0);
}

// The rules of vLLM's scheduler with every block as an object, where Replica only counts them.
class BlockByBlockEngine {
public:
    BlockByBlockEngine(const ReplicaSettings& settings, const std::vector<ReplicaRequest>& requests)
        : settings_(settings), size_(settings.cache.blockSize), blocks_(settings.cache.blocks), free_(blocks_.size()) {
        std::iota(free_.begin(), free_.end(), 0);
        for (const ReplicaRequest& request : requests) waiting_.push_back({request, request.prompt});
    }

    StepTokens run() {
        StepTokens steps;
        while (!running_.empty() || !waiting_.empty()) {
            budget_ = settings_.maxNumBatchedTokens;
            const std::size_t before = running_.size();
            for (std::size_t i = 0; i < running_.size();) {
                if (advance(running_[i])) {
                    ++i;
                    continue;
                }
                release(running_.back());
                waiting_.push_front(running_.back());
                running_.pop_back();
            }
            for (bool admits = running_.size() == before; admits;) admits = admit();
            steps.push_back(static_cast<double>(settings_.maxNumBatchedTokens - budget_));
            for (Held& held : running_)
                if (held.computed == held.tokens && ++held.tokens == held.request.prompt + held.request.output) release(held);
            std::erase_if(running_, [](const Held& held) { return held.blocks.empty(); });
        }
        return steps;
    }

private:
    struct Block {
        std::size_t users = 0, content = 0;
    };
    struct Held {
        ReplicaRequest request;
        std::size_t tokens = 0, computed = 0;
        std::vector<std::size_t> blocks = {};

        [[nodiscard]] std::size_t content(std::size_t place) const {
            return place + std::size_t{1000} * (place < request.hashes.size() ? 1 + request.hashes[place] : 100 + request.id);
        }
    };

    bool advance(Held& held) {
        const std::size_t end = std::min(held.tokens, held.computed + budget_);
        if (end > (held.blocks.size() + free_.size()) * size_) return false;
        for (; held.blocks.size() * size_ < end; free_.pop_front()) blocks_[held.blocks.emplace_back(free_.front())] = {1, 0};
        for (std::size_t place = 0; place < end / size_; ++place) blocks_[held.blocks[place]].content = held.content(place);
        budget_ -= end - held.computed;
        held.computed = end;
        return true;
    }

    void release(Held& held) {
        for (; !held.blocks.empty(); held.blocks.pop_back())
            if (--blocks_[held.blocks.back()].users == 0) free_.push_back(held.blocks.back());
    }

    bool admit() {
        if (waiting_.empty() || budget_ == 0 || running_.size() == settings_.maxNumSeqs) return false;
        Held held = waiting_.front();
        std::size_t room = free_.size();
        while (settings_.cache.prefixCaching && (held.blocks.size() + 1) * size_ < held.tokens) {
            const std::size_t content = held.content(held.blocks.size());
            const auto found =
                std::find_if(blocks_.begin(), blocks_.end(), [&](const Block& block) { return block.content == content; });
            if (found == blocks_.end()) break;
            held.blocks.push_back(static_cast<std::size_t>(found - blocks_.begin()));
            if (found->users > 0) ++room;
        }
        if (held.tokens > room * size_) return false;
        for (const std::size_t block : held.blocks)
            if (blocks_[block].users++ == 0) std::erase(free_, block);
        held.computed = held.blocks.size() * size_;
        waiting_.pop_front();
        return advance(running_.emplace_back(held));
    }

    ReplicaSettings settings_;
    std::size_t size_, budget_ = 0;
    std::vector<Block> blocks_;
    std::deque<std::size_t> free_;
    std::deque<Held> waiting_, running_;
};

struct RandomReplicaCase {
    explicit RandomReplicaCase(std::uint64_t seed) : random(seed) {
        static constexpr std::uint32_t kPrefixes[3][5]{{0, 1, 2, 3, 4}, {0, 1, 5, 6, 7}, {8, 9, 10, 11, 12}};
        settings = {
            .maxNumSeqs = 1 + below(10), .maxNumBatchedTokens = 1 + below(60), .cache = {20 + below(30), 4, below(4) > 0, 4}};
        for (std::uint32_t id = 0; id < 30; ++id) {
            const std::uint32_t hashes = below(6);
            requests.push_back({.id = id,
                                .prompt = 4 * hashes + 1 + below(20),
                                .output = 1 + below(40),
                                .hashes = {kPrefixes[below(3)], hashes}});
        }
    }
    std::uint32_t below(std::uint32_t bound) { return static_cast<std::uint32_t>(random() % bound); }

    std::mt19937_64 random;
    ReplicaSettings settings;
    std::vector<ReplicaRequest> requests;
};

TEST(Replica, TakesTheSameStepsAsAnEngineThatTracksEveryBlock) {
    for (std::uint64_t seed = 0; seed < test::numberFrom("LOOM_REPLICA_CASES", 300); ++seed) {
        const RandomReplicaCase drawn(seed);
        ASSERT_EQ(tokensOfSteps(drawn.settings, drawn.requests), BlockByBlockEngine(drawn.settings, drawn.requests).run())
            << seed;
    }
}

TEST(Replica, KeepsItsLimitsAndMakesEveryTokenOnceUnderAnySettings) {
    for (std::uint64_t seed = 0; seed < test::numberFrom("LOOM_REPLICA_CASES", 300); ++seed) {
        RandomReplicaCase drawn(seed);
        ReplicaSettings& settings = drawn.settings;
        settings.ranks = 1 + drawn.below(3);
        settings.chunkedPrefill = drawn.below(4) > 0;
        settings.staticBatching = drawn.below(6) == 0;
        settings.reservesOutput = drawn.below(6) == 0;
        settings.cache = {settings.cache.blocks, 1 + drawn.below(8),  true,          1 + drawn.below(12),
                          drawn.below(4) / 3.0,  1 + drawn.below(30), drawn.below(3)};
        Replica replica(settings);
        std::uint32_t owed = 0;
        for (ReplicaRequest& request : drawn.requests) {
            request.generated = drawn.below(std::min(2U, request.output));
            request.prefilled = drawn.below(2) < request.generated;
            if (!replica.canServe(request)) continue;
            replica.add(request);
            owed += request.output - request.generated;
        }
        for (; !replica.empty(); owed -= replica.endStep()) {
            const StepLoad load = replica.beginStep();
            ASSERT_LE(load.decodes + load.prefillTokens, settings.ranks * settings.maxNumBatchedTokens) << seed;
            ASSERT_LE(load.decodes + load.prefills, settings.ranks * settings.maxNumSeqs) << seed;
            ASSERT_LE(replica.usedBlocks(), settings.cache.blocks) << seed;
        }
        ASSERT_EQ(owed + replica.usedBlocks() + replica.outstandingTokens(), 0U) << seed;
    }
}

}  // namespace
}  // namespace loom
