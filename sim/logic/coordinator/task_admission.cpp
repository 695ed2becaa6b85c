#include "sim/logic/coordinator/task_admission.h"

#include <cassert>

#include "core/base/ranges.h"
#include "sim/logic/hosting/store_port.h"

namespace loom {

void TaskAdmission::start(Context& context) {
    assert(tasks_.known() == 0);
    if (pieces_.empty()) return admit(tasks_.size(), setup_.graph.dataCount(), context);
    admit(pieces_.front().firstTask.index(), pieces_.front().firstData.index(), context);
    for (const Addition& piece : pieces_)
        if (piece.at > 0) context.request(Timer{kAdditionTimer, Time::fromSeconds(piece.at)});
}

void TaskAdmission::addDuePieces(Context& context) {
    for (; !pieces_.empty() && !tasks_.hasFailed(); pieces_ = pieces_.subspan(1)) {
        const Addition& piece = pieces_.front();
        if (context.now() < Time::fromSeconds(piece.at)) return;
        if (piece.after.valid() && !tasks_.is(piece.after, TaskStage::committed)) return;
        assert(piece.firstTask.index() == tasks_.known());
        tasks_.release(context);
        context.note(RecordKind::workAdded, piece.firstTask.value, piece.tasks);
        admit(tasks_.known() + piece.tasks, knownObjects_ + piece.objects, context);
        channel_.markChanged();
    }
}

bool TaskAdmission::isStuck() const {
    return !pieces_.empty() && pieces_.front().after.valid() && tasks_.is(pieces_.front().after, TaskStage::dropped);
}

// Adds tasks and data objects until their totals reach `tasks` and `objects`.
void TaskAdmission::admit(std::size_t tasks, std::size_t objects, Context& context) {
    const TaskGraph& graph = setup_.graph;
    const NodeId storage = setup_.platform.storage();
    const bool stored = setup_.store != nullptr && setup_.store->traits().storesInputs;
    if (storage.valid() && !setup_.options.inputsOnDisk && !stored) {
        for (std::size_t d = knownObjects_; d < objects; ++d)
            if (!graph.producer(DataId(d)).valid())
                context.note(RecordKind::dataInitial, static_cast<std::uint32_t>(d), storage.value);
    }
    knownObjects_ = objects;
    const std::size_t first = tasks_.known();
    const bool anyLoss = disturbance_.wasEverPending();
    const auto missesInput = [&](TaskId task) {
        const DataSpan inputs = graph.inputs(task);
        return ranges::any_of(inputs, [this](DataId data) { return mover_.isLost(data); });
    };
    for (std::size_t t = first; t < tasks; ++t) {
        const TaskId task(t);
        tasks_.add(task, first);
        if (anyLoss && missesInput(task))
            disturbance_.addTask(task);
        else if (tasks_[task].unmet == 0)
            tasks_.markReady(task);
    }
    tasks_.armReleases(context);
    if (setup_.planned) plan_.placePiece(first, context);
}

}  // namespace loom
