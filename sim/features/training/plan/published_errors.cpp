#include "sim/features/training/plan/published_errors.h"

#include <string>

#include "core/base/units.h"

namespace loom {

const PublishedErrors& publishedErrorsOf(const TransformerSetup& setup) {
    constexpr std::uint32_t kLongSequenceOfRuns = 16384;  // tokens
    // The high end for dense models is that of a whole training: for Llama 3 70B, Meta's model card states 7.0 million GPU-hours.
    static constexpr PublishedErrors kDense{Text("of dense models"), 0.88, 1.5, 2, 10},
        kSharded{Text("under FSDP"), 0.9, 1.3, 161, 8}, kLong{Text("with long sequences"), 0.85, 1.75, 44, 26},
        kExperts{Text("of models with experts"), 0.8, 1.55, 6, 23};
    if (setup.model.experts > 1) return kExperts;
    if (setup.model.sequence >= kLongSequenceOfRuns) return kLong;
    return setup.split.zero == 3 ? kSharded : kDense;
}

Evidence trainingEvidence(const TransformerSetup& setup, const PublishedErrors& errors) {
    Evidence evidence;
    evidence.recorded = Message("Published runs %1 took %2 to %3 times as long as predicted, which gives the range.",
                                {errors.kind, formatNumber(errors.low), formatNumber(errors.high)});
    evidence.backtest = Message("Backtest: on %1 such runs that the formulas were not fitted to, the median error is %2 %.",
                                {errors.unseenRuns, errors.medianPercent});
    if (!setup.method.efficiency)
        evidence.assumptions.push_back(
            Message("Assumed: your software is as well tuned as theirs. One measured step time replaces that."));
    if (setup.model.experts > 1 && setup.method.imbalance == 1)
        evidence.assumptions.push_back(Message("Assumed: all experts get equally many tokens."));
    return evidence;
}

}  // namespace loom
