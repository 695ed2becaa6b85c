// Two to sixteen runs, or schedulers on the document's scenario, side by side: their runs, where the first two part, and how far
// each is from the best over several seeds.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include <QObject>

#include "app/session/document/document.h"
#include "app/session/engine/engine.h"
#include "app/features/studies/compare/ratios.h"
#include "app/features/studies/compare/run_diff.h"
#include "app/session/workspace/run_list.h"
#include "app/state/view_link.h"

namespace loom {

class Studio;

// One of those compared. The run is null while it is made, and where `wrong` says why there is none.
struct CompareSide {
    Spec scheduler;   // or a system: a choice of app/text/scheduler_text.h
    int serial = -1;  // of a run of the sitting that is compared as it stands; -1: the document under `scheduler`
    FilePtr of;       // the scenario the run was made of
    RunPtr run;
    DigestPtr digest;
    QString wrong;
    QString name;    // given on a command line, in place of the run's own
    ViewState view;  // what its pane shows
    // How long the run takes; 0 unless it is there and has finished.
    [[nodiscard]] double seconds() const;
    // It is a system, and cannot run the document; `wrong` says why.
    [[nodiscard]] bool isRefused() const;
};

// GUI thread only. While active it follows the document: an edit makes all runs anew.
class Comparison : public QObject {
    Q_OBJECT

public:
    static constexpr std::size_t kFewest = 2, kMost = 16;
    static constexpr int kMostSeeds = 1000;

    // The studio's view is linked with the panes.
    explicit Comparison(Studio* studio);
    ~Comparison() override;

    // Nothing is computed while nobody looks. The first time it chooses the run on show and another to set beside it.
    void setActive(bool active);
    [[nodiscard]] bool active() const { return active_; }
    // Forgets everything: another document.
    void clear();

    [[nodiscard]] const std::vector<std::unique_ptr<CompareSide>>& sides() const { return sides_; }
    // A text form of a scheduler; false and one sentence when it names nothing known.
    // Like all that changes the panes it is a step in the document's history.
    bool setScheduler(std::size_t side, const QString& text, QString* error);
    void setRun(std::size_t side, int serial);
    // Another scheduler, or the run of the list with this serial.
    void add(int serial = -1);
    void remove(std::size_t side);
    // A pane for each system in place of those there are; the document's scheduler keeps one.
    void compareSystems();
    // Runs of the sitting whose results are there.
    [[nodiscard]] std::vector<const RunEntry*> choosable() const;
    [[nodiscard]] QString nameOf(const CompareSide& side) const;
    [[nodiscard]] static QString letterOf(std::size_t side);
    // The shortest makespan of those that finished, s; 0 while there is none.
    [[nodiscard]] double best() const;

    [[nodiscard]] bool linked() const { return link_.linked(); }
    void setLinked(bool linked);

    // Of the first two panes.
    [[nodiscard]] const RunDiff& diff() const { return diff_; }
    // Selects the next task (or the one before, direction -1) that the first two put on different nodes, puts the cursor
    // there and asks both why: from the cursor on, the first time from the other end where there is none. False when there is
    // none further on.
    bool goToParting(int direction);

    // Measures the ratios over `seeds` seeds; stopping it keeps what is done.
    void measure(int seeds);
    void stopMeasuring() { measureJob_.stop(); }
    [[nodiscard]] std::pair<quint64, quint64> measured() const { return measureJob_.progress(); }  // runs done, and in all
    [[nodiscard]] bool measuring() const { return measureJob_.busy(); }
    [[nodiscard]] const RatiosPtr& ratios() const { return ratios_; }  // null before the first
    // Everything asked for is there; for pictures and tests.
    [[nodiscard]] bool idle() const;

signals:
    void sidesChanged();         // there are others
    void sideChanged(int side);  // its run came, or another is made
    void sidesRestored();        // a step was undone or done again
    void linkedChanged();
    void ratiosChanged();

private:
    friend class PanesCommand;
    // What a pane shows, with its run, so that undoing computes nothing anew.
    struct Pane {
        Spec scheduler;
        int serial;
        FilePtr of;
        RunPtr run;
        DigestPtr digest;
        QString wrong;
    };
    [[nodiscard]] std::vector<Pane> panes() const;
    void restore(const std::vector<Pane>& panes);
    void remember(std::vector<Pane> before, const QString& what);

    CompareSide& appendSide();
    void choose();
    void appendSystems();
    void refresh();
    void take(CompareSide& side, RunPtr run, DigestPtr digest, const QString& wrong);
    void raced(int index, const RunPtr& run, const DigestPtr& digest, const QString& wrong);
    void compareFirstTwo();
    void linkViews();

    ViewState* view_;
    Document* document_;
    RunList* runs_;
    Engine* engine_;
    bool active_ = false;
    std::vector<std::unique_ptr<CompareSide>> sides_;
    std::vector<std::size_t> racing_;  // sides whose runs are made, in the order asked for
    ViewLink link_;
    RunDiff diff_;
    RatiosPtr ratios_;
    BackgroundJob measureJob_;
    quint64 raceRequest_ = 0;
};

}  // namespace loom
