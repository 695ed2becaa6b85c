#include "core/api/desk.h"

#include <utility>

namespace clusterloom {

namespace {

template <class Ours, class Theirs>
Ours checked(Desk& desk, Theirs id, std::size_t count, const char* asked, const char* what) {
    if (id.index < count) return Ours(id.index);
    const std::string which =
        id.valid() ? std::string(what) + " " + std::to_string(id.index) + ", but there are only " + std::to_string(count)
                   : std::string("no ") + what;
    desk.mistake(std::string(asked) + " was given " + which);
    return Ours::none();
}

}  // namespace

void Desk::openPlan(const loom::View& view, loom::PartialSchedule& schedule) {
    view_ = &view;
    schedule_ = &schedule;
    stream_.reset();
}

void Desk::openMoment(const loom::View& view, std::vector<loom::Placement>& placements) {
    view_ = &view;
    inMoment_ = true;
    round_.begin(view, placements);
    ready_.resize(graph().taskCount(), false);
    book_.sync(
        view, [this](loom::TaskId task) { ready_[task.index()] = true; },
        [this](loom::TaskId task) { ready_[task.index()] = false; });
}

void Desk::close() {
    std::uint32_t step = 0;
    if (std::exchange(inMoment_, false)) round_.end(nullptr, step);
    if (schedule_ != nullptr) knownRanks_ = {};  // they may be those of one piece
    ranks_ = {};
    view_ = nullptr;
    schedule_ = nullptr;
}

void Desk::place(loom::TaskId task, loom::NodeId node) {
    round_.place(task, node);
    book_.taken(task);
    ready_[task.index()] = false;
}

loom::TaskId Desk::task(TaskId id, const char* asked) {
    return checked<loom::TaskId>(*this, id, loom::knownTaskCount(view()), asked, "task");
}
loom::NodeId Desk::node(NodeId id, const char* asked) {
    return checked<loom::NodeId>(*this, id, platform().nodeCount(), asked, "node");
}
loom::DataId Desk::data(DataId id, const char* asked) {
    return checked<loom::DataId>(*this, id, loom::knownDataCount(view()), asked, "data object");
}

std::span<const double> Desk::ranks() {
    if (ranks_.empty()) ranks_ = knownRanks_.of(view());
    return ranks_;
}

loom::RandomStream& Desk::stream() {
    if (!stream_) stream_.emplace(view().seed, loom::Purpose::scheduler, 0);
    return *stream_;
}

void Desk::mistake(std::string cause) {
    if (!mistake_) mistake_ = loom::failureAt("scheduler", std::move(cause));
}

}  // namespace clusterloom
