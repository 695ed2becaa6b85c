// The parameters of the system `crowd`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/features/crowd/model/aggregation.h"

namespace loom {

// In the order of the choices of their parameters.
enum class CrowdRedundancy : std::uint8_t { fixed, firstTo, lead, posterior, points, trust };
enum class TieRule : std::uint8_t { first, another, expert };
enum class AskingOrder : std::uint8_t { fifo, uncertain, skill };

inline constexpr std::uint32_t kMaxAnswers = 10'001;  // to one item

struct CrowdSettings {
    CrowdRedundancy redundancy = CrowdRedundancy::fixed;
    std::uint32_t answers = 3, quorum = 2, lead = 2;
    double confidence = 0.95;
    double points = 2.5, modelPoints = 0.5;  // a person's answer is one point
    std::uint32_t trustAfter = 10;           // answers in a row that others confirmed
    std::uint32_t most = kMaxAnswers;        // answers per item, not counting tie-breakers
    TieRule ties = TieRule::first;
    std::optional<Aggregation> join = {};  // if unset, the label that `redundancy` arrived at stands
    std::optional<double> prior = {};      // the accuracy of a newcomer; none if it is fitted to the crowd

    double threshold = 0.9;   // a guess with at least this confidence is accepted
    bool modelVotes = false;  // each model's guess counts as an answer; always with `points`, as `modelPoints`

    AskingOrder order = AskingOrder::fifo;
    std::string script = {};  // the path of a Lua policy, as written; empty: none
    std::uint32_t batch = 5;
    double lease = 600, timeLimit = 0;  // s; 0 means no limit

    double gold = 0;                        // share of gold items among a person's answers after the screening
    std::uint32_t screening = 0, pass = 0;  // gold items on entry, and how many of them must be right
    double banBelow = 0.6;                  // share of a person's gold items that is right, those of the screening included
    std::uint32_t banAfter = 5;
    bool discards = true;  // the answers of a banned person are discarded

    double bonus = 0;                   // paid for an answer that agrees with the decision of its item
    double fee = 0.2;                   // the platform's share on top of pay and bonus
    std::optional<double> budget = {};  // includes the fee
};

RegistryEntry crowdEntry();
Result<CrowdSettings> crowdSettings(const Params& params);

}  // namespace loom
