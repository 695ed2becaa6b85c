#include "app/features/studies/compare/comparison.h"

#include <algorithm>

#include <QUndoCommand>

#include "app/common/picture/fault_request.h"
#include "app/features/studies/compare/compared_systems.h"
#include "app/session/engine/digest.h"
#include "app/session/engine/job_ledger.h"
#include "app/session/studio/studio.h"
#include "app/text/run_messages.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scheduler_choice.h"
#include "core/schedule/families.h"

namespace loom {

namespace {

bool ranUnder(const Run& run, const Spec& scheduler) { return choicesInUse(run.scenario->file) == std::vector{scheduler}; }

}  // namespace

double CompareSide::seconds() const { return run && digest && run->complete() ? runSeconds(*run, *digest) : 0; }

bool CompareSide::isRefused() const {
    return isSystemChoice(scheduler) && !run && !wrong.isEmpty() && wrong != Comparison::tr("Cancelled.");
}

Comparison::Comparison(Studio* studio)
    : view_(&studio->view()), document_(&studio->document()), runs_(&studio->runs()), engine_(&studio->engine()) {
    connect(studio, &Studio::aboutToReplace, this, &Comparison::clear);
    connect(studio, &Studio::baselineOpened, this, [this](int serial) {
        if (active_) add(serial);
    });
    connect(studio, &Studio::aboutToFollowDocument, this, [this] {
        if (!active_) return;
        if (sides_.empty()) choose();
        refresh();
    });
    connect(engine_, &Engine::raced, this,
            [this](quint64 request, int index, const RunPtr& run, const DigestPtr& digest, const QString& wrong) {
                if (request == raceRequest_) raced(index, run, digest, wrong);
            });
    connect(engine_, &Engine::cancelled, this, [this] {
        if (raceRequest_ == 0) return;
        raceRequest_ = 0;
        for (const std::size_t side : std::exchange(racing_, {})) {
            if (sides_[side]->run || !sides_[side]->wrong.isEmpty()) continue;
            sides_[side]->wrong = tr("Cancelled.");
            emit sideChanged(static_cast<int>(side));
        }
    });
}

Comparison::~Comparison() {
    engine_->disconnect(this);
    link_.setViews({});
}

void Comparison::setActive(bool active) {
    if (active_ == active) return;
    active_ = active;
    if (active_) {
        if (sides_.empty()) choose();
        refresh();
    } else {
        linkViews();
    }
}

void Comparison::clear() {
    link_.setViews({});
    view_->setHorizon(Time::zero());
    const auto gone = std::move(sides_);  // until their panes let go of them
    sides_.clear();
    racing_.clear();
    ratios_ = nullptr;
    raceRequest_ = 0;
    measureJob_.cancel();
    diff_.setRuns(nullptr, nullptr);
    emit sidesChanged();
    emit ratiosChanged();
}

// A fault asked for in a pane goes into the document, on the node of the same name.
CompareSide& Comparison::appendSide() {
    CompareSide& side = *sides_.emplace_back(std::make_unique<CompareSide>());
    connect(&side.view, &ViewState::faultRequested, this, [this, &side](const FaultRequest& request) {
        if (!side.run || !view_->run()) return;
        if (const auto same = counterpartOf(request, *side.run->scenario, *view_->run()->scenario))
            emit view_->faultRequested(*same);
    });
    return side;
}

void Comparison::appendSystems() {
    for (const Spec& choice : comparedSystems(*document_->model().file)) appendSide().scheduler = choice;
}

void Comparison::choose() {
    if (document_->empty()) return;
    if (document_->model().file->system) {
        appendSystems();
        emit sidesChanged();
        return;
    }
    const Spec now = schedulersInUse(*document_->model().file).front();
    const char* otherPolicy = now.name == "fcfs" ? "easy-count" : "fcfs";
    const char* otherScheduler = now.name == "heft" ? "fifo" : "heft";
    for (const char* name : {"", isBatchPolicy(now.name) ? otherPolicy : otherScheduler}) {
        appendSide().scheduler = *name == '\0' ? now : Spec{name, {}};
    }
    emit sidesChanged();
}

// Makes the runs that are missing; what was made of the same scenario stays.
void Comparison::refresh() {
    if (document_->empty()) return;
    const FilePtr file = document_->effective();
    std::vector<FilePtr> missing;
    racing_.clear();
    raceRequest_ = 0;
    for (std::size_t i = 0; i < sides_.size(); ++i) {
        CompareSide& side = *sides_[i];
        if (side.serial >= 0 || (side.run && side.of == file && ranUnder(*side.run, side.scheduler))) continue;
        side.of = file;
        const RunEntry* known = runs_->byModel(document_->model());
        if (known != nullptr && ranUnder(*known->run, side.scheduler)) {
            take(side, known->run, known->digest, {});
            continue;
        }
        take(side, nullptr, nullptr, {});
        auto own = std::make_shared<ScenarioFile>(*file);
        useChoice(*own, side.scheduler);
        missing.push_back(std::move(own));
        racing_.push_back(i);
    }
    if (!missing.empty()) raceRequest_ = engine_->race(std::move(missing));
    linkViews();
    compareFirstTwo();
}

void Comparison::take(CompareSide& side, RunPtr run, DigestPtr digest, const QString& wrong) {
    // A view that gets a run shows all of it; that is nothing the others should follow.
    link_.setViews({});
    side.run = std::move(run);
    side.digest = std::move(digest);
    side.wrong = wrong;
    side.view.setHorizon(Time::zero());
    side.view.setRun(side.run);
    const auto at = ranges::find_if(sides_, [&](const auto& each) { return each.get() == &side; });
    emit sideChanged(static_cast<int>(at - sides_.begin()));
}

void Comparison::raced(int index, const RunPtr& run, const DigestPtr& digest, const QString& wrong) {
    const std::size_t side = racing_[static_cast<std::size_t>(index)];
    if (static_cast<std::size_t>(index) + 1 == racing_.size()) raceRequest_ = 0;
    take(*sides_[side], run, digest, wrong);
    linkViews();
    if (side < kFewest) compareFirstTwo();
}

// One axis for all: it ends with the longest run.
void Comparison::linkViews() {
    std::vector<ViewState*> views;
    Time horizon;
    if (active_) {
        views.push_back(view_);
        for (const auto& side : sides_) {
            if (!side->run) continue;
            horizon = std::max(horizon, side->run->trace->end());
            views.push_back(&side->view);
        }
        return link_.setViews(views, horizon);
    }
    link_.setViews({});
    view_->setHorizon(Time::zero());
    if (view_->rangeEnd() > view_->end()) view_->fitRange();
    if (view_->cursor() > view_->end()) view_->setCursor(view_->end());
}

void Comparison::compareFirstTwo() {
    const bool both = sides_.size() >= kFewest;
    diff_.setRuns(both ? sides_[0]->run : nullptr, both ? sides_[1]->run : nullptr);
}

std::vector<const RunEntry*> Comparison::choosable() const {
    std::vector<const RunEntry*> entries;
    for (const RunEntry& entry : runs_->entries())
        if (entry.run) entries.push_back(&entry);
    return entries;
}

QString Comparison::nameOf(const CompareSide& side) const {
    if (!side.name.isEmpty()) return side.name;
    const RunEntry* entry = side.serial < 0 ? nullptr : runs_->bySerial(side.serial);
    if (entry == nullptr) return withSchedulerTitles(side.scheduler.text());
    // Panes have letters too, so a run with a name or a file of its own goes without its letter.
    const bool named = !entry->name.isEmpty() || (entry->run && !entry->run->savedBy.empty());
    const bool unique = ranges::count(runs_->entries(), entry->caption(), &RunEntry::caption) == 1;
    return named && unique ? entry->caption() : entry->labelledCaption();
}

double Comparison::best() const {
    double best = 0;
    for (const auto& side : sides_) {
        const double makespan = side->seconds();
        if (makespan > 0 && (best == 0 || makespan < best)) best = makespan;
    }
    return best;
}

void Comparison::setLinked(bool linked) {
    if (linked == link_.linked()) return;
    link_.setLinked(linked);
    emit linkedChanged();
}

bool Comparison::goToParting(int direction) {
    const Parting* parting = diff_.step(direction, view_->cursor());
    if (parting == nullptr) return false;
    for (ViewState* view : {view_, &sides_[0]->view, &sides_[1]->view}) {
        view->setCursor(parting->at);
        if (view->run()) view->select(counterpartOf(parting->task, *diff_.difference()->a->scenario, *view->run()->scenario));
    }
    return true;
}

void Comparison::measure(int seeds) {
    if (document_->empty() || sides_.empty()) return;
    std::vector<Spec> schedulers;
    for (const auto& side : sides_)
        if (!side->isRefused()) schedulers.push_back(side->scheduler);
    const auto count = static_cast<std::uint32_t>(std::clamp(seeds, 1, kMostSeeds));
    measureJob_.compute([this, file = document_->effective(), schedulers, count](RunControl& control, const BackgroundJob::Post&) {
        return [this, made = measureRatios(file, schedulers, count, control.progress)] {
            ratios_ = made;
            emit ratiosChanged();
        };
    });
    emit ratiosChanged();
}

bool Comparison::idle() const { return raceRequest_ == 0 && diff_.idle() && !measuring(); }

// What was done to the panes, in the document's history though it is no edit of the scenario.
class PanesCommand : public QUndoCommand {
public:
    PanesCommand(Comparison* comparison, std::vector<Comparison::Pane> before, std::vector<Comparison::Pane> after,
                 const QString& what)
        : QUndoCommand(what), comparison_(comparison), before_(std::move(before)), after_(std::move(after)) {}

    // The panes are as they were left, but runs that were under way may be there by now.
    void undo() override {
        after_ = comparison_->panes();
        comparison_->restore(before_);
    }
    void redo() override {
        if (std::exchange(done_, false)) return;
        before_ = comparison_->panes();
        comparison_->restore(after_);
    }

private:
    Comparison* comparison_;
    std::vector<Comparison::Pane> before_, after_;
    bool done_ = true;  // before it was remembered
};

std::vector<Comparison::Pane> Comparison::panes() const {
    std::vector<Pane> panes;
    for (const auto& side : sides_)
        panes.push_back({side->scheduler, side->serial, side->of, side->run, side->digest, side->wrong});
    return panes;
}

void Comparison::restore(const std::vector<Pane>& panes) {
    link_.setViews({});
    const auto gone = std::move(sides_);  // until their panes let go of them
    sides_.clear();
    racing_.clear();
    raceRequest_ = 0;
    for (const Pane& pane : panes) {
        CompareSide& side = appendSide();
        side.scheduler = pane.scheduler;
        side.serial = pane.serial;
        side.of = pane.of;
        side.run = pane.run;
        side.digest = pane.digest;
        side.wrong = pane.wrong;
        side.view.setRun(side.run);
    }
    emit sidesChanged();
    if (active_) refresh();
    emit sidesRestored();
}

void Comparison::remember(std::vector<Pane> before, const QString& what) {
    document_->undoStack().push(new PanesCommand(this, std::move(before), panes(), what));
}

QString Comparison::letterOf(std::size_t side) { return QChar(static_cast<char16_t>(u'A' + side)); }

bool Comparison::setScheduler(std::size_t side, const QString& text, QString* error) {
    const Result<Spec> spec = readChoice(text.trimmed());
    if (!spec) {
        *error = errorText(spec.error());
        return false;
    }
    CompareSide& changed = *sides_[side];
    if (changed.serial < 0 && changed.scheduler == *spec) return true;
    std::vector<Pane> before = panes();
    changed.serial = -1;
    changed.scheduler = *spec;
    changed.of = nullptr;
    refresh();
    remember(std::move(before), tr("pane %1: %2").arg(letterOf(side), nameOf(changed)));
    return true;
}

void Comparison::setRun(std::size_t side, int serial) {
    const RunEntry* entry = runs_->bySerial(serial);
    if (entry == nullptr || !entry->run || sides_[side]->serial == serial) return;
    std::vector<Pane> before = panes();
    CompareSide& changed = *sides_[side];
    changed.serial = serial;
    changed.scheduler = choicesInUse(entry->run->scenario->file).front();
    take(changed, entry->run, entry->digest, {});
    remember(std::move(before), tr("pane %1: %2").arg(letterOf(side), nameOf(changed)));
    refresh();  // a run that was under way for this pane is not wanted any more
}

void Comparison::add(int serial) {
    if (sides_.size() >= kMost || sides_.empty()) return;
    std::vector<Pane> before = panes();
    CompareSide& added = appendSide();
    if (const RunEntry* entry = runs_->bySerial(serial); entry != nullptr && entry->run) {
        added.serial = serial;
        added.scheduler = choicesInUse(entry->run->scenario->file).front();
        added.run = entry->run;
        added.digest = entry->digest;
        added.view.setRun(added.run);
    } else if (ownSystemOf(document_->model().file->workload) != nullptr) {
        added.scheduler = sides_.front()->scheduler;  // no scheduler can run it, so a person types what is to differ
    } else {
        // The first that is not there yet.
        std::vector<const char*> names{"heft", "fifo",  "min-min", "round-robin", "random", "dask", "work-stealing", "cpop",
                                       "peft", "spark", "max-min", "mct",         "ray",    "etf",  "hlfet",         "sufferage"};
        if (ranges::count(offloadingPolicies(), sides_.front()->scheduler.name) > 0)
            for (const std::string& policy : offloadingPolicies()) names.insert(names.begin(), policy.c_str());
        if (isBatchPolicy(sides_.front()->scheduler.name))
            names.insert(names.begin(), {"fcfs", "easy-count", "conservative-count", "sjf", "multifactor"});
        for (const char* name : names) {
            added.scheduler = Spec{name, {}};
            if (std::none_of(sides_.begin(), sides_.end() - 1, [&](const auto& side) { return side->scheduler.name == name; }))
                break;
        }
    }
    emit sidesChanged();
    refresh();
    remember(std::move(before), tr("pane %1 added").arg(letterOf(sides_.size() - 1)));
}

void Comparison::compareSystems() {
    if (document_->empty()) return;
    std::vector<Pane> before = panes();
    link_.setViews({});
    const auto gone = std::move(sides_);  // until their panes let go of them
    sides_.clear();
    appendSystems();
    emit sidesChanged();
    refresh();
    remember(std::move(before), tr("all systems side by side"));
}

void Comparison::remove(std::size_t side) {
    if (sides_.size() <= kFewest || side >= sides_.size()) return;
    std::vector<Pane> before = panes();
    link_.setViews({});
    const std::unique_ptr<CompareSide> gone = std::move(sides_[side]);
    sides_.erase(sides_.begin() + static_cast<std::ptrdiff_t>(side));
    // The panes let go of its view first.
    emit sidesChanged();
    refresh();
    remember(std::move(before), tr("pane %1 removed").arg(letterOf(side)));
}

}  // namespace loom
