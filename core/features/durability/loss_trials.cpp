#include "core/features/durability/loss_trials.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <map>

#include "core/base/ranges.h"
#include "core/model/laws/numerics.h"

namespace loom {

namespace {

constexpr std::size_t kTrialsInWord = 64;
constexpr double kMaxTrialWords = 8e6;  // the state of all nodes together: 64 MB
constexpr double kTrialWork = 1e9;      // operations on words, where the number of trials is left open
constexpr std::uint64_t kFewBlocksToPlace = 10'000;

enum class TrialDraw : std::uint8_t { blocks, deaths, rareDeaths, unavailability };

RandomStream trialStream(const TrialOptions& options, TrialDraw draw, std::uint64_t number) {
    return {options.seed, Purpose::durability, number << 8U | static_cast<std::uint64_t>(draw)};
}

// Holds one bit per node and trial, set if the node is dead. A block is judged in 64 trials at once and then forgotten, so memory
// does not grow with the blocks.
class DeathTable {
public:
    DeathTable(const BlockPlacer& placer, std::size_t words)
        : placer_(&placer), words_(words), bits_(placer.nodeCount() * words), atLeast_((placer.redundancy().parity + 2) * words) {
        std::fill_n(atLeast_.begin(), words, ~std::uint64_t{0});
    }

    [[nodiscard]] bool dead(std::size_t trial, std::uint32_t node) const {
        return (bits_[node * words_ + trial / kTrialsInWord] >> trial % kTrialsInWord & 1U) != 0;
    }
    void kill(std::size_t trial, std::uint32_t node) {
        bits_[node * words_ + trial / kTrialsInWord] |= std::uint64_t{1} << trial % kTrialsInWord;
    }
    // Kills `count` of the live nodes at random.
    void killAny(std::size_t trial, std::uint32_t count, RandomStream& random) {
        while (count > 0) {
            const auto node = static_cast<std::uint32_t>(random.below(placer_->nodeCount()));
            count -= dead(trial, node) ? 0 : 1;
            kill(trial, node);
        }
    }
    void suffer(std::size_t trial, const LossEvent& event, RandomStream& random) {
        std::uint32_t live = placer_->nodeCount();
        for (std::uint32_t left = std::min(event.racks, placer_->rackCount()); left > 0;) {
            const BlockPlacer::Nodes& rack = placer_->nodesOf(static_cast<std::uint32_t>(random.below(placer_->rackCount())));
            if (dead(trial, rack.front())) continue;
            for (const std::uint32_t node : rack) kill(trial, node);
            live -= static_cast<std::uint32_t>(rack.size());
            --left;
        }
        killAny(trial, std::min(live, event.nodes), random);
        if (event.others == 0) return;
        // The gaps between failing nodes are geometrically distributed.
        const auto gap = [&] {
            return static_cast<std::uint64_t>(std::min(1e9, std::log(random.uniform()) / std::log1p(-event.others)));
        };
        for (std::uint64_t node = gap(); node < placer_->nodeCount(); node += 1 + gap())
            kill(trial, static_cast<std::uint32_t>(node));
    }

    // The trials in which a block on these nodes is lost; valid until the next call.
    std::span<const std::uint64_t> losses(const BlockPlacer::Nodes& holders) {
        const std::size_t fatal = placer_->redundancy().parity + 1, words = words_;
        for (std::size_t seen = 1; seen <= holders.size(); ++seen) {
            const std::uint64_t* row = &bits_[holders[seen - 1] * words];
            // Counts that the remaining units cannot bring up to `fatal` are left out.
            for (std::size_t count = std::min(seen, fatal); count > 0 && count + holders.size() - seen >= fatal; --count) {
                std::uint64_t* more = &atLeast_[count * words];
                const std::uint64_t* fewer = more - words;
                const std::uint64_t before = count == seen ? 0 : ~std::uint64_t{0};
                for (std::size_t word = 0; word < words; ++word) more[word] = (more[word] & before) | (fewer[word] & row[word]);
            }
        }
        return std::span(atLeast_).last(words);
    }

private:
    const BlockPlacer* placer_;
    std::size_t words_;
    std::vector<std::uint64_t> bits_;
    std::vector<std::uint64_t> atLeast_;  // by count from 0: the trials in which so many of the units seen so far are dead
};

template <class Visit>
void forEachPlacedBlock(const BlockPlacer& placer, std::uint64_t blocks, std::uint64_t round, const TrialOptions& options,
                        const Visit& visit) {
    RandomStream random = trialStream(options, TrialDraw::blocks, round);
    const BlockPlacer::Usable all;
    BlockPlacer::Nodes holders;
    for (std::uint64_t block = 0; block < blocks && !Progress::cancelled(options.progress); ++block) {
        placer.place(BlockPlacer::kNoNode, all, random, holders);
        visit(holders);
    }
}

template <class Visit>
void forEachSetBit(std::span<const std::uint64_t> words, const Visit& visit) {
    const std::uint64_t* first = words.data();
    for (std::size_t word = 0, count = words.size(); word < count; ++word)
        for (std::uint64_t rest = first[word]; rest != 0; rest &= rest - 1) visit(word * kTrialsInWord + std::countr_zero(rest));
}

std::uint64_t blocksToPlace(const LossFormula& formula, const TrialOptions& options, double least) {
    return static_cast<std::uint64_t>(
        std::min({formula.blocks(), std::max(formula.saturatingBlocks(), least), static_cast<double>(options.maxBlocks)}));
}

// Operations of DeathTable::losses on one word.
double workOfBlock(Redundancy redundancy) { return (redundancy.parity + 1.0) * redundancy.data; }

// What the trials of one event have shown.
struct LossTally {
    double hits = 0;
    TrialMean byTrial, byBlock;  // shares that were lost

    // Trials of one round share their blocks, so the variation of both trials and blocks adds to the error.
    [[nodiscard]] LossTrials result(std::uint64_t blocks) const {
        return {TrialEstimate::ofHits(hits, byTrial.count()),
                TrialEstimate::normal(byTrial.mean(), std::hypot(byTrial.error(), byBlock.error())),
                static_cast<std::uint64_t>(byTrial.count()), blocks};
    }
};

void tryRoundOfLosses(const BlockPlacer& placer, std::span<const LossEvent> events, std::size_t words, std::uint64_t blocks,
                      std::uint64_t round, const TrialOptions& options, std::vector<LossTally>& tallies) {
    const std::size_t each = words * kTrialsInWord;
    DeathTable table(placer, words * events.size());
    for (std::size_t event = 0; event < events.size(); ++event) {
        RandomStream random = trialStream(options, TrialDraw::deaths, round << 8U | event);
        for (std::size_t trial = 0; trial < each && !Progress::cancelled(options.progress); ++trial)
            table.suffer(event * each + trial, events[event], random);
    }
    std::vector<double> lost(each * events.size());
    forEachPlacedBlock(placer, blocks, round, options, [&](const BlockPlacer::Nodes& holders) {
        const std::span<const std::uint64_t> losses = table.losses(holders);
        for (std::size_t event = 0; event < events.size(); ++event) {
            double times = 0;
            forEachSetBit(losses.subspan(event * words, words), [&](std::size_t trial) {
                ++lost[event * each + trial];
                ++times;
            });
            tallies[event].byBlock.add(times / static_cast<double>(each));
        }
    });
    for (std::size_t trial = 0; trial < lost.size(); ++trial) {
        tallies[trial / each].hits += lost[trial] > 0 ? 1 : 0;
        tallies[trial / each].byTrial.add(lost[trial] / static_cast<double>(blocks));
    }
}

std::vector<TrialEstimate> tryRoundOfRareLosses(const LossFormula& formula, std::span<const std::uint32_t> deadNodes,
                                                std::size_t words, std::uint64_t blocks, std::uint64_t round,
                                                const TrialOptions& options) {
    const BlockPlacer& placer = formula.placer();
    std::vector<bool> rare;  // whether a loss is rare at each level; frequent losses are simply counted
    for (const std::uint32_t dead : deadNodes) rare.push_back(formula.odds({0, dead}).chance < 0.2);
    const auto units = static_cast<int>(placer.redundancy().units()), fatal = static_cast<int>(placer.redundancy().parity) + 1;
    const std::size_t each = words * kTrialsInWord, trials = each * deadNodes.size();

    std::vector<BlockPlacer::Nodes> victims;
    forEachPlacedBlock(placer, std::min<std::uint64_t>(blocks, trials), round, options,
                       [&](const BlockPlacer::Nodes& holders) { victims.push_back(holders); });
    DeathTable table(placer, words * deadNodes.size());
    RandomStream random = trialStream(options, TrialDraw::rareDeaths, round);
    for (std::size_t trial = 0; trial < trials && !Progress::cancelled(options.progress); ++trial) {
        BlockPlacer::Nodes victim = victims[victims.size() == trials ? trial : random.below(victims.size())];
        const int chosen = rare[trial / each] ? fatal : 0;
        for (int unit = 0; unit < chosen; ++unit) {
            std::swap(victim[unit], victim[unit + random.below(units - unit)]);
            table.kill(trial, victim[unit]);
        }
        table.killAny(trial, deadNodes[trial / each] - chosen, random);
    }

    std::vector<double> deadlySets(trials);  // pairs of a block and `fatal` dead units of it
    forEachPlacedBlock(placer, blocks, round, options, [&](const BlockPlacer::Nodes& holders) {
        forEachSetBit(table.losses(holders), [&](std::size_t trial) {
            const auto dead = ranges::count_if(holders, [&](std::uint32_t node) { return table.dead(trial, node); });
            deadlySets[trial] += laws::binomial(static_cast<int>(dead), fatal);
        });
    });
    std::vector<TrialEstimate> chances;
    for (std::size_t level = 0; level < deadNodes.size(); ++level) {
        const double expected =
            static_cast<double>(blocks) * laws::binomial(units, fatal) *
            laws::hypergeometric(static_cast<int>(placer.nodeCount()), static_cast<int>(deadNodes[level]), fatal, fatal);
        TrialMean chance;
        for (std::size_t trial = level * each; trial < (level + 1) * each; ++trial)
            chance.add(rare[level] ? expected / deadlySets[trial] : std::min(1.0, deadlySets[trial]));
        chances.push_back(TrialEstimate::normal(chance.mean(), chance.error()));
    }
    return chances;
}

}  // namespace

bool placesTooFew(const LossFormula& formula, const TrialOptions& options) {
    return std::min(formula.blocks(), formula.saturatingBlocks()) > static_cast<double>(options.maxBlocks);
}

std::vector<LossTrials> simulateLosses(const LossFormula& formula, std::span<const LossEvent> events,
                                       const TrialOptions& options) {
    if (events.empty()) return {};
    const BlockPlacer& placer = formula.placer();
    const auto eventCount = static_cast<double>(events.size());
    double shares = 0, deaths = 0;
    for (const LossEvent& event : events) {
        shares += formula.odds(event).share;
        deaths += event.nodes + (event.others + 1.0 * event.racks / placer.rackCount()) * placer.nodeCount();
    }
    // Enough blocks to estimate the lost share within a few per cent, even if the probability needs fewer.
    const std::uint64_t blocks = blocksToPlace(formula, options, 1e5);
    const double workOfWord =
        static_cast<double>(blocks) * (eventCount * workOfBlock(placer.redundancy()) + 4 * shares * kTrialsInWord) +
        30 * deaths * kTrialsInWord;
    const double words = options.trials > 0 ? std::ceil(static_cast<double>(options.trials) / kTrialsInWord)
                                            : std::clamp(std::floor(kTrialWork / workOfWord), 4.0, 157.0);
    // Few blocks are placed again for each round, so that the luck of one placement does not stay in the result.
    const double rounds = std::min(words, std::max(std::floor(2e5 / static_cast<double>(blocks)),
                                                   std::ceil(words * eventCount * placer.nodeCount() / kMaxTrialWords)));
    std::vector<LossTally> tallies(events.size());
    auto left = static_cast<std::size_t>(words);
    for (auto round = static_cast<std::size_t>(rounds); round > 0 && !Progress::cancelled(options.progress); --round) {
        const std::size_t now = left / round;
        tryRoundOfLosses(placer, events, now, blocks, round, options, tallies);
        left -= now;
    }
    std::vector<LossTrials> results;
    results.reserve(tallies.size());
    for (const LossTally& tally : tallies) results.push_back(tally.result(blocks));
    return results;
}

std::vector<TrialEstimate> simulateRareLosses(const LossFormula& formula, std::span<const std::uint32_t> deadNodes,
                                              const TrialOptions& options) {
    const BlockPlacer& placer = formula.placer();
    const std::uint64_t blocks = blocksToPlace(formula, options, 1);
    const auto levels = static_cast<double>(deadNodes.size());
    const double affordable = std::min(kTrialWork / 8 / static_cast<double>(blocks) / workOfBlock(placer.redundancy()),
                                       kMaxTrialWords / placer.nodeCount());
    const double wanted = options.trials > 0 ? static_cast<double>(options.trials) / kTrialsInWord : affordable;
    const auto words = static_cast<std::size_t>(std::clamp(std::min(affordable / levels, wanted), 2.0, 32.0));
    if (blocks > kFewBlocksToPlace || formula.saturatingBlocks() <= formula.blocks())
        return tryRoundOfRareLosses(formula, deadNodes, words, blocks, 0, options);
    // Few blocks are placed again for each round, so that the error includes the luck of a placement.
    std::vector<TrialMean> means(deadNodes.size());
    for (std::size_t round = 0; round < std::max<std::size_t>(words, 16) && !Progress::cancelled(options.progress); ++round) {
        const std::vector<TrialEstimate> tried = tryRoundOfRareLosses(formula, deadNodes, 1, blocks, round, options);
        for (std::size_t level = 0; level < tried.size(); ++level) means[level].add(tried[level].value);
    }
    std::vector<TrialEstimate> chances;
    chances.reserve(means.size());
    for (const TrialMean& mean : means) chances.push_back(TrialEstimate::normal(mean.mean(), mean.error()));
    return chances;
}

TrialEstimate simulateUnavailability(const BlockPlacer& placer, double nodeDown, double rackDown, const TrialOptions& options) {
    constexpr std::uint64_t kBlocks = 20'000;
    const double fatal = placer.redundancy().parity + 1, often = std::min(0.8, fatal / placer.redundancy().units());
    RandomStream random = trialStream(options, TrialDraw::unavailability, 0);
    TrialMean share;
    forEachPlacedBlock(placer, kBlocks, 0, options, [&](const BlockPlacer::Nodes& holders) {
        double weight = 1, away = 0;
        // Importance sampling: outages are drawn far more often than in reality, and the weight corrects for that.
        const auto isDown = [&](double chance, double least) {
            const double tried = chance > 0 ? std::max(chance, least) : 0;
            const bool down = random.uniform() < tried;
            weight *= down ? chance / tried : (1 - chance) / (1 - tried);
            return down;
        };
        std::map<std::uint32_t, bool> racksDown;
        for (const std::uint32_t node : holders) {
            if (rackDown > 0 && !racksDown.contains(placer.rackOf(node)))
                racksDown[placer.rackOf(node)] = isDown(rackDown, often / 2);
            away +=
                (rackDown > 0 && racksDown[placer.rackOf(node)]) || isDown(nodeDown, rackDown > 0 ? often / 2 : often) ? 1 : 0;
        }
        share.add(away >= fatal ? weight : 0);
    });
    return TrialEstimate::normal(share.mean(), share.error());
}

}  // namespace loom
