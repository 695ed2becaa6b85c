// The analysis of a label set's items and workers. The command line and the window show it; see
// resources/manual/how-to/analyse-labels.md.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "core/base/progress.h"
#include "core/features/crowd/model/aggregation.h"
#include "core/features/crowd/model/agreement.h"

namespace loom {

struct LabelStudySettings {
    DawidSkeneSettings dawidSkene = {};
    std::uint32_t more = 2;  // additional answers per item in the forecast
    double pay = 0.05;       // pay per answer; models are not paid
    double fee = 0.2;        // the platform's fee, as a share of the pay
    std::uint64_t seed = 1;

    [[nodiscard]] double price(double answers) const { return answers * pay * (1 + fee); }
};

// One value per method, in the order of kAggregations.
template <class T>
using ByAggregation = std::array<T, std::size(kAggregations)>;

// A share with the ends of its interval; nan where nothing is known.
struct ShareBand {
    double value = 0, low = 0, high = 0;
};

struct MethodResult {
    Verdicts verdicts;
    std::uint32_t right = 0;  // correct labels among LabelStudy::judged
};

// A worker's quality, measured against LabelStudy::reference.
struct WorkerResult {
    enum class Flag : std::uint8_t { none, spammer, adversary };
    std::uint32_t answers = 0;
    std::uint32_t judged = 0, right = 0;  // answers to items whose truth is known
    ShareBand accuracy;                   // with its 95 % Wilson interval
    double kappa = 0;                     // Cohen's kappa
    double spammerScore = 0;              // Raykar and Yu 2012: 0 if the answers do not depend on the class, 1 if they tell it
    double seconds = 0;                   // mean time per answer; 0 if unknown
    Label best = kNoLabel, worst = kNoLabel;  // the classes on which the accuracy is surely highest and lowest
    Flag flag = Flag::none;
    Confusion confusion;  // chance(k, k) is the accuracy on class k
};

// Returns "spammer", "adversary", or an empty string for no flag.
[[nodiscard]] const char* flagName(WorkerResult::Flag flag);

struct ItemResult {
    std::uint32_t answers = 0;
    std::uint32_t byModels = 0;  // answers that came from models
    double agreement = 0;        // share of the answers that match LabelStudy::reference; NaN without answers
};

// The cost of the workers that are flagged as spammers or worse.
struct SpamCost {
    std::uint32_t workers = 0;
    std::uint64_t answers = 0;
    double money = 0, seconds = 0;
    std::uint32_t orphans = 0;                       // items that nobody else answered
    ByAggregation<std::uint32_t> rightWithout = {};  // correct labels among LabelStudy::judged without the flagged workers
    ByAggregation<std::uint32_t> changed = {};       // items whose label changes without the flagged workers
};

struct LabelStudy {
    std::uint32_t judged = 0;  // items with answers and a truth
    std::uint64_t modelAnswers = 0;
    Agreement agreement;
    DawidSkeneFit fit;     // made without the truth
    Posteriors reference;  // the truth where it is known, else Dawid and Skene's posterior given those truths
    ByAggregation<MethodResult> methods;
    std::vector<std::uint32_t> disputed;  // the items on which the methods differ
    std::vector<WorkerResult> workers;
    std::vector<std::uint32_t> ranking;  // workers, by the lower end of their accuracy, the best first
    Confusion confusion;                 // pooled over all workers
    std::vector<ItemResult> items;
    std::vector<std::uint32_t> hardest;  // the items with answers, the least agreement first
    SpamCost spam;

    [[nodiscard]] const MethodResult& by(Aggregation method) const { return methods[static_cast<std::size_t>(method)]; }
    // The items that the method labels differently from majority vote.
    [[nodiscard]] std::vector<std::uint32_t> unlikeMajority(Aggregation method) const;
};

// Returns early if `progress` is cancelled; discard the result then.
[[nodiscard]] LabelStudy studyLabels(const LabelSet& set, const LabelStudySettings& settings = {},
                                     const Progress* progress = nullptr);

}  // namespace loom
