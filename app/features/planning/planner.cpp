#include "app/features/planning/planner.h"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>

#include "app/features/planning/plan_options.h"
#include "app/features/planning/planned_run.h"
#include "app/session/document/moved_path.h"
#include "app/session/studio/studio.h"
#include "app/session/study/variant.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/scenario/operations/saved_questions.h"
#include "core/scenario/workload/workload_sources.h"
#include "sim/features/planning/packing/pod_study.h"
#include "sim/features/planning/subject/default_question.h"
#include "sim/features/planning/verdict/kept_answer.h"
#include "sim/features/planning/words/judged_figure.h"
#include "sim/features/planning/words/past_sentences.h"
#include "sim/features/planning/words/purchase_summary.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {

namespace {

// See kVersionOfReport.
Status checkAnswerOfReport(const PlanAnswer& answer) {
    PlanKeys plan = answer.basis->file->plan;
    if (plan["version"] != kVersionOfReport) return Done{};
    const Message own = answer.purchase ? sentenceOfPurchase(*answer.purchase) : planSentence(answer);
    return own.english() == plan["answer"] ? Status(Done{}) : failure("the saved scenario gives another answer: %1", {own});
}

}  // namespace

Planner::Planner(Studio* studio) : BackgroundStudy(studio) {
    connect(&fitting_, &BackgroundJob::busyChanged, this, &Planner::changed);
    connect(studio, &Studio::opened, this, [this] {
        inputs_ = {.share = inputs_.share, .price = inputs_.price, .currency = inputs_.currency};
        defaults_ = {};
        stored_.clear();
        file_ = nullptr;
        packsPods_ = false;
        update();
    });
}

bool Planner::hasJob() const { return file_ && !hasNoTasks(*file_); }

void Planner::setExtras(PlanExtras extras) {
    if (std::exchange(extras_, extras) != extras) repeat();
    update();
}

void Planner::vary(PlanAxis PlanInputs::*axis, const std::string& path) {
    if ((inputs_.*axis).path == path) return;
    edit([&](PlanInputs& inputs) {
        const bool leavesNodes = axis == &PlanInputs::axis && answer_ && answer_->inputs.axis.path == kClusterNodes;
        if (leavesNodes) inputs.nodes = settingNumber(answer_->values[selected()]);
        inputs.*axis = defaultAxis(path, inputs, *basis_);
    });
}

void Planner::edit(const Function<void(PlanInputs&)>& change) {
    if (!basis_) return;
    PlanInputs inputs = inputs_;
    change(inputs);
    if (inputs != inputs_) preliminary_ = {};
    const PlanInputs before = inputs_;
    ask(std::move(inputs));
    if (inputs_ == before) return;
    StoredPlan kept;
    for (const char* key : kKeptAnswerKeys)
        if (stored_.contains(key)) kept[key] = stored_[key];
    store(std::move(kept), tr("the plan's question"));
}

void Planner::replaceGoal(const std::string& text) {
    const std::size_t index = chartedGoal(*answer_);
    edit([&](PlanInputs& inputs) {
        const bool hasDeadline = inputs.deadline > 0;
        const std::string goals = hasDeadline || !inputs.goals.empty() ? inputs.goals : usualGoal(*basis_);
        const std::string all = (hasDeadline ? "end within " + settingText(inputs.deadline) + " s;" : "") + goals;
        inputs.deadline = 0;
        takeGoals(withGoalAt(all, index, text), inputs, *basis_);
    });
}

void Planner::setDemand(double factor) {
    auto file = std::make_shared<ScenarioFile>(*file_);
    std::get<FileReference>(file->workload).assume.demand.factor = factor;
    studio().document().edit({std::move(file), {}}, tr("the plan's question"));
}

void Planner::setPrices(const SheetSource& prices) {
    auto file = std::make_shared<ScenarioFile>(*file_);
    file->billing.prices = prices;
    studio().document().edit({std::move(file), {}}, tr("the offers"));
}

void Planner::setTerm(const char* key, const QString& text) {
    const auto change = [&](PlanKeys& keys) {
        keys[key] = text.trimmed().toStdString();
        if (keys[key].empty()) keys.erase(key);
    };
    if (basis_) return edit([&](PlanInputs& inputs) { change(inputs.purchase); });
    auto file = std::make_shared<ScenarioFile>(*file_);
    change(file->plan);
    studio().document().edit({std::move(file), {}}, tr("the plan's question"));
}

QString Planner::term(const char* key) const {
    const PlanKeys& keys = basis_ || !file_ ? inputs_.purchase : file_->plan;
    return keys.contains(key) ? toQString(keys.at(key)) : QString();
}

const Purchase* Planner::purchase() const {
    const PlanSummary* summary = pods_ ? &pods_->summary : answer_ && answer_->purchase ? &*answer_->purchase : nullptr;
    return summary != nullptr && summary->purchase ? &summary->purchase->purchase : nullptr;
}

void Planner::showHeatMap() {
    if (!basis_ || !inputs_.second.path.empty()) return;
    PlanInputs inputs = inputs_;
    inputs.second = defaultAxis(inputs.axis.path == kClusterNodes ? kClusterBandwidth : kClusterNodes, inputs, *basis_);
    ask(std::move(inputs));
}

void Planner::keepAnswer(const QString& sentence) {
    store({{"answer", sentence.toStdString()},
           {"result", resultToKeep(*answer_, selected())},
           {"seeds", seedsOfAnswer(*answer_)},
           {"version", QCoreApplication::applicationVersion().toStdString()}},
          tr("keep the answer"));
}

QString Planner::stored(const char* key) const { return stored_.contains(key) ? toQString(stored_.at(key)) : QString(); }

bool Planner::keptOtherSeeds() const { return stored_.contains("seeds") && stored_.at("seeds") != seedsOfAnswer(*answer_); }

Planner::StoredPlan Planner::question() const {
    const FilePtr file = studio().original();
    if (!file || file->plan.empty()) return {};
    StoredPlan plan = file->plan;
    for (const char* key : kKeptAnswerKeys) plan.erase(key);
    if (!basis_) return plan;
    for (const auto& [key, value] : everyPlanOption(inputs_).toStdMap()) plan[key.toStdString()] = value.toStdString();
    return plan;
}

// The inputs are added to `plan`.
void Planner::store(StoredPlan plan, const QString& what) {
    for (const auto& [key, value] : planOptions(inputs_, *basis_).toStdMap()) plan[key.toStdString()] = value.toStdString();
    if (((answer_ && (answer_->isCutShort || answer_->purchase)) || !inputs_.purchase.empty()) &&
        inputs_.maxNights == basis_->defaults.maxNights)
        plan.erase("nights");
    if (plan == stored_) return;
    stored_ = std::move(plan);
    // A displayed run of the plan is replaced by the scenario that it was derived from.
    const Model model = showsVariant(studio()) ? Model{file_, {}} : studio().document().model();
    auto file = std::make_shared<ScenarioFile>(*model.file);
    file->plan = stored_;
    studio().document().edit({std::move(file), model.whatIf}, what);
}

void Planner::take(PlanInputs inputs) {
    inputs.cores = std::max(inputs.cores, basis_->leastCores);
    inputs.nodes = std::ceil(inputs.nodes / basis_->cluster.nodeStep) * basis_->cluster.nodeStep;
    if (inputs.deadline == 0 && inputs.goals.empty()) {
        inputs.deadline = defaults_.deadline;
        inputs.goals = defaults_.goals;
    }
    if (inputs.axis.path.empty()) inputs.axis = defaults_.axis;
    if (inputs.second.path == inputs.axis.path) inputs.second = {};
    inputs == inputs_ ? repeat() : invalidate();
    inputs_ = std::move(inputs);
    extras_.size = 0;
    selected_.clear();
}

void Planner::ask(PlanInputs inputs) {
    take(std::move(inputs));
    setStopped(false);
}

QMap<QString, QString> Planner::options() const { return answer_ ? planOptions(answer_->inputs, *basis_) : awaitedOptions_; }

void Planner::setOptions(const QMap<QString, QString>& options) {
    awaitedOptions_ = options;
    if (!options.isEmpty()) update();
}

std::size_t Planner::selected() const {
    const auto found = ranges::find(answer_->values, selected_);
    return found == answer_->values.end() || answer_->purchase ? answer_->chosen
                                                               : static_cast<std::size_t>(found - answer_->values.begin());
}

void Planner::select(std::optional<std::size_t> column) {
    selected_ = answer_ && column && *column < answer_->values.size() ? answer_->values[*column] : std::string();
    emit changed();
}

void Planner::followDocument() {
    const FilePtr before = std::exchange(file_, studio().original());
    if (before != file_ && !(basis_ && before && file_ && differOnlyInQuestions(*before, *file_))) {
        for (PlanAxis* axis : {&inputs_.axis, &inputs_.second})
            if (before && file_) axis->path = movedPath(axis->path, *before, *file_);
        basis_ = nullptr;
        answer_ = nullptr;
        waits_ = nullptr;
        pods_ = nullptr;
        preliminary_ = {};
        selected_.clear();
        invalidate();
    }
    if (!basis_ || (file_->plan == stored_ && awaitedOptions_.isEmpty())) return;
    stored_ = file_->plan;
    QMap<QString, QString> options;
    for (const auto& [key, value] : stored_) options[toQString(key)] = toQString(value);
    options.insert(std::exchange(awaitedOptions_, {}));
    PlanInputs inputs = planInputsOf(options, *basis_);
    if (keptDefaultAsCost(stored_) && inputs.minimise == kPlanCost) inputs.minimise = basis_->costMeasure(inputs);
    take(std::move(inputs));
}

// A crowd has no cluster to size.
BackgroundStudy::Work Planner::work() {
    if (!hasJob() || asksPeople(*file_)) return {};
    if (!basis_) return findBasis();
    return [this, basis = basis_, inputs = inputs_, extras = extras_, cache = cache_](Progress& progress,
                                                                                      const BackgroundJob::Post& post) {
        Status same = Done{};
        const Status status = answerPlan(basis, inputs, extras, *cache, progress, [&](PlanAnswerPtr answer) {
            same = checkAnswerOfReport(*answer);
            if (!same) return;
            post([this, answer = std::move(answer)] {
                answer_ = answer;
                preliminary_ = {};
                answered();
            });
        });
        return status ? same : status;
    };
}

BackgroundStudy::Work Planner::findBasis() {
    return [this, file = file_](Progress& progress, const BackgroundJob::Post& post) -> Status {
        const Result<PodStudy> pods = studyPods({}, *file, progress);
        post([this, packs = !pods || !pods->report.empty()] { packsPods_ = packs; });
        if (!pods) return pods.error();
        if (!pods->report.empty()) {
            if (!progress.cancelled())
                post([this, found = std::make_shared<const PodStudy>(*pods)] {
                    pods_ = found;
                    answered();
                });
            return Done{};
        }
        const auto preview = [&](const Message& first) {
            post([this, first] {
                preliminary_ = first;
                emit changed();
            });
        };
        const Result<PlanBasisPtr> found = planBasisOf(file, progress, preview, [&](const WaitSplitPtr& waits) {
            post([this, waits] {
                waits_ = waits;
                emit changed();
            });
        });
        if (!found) return found.error();
        if (progress.cancelled()) return Done{};
        post([this, basis = *found] {
            basis_ = basis;
            cache_ = std::make_shared<RunCache>();
            PlanInputs inputs = withNewDefaults(inputs_, std::exchange(defaults_, basis_->defaults), *basis_);
            if (!stored_.empty()) keepPlanNumbers(inputs, inputs_, *basis_, stored_);
            ask(std::move(inputs));
        });
        return Done{};
    };
}

void Planner::watch(const PlanPoint& point, std::size_t night, const QString& title, const Headline& note) {
    opening_.start([this, basis = answer_->basis, of = file_, deadline = answer_->inputs.deadline, point, night, title, note](
                       Progress&, const BackgroundJob::Post& post) {
        Result<ScenarioFile> file = scenarioOfRun(*basis, point, night);
        if (!file) return post([this, error = file.error()] { emit studio().failed(errorText(error)); });
        file->plan = of->plan;
        post([this, of, title, note, deadline, made = std::make_shared<const ScenarioFile>(std::move(*file))] {
            showPlannedRun(studio(), made, of, title, deadline, note);
        });
    });
}

void Planner::fitToPast() {
    if (!basis_ || !basis_->past) return;
    fitting_.start([this, basis = basis_, own = file_](Progress& progress, const BackgroundJob::Post& post) {
        const Result<ScenarioPtr> given = resolveScenario(*own, nullptr, *basis->imports);  // without what was learnt
        const Result<PastFit> fit = given ? fitPast(*given, {.imports = basis->imports}, progress) : given.error();
        if (progress.cancelled()) return;
        post([this, basis, given, fit] {
            if (basis != basis_) return;
            fitted_ = file_;
            fitVerdict_ = messageText(fit ? pastFitVerdict(*fit) : fit.error().cause);
            if (!fit || !fit->helps || fit->ofBatchModel) return;
            QStringList settings;
            for (const FittedSetting& each : fit->settings) settings << toQString(settingsText({&each.setting, 1}));
            fitVerdict_ += " (" + listed(settings) + ")";
            const Result<ScenarioFile> changed = ScenarioVariation(*file_).with(settingsForToday(*fit, **given));
            if (!changed) return;
            auto file = std::make_shared<ScenarioFile>(*changed);
            file->plan = file_->plan;
            fitted_ = file;
            studio().document().edit({std::move(file), {}}, tr("fit to the log"));
        });
    });
}

QString Planner::fitVerdict() const {
    return fitted_ && file_ && (*fitted_ == *file_ || differOnlyInQuestions(*fitted_, *file_)) ? fitVerdict_ : QString();
}

}  // namespace loom
