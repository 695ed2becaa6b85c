#include "sim/features/planning/search/search_space.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/studies/tournament.h"
#include "core/results/measures/metric_title.h"
#include "core/scenario/cluster/node_kinds.h"
#include "core/scenario/json_paths.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/sites/deployment.h"
#include "sim/features/planning/search/purchase_question.h"
#include "sim/features/planning/subject/bounds.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/subject/waits/wait_causes.h"

namespace loom {

namespace {

bool isPathOfSize(const std::string& path) { return path == kClusterNodes || path == "platform.nodes"; }

class QuestionReader {
public:
    QuestionReader(const PlanKeys& keys, const PlanSubjectPtr& subject, const Progress* progress)
        : keys_(keys), subject_(*subject), progress_(progress), question_{subject} {}

    Result<PlanQuestion> read() {
        for (const auto step : {&QuestionReader::readTerms, &QuestionReader::readPrice, &QuestionReader::readGoals,
                                &QuestionReader::readAxes, &QuestionReader::readObjective, &QuestionReader::readBudget,
                                &QuestionReader::readSettings, &QuestionReader::checkValues})
            if (const Status status = (this->*step)(); !status) return status.error();
        observeWaits();
        limitErrors();
        return std::move(question_);
    }

private:
    [[nodiscard]] std::string text(const char* key) const { return keys_.contains(key) ? keys_.at(key) : std::string(); }

    [[nodiscard]] Result<double> number(const char* key, Dimension dimension, double otherwise) const {
        if (text(key).empty()) return otherwise;
        const Result<double> value = parseQuantity(text(key), dimension);
        return value ? value : failureAt(key, value.error().cause);
    }

    [[nodiscard]] double coresOfNode() const {
        const Result<double> cores = number("cores", Dimension::number, subject_.cluster.cores);
        return std::max(cores ? *cores : 1, subject_.leastCores);
    }

    // The waits of groups are observed as they are simulated; only those that are reported are corrected by the record.
    void observeWaits() {
        const auto observe = [&](std::string name) { question_.observed.push_back({std::move(name), MeasureUnit::seconds}); };
        if (subject_.waits) {
            question_.observed.push_back(*planMeasureOf(kQueueWait, subject_));
            for (const GroupWaits* waits : subject_.waits->shown()) observe(GroupMetric{kQueueWait, waits->group}.name());
        }
        if (!question_.choosesKinds() || !subject_.isJobQueue) return;
        const std::optional<GroupMetric> metric = parseGroupMetric(question_.timeMeasure().name);
        observe(metric && question_.goals.size() == 1 ? GroupMetric{"mean(wait)", metric->group}.name() : "meanWait");
    }

    // Percentiles count only the work that succeeds, so a cluster that sheds its load would meet any goal on them.
    void limitErrors() {
        const SystemPlan* system = subject_.scenario->system.get();
        if (system == nullptr || system->errorGoal.empty()) return;
        const auto isOfSize = [](const Axis& axis) { return isPathOfSize(axis.path); };
        if (!system->shedsWork && subject_.file->failures.empty() && !failsAtRandom() && ranges::all_of(question_.axes, isOfSize))
            return;
        const Result<PlanGoal> goal = parsePlanGoal(system->errorGoal, subject_, question_.begins, question_.currency);
        question_.assumesErrorGoal = goal && ranges::count(question_.goals, goal->measure, &PlanGoal::measure) == 0;
        if (question_.assumesErrorGoal) question_.goals.push_back(*goal);
    }

    Status readTerms() {
        const Result<double> share = number("share", Dimension::number, question_.share);
        if (!share) return share.error();
        if (*share <= 0 || *share > 1) return failureAt("share", "must be above 0 and at most 100 %; write it as 95 % or 0.95");
        question_.share = *share;
        const Result<double> runs = number("nights", Dimension::number, static_cast<double>(question_.maxRuns));
        if (!runs) return runs.error();
        question_.maxRuns = static_cast<std::size_t>(std::clamp(*runs, 1.0, static_cast<double>(kMaxRunsOfCell)));
        question_.statesRuns = !text("nights").empty();
        question_.usualBudget = subject_.affordableRuns;
        question_.begins = subject_.scenario->begins();
        if (!question_.begins && subject_.ofPeople) question_.begins = WallTime{};  // the default start of the workers' shifts
        if (text("starts").empty()) return Done{};
        const Result<WallTime> starts = parseWallTime(text("starts"));
        if (!starts) return failureAt("starts", starts.error().cause);
        if (question_.begins != *starts) question_.settings.push_back({"begins", formatWallTime(*starts)});
        question_.begins = *starts;
        return Done{};
    }

    Status readPrice() {
        question_.byPrices = subject_.priced;
        question_.currency = subject_.currency;
        if (subject_.priced || text("price").empty()) return Done{};
        const Result<MoneyAmount> price = parseMoneyAmount(text("price"));
        if (!price) return failureAt("price", price.error().cause);
        if (price->perGpu)
            return failureAt("price", "this is the price of a node; multiply it by the GPUs of a node, or state 'prices'");
        question_.price = price->amount;
        question_.currency = !price->currency.empty() ? price->currency : !text("currency").empty() ? text("currency") : "EUR";
        return Done{};
    }

    Status readGoals() {
        if (!text("deadline").empty()) {
            const Result<DueTime> due = parseDeadline(text("deadline"));
            // The hour at which a record happened to begin does not make a duration a time of day.
            const bool isDuration = due && due->from == DueTime::From::beginning && !subject_.file->begins &&
                                    question_.begins == subject_.scenario->recordedBegin;
            const Result<PlanGoal> goal =
                due ? withDueTime({*planMeasureOf(kPlanEnd, subject_)}, *due, isDuration ? std::nullopt : question_.begins)
                    : due.error();
            if (!goal) return failureAt("deadline", goal.error().cause);
            if (goal->limit > 0) question_.goals.push_back(*goal);
        }
        std::vector<std::string> texts = splitAtSemicolons(text("goals"));
        if (texts.empty() && question_.goals.empty() && !subject_.ofPeople) {
            texts = splitAtSemicolons(usualGoal(subject_));
            question_.assumesGoals = statedGoal(*subject_.file).empty();
        }
        return addGoals(texts, question_);
    }

    // "PATH:FROM:TO", as the Plan page writes its axis.
    Status readAxisRange(const std::string& written) {
        const std::size_t second = written.rfind(':'), first = written.rfind(':', second - 1);
        Axis axis{written.substr(0, first), {}};
        if (axis.path == kPlanScheduler) {
            axis.values = splitList(text("schedulers").empty() ? kUsualSchedulers : text("schedulers"));
            const std::string own = schedulersInUse(*subject_.file).front().text();
            if (text("schedulers").empty() && ranges::count(axis.values, own) == 0) axis.values.insert(axis.values.begin(), own);
        } else {
            if (first == std::string::npos || first == second) return failureAt("axis", "expected PATH:FROM:TO");
            const double from = settingNumber(written.substr(first + 1, second - first - 1));
            const double to = settingNumber(written.substr(second + 1));
            if (std::isnan(from) || std::isnan(to)) return failureAt("axis", "expected PATH:FROM:TO");
            const Dimension dimension = axis.path == kClusterBandwidth ? Dimension::bandwidth
                                        : axis.path == kClusterMttf    ? Dimension::time
                                                                       : Dimension::number;
            const bool whole = from == std::floor(from) && to == std::floor(to);
            question_.fillsSizes = axis.path == kClusterNodes;
            axis.values = question_.fillsSizes ? sizesOver(from, to, kMaxPlanColumns, subject_)
                                               : valuesOver({from, to, dimension, whole ? 1.0 : 0.0}, kMaxPlanColumns);
        }
        question_.axes.push_back(std::move(axis));
        return Done{};
    }

    Status readAxes() {
        std::size_t cells = 1;
        for (const std::string& each : splitAtSemicolons(text("vary"))) {
            Result<Axis> axis = parsePlanAxis(each);
            if (!axis) return failureAt("vary", axis.error().message());
            if (axis->path == "seed") return failureAt("vary", "a plan chooses its seeds itself; the first is the scenario's");
            const auto isSame = [&](const Axis& other) { return canonicalPath(other.path) == canonicalPath(axis->path); };
            if (ranges::any_of(question_.axes, isSame)) return failureAt("vary", "%1 is varied twice", {axis->path});
            cells *= axis->values.size();
            if (cells > kMaxPlanCells) return failureAt("vary", "more than %1 configurations", {kMaxPlanCells});
            question_.axes.push_back(std::move(*axis));
        }
        question_.fillsSizes = question_.axes.size() == 1 && isSliderOfSizes(question_.axes.front(), subject_);
        if (!question_.axes.empty() || subject_.ofPeople) return Done{};
        if (!text("axis").empty() && !text("axis").starts_with(':')) return readAxisRange(text("axis"));
        if (std::optional<Axis> axis = usualAxis(subject_)) {
            question_.fillsSizes = isSliderOfSizes(*axis, subject_);
            question_.axes.push_back(std::move(*axis));
            return Done{};
        }
        const ValueRange sizes = usualSizes(subject_, coresOfNode());
        question_.axes.push_back({kClusterNodes, sizesOver(sizes.from, sizes.to, kMaxPlanColumns, subject_)});
        question_.fillsSizes = question_.growsSizes = true;
        return Done{};
    }

    // A varied path may be minimised as well: it becomes the first axis.
    Status readObjective() {
        const std::string word = text("minimise");
        std::vector<Axis>& axes = question_.axes;
        // More demand shortens the run of a log, so its cost tells nothing.
        const bool namesCost = word == kPlanCost || word == kPlanMonthlyCost || word == kDefaultObjective;
        if (word.empty() || (namesCost && question_.variesOnlyDemand())) {
            if (!axes.empty() && axes.front().path == kPlanScheduler) question_.objective = *planMeasureOf(kPlanEnd, subject_);
            // Choices have no smallest value.
            const std::optional<Axis> choice = usualSystemAxis(subject_);
            if (!axes.empty() && (axes.front().path == kDeploymentPath || (choice && axes.front().path == choice->path)))
                question_.objective = question_.costMeasure();
            return Done{};
        }
        const Result<PlanMeasure> measure = word == kDefaultObjective ? question_.costMeasure() : planMeasureOf(word, subject_);
        const auto isNamed = [&](const Axis& axis) {
            return canonicalPath(axis.path) == canonicalPath(word) || (!measure && axis.path == "cluster." + word);
        };
        if (const auto varied = ranges::find_if(axes, isNamed); varied != axes.end()) {
            std::rotate(axes.begin(), varied, varied + 1);
            return Done{};
        }
        if (!measure) return failureAt("minimise", measure.error().cause);
        question_.objective = *measure;
        return Done{};
    }

    Status readBudget() {
        Status read = readPurchaseOrBudget(keys_, question_);
        // Offers price only the nodes that are added as such, so any other sizes count in node-hours.
        const auto bringsPrices = [](const Axis& axis) { return axis.path == kClusterAdd || axis.path.starts_with("prices"); };
        if (!question_.purchase && !question_.choosesKinds() && !instanceTypesOf(*subject_.scenario).empty() &&
            !unpricedServerOf(subject_).empty() && ranges::none_of(question_.axes, bringsPrices)) {
            question_.byPrices = false;
            question_.currency.clear();
        }
        return read;
    }

    [[nodiscard]] bool variesPlatformBy(std::string_view ending) const {
        return ranges::any_of(
            question_.axes, [&](const Axis& axis) { return axis.path.starts_with("platform.") && axis.path.ends_with(ending); });
    }

    // Collects the keys that differ from the scenario. A varied number of the platform overrides size and links.
    Status readSettings() {
        struct Input {
            const char *key, *path;
            Dimension dimension;
            double own;
            const char* overruledBy;
        };
        const ClusterMeasures& own = subject_.cluster;
        for (const Input& input : {Input{"nodes", kClusterNodes, Dimension::number, static_cast<double>(own.nodes), ""},
                                   {"link", kClusterBandwidth, Dimension::bandwidth, own.bandwidth, ""},
                                   {"cores", kClusterCores, Dimension::number, static_cast<double>(own.cores), "cores"},
                                   {"memory", kClusterMemory, Dimension::memory, own.memory, "memory"},
                                   {"mttf", kClusterMttf, Dimension::time, own.mttf, "/"},
                                   {"mttr", kClusterMttr, Dimension::time, own.mttr, "/"}}) {
            const Result<double> value = number(input.key, input.dimension, input.own);
            if (!value) return value.error();
            const bool ofCores = input.key == std::string_view("cores");
            const std::string wanted = settingText(ofCores ? coresOfNode() : *value);
            const bool moot = (input.key == std::string_view("mttr") && !failsAtRandom()) ||
                              variesPlatformBy(input.overruledBy) ||
                              (ofCores && ranges::count(question_.axes, "platform", &Axis::path) > 0);
            if (wanted != settingText(input.own) && !moot) question_.settings.push_back({input.path, wanted});
        }
        if (!text("scheduler").empty()) question_.settings.push_back({kPlanScheduler, text("scheduler")});
        limitFailingRuns(lengthenSample());
        // A run of so many drawn jobs is a large sample by itself, and the budget could not prove a share of runs anyway.
        if (constexpr std::size_t kRunsToProve = 59;
            subject_.coreLoad > 0 && subject_.affordableRuns < kRunsToProve && !subject_.isCostly())
            question_.usualBudget /= 3;
        if (!question_.statesRuns) question_.affordableRuns = question_.usualBudget;
        return Done{};
    }

    // Returns the time for which jobs then arrive, or 0. Some goals and axes refer to the sample as it is.
    double lengthenSample() {
        const auto setsSample = [](const Axis& axis) {
            return axis.path.ends_with("workload") || axis.path.ends_with(".tasks") || axis.path.ends_with(".span");
        };
        if (!question_.countsMonths() || question_.limitOn({kPlanCost, MeasureUnit::number}) > 0 ||
            (question_.assumesGoals && subject_.defaultGoals.relative) || ranges::any_of(question_.axes, setsSample))
            return 0;
        const LongerSample sample = longerSampleOf(subject_, question_.goals);
        if (sample.settings.empty()) return 0;
        question_.settings = changedPoint(question_.settings, sample.settings);
        if (question_.usualBudget != SIZE_MAX)
            question_.usualBudget = question_.usualBudget * subject_.tasks / static_cast<std::size_t>(sample.jobs);
        return sample.span;
    }

    [[nodiscard]] bool failsAtRandom() const {
        const Result<double> mttf = number("mttf", Dimension::time, subject_.cluster.mttf);
        return (mttf && *mttf > 0) || ranges::count(question_.axes, kClusterMttf, &Axis::path) > 0;
    }

    // Nodes that fail faster than tasks end would never let a run finish. A power of ten keeps runs of use across deadlines.
    // A run with stored data or programs goes on until its time limit even when its tasks are done, so it gets none.
    void limitFailingRuns(double arrivalSpan) {
        if (!failsAtRandom() || !subject_.file->until.isNever()) return;
        if (runsWithoutTasks(*subject_.file)) return;
        double longest = std::max(subject_.makespan, arrivalSpan) * (subject_.isJobQueue ? 3 : 1);
        for (const PlanGoal& goal : question_.goals)
            if (goal.measure.isTime()) longest = std::max(longest, goal.limit);
        question_.settings.push_back({"until", settingText(std::min(std::pow(10, std::ceil(std::log10(10 * longest))), 9e9))});
    }

    // Checks each value after the first values of the earlier axes, because "network=max-min" gives "network.tcp" its meaning.
    Status checkValues() {
        PlanPoint varied;
        for (const Axis& axis : question_.axes) {
            varied.push_back({axis.path, {}});
            for (const std::string& value : axis.values) {
                if (Progress::cancelled(progress_)) return failure("interrupted");
                varied.back().value = value;
                const Result<ScenarioFile> file = scenarioOfRun(subject_, question_.pointWith(varied), 0);
                if (!file) return failureAt("vary", file.error().message());
            }
            varied.back().value = axis.values.front();
        }
        return Done{};
    }

    const PlanKeys& keys_;
    const PlanSubject& subject_;
    const Progress* progress_;
    PlanQuestion question_;
};

}  // namespace

Message PlanQuestion::titleOf(const PlanMeasure& measure) const {
    if (const std::optional<GroupMetric> metric = parseGroupMetric(measure.name))
        return {Text("%1 of the %2", "group of jobs"), {titleOf({metric->statistic}), metric->group.title()}};
    return spellsOutMetrics ? metricTitle(*subject->scenario, measure.name) : Message::verbatim(measure.name);
}

bool PlanQuestion::limitsEnd() const {
    return ranges::any_of(goals, [](const PlanGoal& goal) { return goal.measure.isEnd(); });
}

std::size_t PlanQuestion::cellCount() const {
    if (!listed.empty()) return listed.size();
    std::size_t count = 1;
    for (const Axis& axis : axes) count *= axis.values.size();
    return count;
}

std::size_t PlanQuestion::runsOfRow() const {
    constexpr std::size_t kCellsOfSmallGrid = 40, kFewestRuns = 16, kMostRuns = 100;
    constexpr std::size_t kRowsOfBudget = 128;  // so that the usual 16 rows take an eighth of it
    if (cellCount() > kCellsOfSmallGrid) return 1;
    return usualBudget == SIZE_MAX ? kFewestRuns : std::clamp(usualBudget / kRowsOfBudget, kFewestRuns, kMostRuns);
}

PlanPoint PlanQuestion::varied(std::size_t cell) const {
    if (!listed.empty()) return listed[cell];
    PlanPoint point(axes.size());
    for (std::size_t axis = axes.size(); axis-- > 0; cell /= axes[axis].values.size())
        point[axis] = {axes[axis].path, axes[axis].values[cell % axes[axis].values.size()]};
    return point;
}

std::size_t PlanQuestion::strideOfAxis(std::size_t axis) const {
    std::size_t stride = 1;
    for (std::size_t later = axis + 1; later < axes.size(); ++later) stride *= axes[later].values.size();
    return stride;
}

const Axis* PlanQuestion::sizeAxis() const {
    const auto found = ranges::find_if(axes, isPathOfSize, &Axis::path);
    return found == axes.end() ? nullptr : &*found;
}

bool PlanQuestion::variesOnlyDemand() const {
    return axes.size() == 1 && ranges::any_of(kDemandKeys, [&](const DemandKey& key) {
               return axes[0].path == std::string("workload.assume.") + key.name;
           });
}

bool PlanQuestion::choosesKinds() const {
    return subject->isMixed && ranges::count(axes, kClusterNodes, &Axis::path) > 0 &&
           ranges::count(axes, kClusterAdd, &Axis::path) == 0;
}

bool PlanQuestion::keepsTodaysNodes() const {
    return choosesKinds() && subject->isJobQueue && !(objective && objective->name == "nodes") &&
           ranges::none_of(goals, [](const PlanGoal& goal) { return goal.wantsBusyCores(); });
}

PlanPoint PlanQuestion::pointWith(const PlanPoint& varied) const { return changedPoint(settings, varied); }

const PlanGoal* PlanQuestion::timeGoal() const {
    const auto found = ranges::find_if(goals, [](const PlanGoal& goal) { return goal.measure.isTime() && goal.wantsLess(); });
    return found == goals.end() ? nullptr : &*found;
}

PlanMeasure PlanQuestion::timeMeasure() const {
    return timeGoal() != nullptr ? timeGoal()->measure : PlanMeasure{subject->defaultGoals.time, MeasureUnit::seconds};
}

bool PlanQuestion::showsOnClock(const PlanMeasure& measure) const {
    return ranges::any_of(goals, [&](const PlanGoal& goal) { return goal.measure == measure && !goal.clock.empty(); });
}

Status addGoals(const std::vector<std::string>& texts, PlanQuestion& question) {
    for (const std::string& each : texts) {
        const Result<PlanGoal> goal = parsePlanGoal(each, *question.subject, question.begins, question.currency);
        if (!goal) return failureAt("goals", "'%1': %2", {each.substr(0, 200), goal.error().cause});
        question.goals.push_back(*goal);
    }
    return Done{};
}

Result<PlanQuestion> planQuestionOf(const PlanKeys& keys, const PlanSubjectPtr& subject, const Progress* progress) {
    return QuestionReader(keys, subject, progress).read();
}

}  // namespace loom
