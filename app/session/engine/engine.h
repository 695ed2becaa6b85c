// The desktop's hand on the engine: loading and running happen on the engine's own threads and come back as signals on the
// GUI thread. Nothing here blocks, and no record causes a signal: watchers poll Trace::size() at their frame tick.
#pragma once

#include <array>
#include <memory>

#include <QObject>

#include "app/session/engine/background_job.h"
#include "app/session/engine/digest.h"
#include "app/session/engine/open_files.h"
#include "app/session/engine/real_order.h"
#include "core/base/function.h"

namespace loom {

class ImportCache;

// GUI thread only. Each call returns a request number that its signals carry; a newer request of the same kind
// replaces an older one, of which nothing more is heard. The destructor cancels everything and joins.
class Engine : public QObject {
    Q_OBJECT

public:
    explicit Engine(QObject* parent = nullptr);
    ~Engine() override;

    // Reads and checks what people open: `opened` follows. A run under way goes on meanwhile.
    quint64 load(const QStringList& paths);
    // Resolves what a document is about to become: `checked` follows, and simulating that very file resolves nothing again. Loading
    // and checking replace each other.
    quint64 check(FilePtr file);
    // What `opened` or `checked` told of last, if it was of this file.
    [[nodiscard]] ScenarioPtr resolved(const FilePtr& file) const;
    [[nodiscard]] bool loading() const { return load_.busy(); }
    // Nothing more is heard of what is being loaded or checked.
    void stopLoading();
    // Resolves and simulates. Requests with the same number of a slider's `drag` read their workload files only once.
    quint64 simulate(FilePtr file, int drag = -1);
    // Resolves and runs on worker threads of this machine.
    quint64 runReal(FilePtr file, const RealOrder& order);
    // Nothing more is heard of the real run under way.
    void stopReal();

    // Simulates these one after another: `raced` follows for each, with its place in the list.
    quint64 race(std::vector<FilePtr> files);
    // Simulates the runs of a restored workspace, one after another: `repeated` follows for each. Nobody waits for them.
    quint64 repeat(std::vector<FilePtr> files);
    // Simulates what the run on show is compared with: `baselineSimulated` follows.
    quint64 simulateBaseline(FilePtr file);

    // Kills a node of the real run under way; nothing when there is none.
    void failRealNode(NodeId node) { real_.send({ControlKind::failNode, node}); }

    // Stops loading, simulating, racing and real running; `cancelled` follows when something was under way.
    void cancel();
    [[nodiscard]] bool busy() const;
    // Tasks committed of tasks in all, of the run under way; 0 of 0 when unknown.
    [[nodiscard]] std::pair<quint64, quint64> progress() const;

signals:
    void opened(quint64 request, const loom::OpenedFilesPtr& files);
    void checked(quint64 request, const loom::ScenarioPtr& scenario);
    void runStarted(quint64 request, const loom::RunPtr& run);
    void runFinished(quint64 request, const loom::RunPtr& run, const loom::DigestPtr& digest);
    void realStarted(quint64 request, const loom::RealAnswerPtr& answer);
    // Also when it failed or was too long to be started; then without a digest.
    void realFinished(quint64 request, const loom::RealAnswerPtr& answer, const loom::DigestPtr& digest);
    void failed(quint64 request, const loom::Error& error);
    void raced(quint64 request, int index, const loom::RunPtr& run, const loom::DigestPtr& digest, const QString& wrong);
    void repeated(quint64 request, int index, const loom::RunPtr& run, const loom::DigestPtr& digest, const QString& wrong);
    void baselineSimulated(quint64 request, int index, const loom::RunPtr& run, const loom::DigestPtr& digest, const QString& wrong);
    void cancelled();
    void busyChanged();

private:
    using Action = BackgroundJob::Action;
    using Post = BackgroundJob::Post;
    using Told = void (Engine::*)(quint64, int, const RunPtr&, const DigestPtr&, const QString&);

    [[nodiscard]] Action failing(quint64 request, const Error& error);
    // The request fails if its work runs out of memory.
    void compute(BackgroundJob& job, quint64 request, Function<Action(RunControl&, const Post&)> work);
    quint64 simulateInTurn(BackgroundJob& job, std::vector<FilePtr> files, WithFormulas formulas, Told told);
    // Resolves `file`, on any thread, with what is known of it or of the one before.
    [[nodiscard]] Function<Result<ScenarioPtr>()> resolving(const FilePtr& file, const std::shared_ptr<ImportCache>& imports = {}) const;
    // What was loaded, checked or simulated last, so that opening a file and simulating it builds its graph once, and an
    // edit builds only what it changes.
    std::pair<FilePtr, ScenarioPtr> resolved_;
    int drag_ = -1;
    std::shared_ptr<ImportCache> dragImports_;
    quint64 last_ = 0;
    BackgroundJob load_, run_, real_, race_, baseline_, repeat_;
    const std::array<BackgroundJob*, 5> awaited_{&run_, &real_, &race_, &baseline_, &load_};  // these make the engine busy()
};

}  // namespace loom
