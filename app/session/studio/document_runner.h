// Turns each change of the document into a displayed run.
#pragma once

#include <optional>
#include <vector>

#include <QObject>
#include <QTimer>

#include "app/session/studio/run_display.h"
#include "app/session/workspace/script_file.h"

namespace loom {

// A model that has a run in the list is shown at once. Any other is simulated, and only the newest request counts. The edits of
// one drag are simulated as fast as runs end, and the last one always is. GUI thread only. The constructor's arguments must
// outlive it.
class DocumentRunner : public QObject {
    Q_OBJECT

public:
    DocumentRunner(Document& document, RunList& runs, ViewState& view, Playback& playback, Engine& engine, ScriptFile& script,
                   RunDisplay& display);

    // Another document is about to replace this one. A `fresh` one has no runs yet, and its first is watched as it grows.
    void reset(bool fresh);
    // For a restored document: once its run is there, the cursor goes to that time and the other runs of the list are made again.
    void resumeAt(Time cursor) { resumeAt_ = cursor; }

    // Makes one undoable edit. The run that follows gets the title, `mergeKey`, `forkedAt` and `baseline` of `draft`; without a
    // title it is named after the edit.
    void edit(Model after, const QString& what, RunEntry draft);
    // The next run plays as soon as it is there.
    void playNext() { playNext_ = true; }
    // Returns a fresh `mergeKey` for the edits of one drag.
    int newDrag() { return ++drags_; }
    // Must be called whenever the document's model has changed.
    void followDocument();

    // Called for every failed request of the engine. Returns false if the error belongs to an outdated model and should not be
    // reported.
    [[nodiscard]] bool handleFailure(quint64 request, const Error& error);
    // Ignores the result of the run in progress.
    void forgetRequest() { request_ = 0; }

signals:
    void answersChanged();
    void notice(const QString& sentence);

private:
    [[nodiscard]] QString defaultTitle() const;
    void requestRun();
    void runStarted(quint64 request, const RunPtr& run);
    void readAhead();
    void runFinished(quint64 request, const RunPtr& run, const DigestPtr& digest);
    [[nodiscard]] std::optional<RunEntry> baselineOf(const RunEntry& entry) const;
    void repeatRestoredRuns();

    Document& document_;
    RunList& runs_;
    ViewState& view_;
    Playback& playback_;
    Engine& engine_;
    ScriptFile& script_;
    RunDisplay& display_;
    RunEntry draft_;  // describes the next run to request
    RunEntry sent_;   // describes the run requested last
    quint64 request_ = 0;
    bool fresh_ = false;
    bool playNext_ = false;
    int drags_ = 0;
    QTimer throttle_;
    bool throttled_ = false;  // the draft waits for the end of the run before it, or of the throttle's pause
    RunPtr next_;             // the run of a drag that is being simulated
    QTimer readingAhead_;
    std::optional<Time> resumeAt_;
    quint64 repeatRequest_ = 0;
    std::vector<int> repeating_;  // the serials of the runs that repeatRequest_ recomputes
};

}  // namespace loom
