// The runs that stand side by side: schedulers or systems on the document's scenario, and runs that are compared as they are.
#pragma once

#include <QObject>
#include <memory>
#include <optional>
#include <vector>

#include "app/session/engine/background_job.h"
#include "app/session/workspace/run_list.h"
#include "app/state/view_link.h"
#include "app/state/view_state.h"
#include "core/features/studies/moved_task.h"
#include "core/features/studies/rank_metric.h"
#include "core/scenario/operations/saved_questions.h"

namespace loom {

class Studio;

// What a pane shows.
struct CompareEntrant {
    Spec scheduler{};       // or a system: a choice of app/text/scheduler_text.h
    int serial = -1;        // of a run of the list that is compared as it stands; -1: the document under `scheduler`
    QString name{};         // in place of its own
    SchedulerMaker make{};  // of a scheduler that has no file
    bool isManual = false;  // it is the document's ComparisonChoices::manual

    // Whether the document can name it.
    [[nodiscard]] bool isChoice() const { return serial < 0 && !make; }
    // By this, a manual schedule names the scheduler that it changes.
    [[nodiscard]] std::string savedName() const { return make ? name.toStdString() : scheduler.text(); }
    // The scenario under its scheduler. Any thread.
    [[nodiscard]] ScenarioFile appliedTo(ScenarioFile file) const;
};

// The run is null while it is made, and where `wrong` says why there is none.
struct CompareSide : CompareEntrant {
    RunPtr run;
    DigestPtr digest;
    QString wrong;
    std::optional<double> value, secondValue;  // of the metric, and of the second one
    std::size_t unfinished = 0;  // tasks that were dropped or killed
    bool isClairvoyant = false;
    bool isBroken = false;  // it missed the deadline or the budget
    Message moves;  // what became of the moved tasks of a manual schedule
    std::vector<double> percentiles;  // 0 to 100, of Comparison::spreadMetric() over the jobs; empty unless the work is a queue
    ViewState view;                   // what its pane shows

    [[nodiscard]] RankedEntrant ranked(std::string shownName = {}) const { return {std::move(shownName), value.value_or(0), isBroken ? 0.0 : 1.0}; }
    // How long the run takes; 0 unless it is there and has finished.
    [[nodiscard]] double seconds() const;
    // It is a system, and cannot run the document; `wrong` says why.
    [[nodiscard]] bool isRefused() const;
};

// GUI thread only. While active it follows the document: an edit makes all runs anew. The user's choices are edits of its key
// "comparison", so they are saved and undone with it.
class Comparison : public QObject {
    Q_OBJECT

public:
    static constexpr std::size_t kMost = 16;

    // The studio's view is linked with the panes.
    explicit Comparison(Studio* studio);
    ~Comparison() override;

    // Nothing is computed while nobody looks.
    void setActive(bool active);
    [[nodiscard]] bool active() const { return active_; }
    // The document as it is compared; null while it is being read. It stays the same while only the choices change.
    [[nodiscard]] const ScenarioPtr& scenario() const { return scenario_; }
    [[nodiscard]] const ComparisonChoices& choices() const { return choices_; }
    void choose(const ComparisonChoices& choices, const QString& what);

    [[nodiscard]] const std::vector<std::unique_ptr<CompareSide>>& sides() const { return sides_; }
    // The number of sides if no pane shows the document under this choice.
    [[nodiscard]] std::size_t placeOf(const Spec& choice) const;
    [[nodiscard]] bool hasDefaultSides() const { return hasDefaultSides_; }
    void add(const CompareEntrant& entrant);
    // The last pane stays.
    void remove(std::size_t side);
    // These two leave the document as it is. A suggestion is taken only while the panes are the default ones.
    void showOnly(const std::vector<CompareEntrant>& entrants);
    void suggest(const Spec& choice);
    // Shows a scheduler that has no file in the pane of this name, which is added if it is missing.
    // `make` gets the arguments of `values`.
    void tryScheduler(const QString& name, SchedulerMaker make, const Spec& values = {});
    void dropScheduler(const QString& name);
    [[nodiscard]] const CompareSide* triedSide(const QString& name) const;
    // Shows the schedule of a side with one task moved, in a pane of its own. It replaces an earlier one.
    void moveTask(std::size_t side, TaskId task, NodeId node, Time time);
    // The places of that pane and of the scheduler whose schedule it changes; empty unless both have a value.
    [[nodiscard]] std::vector<std::size_t> manualPair() const;

    // What the manual schedule gave before the move that the user has just made. Empty for its first move, and after other changes.
    [[nodiscard]] std::optional<double> valueBeforeMove() const { return valueBeforeMove_; }

    [[nodiscard]] QString nameOf(const CompareEntrant& side) const;
    // Whether the editor of scripts says what is wrong with it.
    [[nodiscard]] bool hasErrorInEditor(const CompareSide& side) const;
    [[nodiscard]] static QString letterOf(std::size_t side);
    [[nodiscard]] const RankMetric& metric() const { return metric_; }
    // The one that forms a Pareto front with the metric.
    [[nodiscard]] const std::optional<RankMetric>& secondMetric() const { return second_; }
    // The name of the metric, and that of the second one if there is one.
    [[nodiscard]] std::vector<std::string> metricNames() const;
    [[nodiscard]] QString valueText(double value) const;
    // The metric whose distribution the sides have.
    [[nodiscard]] const RankMetric& spreadMetric() const { return spread_; }
    // Why a finished run has no value; empty if all have one.
    [[nodiscard]] const QString& lack() const { return lack_; }
    // The places of the sides that have a value, best first.
    [[nodiscard]] std::vector<std::size_t> ranked() const;
    [[nodiscard]] bool linked() const { return link_.linked(); }
    void setLinked(bool linked);
    // Everything asked for is there.
    [[nodiscard]] bool idle() const { return raceRequest_ == 0 && !measuring_.busy(); }

signals:
    void questionChanged();      // the scenario or the metric
    void sidesChanged();         // there are others
    void sideChanged(int side);  // its run came, or another is made
    void measured();             // all runs are there, with their values
    void linkedChanged();

private:
    void clear();
    void followDocument();
    [[nodiscard]] std::vector<Spec> chosenSchedulers() const;
    void append(const CompareEntrant& entrant);
    void removeIf(const Function<bool(const CompareSide&)>& isGone);
    void followManualSchedule();
    void tryEntrant(const CompareEntrant& entrant);
    void rememberSides(const QString& what);
    void refresh();
    void take(std::size_t side, RunPtr run, DigestPtr digest, const QString& wrong);
    void measure();
    void linkViews();

    Studio* studio_;
    bool active_ = false;
    bool hasDefaultSides_ = true;
    FilePtr file_;  // from which scenario_ was resolved
    ScenarioPtr scenario_;
    ComparisonChoices choices_;
    RankMetric metric_, spread_;
    std::optional<RankMetric> second_;
    QString lack_;
    std::optional<double> valueBeforeMove_;
    std::vector<std::unique_ptr<CompareSide>> sides_;
    std::vector<std::size_t> racing_;  // sides whose runs are made, in the order asked for
    quint64 raceRequest_ = 0;
    ViewLink link_;
    BackgroundJob measuring_;
};

}  // namespace loom
