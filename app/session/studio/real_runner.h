// Real runs of the document: they are measured beside the displayed run, and shown only when somebody asks.
#pragma once

#include <QObject>

#include "app/session/studio/run_display.h"

namespace loom {

// At most one real run is under way. Its answer is pending until it is done, and then becomes a run of the list. An answer that
// failed stays pending until the next start() or stop(). GUI thread only. The constructor's arguments must outlive it.
class RealRunner : public QObject {
    Q_OBJECT

public:
    RealRunner(const Document& document, RunList& runs, ViewState& view, Engine& engine, RunDisplay& display);

    // If the document has a command that the order does not confirm, only emits commandUnconfirmed().
    void start(const RealOrder& order = {});
    // Starts a watched run as soon as the simulation is on show, which would otherwise take its place.
    void startOnceSimulated();
    // If the real run was displayed, the document's simulation replaces it.
    void stop();
    // Called for every failed request of the engine. Stops the real run if the request is its own.
    void handleFailure(quint64 request);
    // Shows the document's real run, also while it goes on.
    void watch();
    // Kills a node of the run under way, or says why that cannot be done.
    void injectFault(const FaultRequest& request);

    [[nodiscard]] bool running() const { return request_ != 0; }
    // The newest measurement of the document as it stands, in whatever state; null when there is none.
    [[nodiscard]] RealAnswerPtr answer() const;
    // The newest finished measurement of the document; null if there is none.
    [[nodiscard]] const RunEntry* measured() const;

signals:
    void answersChanged();
    // A run that was ordered to be watched has ended, and is still on show.
    void watchedToEnd();
    void commandUnconfirmed();
    void notice(const QString& sentence);

private:
    [[nodiscard]] bool isPendingOnShow() const;
    void started(quint64 request, const RealAnswerPtr& first);
    void finished(quint64 request, const RealAnswerPtr& last, const DigestPtr& digest);

    const Document& document_;
    RunList& runs_;
    ViewState& view_;
    Engine& engine_;
    RunDisplay& display_;
    quint64 request_ = 0;
    bool isToBeWatched_ = false;
    RealAnswerPtr pending_;  // never null while a request is under way
    Model awaited_;          // the document that startOnceSimulated() is for
    Model model_;            // the inputs of the pending run
};

}  // namespace loom
