// Applies edits and makes drafts on a worker thread, one after another, so that a large scenario never holds the window.
#pragma once

#include <deque>

#include <QFutureWatcher>
#include <QObject>
#include <QTimer>

#include "app/features/editor/drawing/draft.h"
#include "core/base/function.h"

namespace loom {

class Studio;

struct DraftEdit {
    // Runs on the worker thread, with the draft of the file as it is by then and the subjects' names in it.
    using Change = Function<EditResult(ScenarioFile&, const Draft&, const NamedParts&)>;
    QString what{};  // completes "Undo: "
    ItemList subjects{};
    Change change{};
    bool direct = true;  // edits the inline form instead of the file as written
    int mergeKey = -1;
};

struct EditOutcome {
    DraftPtr draft{};
    bool changed = false;
    ItemList made{};
    QString refusal{};
    QStringList remarks{};      // side effects of the edit, for the user
    std::size_t allowance = 0;  // passed to checkReadsBack()
};

// GUI thread only. Work in progress owns all it uses, so nothing waits for it when the queue goes.
class EditQueue : public QObject {
    Q_OBJECT

public:
    using MakeDraft = DraftPtr (*)(const FilePtr&, std::size_t workload);
    // `start` is edited while there is no document.
    EditQueue(Studio* studio, MakeDraft make, FilePtr start);

    // Brings the draft up to date with the document.
    void refresh();
    void setWorkload(std::size_t workload);
    // One undo step, unless it is refused or changes nothing. Its subjects are items of `seen`.
    void submit(DraftEdit edit, DraftPtr seen);
    [[nodiscard]] bool busy() const { return running_; }
    [[nodiscard]] bool editing() const { return !waiting_.empty(); }
    // Blocks until the work in progress is delivered.
    void waitForOne();

signals:
    void takesLong();
    void delivered(const loom::EditOutcome& outcome);

private:
    struct Waiting {
        DraftEdit edit{};
        DraftPtr seen{};
        std::size_t workload = 0;
    };
    [[nodiscard]] FilePtr currentFile() const;
    static EditOutcome apply(const Waiting& waiting, const DraftPtr& before, MakeDraft make, std::size_t allowance);
    void deliver();

    Studio* studio_;
    MakeDraft make_;
    FilePtr start_, startedFrom_;
    std::size_t workload_ = 0;
    DraftPtr draft_;
    std::size_t allowance_ = 0;  // the allowance of checkReadsBack() for draft_'s source
    std::deque<Waiting> waiting_;
    QFutureWatcher<EditOutcome> watcher_;
    QTimer slow_;
    bool running_ = false, applying_ = false;
};

}  // namespace loom
