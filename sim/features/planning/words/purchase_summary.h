// What is said of a purchase, whatever its load: the decision, the table of offers, the dates and the risks.
#pragma once

#include "sim/features/planning/verdict/purchase.h"
#include "sim/features/planning/words/plan_summary.h"

namespace loom {

// What the pictures of a purchase need beyond its PlanSummary. The sources of the summary's points are its options.
struct PurchaseSummary {
    Purchase purchase{};
    Messages names{}, sizes{}, verdicts{};  // by option: "3 beta + 1 alpha", "224 cores"
    Message order{};                        // may be empty
    ReportTable offers{}, years{};          // the latter is empty without prices
};

// The words of one kind of load.
struct PurchaseWording {
    PlanSummary frame{};  // with the metric, its unit and goal, the source, and the load's own risks and warnings
    Messages goals{};     // each follows a singular subject: "keeps the p95 wait below 1 h"
    Messages gravest{};   // risks that come before all others
    Message clause{};     // continues the first line, from its punctuation on
    // Of an outcome that is not enough: the figure of the goal that it misses, unless that is the metric. May be null.
    Function<Message(const MixOutcome&)> figureOfMiss{};
    bool assumesGoal = false;
    bool isUndecided = false;  // no option meets the goals, but the record leaves open whether one would
};

PlanSummary summaryOf(const Purchase& purchase, const PurchaseWording& wording);
// Both lines of the answer, as a scenario keeps them.
Message sentenceOfPurchase(const PlanSummary& summary);
// The assumptions, the costs by year, and for programs the key "purchase". The summary must have a purchase.
ReportSection purchaseSection(const PlanSummary& summary);
// "Prices: quotes.csv, dated 2026-03." It also names the offers that the warnings of their sheet leave out.
Message sourceOfPrices(const PriceList& prices, const SheetSource& source, const Messages& warnings);

}  // namespace loom
