#include "app/features/studies/compare/comparison.h"

#include <algorithm>
#include <utility>

#include "app/features/studies/compare/compared_systems.h"
#include "app/features/studies/compare/run_values.h"
#include "app/session/studio/studio.h"
#include "app/session/workspace/script_file.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/dag/task_diagram.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/own_schedulers.h"
#include "sim/features/studies/study/rivals.h"

namespace loom {

ScenarioFile CompareEntrant::appliedTo(ScenarioFile file) const {
    useChoice(file, scheduler);
    if (isManual) pinMovedTasks(file, file.of<ComparisonChoices>().manual);
    if (make) file.ownSchedulers = std::make_shared<const OwnSchedulers>(OwnSchedulers{{{scheduler.name, make}}, true});
    return file;
}

double CompareSide::seconds() const { return run && digest && run->complete() ? runSeconds(*run, *digest) : 0; }

bool CompareSide::isRefused() const {
    return isSystemChoice(scheduler) && !run && !wrong.isEmpty() && wrong != Comparison::tr("Cancelled.");
}

Comparison::Comparison(Studio* studio) : studio_(studio) {
    connect(studio, &Studio::aboutToReplace, this, &Comparison::clear);
    connect(studio, &Studio::baselineOpened, this, [this](int serial) {
        if (active_) add({.serial = serial});
    });
    connect(&studio->document(), &Document::modelChanged, this, &Comparison::followDocument);
    connect(studio, &Studio::digestChanged, this, &Comparison::followDocument);
    connect(studio, &Studio::failed, this, &Comparison::followDocument);
    connect(&studio->engine(), &Engine::raced, this,
            [this](quint64 request, int index, const RunPtr& run, const DigestPtr& digest, const QString& wrong) {
                if (request != raceRequest_) return;
                if (index + 1 == std::ssize(racing_)) raceRequest_ = 0;
                take(racing_[static_cast<std::size_t>(index)], run, digest, wrong);
                linkViews();
                measure();
            });
    connect(&studio->engine(), &Engine::cancelled, this, [this] {
        if (std::exchange(raceRequest_, 0) == 0) return;
        for (const std::size_t side : racing_)
            if (!sides_[side]->run && sides_[side]->wrong.isEmpty()) take(side, nullptr, nullptr, tr("Cancelled."));
        linkViews();
        measure();
    });
}

Comparison::~Comparison() {
    studio_->engine().disconnect(this);
    link_.setViews({});
}

void Comparison::setActive(bool active) {
    if (std::exchange(active_, active) == active) return;
    followDocument();
    linkViews();
    emit questionChanged();
}

void Comparison::clear() {
    file_ = nullptr;
    scenario_ = nullptr;
    choices_ = {};
    second_.reset();
    hasDefaultSides_ = true;
    removeIf([](const CompareSide&) { return true; });
    studio_->view().setHorizon(Time::zero());
    emit questionChanged();
}

// Without saved choices: the document's own and one rival, or the few variants of its system.
std::vector<Spec> Comparison::chosenSchedulers() const {
    constexpr std::size_t kFewSystems = 4;
    std::vector<Spec> chosen;
    for (const std::string& text : choices_.schedulers) {
        const Result<Spec> choice = readChoice(toQString(text));
        chosen.push_back(choice ? *choice : Spec{text, {}});  // its pane says what is wrong
    }
    if (!chosen.empty()) return chosen;
    if (file_->system) {
        chosen = comparedSystems(*file_);
        if (chosen.size() > kFewSystems) chosen.resize(2);
        return chosen;
    }
    chosen = {choicesInUse(*file_).front()};
    for (const Spec& rival : usualRivals(*scenario_, "heft,fifo"))
        if (chosen.size() == 1 && rival.name != chosen.front().name && scenario_->graph->taskCount() > 0) chosen.push_back(rival);
    return chosen;
}

void Comparison::followDocument() {
    const FilePtr file = active_ && !studio_->document().empty() ? studio_->document().effective() : nullptr;
    if (!file || file == file_) return;
    const bool isOtherWork = !file_ || !differOnlyInQuestions(*file, *file_);
    if (isOtherWork && !studio_->scenario()) return;
    if (isOtherWork) scenario_ = studio_->scenario();
    const FilePtr before = std::exchange(file_, file);
    const ComparisonChoices earlier = std::exchange(choices_, file->of<ComparisonChoices>());
    const bool isOtherQuestion = isOtherWork || choices_.rankBy != earlier.rankBy;
    if (isOtherQuestion || choices_.manual != earlier.manual) valueBeforeMove_.reset();
    if (isOtherQuestion) {
        const auto [name, second] = splitRankBy(choices_.rankBy);
        second_ = second.empty() ? std::nullopt : std::optional(RankMetric(second, scenario_.get()));
        metric_ = RankMetric(name.empty() ? scenario_->work.metric : name, scenario_.get());
    }

    for (std::size_t side = 0; isOtherQuestion && side < sides_.size(); ++side) {
        sides_[side]->value.reset();
        if (isOtherWork && sides_[side]->serial < 0) take(side, nullptr, nullptr, {});
    }
    const bool hasOtherScheduler = before && choicesInUse(*before) != choicesInUse(*file);
    if (!before || choices_.schedulers != earlier.schedulers || (hasOtherScheduler && hasDefaultSides_)) {
        const std::vector<Spec> chosen = chosenSchedulers();
        hasDefaultSides_ = choices_.schedulers.empty();
        removeIf([&](const CompareSide& side) { return side.isChoice() && ranges::count(chosen, side.scheduler) == 0; });
        for (const Spec& choice : chosen) append({choice});
    }
    if (hasOtherScheduler) append({choicesInUse(*file).front()});
    if (choices_.manual != earlier.manual) followManualSchedule();
    if (isOtherQuestion) emit questionChanged();
    refresh();
}

void Comparison::followManualSchedule() {
    const Result<Spec> changed = readChoice(toQString(choices_.manual.scheduler));
    const QString name = tr("%1, changed by hand").arg(changed ? nameOf({*changed}) : toQString(choices_.manual.scheduler));
    const bool isGone = choices_.manual.tasks.empty();
    removeIf([&](const CompareSide& side) { return side.isManual && (isGone || side.name != name); });
    if (isGone) return;
    if (changed) append({*changed});
    tryEntrant({.scheduler = {"own:manual", {}}, .name = name, .make = schedulerOf(choices_.manual), .isManual = true});
}

void Comparison::choose(const ComparisonChoices& choices, const QString& what) {
    if (!file_ || choices == choices_) return;
    const Model& model = studio_->document().model();
    auto file = std::make_shared<ScenarioFile>(*model.file);
    file->of<ComparisonChoices>() = choices;
    studio_->document().edit({std::move(file), model.whatIf}, what);
}

void Comparison::rememberSides(const QString& what) {
    ComparisonChoices choices = choices_;
    choices.schedulers.clear();
    for (const auto& side : sides_)
        if (side->isChoice()) choices.schedulers.push_back(side->scheduler.text());
    if (!choices.schedulers.empty()) choose(choices, what);
}

std::size_t Comparison::placeOf(const Spec& choice) const {
    const auto isIt = [&](const auto& side) { return side->isChoice() && side->scheduler == choice; };
    return static_cast<std::size_t>(ranges::find_if(sides_, isIt) - sides_.begin());
}

// A fault asked for in a pane goes into the document, on the node of the same name.
void Comparison::append(const CompareEntrant& entrant) {
    if (entrant.isChoice() && placeOf(entrant.scheduler) < sides_.size()) return;
    if (sides_.size() == kMost) return emit studio_->notice(tr("At most %1 runs can stand side by side.").arg(kMost));
    CompareSide& side = *sides_.emplace_back(std::make_unique<CompareSide>());
    static_cast<CompareEntrant&>(side) = entrant;
    connect(&side.view, &ViewState::faultRequested, this, [&shown = studio_->view(), &side](const FaultRequest& request) {
        if (!side.run || !shown.run()) return;
        if (const auto same = counterpartOf(request, *side.run->scenario, *shown.run()->scenario)) emit shown.faultRequested(*same);
    });
    emit sidesChanged();
    if (const RunEntry* entry = studio_->runs().bySerial(entrant.serial); entry != nullptr && entry->run) {
        side.scheduler = choicesInUse(entry->run->scenario->file).front();
        take(sides_.size() - 1, entry->run, entry->digest, {});
    }
}

// Work in progress knows the sides by their places, so it is dropped; refresh() begins it again.
void Comparison::removeIf(const Function<bool(const CompareSide&)>& isGone) {
    link_.setViews({});
    raceRequest_ = 0;
    measuring_.cancel();
    auto all = std::exchange(sides_, {});  // keeps the others until their panes let go of them
    for (auto& side : all)
        if (!isGone(*side)) sides_.push_back(std::move(side));
    if (sides_.size() < all.size()) emit sidesChanged();
}

void Comparison::add(const CompareEntrant& entrant) {
    hasDefaultSides_ = false;
    append(entrant);
    refresh();
    if (entrant.isChoice()) rememberSides(tr("compare %1").arg(nameOf(entrant)));
}

void Comparison::remove(std::size_t side) {
    if (sides_.size() == 1) return;
    hasDefaultSides_ = false;
    const CompareEntrant entrant = *sides_.at(side);
    if (entrant.isManual) {
        ComparisonChoices choices = choices_;
        choices.manual = {};
        return choose(choices, tr("hide %1").arg(entrant.name));
    }
    removeIf([gone = sides_[side].get()](const CompareSide& each) { return &each == gone; });
    refresh();
    if (entrant.isChoice()) rememberSides(tr("hide %1").arg(nameOf(entrant)));
}

void Comparison::showOnly(const std::vector<CompareEntrant>& entrants) {
    hasDefaultSides_ = false;
    removeIf([](const CompareSide&) { return true; });
    for (const CompareEntrant& entrant : entrants) append(entrant);
    refresh();
}

void Comparison::suggest(const Spec& choice) {
    if (!hasDefaultSides_ || sides_.size() > 2) return;
    append({choice});
    refresh();
}

const CompareSide* Comparison::triedSide(const QString& name) const {
    const auto found = ranges::find_if(sides_, [&](const auto& side) { return side->make && side->name == name; });
    return found == sides_.end() ? nullptr : found->get();
}

void Comparison::tryEntrant(const CompareEntrant& entrant) {
    const auto found = ranges::find(sides_, triedSide(entrant.name), [](const auto& side) { return side.get(); });
    if (found == sides_.end()) {
        append(entrant);
    } else {
        static_cast<CompareEntrant&>(**found) = entrant;
        take(static_cast<std::size_t>(found - sides_.begin()), nullptr, nullptr, {});
    }
    refresh();
}

void Comparison::tryScheduler(const QString& name, SchedulerMaker make, const Spec& values) {
    tryEntrant({.scheduler = {"own:script", values.arguments}, .name = name, .make = std::move(make)});
}

void Comparison::dropScheduler(const QString& name) {
    removeIf([gone = triedSide(name)](const CompareSide& side) { return &side == gone; });
    refresh();
}

void Comparison::moveTask(std::size_t side, TaskId task, NodeId node, Time time) {
    const CompareSide& from = *sides_.at(side);
    if (from.seconds() <= 0) return;
    const std::optional<double> before = from.isManual ? from.value : std::nullopt;
    ComparisonChoices choices = choices_;
    choices.manual = withMovedTask(*from.run, from.isManual ? choices_.manual : ManualSchedule{from.savedName(), {}}, task, node, time);
    choose(choices, tr("move %1 to %2").arg(shortName(scenario_->graph->name(task)), shortName(scenario_->platform->node(node).name)));
    valueBeforeMove_ = before;
}

std::vector<std::size_t> Comparison::manualPair() const {
    std::vector<std::size_t> pair;
    for (const bool isManual : {true, false})
        for (std::size_t place = 0; place < sides_.size(); ++place)
            if (const CompareSide& side = *sides_[place]; side.value && side.serial < 0)
                if (isManual ? side.isManual : side.savedName() == choices_.manual.scheduler) pair.push_back(place);
    return pair.size() == 2 ? pair : std::vector<std::size_t>();
}

// Makes the runs that are missing.
void Comparison::refresh() {
    if (!file_) return;
    const RunEntry* known = studio_->runs().byModel(studio_->document().model());
    std::vector<FilePtr> missing;
    racing_.clear();
    for (std::size_t place = 0; place < sides_.size(); ++place) {
        const CompareSide& side = *sides_[place];
        if (side.serial >= 0 || side.run || !side.wrong.isEmpty()) continue;
        if (known != nullptr && choicesInUse(known->run->scenario->file) == std::vector{side.scheduler}) {
            take(place, known->run, known->digest, messageText(known->run->failure));
        } else {
            missing.push_back(std::make_shared<const ScenarioFile>(side.appliedTo(*file_)));
            racing_.push_back(place);
        }
    }
    raceRequest_ = missing.empty() ? 0 : studio_->engine().race(std::move(missing));
    linkViews();
    measure();
}

void Comparison::take(std::size_t side, RunPtr run, DigestPtr digest, const QString& wrong) {
    link_.setViews({});  // a view that gets a run shows all of it, which the others must not follow
    CompareSide& changed = *sides_[side];
    changed.run = std::move(run);
    changed.digest = std::move(digest);
    changed.wrong = wrong;
    changed.value.reset();
    changed.percentiles.clear();
    changed.view.setHorizon(Time::zero());
    changed.view.setRun(changed.run);
    emit sideChanged(static_cast<int>(side));
}

void Comparison::measure() {
    if (raceRequest_ != 0) return measuring_.cancel();
    std::vector<RunPtr> runs;
    runs.reserve(sides_.size());
    for (const auto& side : sides_) runs.push_back(side->value ? nullptr : side->run);
    const auto manual = static_cast<std::size_t>(ranges::find_if(sides_, [](const auto& side) { return side->isManual; }) - sides_.begin());
    measuring_.compute([this, runs, manual, schedule = choices_.manual, metrics = metricNames()](RunControl&, const BackgroundJob::Post&) -> BackgroundJob::Action {
        std::vector<std::pair<std::size_t, RunValues>> all;
        for (std::size_t side = 0; side < runs.size(); ++side)
            if (runs[side] && runs[side]->complete()) all.emplace_back(side, runValuesOf(*runs[side], metrics));
        const bool hasMoves = manual < runs.size() && runs[manual] && runs[manual]->complete();
        return [this, all, manual, moves = hasMoves ? outcomeOfMoves(*runs[manual], schedule) : Message()] {
            lack_.clear();
            for (const auto& [side, found] : all) {
                for (const Result<MeasureValue>& value : found.values)
                    if (!value) lack_ = messageText(value.error().cause);
                const Result<MeasureValue>&first = found.values.front(), &second = found.values.back();
                if (!first) continue;
                metric_.unit = first->unit;
                if (second_ && second) second_->unit = second->unit;
                spread_ = found.spread;
                sides_[side]->value = first->value;
                sides_[side]->secondValue = second_ && second ? std::optional(second->value) : std::nullopt;
                sides_[side]->unfinished = found.unfinished;
                sides_[side]->isClairvoyant = found.isClairvoyant;
                sides_[side]->isBroken = found.isBroken;
                sides_[side]->percentiles = found.percentiles;
                if (side == manual) sides_[side]->moves = moves;
            }
            if (const std::vector<std::size_t> best = ranked(); !best.empty()) metric_.typical = sides_[best.front()]->value.value_or(0);
            emit measured();
        };
    });
}

// One axis for all: it ends with the longest run. A cursor at its end stays there.
void Comparison::linkViews() {
    ViewState& shown = studio_->view();
    if (active_) {
        std::vector<ViewState*> views{&shown};
        Time horizon;
        for (const auto& side : sides_) {
            if (!side->run) continue;
            horizon = std::max(horizon, side->run->trace->end());
            views.push_back(&side->view);
        }
        const bool isAtEnd = shown.run() && shown.cursor() >= shown.end();
        link_.setViews(views, horizon);
        if (isAtEnd) shown.setCursor(shown.end());
        return;
    }
    link_.setViews({});
    shown.setHorizon(Time::zero());
    if (shown.rangeEnd() > shown.end()) shown.fitRange();
    if (shown.cursor() > shown.end()) shown.setCursor(shown.end());
}

QString Comparison::nameOf(const CompareEntrant& side) const {
    if (!side.name.isEmpty()) return side.name;
    const RunEntry* entry = studio_->runs().bySerial(side.serial);
    if (entry == nullptr && file_ && hasNoTasks(*file_)) return runTitle(*file_);
    if (entry == nullptr && file_ && isSystemChoice(side.scheduler)) return schedulerPhrase(briefSystemChoice(side.scheduler, *file_).text());
    if (entry == nullptr) return schedulerPhrase(side.scheduler.text()).section('/', namesScript(side.scheduler) ? -1 : 0);
    // A run with a name or a file of its own goes without its letter.
    const bool named = !entry->name.isEmpty() || (entry->run && !entry->run->savedBy.empty());
    const bool unique = ranges::count(studio_->runs().entries(), entry->caption(), &RunEntry::caption) == 1;
    return named && unique ? entry->caption() : entry->labelledCaption();
}

bool Comparison::hasErrorInEditor(const CompareSide& side) const {
    const auto& mistake = studio_->script().mistake();
    return (side.make && !side.isManual) || (mistake && side.wrong.contains(mistake->text));
}

QString Comparison::letterOf(std::size_t side) { return QChar(static_cast<char16_t>(u'A' + side)); }

std::vector<std::string> Comparison::metricNames() const {
    std::vector<std::string> names{metric_.name};
    if (second_) names.push_back(second_->name);
    return names;
}

QString Comparison::valueText(double value) const { return toQString(metric_.text(value)); }

std::vector<std::size_t> Comparison::ranked() const {
    std::vector<std::size_t> places;
    for (std::size_t side = 0; side < sides_.size(); ++side)
        if (sides_[side]->value) places.push_back(side);
    stableSort(places, [this](std::size_t a, std::size_t b) { return isAheadOf(metric_, sides_[a]->ranked(), sides_[b]->ranked()); });
    return places;
}

void Comparison::setLinked(bool linked) {
    if (linked == link_.linked()) return;
    link_.setLinked(linked);
    emit linkedChanged();
}

}  // namespace loom
