#include "app/features/planning/plan_answer.h"

#include <algorithm>
#include <utility>

#include "app/features/planning/plan_options.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/base/ranges.h"
#include "sim/features/planning/search/policy_changes.h"
#include "sim/features/planning/search/system_resources.h"
#include "sim/features/planning/verdict/simulated_purchase.h"
#include "sim/features/planning/words/answer_notes.h"
#include "sim/features/planning/words/plan_evidence.h"
#include "sim/features/planning/words/simulated_purchase_summary.h"

namespace loom {

namespace {

constexpr std::size_t kNightsOfFigure = 100;  // seeds for each figure that is no part of the search

// Each step returns false when the work was cancelled or has failed.
class PlanSolver {
public:
    PlanSolver(const PlanBasisPtr& basis, const PlanInputs& inputs, RunCache& cache, Progress& progress,
               Function<void(PlanAnswerPtr)> publish)
        : answer_{{}, basis, inputs}, cache_(&cache), progress_(&progress), publish_(std::move(publish)) {}

    Status solve(PlanExtras extras) {
        if (!search()) return status_;
        if (answer_.purchase || (trySize(extras.size) && fillHeatMap() && (!extras.links || compareLinks()) &&
                                 (!extras.assumptions || weighAssumptions()) && (!extras.rates || compareRates())))
            publishNews();
        return status_;
    }

private:
    [[nodiscard]] std::size_t nights() const { return std::min(answer_.question.maxRuns, kNightsOfFigure); }

    // Publishes only after new simulations and at the end, so that cached steps do not flicker.
    void publishNews() {
        published_ = cache_->simulated();
        publish_(std::make_shared<const PlanAnswer>(answer_));
    }

    bool stepEnds(const Status& status) {
        status_ = status;
        if (!status_ || progress_->cancelled()) return false;
        if (cache_->simulated() != published_) publishNews();
        return true;
    }

    std::optional<PlanQuestion> ask(const PlanInputs& inputs, const std::vector<Axis>& axes) {
        Result<PlanQuestion> question = questionOfInputs(inputs, answer_.basis, axes);
        if (question) return std::move(*question);
        status_ = inputs.purchase.contains(question.error().place) ? question.error() : failure(question.error().cause);
        return std::nullopt;
    }

    // Builds the question again, including the node types and the resources that the search has added.
    std::optional<PlanQuestion> askAgain(const PlanInputs& inputs, const std::vector<Axis>& axes) {
        std::optional<PlanQuestion> question = ask(inputs, axes);
        if (!question) return question;
        const PlanPoint& chosen = answer_.question.settings;
        if (const auto added = ranges::find(chosen, kClusterAdd, &Setting::path); added != chosen.end())
            question->settings.push_back(*added);
        question->enlarged = answer_.question.enlarged;
        question->settings = withSizes(question->settings, question->enlarged);
        return question;
    }

    bool choosePurchase(const PlanQuestion& question) {
        const Result<Purchase> purchase = simulatePurchase(question, *cache_, *progress_, answer_);
        if (!purchase && !progress_->cancelled()) status_ = purchase.error();
        if (!purchase) return false;
        answer_.values = answer_.question.axes.front().values;
        answer_.purchase = summaryOf(*purchase, answer_);
        return true;
    }

    bool search() {
        const PlanInputs& inputs = answer_.inputs;
        published_ = cache_->simulated();
        std::optional<PlanQuestion> question =
            ask(inputs, {{inputs.axis.path, axisValues(inputs.axis, kMaxPlanColumns, inputs, *answer_.basis)}});
        if (!question) return false;
        if (question->purchase) return choosePurchase(*question);
        question->fillsSizes = inputs.axis.path == kClusterNodes && inputs.axis.listed.empty();
        question->growsSizes = question->fillsSizes && inputs.axis == answer_.basis->defaults.axis;
        question->leastRuns = question->runsOfRow();
        status_ = searchPlan(*question, *cache_, *progress_, [this](const PlanResult& result) {
            if (ranges::count(result.outcomes, std::size_t{0}, &PlanOutcome::runs) > 0) return;
            static_cast<PlanResult&>(answer_) = result;
            const Axis& axis = result.question.axes.front();
            answer_.values = axis.values;
            if (axis.path != answer_.inputs.axis.path) {  // the search has turned to the autoscaler's minimum
                answer_.inputs.axis = listedAxis(axis, answer_.inputs, *answer_.basis);
                answer_.inputs.nodes = result.answer().nodes;
            }
            if (!result.settled) publishNews();
        });
        if (!status_ || !answer_.settled) return false;
        if (const Status tried = findPolicyChanges(answer_, *cache_, *progress_); !tried) return stepEnds(tried);
        PlanRunner runner(answer_.question, *cache_, *progress_);
        answer_.evidence = evidenceOf(answer_);
        if (!answer_.answer().enough) answer_.limit = findPlanLimit(answer_, runner);
        return stepEnds(runner.status());
    }

    bool trySize(std::uint32_t nodes) {
        if (nodes == 0) return true;
        PlanRunner runner(answer_.question, *cache_, *progress_);
        answer_.tried =
            runner.outcome({changedPoint(answer_.answer().point, {{kClusterNodes, settingText(nodes)}}), 0, nights()});
        return stepEnds(runner.status());
    }

    bool fillHeatMap() {
        const PlanInputs& inputs = answer_.inputs;
        const std::vector<std::string> seconds = axisValues(inputs.second, kMaxPlanRows, inputs, *answer_.basis);
        if (seconds.empty()) return true;
        const std::optional<PlanQuestion> question =
            askAgain(inputs, {{inputs.axis.path, answer_.values}, {inputs.second.path, seconds}});
        if (!question) return false;
        PlanRunner runner(*question, *cache_, *progress_);
        for (const std::size_t some : {std::size_t{1}, std::min<std::size_t>(nights(), 20), nights()}) {
            std::vector<RunRequest> requests;
            for (const std::string& second : seconds)
                for (const std::string& value : answer_.values)
                    requests.push_back({question->pointWith({{inputs.axis.path, value}, {inputs.second.path, second}}), 0, some});
            answer_.secondValues = seconds;
            answer_.cells = runner.outcomes(requests);
            if (!stepEnds(runner.status())) return false;
        }
        return true;
    }

    bool compareLinks() {
        PlanRunner runner(answer_.question, *cache_, *progress_);
        const bool ignoresLinks = answer_.basis->isLongLog() && answer_.basis->scenario->graph->dataCount() == 0;
        for (const double factor : {0.1, 0.5, 1.0, 10.0}) {
            const double bandwidth = answer_.inputs.bandwidth * factor;
            const PlanOutcome& own = answer_.answer();
            const PlanPoint point = changedPoint(own.point, {{kClusterBandwidth, settingText(bandwidth)}});
            const std::optional<PlanOutcome> outcome = (factor == 1 || ignoresLinks) && answer_.inputs.axis.path == kClusterNodes
                                                           ? own
                                                           : runner.outcome({point, own.firstRun, own.runs});
            if (outcome) answer_.links.push_back({bandwidth, *outcome});
        }
        return stepEnds(runner.status());
    }

    bool weighAssumptions() {
        Result<std::vector<PlanAssumption>> ranked = rankAssumptions(answer_, *cache_, *progress_);
        if (!ranked) return stepEnds(ranked.error());
        answer_.evidence = evidenceOf(answer_);
        answer_.assumptions = std::move(*ranked);
        return stepEnds(Done{});
    }

    bool compareRates() {
        const bool ofSizes = answer_.inputs.axis.path == kClusterNodes;
        const std::vector<std::string> sizes = ofSizes ? answer_.values
                                                       : axisValues(defaultAxis(kClusterNodes, answer_.inputs, *answer_.basis),
                                                                    kMaxPlanColumns, answer_.inputs, *answer_.basis);
        const auto firstEnough = ranges::find_if(answer_.outcomes, &PlanOutcome::enough);
        const double own = answer_.inputs.mttf, middle = own > 0 ? own : answer_.basis->noticeableMttf;
        for (const double mttf : {0.0, roundedUpTime(3 * middle), middle, roundedUpTime(middle / 3)}) {
            PlanInputs inputs = answer_.inputs;
            inputs.mttf = mttf;
            const std::optional<PlanQuestion> question = askAgain(inputs, {{kClusterNodes, sizes}});
            if (!question) return false;
            PlanRunner runner(*question, *cache_, *progress_);
            const std::optional<PlanOutcome> least =
                ofSizes && mttf == own
                    ? (inputs.minimise.empty() || firstEnough == answer_.outcomes.end() ? answer_.answer() : *firstEnough)
                    : runner.leastEnough(question->settings, kClusterNodes, sizes, ofSizes ? answer_.chosen : 0, nights());
            if (least) answer_.rates.push_back({mttf, *least});
            if (!stepEnds(runner.status())) return false;
        }
        return true;
    }

    PlanAnswer answer_;
    RunCache* cache_;
    Progress* progress_;
    Function<void(PlanAnswerPtr)> publish_;
    Status status_ = Done{};
    std::size_t published_ = 0;  // the number of simulated runs at the last publication
};

}  // namespace

Status answerPlan(const PlanBasisPtr& basis, const PlanInputs& inputs, PlanExtras extras, RunCache& cache, Progress& progress,
                  const Function<void(PlanAnswerPtr)>& publish) {
    return PlanSolver(basis, inputs, cache, progress, publish).solve(extras);
}

std::vector<std::string> planCommandOptions(const PlanAnswer& answer) {
    const PlanInputs& inputs = answer.inputs;
    const PlanQuestion& question = answer.question;
    std::vector<std::string> words;
    const auto add = [&words](const char* option, const std::string& value) { words.insert(words.end(), {option, value}); };
    for (const Setting& setting : question.settings)
        if (!inputs.varies(setting.path) && setting.path != kPlanScheduler && setting.path != kClusterAdd)
            add("--set", setting.path + "=" + setting.value);
    if (const PlanGoal& end = question.goals.front(); inputs.deadline > 0)
        add("--goal", end.clock.empty() ? "end within " + settingText(end.limit) + " s" : "end before " + end.clock);
    for (const std::string& goal :
         splitAtSemicolons(question.assumesGoals && !answer.purchase ? usualGoal(*answer.basis) : inputs.goals))
        add("--goal", goal);
    for (const auto& [key, value] : inputs.purchase) add(("--" + key).c_str(), value);
    if (!answer.purchase) add("--vary", axisText(inputs.axis.path, answer.values));
    if (!answer.cells.empty()) add("--vary", axisText(inputs.second.path, answer.secondValues));
    if (!inputs.scheduler.empty() && !inputs.varies(kPlanScheduler)) add("--vary", axisText(kPlanScheduler, {inputs.scheduler}));
    add("--minimise", question.objective ? question.objective->name : inputs.axis.path);
    add("--share", settingText(inputs.share));
    if (answer.purchase ? question.statesRuns : !answer.isCutShort)
        add("--runs", settingText(inputs.maxNights));  // stating them would lift their limit
    if (!question.byPrices && inputs.price > 0) add("--price", settingText(inputs.price) + " " + question.currency);
    return words;
}

Report PlanAnswer::describe(std::size_t column, const SettingNames& names) const {
    if (purchase) return reportOf(*purchase, *this);
    if (column == chosen) return describeAnswer(*this, limit, notesOnAnswer(*this), evidence, names);
    ReportSection section = describeCell(question, cellPhrase(*this, column, names), outcomes[column]);
    if (!settled) section.blocks.front().text = Message("So far: ") += section.blocks.front().text;
    section.details(evidence.sentences());
    return {section};
}

}  // namespace loom
