#include "app/features/crowd/participant.h"

#include <algorithm>
#include <map>

#include <QScopedValueRollback>

#include "app/features/crowd/run_ledger.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/features/crowd/model/given_answer.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {

// Null unless the user takes part in the run.
ParticipantReportPtr participantReportOf(const RunPtr& run, const Digest& digest) {
    const CrowdLedger* ledger = crowdLedgerIn(digest);
    Result<ParticipantState> state = participantOf(*run);
    if (!state || ledger == nullptr) return nullptr;
    const CrowdPlan& plan = *crowdPlanOf(run->scenario->system.get());
    ParticipantReport report{run, plan.job, std::move(*state), {}, plan.currency};
    std::map<std::uint32_t, std::size_t> placeOfItem;
    for (const ParticipantAnswer& given : report.state.given) {
        placeOfItem[given.turn.item] = report.opinions.size();
        report.opinions.push_back({plan.guessOf(given.turn.item), {}});
    }
    for (const CrowdAnswer& answer : ledger->answers)
        if (const auto place = placeOfItem.find(answer.item);
            place != placeOfItem.end() && answer.person != plan.you && ledger->counts(answer))
            report.opinions[place->second].others.push_back(answer.label);
    return std::make_shared<const ParticipantReport>(std::move(report));
}

}  // namespace

Participant::Participant(Studio* studio) : studio_(studio) {
    patience_.setSingleShot(true);
    patience_.setInterval(std::chrono::seconds(1));
    connect(&patience_, &QTimer::timeout, this, [this] {
        overdue_ = true;
        dropKeys();
    });
    connect(&studio->document(), &Document::modelChanged, this, &Participant::followDocument);
    connect(studio, &Studio::answersChanged, this, &Participant::followRun);
    connect(studio, &Studio::opened, this, &Participant::leave);
}

bool Participant::possible() const {
    const ScenarioPtr scenario = studio_->scenario();
    const CrowdPlan* plan = scenario ? crowdPlanOf(scenario->system.get()) : nullptr;
    return plan != nullptr && plan->job->pictures.side > 0;
}

void Participant::join() {
    if (isTakingPart_ || !possible()) return;
    const ScenarioPtr scenario = studio_->scenario();
    series_ = studio_->newDrag();
    if (!yourNode(*scenario->platform)) {
        const Result<ScenarioFile> file = withYou(*scenario);
        if (!file) return emit studio_->failed(errorText(file.error()));
        studio_->edit({std::make_shared<const ScenarioFile>(*file), {}}, tr("you join the crowd"), series_);
    }
    isTakingPart_ = true;
    followRun();
}

void Participant::leave() {
    if (!std::exchange(isTakingPart_, false)) return;
    keys_.clear();
    patience_.stop();
    painted_ = false;
    spent_ = 0;
    clock_.invalidate();
    asked_ = nullptr;
    report_ = nullptr;
    emit changed();
}

void Participant::openDigits() {
    auto file = std::make_shared<ScenarioFile>();
    file->workload = Spec{"digits", {{"items", "300"}}};
    file->platform = Spec{"crowd", {{"people", "5"}}};
    useSystem(*file, {"crowd", {{"threshold", "0.99"}, {"answers", "3"}}});
    studio_->showVariant(file, nullptr, {});
}

bool Participant::upToDate() const {
    const RunEntry* entry = studio_->simulated();
    return report_ && entry != nullptr && entry->run == report_->run;
}

std::optional<ParticipantTurn> Participant::turn() const { return upToDate() ? report_->state.waiting : std::nullopt; }

void Participant::followDocument() {
    if (!isTakingPart_) return;
    if (!editing_) dropKeys();
    painted_ = overdue_ = false;
    spent_ = 0;
    clock_.invalidate();
    patience_.start();
    emit changed();
}

void Participant::followRun() {
    const RunEntry* entry = studio_->simulated();
    if (isTakingPart_ && (studio_->document().problem() || (entry != nullptr && !possible()))) return leave();
    if (isTakingPart_ && entry != nullptr && std::exchange(asked_, entry->run) != entry->run)
        job_.start([this, run = entry->run, digest = entry->digest](Progress&, const BackgroundJob::Post& post) {
            post([this, run, report = participantReportOf(run, *digest)] {
                if (run == asked_) show(report);
            });
        });
    emit changed();
}

void Participant::show(ParticipantReportPtr report) {
    if (!report) return leave();
    report_ = std::move(report);
    if (!upToDate()) return emit changed();
    patience_.stop();
    const ParticipantState& state = report_->state;
    studio_->playback().setPlaying(false);
    studio_->view().setCursor(state.waiting ? state.waiting->shown : studio_->view().end());
    emit changed();
    takeKey();
}

void Participant::painted() {
    if (!turn() || std::exchange(painted_, true)) return;
    runClock();
    QMetaObject::invokeMethod(this, &Participant::takeKey, Qt::QueuedConnection);  // no edit while the view paints
}

void Participant::setWatched(bool watched) {
    watched_ = watched;
    runClock();
}

void Participant::runClock() {
    if (clock_.isValid()) spent_ += clock_.elapsed();
    if (watched_ && painted_)
        clock_.start();
    else
        clock_.invalidate();
}

void Participant::press(Key key) {
    if (!isTakingPart_) return;
    keys_.push_back(key);
    if (overdue_ && !upToDate()) return dropKeys();
    takeKey();
}

void Participant::dropKeys() {
    if (!std::exchange(keys_, {}).empty()) emit keysDropped();
}

void Participant::takeKey() {
    while (!keys_.empty() && upToDate()) {
        const ParticipantReportPtr report = report_;
        const ParticipantState& state = report->state;
        const std::optional<Label> label = keys_.front().label;
        if (label && state.waiting && !painted_) return;
        keys_.pop_front();
        const std::size_t count = state.given.size();
        if (label && state.waiting) {
            runClock();
            const double seconds = static_cast<double>(std::max<qint64>(1, spent_)) / 1000;
            edit(tr("your answer %1").arg(count + 1),
                 [&](ScenarioFile& file) { giveAnswer(file, *report->job, *state.waiting, *label, seconds); });
        } else if (!label && count > 0) {
            edit(tr("your answer %1 taken back").arg(count),
                 [&](ScenarioFile& file) { keepAnswers(file, *report->job, state, count - 1); });
        }
    }
}

void Participant::edit(const QString& what, const Function<void(ScenarioFile&)>& change) {
    const Model& now = studio_->document().model();
    auto file = std::make_shared<ScenarioFile>(*now.file);
    change(*file);
    const QScopedValueRollback own(editing_, true);
    studio_->edit({std::move(file), now.whatIf}, what, series_);
}

void Participant::fork(const QString& what, const Function<void(ScenarioFile&)>& change) {
    dropKeys();
    studio_->runs().setPinned(studio_->simulated()->serial, true);
    series_ = studio_->newDrag();
    edit(what, change);
}

void Participant::answerAgainFrom(std::size_t index) {
    if (!upToDate() || index >= report_->state.given.size()) return;
    fork(tr("again from your answer %1").arg(index + 1),
         [&](ScenarioFile& file) { keepAnswers(file, *report_->job, report_->state, index); });
}

void Participant::changeAnswer(std::size_t index, Label label) {
    if (!upToDate() || index >= report_->state.given.size() || report_->state.given[index].label == label) return;
    const LabelJob& job = *report_->job;
    const std::string& item = job.items[report_->state.given[index].turn.item].name;
    fork(tr("your answer %1 changed").arg(index + 1), [&](ScenarioFile& file) {
        for (GivenAnswer& given : file.of<YourAnswers>())
            if (given.item == item) given.label = job.classes[label];
    });
}

}  // namespace loom
