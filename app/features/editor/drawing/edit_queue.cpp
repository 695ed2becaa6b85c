#include "app/features/editor/drawing/edit_queue.h"

#include <utility>

#include <QThreadPool>
#include <QtConcurrent/QtConcurrentRun>

#include "app/features/editor/edits/read_back.h"
#include "app/features/editor/edits/workflow_edits.h"
#include "app/session/engine/memory_watch.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr int kSlowWorkMs = 400;

int timedFailureCount(const FailurePlan& plan) {
    return static_cast<int>(plan.crashes.size() + plan.slowdowns.size() + plan.cuts.size() + plan.messages.size() +
                            plan.partitions.size());
}

}  // namespace

EditQueue::EditQueue(Studio* studio, MakeDraft make, FilePtr start) : studio_(studio), make_(make), start_(std::move(start)) {
    slow_.setSingleShot(true);
    slow_.setInterval(kSlowWorkMs);
    connect(&slow_, &QTimer::timeout, this, &EditQueue::takesLong);
    connect(&watcher_, &QFutureWatcherBase::finished, this, &EditQueue::deliver);
}

FilePtr EditQueue::currentFile() const { return studio_->document().empty() ? start_ : studio_->document().effective(); }

void EditQueue::setWorkload(std::size_t workload) {
    workload_ = workload;
    refresh();
}

void EditQueue::submit(DraftEdit edit, DraftPtr seen) {
    const std::size_t workload = seen ? seen->workload : workload_;
    waiting_.push_back({std::move(edit), std::move(seen), workload});
    refresh();
}

void EditQueue::refresh() {
    if (running_) return;
    const FilePtr file = currentFile();
    if (workload_ >= file->workloads.size()) workload_ = 0;
    ranges::erase_if(waiting_, [&](const Waiting& each) { return each.workload > 0 && each.workload >= file->workloads.size(); });
    applying_ = !waiting_.empty();
    const std::size_t workload = applying_ ? waiting_.front().workload : workload_;
    const DraftPtr known = draft_ && draft_->source == file && draft_->workload == workload ? draft_ : nullptr;
    if (known && !applying_) return;
    if (!known) allowance_ = 0;
    running_ = true;
    startedFrom_ = file;
    slow_.start();
    watcher_.setFuture(QtConcurrent::run(
        [file, workload, known, make = make_, allowance = allowance_, next = applying_ ? waiting_.front() : Waiting()] {
            const DraftPtr before = known ? known : make(file, workload);
            if (!next.edit.change) return EditOutcome{before};
            const auto outcome = MemoryWatch::attempt([&] { return Result<EditOutcome>(apply(next, before, make, allowance)); });
            return outcome ? *outcome : EditOutcome{.draft = before, .refusal = errorText(outcome.error())};
        }));
}

EditOutcome EditQueue::apply(const Waiting& waiting, const DraftPtr& before, MakeDraft make, std::size_t allowance) {
    const DraftEdit& edit = waiting.edit;
    const auto refused = [&](const QString& cause) { return EditOutcome{.draft = before, .refusal = cause}; };
    if (edit.direct && !before->problem.isEmpty()) return refused(before->problem);
    if (edit.direct && !before->whyFixed.isEmpty()) return refused(before->whyFixed);
    const ItemList subjects = waiting.seen ? before->counterparts(*waiting.seen, edit.subjects) : ItemList();
    if (subjects.size() != edit.subjects.size()) return refused(tr("What was selected is not there any more."));
    const ScenarioFile& original = edit.direct ? before->file : *before->source;
    auto file = std::make_shared<ScenarioFile>(original);
    const EditResult result = edit.change(*file, *before, before->partsOf(subjects));
    if (!result) return refused(errorText(result.error()));
    if (*file == original) return {before};
    if (edit.direct && !before->caveat.isEmpty() && before->onlyMoves(*file))
        return refused(
            tr("Positions are kept only for a drawing, and as a drawing this may run differently. Its boxes can be moved once "
               "something else in it has been edited."));
    const bool converted = edit.direct && !before->restoreSource(*file);
    const Result<std::size_t> saved = checkReadsBack(*file, *before->source, allowance);
    if (!saved) return refused(tr("The scenario could not be opened again after saving: %1").arg(errorText(saved.error())));
    EditOutcome outcome{make(file, before->workload), true};
    if (edit.direct && !outcome.draft->problem.isEmpty()) return refused(outcome.draft->problem);
    outcome.allowance = *saved;
    outcome.made = outcome.draft->itemsNamed(*result);
    if (converted && !before->caveat.isEmpty()) outcome.remarks << before->caveat;
    if (const Spec* generator = std::get_if<Spec>(&workloadSourceOf(*before->source, before->workload));
        converted && generator != nullptr && !std::holds_alternative<Spec>(workloadSourceOf(*file, before->workload)))
        outcome.remarks << tr("This drawing now replaces the generator %1 and its parameters. Ctrl+Z brings it back.")
                               .arg(toQString(generator->name));
    if (const int lost = timedFailureCount(before->source->failures) - timedFailureCount(file->failures); lost > 0)
        outcome.remarks << tr("Also deleted: %n planned failure(s) of nodes or links that are gone.", nullptr, lost);
    return outcome;
}

void EditQueue::waitForOne() {
    watcher_.waitForFinished();
    deliver();
}

void EditQueue::deliver() {
    if (!running_ || !watcher_.future().isFinished()) return;
    const EditOutcome outcome = watcher_.result();
    // An edit of a file that has changed meanwhile stays in the queue.
    const bool current = startedFrom_ == currentFile();
    if (current && applying_) {
        const DraftEdit edit = std::move(waiting_.front().edit);
        waiting_.pop_front();
        if (outcome.changed) allowance_ = outcome.allowance;
        if (outcome.changed && studio_->document().empty()) studio_->adopt(start_, {});
        if (outcome.changed) studio_->edit({outcome.draft->source, {}}, edit.what, edit.mergeKey);
    }
    DraftPtr outdated = current ? std::exchange(draft_, outcome.draft) : outcome.draft;
    running_ = false;
    slow_.stop();
    refresh();
    if (current) emit delivered(outcome);
    QThreadPool::globalInstance()->start([freedThere = std::move(outdated)] {});
}

}  // namespace loom
