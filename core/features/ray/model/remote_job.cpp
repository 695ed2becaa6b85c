// Builds the task graph of an unrolled program.
#include "core/features/ray/model/remote_job.h"

#include <algorithm>
#include <string>

#include "core/features/ray/model/remote_draft.h"
#include "core/model/graph/graph_builder.h"

namespace loom {

namespace {

constexpr double kRemoteSpeed = 1e9;  // flop/s at which times are stated
// With more actors than this, tasks take their kind from the actor's class.
constexpr std::size_t kMaxActorKinds = 64;

class RemoteGraphMaker {
public:
    RemoteGraphMaker(RemoteDraft& draft, bool forRay) : draft_(draft), job_(draft.job), forRay_(forRay) {}

    Result<TaskGraph> make() {
        numberParts();
        std::vector<double> work(job_.callOf.size());
        for (const auto& [part, seconds] : draft_.work)
            if (has(part)) work[taskOf(part).index()] += seconds * kRemoteSpeed;
        builder_.reserve(work.size(), draft_.orders.size());
        addTasks(work);
        addObjects();
        for (const auto& [part, object] : draft_.reads)
            if (has(part) && (forRay_ || taskOf(draft_.objects[object.index()].maker) != taskOf(part)))
                builder_.addInput(taskOf(part), object);
        for (const RemoteDraft::Order& order : draft_.orders)
            if (has(order.before) && has(order.after) && (order.holds || !forRay_))
                builder_.addEdge(taskOf(order.before), taskOf(order.after));
        return builder_.build();
    }

private:
    [[nodiscard]] bool has(RemoteDraft::Part part) const { return !forRay_ || part.call != kDriverCall; }
    [[nodiscard]] TaskId taskOf(RemoteDraft::Part part) const { return job_.call(part.call).part(part.index); }

    void numberParts() {
        if (forRay_) job_.calls.front().parts = 0;
        for (std::size_t c = 0; c < job_.calls.size(); ++c) {
            job_.calls[c].firstPart = TaskId(job_.callOf.size());
            job_.callOf.insert(job_.callOf.end(), job_.calls[c].parts, CallId(c));
        }
    }
    // "fib#3" is a call, "fib#3/2" its second part, "Counter#0.add#5" a call of a method.
    void addTasks(const std::vector<double>& work) {
        std::vector<std::uint32_t> called(job_.functions.size());
        std::vector<std::string> actors(job_.actors.size());
        for (std::size_t c = 0; c < job_.calls.size(); ++c) {
            const RemoteCall& call = job_.calls[c];
            const RemoteFunction& function = job_.functions[call.function];
            std::string name = function.name + "#" + std::to_string(called[call.function]++);
            TaskAttributes task = attributes(call);
            if (function.isActor) actors[call.actor] = name;
            if (job_.isMethod(CallId(c))) name.insert(0, actors[call.actor] + ".");
            if (call.actor != kNoRemote && actors.size() <= kMaxActorKinds) task.kind = actors[call.actor];
            for (std::uint32_t p = 0; p < call.parts; ++p) {
                task.name = p == 0 ? name : name + "/" + std::to_string(p + 1);
                task.work = work[call.part(p).index()];
                builder_.addTask(task);
            }
        }
    }
    [[nodiscard]] TaskAttributes attributes(const RemoteCall& call) const {
        const RemoteFunction& holder = call.actor == kNoRemote ? job_.functions[call.function] : job_.classOf(call.actor);
        TaskAttributes task;
        task.kind = holder.name;
        task.cores = std::max(1U, static_cast<std::uint32_t>(holder.needs.cpus) / holder.maxConcurrency);
        // Ray lets a task use more memory than the node has.
        if (!forRay_) task.memory = std::max(holder.needs.memory, holder.uses);
        if (!holder.soft) task.terms.on = holder.on;
        return task;
    }
    void addObjects() {
        std::vector<std::uint32_t> put(draft_.putNames.size());
        for (const RemoteDraft::Object& object : draft_.objects) {
            if (object.name == kNoRemote)
                builder_.addData("", object.bytes, taskOf(object.maker));
            else
                builder_.addData(draft_.putNames[object.name] + "#" + std::to_string(put[object.name]++), object.bytes,
                                 forRay_ ? TaskId::none() : taskOf(object.maker));
        }
    }

    RemoteDraft& draft_;
    RemoteJob& job_;
    bool forRay_;
    GraphBuilder builder_;
};

}  // namespace

const std::vector<std::string>& bundleStrategyNames() {
    static const std::vector<std::string> names{"PACK", "SPREAD", "STRICT_PACK", "STRICT_SPREAD"};
    return names;
}

Result<RemoteJob> unrollRemote(const RemoteDescription& description, std::uint64_t seed) {
    Result<RemoteDraft> draft = draftRemote(description, seed);
    if (!draft) return draft.error();
    Result<TaskGraph> graph = RemoteGraphMaker(*draft, true).make();
    if (!graph) return graph.error();
    draft->job.graph = std::make_shared<const TaskGraph>(std::move(*graph));
    return std::move(draft->job);
}

Result<TaskGraph> remoteTaskGraph(const RemoteDescription& description, std::uint64_t seed) {
    Result<RemoteDraft> draft = draftRemote(description, seed);
    if (!draft) return draft.error();
    return RemoteGraphMaker(*draft, false).make();
}

}  // namespace loom
