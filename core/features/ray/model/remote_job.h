// A program of remote calls, unrolled: every call with its script, and the task graph of their parts.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "core/base/result.h"
#include "core/features/ray/model/remote_description.h"
#include "core/model/graph/task_graph.h"
#include "core/workloads/job_form_kind.h"

namespace loom {

using CallId = Id<struct CallTag>;
inline constexpr CallId kDriverCall{0U};
inline constexpr std::uint32_t kNoRemote = 0xFFFFFFFFU;

// Entries of RemoteJob::lists, or of its script.
struct RemoteRange {
    std::uint32_t first = 0, count = 0;
};

struct RemoteOp {
    enum class Kind : std::uint8_t {
        submit,      // `first` is a call
        put,         // `first` is an object
        sleep,       // the driver sleeps; `first` indexes RemoteJob::sleeps
        sleepUntil,  // like sleep, until a given time
        reserve,     // `first` is a placement group
        remove,      // `first` is a placement group
        endPart,
        beginPart,
        // These operate on a list:
        get,
        tryGet,
        wait,
        awaitGroups,
        hold,     // the caller has taken these references out of a result
        release,  // the objects' name goes out of scope
        kill,
    };
    Kind kind = Kind::submit;
    RemoteRange of = {};
};

// A task, a call of a method, or the construction of an actor, whose result is its handle. It is cut into parts wherever it
// waits, and each part is a task of the graph. The inputs of the first are its arguments, the outputs of the last its results.
struct RemoteCall {
    std::uint32_t function = 0;
    CallId caller = {};
    std::uint32_t actor = kNoRemote;  // the actor, if the call is a method or a constructor
    std::uint32_t group = kNoRemote, bundle = kNoRemote;
    std::uint32_t ordinal = 0;  // position among the calls of its step
    std::uint32_t depth = 0;    // nesting depth; 0 for the driver
    TaskId firstPart = {};
    std::uint32_t parts = 0;
    RemoteRange script = {};
    // The callers' objects that the call or its callees use, and the objects inside its result.
    RemoteRange borrowed = {}, given = {};

    [[nodiscard]] TaskId part(std::uint32_t index) const { return TaskId(firstPart.value + index); }
    [[nodiscard]] TaskId lastPart() const { return part(parts - 1); }
};

struct RemoteJob {
    static constexpr JobFormKind kForm{Text("a program of remote calls")};

    // The graph has no task for the driver, and put objects have no producer.
    std::shared_ptr<const TaskGraph> graph;
    std::vector<RemoteFunction> functions;  // includes actor classes; the steps are cleared
    std::vector<RemoteGroup> groupShapes;
    std::vector<RemoteCall> calls;      // the driver first
    std::vector<CallId> callOf;         // by task
    std::vector<CallId> actors;         // the constructor call of each actor
    std::vector<std::uint32_t> groups;  // the shape of each group
    std::vector<RemoteOp> script;
    std::vector<std::uint32_t> lists;  // lists of objects or groups
    std::vector<double> sleeps;        // s
    // Set if the job was made from a task graph: objects without a producer are files, edges without data order tasks, and every
    // task must succeed.
    bool isGraph = false;

    [[nodiscard]] const RemoteCall& call(CallId id) const { return calls[id.index()]; }
    [[nodiscard]] const RemoteFunction& functionOf(CallId id) const { return functions[call(id).function]; }
    [[nodiscard]] const RemoteFunction& classOf(std::uint32_t actor) const { return functionOf(actors[actor]); }
    [[nodiscard]] bool isConstructor(CallId id) const { return functionOf(id).isActor; }
    [[nodiscard]] bool isMethod(CallId id) const { return call(id).actor != kNoRemote && !isConstructor(id); }
    [[nodiscard]] DataSpan arguments(CallId id) const { return graph->inputs(call(id).firstPart); }
    [[nodiscard]] DataSpan results(CallId id) const { return graph->outputs(call(id).lastPart()); }
    [[nodiscard]] DataSpan objects(RemoteRange range) const { return {lists.data() + range.first, range.count}; }
    [[nodiscard]] bool isFile(DataId data) const { return isGraph && !graph->producer(data).valid(); }
    // Returns none() for a put object.
    [[nodiscard]] CallId makerOf(DataId data) const {
        const TaskId producer = graph->producer(data);
        return producer.valid() ? callOf[producer.index()] : CallId::none();
    }
};

// Errors name the step: "functions[1].calls[0]".
Result<RemoteJob> unrollRemote(const RemoteDescription& description, std::uint64_t seed);
// For other systems and for plain schedulers: the parts of the driver are tasks too, and the calls of an actor form a chain.
// Placement groups, strategies and GPUs are left out.
Result<TaskGraph> remoteTaskGraph(const RemoteDescription& description, std::uint64_t seed);
// A driver that submits every task, parents first and none before its release, and keeps only the references that nobody reads.
RemoteJob remoteJobOf(std::shared_ptr<const TaskGraph> graph);

}  // namespace loom
